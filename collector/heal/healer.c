#include "collector/heal/healer.h"
#include "collector/cluster/handover.h"
#include "collector/cluster/identify.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include <stdio.h>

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

static void on_event(void *arg, const struct driver_event *event)
{
	struct healer *h = arg;
	if (event->kind != DRIVER_ACTED)
		return;
	h->action_is_over = true;
	snprintf(h->action_error, sizeof h->action_error, "%s", event->error ? event->error : "");
}

int healer_open_driver(struct healer *h, struct err *err)
{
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

static bool action_is_over(void *arg)
{
	return ((struct healer *)arg)->action_is_over;
}

/* Every action has its driver's time limit, so heal sets none. */
static void await_action(struct healer *h, int node)
{
	enum loop_end end =
		loop_wait(h->loop, action_is_over, h, clock_us() + HEALER_SILENT_WAIT_US, true);

	if (end == LOOP_DEADLINE) {
		healer_print_awaited_node(h, node);
		end = loop_wait(h->loop, action_is_over, h, 0, true);
	}
	if (end != LOOP_DONE)
		snprintf(h->action_error, sizeof h->action_error, "interrupted");
}

const char *healer_undo_step(struct healer *h, const struct open_step *step)
{
	struct err err = ERR_INIT;

	h->action_is_over = false;
	h->action_error[0] = '\0';
	/* An exclusion from voting is a setting of the cluster, so no driver is needed. */
	if (step->action == ACTION_EXCLUDE)
		handover_clear(h->http, h->address_book, &err);
	else if (driver_act(h->driver, step->node, action_rows[step->action].undo, &err) == 0)
		await_action(h, step->node);
	if (err.code)
		snprintf(h->action_error, sizeof h->action_error, "%s", err.text);
	return h->action_error[0] ? h->action_error : NULL;
}
