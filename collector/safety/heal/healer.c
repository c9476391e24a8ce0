#include "collector/safety/heal/healer.h"
#include "collector/cluster/api/handover.h"
#include "collector/cluster/identify.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/mem.h"

bool open_step_is_undone(const struct open_step *step)
{
	return step->state == UNDO_WORKED || step->state == UNDO_NEEDLESS;
}

const struct driver_node *healer_node(const struct healer *h, int node)
{
	return &h->address_book->nodes.v[node];
}

void healer_print_awaited_node(struct healer *h, int node)
{
	if (h->awaited_node != node)
		log_info("waiting for %s", healer_node(h, node)->name);
	h->awaited_node = node;
}

/* error is NULL if the undo has worked. Only the first undo of a step decides its state. */
static void finish_undo(struct open_step *step, const char *error)
{
	step->is_under_way = false;
	if (step->state != UNDO_NOT_TRIED)
		return;
	step->state = error ? UNDO_FAILED : UNDO_WORKED;
	step->error = mem_strdup(error);
}

/* ---- the driver ------------------------------------------------------------------------------ */

static void on_event(void *arg, const struct driver_event *event)
{
	struct healer *h = arg;
	struct open_step *step;

	if (event->kind != DRIVER_ACTED)
		return;
	/* The driver reports the actions on one node in the order in which they were begun. */
	vec_each (step, &h->steps) {
		if (step->is_under_way && step->node == event->node) {
			finish_undo(step, event->error);
			return;
		}
	}
}

static int open_driver(struct healer *h, struct err *err)
{
	if (h->has_credentials)
		identify_processes(h->plan, h->cluster, h->loop, h->http);
	if (!h->driver && driver_new(h->plan, h->loop, NULL, &h->driver, err))
		return err->code;
	if (h->driver->ops->open(h->driver, h->cluster, err))
		return err->code;
	h->is_driver_open = true;
	h->driver->on_event = on_event;
	h->driver->arg = h;
	/* If the fault was a partition, these nodes were its one side. Other faults ignore this. */
	vec_for (step, &h->steps)
		h->driver->nodes.v[step->node].cut_off = true;
	return 0;
}

void healer_close_driver(struct healer *h)
{
	if (h->is_driver_open)
		h->driver->ops->close(h->driver, &(struct err)ERR_INIT);
	h->is_driver_open = false;
}

/* ---- undoing --------------------------------------------------------------------------------- */

/* This does not wait. The start of a node may only return once it has a master, and that may take
 * the other nodes of its zone. */
static void begin_undo(struct healer *h, struct open_step *step)
{
	struct err err = ERR_INIT;

	if (loop_interrupted(h->loop))
		finish_undo(step, "interrupted");
	else if (driver_act(h->driver, step->node, action_rows[step->action].undo, &err))
		finish_undo(step, err.text);
	else
		step->is_under_way = true;
}

static const struct open_step *first_under_way(const struct healer *h)
{
	vec_for (step, &h->steps)
		if (step->is_under_way)
			return step;
	return NULL;
}

static bool undos_are_over(void *healer)
{
	return !first_under_way(healer);
}

/* Every action has its driver's time limit, so heal sets none. */
static void await_undos(struct healer *h)
{
	struct open_step *step;

	if (loop_wait(h->loop, undos_are_over, h, clock_us() + HEALER_SILENT_WAIT_US, true) ==
	    LOOP_DEADLINE) {
		healer_print_awaited_node(h, first_under_way(h)->node);
		loop_wait(h->loop, undos_are_over, h, 0, true);
	}
	vec_each (step, &h->steps)
		if (step->is_under_way)
			finish_undo(step, "interrupted");
}

/* An exclusion from voting is a setting of the cluster, so no driver is needed. */
static void clear_exclusion(const struct healer *h, struct open_step *step)
{
	struct err err = ERR_INIT;

	if (loop_interrupted(h->loop))
		finish_undo(step, "interrupted");
	else if (handover_clear(h->http, h->address_book, &err))
		finish_undo(step, err.text);
	else
		finish_undo(step, NULL);
}

void healer_undo_steps(struct healer *h)
{
	struct err open_err = ERR_INIT;
	struct open_step *step;

	open_driver(h, &open_err);
	vec_each (step, &h->steps) {
		if (step->action == ACTION_EXCLUDE)
			continue;
		if (open_err.code)
			finish_undo(step, open_err.text);
		else
			begin_undo(h, step);
	}
	await_undos(h);
}

void healer_clear_exclusions(struct healer *h)
{
	struct open_step *step;

	vec_each (step, &h->steps)
		if (step->action == ACTION_EXCLUDE)
			clear_exclusion(h, step);
}

void healer_undo_again(struct healer *h)
{
	struct open_step *step;

	if (!h->is_driver_open)
		return;
	vec_each (step, &h->steps)
		if (open_step_is_undone(step) && step->action != ACTION_EXCLUDE)
			begin_undo(h, step);
	await_undos(h);
}
