#include "collector/safety/heal/stay.h"
#include "collector/plan/parse/value.h"
#include "collector/safety/heal/presence.h"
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

static bool is_back(const struct healer *h, int node, enum presence presence)
{
	/* A silent node may be back at another address. */
	return presence == PRESENCE_MEMBER ||
	       (presence == PRESENCE_SILENT && is_new_process(h, node));
}

static const char *advice_for(enum presence presence)
{
	if (presence == PRESENCE_LOCKED)
		return "run heal with the present ones; see 'rejoin heal --help'";
	return presence == PRESENCE_OUTSIDE ? "see its log and the other nodes" : NULL;
}

/* Looks at the node of an undone step, and updates its verdict. */
static void judge_step(const struct healer *h, const struct open_step *step,
		       struct stay_verdict *verdict)
{
	str_auto struct str why = STR_INIT;
	enum presence presence = presence_of(h->http, h->address_book, step->node, &why);
	bool is_missing = !is_back(h, step->node, presence);
	bool may_end = !is_missing && may_still_end_node(h, step);

	if (loop_interrupted(h->loop))
		return; /* the signal has ended the requests, so they show nothing */
	str_clear(&verdict->why);
	verdict->advice = NULL;
	if (is_missing) {
		verdict->state = STAY_MISSING;
		verdict->advice = advice_for(presence);
		str_add(&verdict->why, why.s);
	} else if (may_end) {
		verdict->state = STAY_MAY_END;
		/* The caller completes this sentence with what to do. */
		str_add(&verdict->why,
			"it may still end, because a stop was under way; if it does");
	} else if (verdict->state < STAY_BACK) {
		verdict->state = STAY_BACK;
		verdict->back_since_us = clock_us();
	} else if (clock_us() - verdict->back_since_us >= STEADY_US) {
		verdict->state = STAY_STEADY;
	}
}

/* Returns the worst state, and in *ret_node the first node that has it. */
static enum stay_state judge_steps(const struct healer *h, struct stay_verdict *verdicts,
				   int *ret_node)
{
	enum stay_state worst = STAY_STEADY;

	for (size_t i = 0; i < h->steps.n; i++) {
		if (!open_step_is_undone(&h->steps.v[i]))
			continue;
		judge_step(h, &h->steps.v[i], &verdicts[i]);
		if (verdicts[i].state < worst) {
			worst = verdicts[i].state;
			*ret_node = h->steps.v[i].node;
		}
	}
	return worst;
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

/* Gives a reason to the verdicts that the wait has left undecided. */
static void explain_undecided(const struct healer *h, struct stay_verdict *verdicts)
{
	for (size_t i = 0; i < h->steps.n; i++)
		if (verdicts[i].state != STAY_STEADY && !verdicts[i].why.n)
			str_add(&verdicts[i].why,
				loop_interrupted(h->loop)
					? "interrupted before it was known to stay"
					: "it came back too late to see whether it stays");
}

void stay_await_nodes(struct healer *h, struct stay_verdict *verdicts)
{
	/* The limit is for coming back, so STEADY_US is added. */
	int64_t limit_us = h->plan->limit.rejoin_us + STEADY_US;
	int64_t now_us = clock_us(), end_us = now_us + limit_us, again_us = now_us + AGAIN_US;
	int64_t changed_us = now_us; /* when `is` became what it is */
	enum stay_state is = STAY_MISSING, was;
	bool is_printed = false;
	int node = -1;

	do {
		was = is;
		is = judge_steps(h, verdicts, &node);
		if (is == STAY_STEADY)
			return;
		now_us = clock_us();
		if (is != was) {
			changed_us = now_us;
			is_printed = false;
		}
		if (is == STAY_MAY_END) /* once it has ended, it needs its time to come back */
			end_us = now_us + limit_us;
		if (is != STAY_BACK && !is_printed &&
		    now_us - changed_us >= HEALER_SILENT_WAIT_US) {
			print_wait(h, is, node);
			is_printed = true;
		}
		/* A stop that was under way when the collector died may end the node after it was
		 * started again. Undo at once if a node has gone, and otherwise from time to time.
		 */
		if (is == STAY_MISSING && (was != STAY_MISSING || now_us >= again_us)) {
			healer_undo_again(h);
			again_us = clock_us() + AGAIN_US;
		}
	} while (clock_us() < end_us &&
		 loop_wait(h->loop, NULL, NULL, clock_us() + PERIOD_US, true) != LOOP_INTERRUPTED);
	explain_undecided(h, verdicts);
}
