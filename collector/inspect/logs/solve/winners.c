#include "collector/inspect/logs/solve/solve.h"

/* The lines of all logs that show a committed state, sorted by its version. */
struct history {
	VEC(struct past_event) states;
	/* How far such a line can be from an outage that it belongs to. */
	int64_t slack_us;
};

/* From the last state that a node is known to have had, to the line that ends its outage. */
struct gap {
	int64_t term, version; /* -1: not known */
	const struct past_event *end;
};

static int by_version(const void *left, const void *right)
{
	const struct past_event *a = left, *b = right;

	PAST_COMPARE(a->version, b->version);
	PAST_COMPARE(a->utc_us, b->utc_us);
	return 0;
}

static void read_history(const struct past *past, struct history *ret_history)
{
	const struct past_event *before = NULL;

	*ret_history = (struct history){.slack_us = PAST_GAP_US};
	vec_for (event, &past->events) {
		if (event->term < 0 || (!past_is_applied(event) && event->kind != PAST_LOST))
			continue;
		/* A cluster that began anew uses the same terms again, so the clocks must decide.
		 */
		if (before && before->node == event->node && event->term < before->term)
			ret_history->slack_us = PAST_NEAR_US;
		vec_push(&ret_history->states, *event);
		before = event;
	}
	vec_sort(&ret_history->states, by_version);
}

static size_t count_states_before(const struct history *history, int64_t version)
{
	size_t low = 0, high = history->states.n;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (history->states.v[middle].version < version)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static struct gap gap_of(const struct past_outage *outage)
{
	const struct past_event *complaint = outage->complaint;
	struct gap gap = {outage->old_term, outage->old_version,
			  outage->found ? outage->found : outage->won};

	if (gap.version < 0 && complaint && complaint->accepted_term > 0) {
		gap.term = complaint->accepted_term;
		gap.version = complaint->version;
	}
	return gap;
}

/* Was this state committed without the node? */
static bool is_missed(const struct past_event *state, const char *node, struct gap gap)
{
	if (state->term != gap.term)
		return state->term > gap.term && state->term < gap.end->term;
	if (gap.version < 0)
		return false;
	/* The node may have accepted one more state than it has applied. */
	return state->version > gap.version + 1 ||
	       (state->kind == PAST_REMOVED && state->about == node);
}

/* Returns the line of the last state that the node has missed, or NULL. */
static const struct past_event *find_missed_state(const struct history *history,
						  const struct past_outage *outage, struct gap gap)
{
	for (size_t i = count_states_before(history, gap.end->version); i > 0; i--) {
		const struct past_event *state = &history->states.v[i - 1];

		if (state->version <= gap.version)
			break;
		if (state->utc_us < outage->lost_us - history->slack_us ||
		    state->utc_us > outage->found_us + history->slack_us)
			continue;
		if (is_missed(state, outage->node, gap))
			return state;
	}
	return NULL;
}

/* Without a master, each term uses up at most one version, and so does the old master's last state.
 */
static bool has_skipped_versions(struct gap gap)
{
	return gap.version >= 0 && gap.end->version - gap.version > gap.end->term - gap.term + 1;
}

/* The node's log only tells when the master after the missed one took office. */
static void keep_only_end(struct past_outage *outage, const struct past_event *missed)
{
	if (missed->term != outage->old_term)
		outage->old_master = missed->kind == PAST_LOST ? missed->about : missed->master;
	outage->old_term = missed->term;
	outage->lost_us = outage->found_us;
	outage->least_us = 0;
	outage->most_us = INT64_MAX;
	outage->cause = CAUSE_UNKNOWN;
	outage->detail = DETAIL_NONE;
	outage->n_checks = -1;
}

static void check_outage(struct past *past, const struct history *history,
			 struct past_outage *outage)
{
	const struct gap gap = gap_of(outage);
	const struct past_event *missed;

	if (!outage->proven_until_us || !gap.end)
		return;
	/* A deposed winner needs a term of its own. */
	if (gap.term < 0 || gap.end->term - gap.term < 2)
		return;
	missed = find_missed_state(history, outage, gap);
	if (missed || has_skipped_versions(gap))
		outage->proven_until_us = 0;
	if (!missed || !outage->found)
		return;
	vec_push(&past->missed_master, *outage);
	keep_only_end(outage, missed);
}

void winners_check(struct past *past)
{
	struct past_outage *outage;
	struct history history;
	size_t n_exact = 0;

	read_history(past, &history);
	vec_each (outage, &past->open_outages)
		check_outage(past, &history, outage);
	vec_each (outage, &past->exact_outages) {
		check_outage(past, &history, outage);
		if (past_is_exact(outage))
			past->exact_outages.v[n_exact++] = *outage;
		else
			vec_push(&past->open_outages, *outage);
	}
	past->exact_outages.n = n_exact;
	vec_done(&history.states);
}

void winners_restore_outages(struct past *past)
{
	struct past_outage *outage;

	vec_each (outage, &past->missed_master) {
		outage->is_straggler = true;
		if (past_is_exact(outage))
			vec_push(&past->exact_outages, *outage);
	}
}
