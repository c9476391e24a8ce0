#include "collector/heal/stay.h"
#include "collector/heal/presence.h"
#include "collector/plan/value.h"
#include "lib/cli/log.h"
#include "lib/clock.h"

#define PERIOD_US (250 * US_PER_MS)
#define STEADY_US (5 * US_PER_S) /* a node that is back for this long stays */
#define AGAIN_US (15 * US_PER_S) /* between repeated undos */
/* A stop that has not ended its node after this time no longer will. */
#define LATE_US (600 * US_PER_S)

/* How long ago the drill acted on the node for the first time. */
static int64_t since_fault_us(const struct healer *h, int node)
{
	return clock_anchor_read().utc_us -
	       h->plan->clusters.v[h->cluster].hosts.v[node].acted_utc_us;
}

static bool is_new_process(const struct healer *h, int node)
{
	return presence_is_younger(h->http, h->address_book, node, since_fault_us(h, node));
}

/* True if the stop of this step was under way, and may still end the node. */
static bool may_still_end_node(const struct healer *h, const struct open_step *step)
{
	if (!step->may_come)
		return false;
	/* This driver's start waits for the old stop, so one that has worked rules it out. */
	if (step->state == UNDO_WORKED && h->driver->ops->start_awaits & 1U << step->action)
		return false;
	return since_fault_us(h, step->node) < LATE_US && !is_new_process(h, step->node);
}

/* Looks at the node of an undone step, and fills `verdict` unless that is back. */
static void judge_node(const struct healer *h, int node, struct stay_verdict *verdict)
{
	enum presence presence = presence_of(h->http, h->address_book, node, &verdict->why);

	if (presence == PRESENCE_MEMBER)
		return;
	if (presence == PRESENCE_SILENT && is_new_process(h, node))
		return; /* it is back at another address */
	verdict->state = STAY_MISSING;
	verdict->node = node;
	if (presence == PRESENCE_LOCKED)
		verdict->advice = "run heal with the present ones; see 'rejoin heal --help'";
	if (presence == PRESENCE_OUTSIDE)
		verdict->advice = "see its log and the other nodes";
}

static void judge_nodes(const struct healer *h, struct stay_verdict *verdict)
{
	verdict->state = STAY_BACK;
	verdict->advice = NULL;
	vec_for (step, &h->steps)
		if (open_step_is_undone(step) && verdict->state == STAY_BACK)
			judge_node(h, step->node, verdict);
	vec_for (step, &h->steps) {
		if (!open_step_is_undone(step) || verdict->state != STAY_BACK ||
		    !may_still_end_node(h, step))
			continue;
		verdict->state = STAY_MAY_END;
		verdict->node = step->node;
		str_clear(&verdict->why);
		/* The caller completes this sentence with what to do. */
		str_add(&verdict->why,
			"it may still end, because a stop was under way; if it does");
	}
}

/* Repeats what was undone. A stop that was under way when the collector died (a command, a call of
 * the container engine) may end the node after it was started again. Errors do not matter: what
 * stays missing is reported. */
static void undo_again(struct healer *h)
{
	vec_for (step, &h->steps)
		if (h->is_driver_open && open_step_is_undone(step) &&
		    step->action != ACTION_EXCLUDE)
			healer_undo_step(h, step);
}

/* Says once for whom heal waits, and how long that may take. */
static void print_wait(struct healer *h, enum stay_state state, int node)
{
	const char *name = healer_node(h, node)->name;
	const int64_t minute_us = 60 * US_PER_S;
	str_auto struct str limit = STR_INIT;

	if (state == STAY_MISSING) {
		healer_print_awaited_node(h, node);
		return;
	}
	plan_value_add_duration(&limit,
				((LATE_US - since_fault_us(h, node)) / minute_us + 1) * minute_us);
	log_info("waiting for %s: a stop was under way, and may still end it within %s", name,
		 limit.s);
}

bool stay_await_nodes(struct healer *h, struct stay_verdict *verdict)
{
	/* The limit is for coming back, so STEADY_US is added. */
	int64_t limit_us = h->plan->limit.rejoin_us + STEADY_US;
	int64_t now_us = clock_us(), end_us = now_us + limit_us, again_us = now_us + AGAIN_US;
	int64_t changed_us = now_us; /* when `is` became what it is */
	enum stay_state is = STAY_MISSING, was;
	bool is_printed = false;

	do {
		was = is;
		judge_nodes(h, verdict);
		is = verdict->state;
		now_us = clock_us();
		if (is != was) {
			changed_us = now_us;
			is_printed = false;
		}
		if (is == STAY_BACK && now_us - changed_us >= STEADY_US)
			return true;
		if (is == STAY_MAY_END) /* once it has ended, it needs its time to come back */
			end_us = now_us + limit_us;
		if (is != STAY_BACK && !is_printed &&
		    now_us - changed_us >= HEALER_SILENT_WAIT_US) {
			print_wait(h, is, verdict->node);
			is_printed = true;
		}
		/* Undo at once if a node has gone again, and otherwise from time to time. */
		if (is == STAY_MISSING && (was != STAY_MISSING || now_us >= again_us)) {
			undo_again(h);
			again_us = clock_us() + AGAIN_US;
		}
	} while (clock_us() < end_us &&
		 loop_wait(h->loop, NULL, NULL, clock_us() + PERIOD_US, true) != LOOP_INTERRUPTED);
	if (is == STAY_BACK) {
		str_clear(&verdict->why);
		str_add(&verdict->why, loop_interrupted(h->loop)
					       ? "interrupted before all nodes were known to stay"
					       : "it came back too late to see whether it stays");
	}
	return false;
}
