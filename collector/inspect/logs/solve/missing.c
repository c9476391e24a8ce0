#include "collector/inspect/logs/solve/solve.h"
#include "lib/str.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- terms ---- */

void missing_add_jump(struct past *past, struct past_jump jump)
{
	vec_for (known, &past->jumps)
		if (known->to_term == jump.to_term)
			return; /* Another node tells the same. */
	vec_push(&past->jumps, jump);
}

/* Another node's log may have the election. */
static bool has_outage_for_term(const struct past *past, int64_t term)
{
	vec_for (outage, &past->exact_outages)
		if (outage->term == term)
			return true;
	vec_for (outage, &past->open_outages)
		if (outage->term == term)
			return true;
	return false;
}

static void warn_of_jumps(struct past *past)
{
	const struct past_jump *jump, *first = NULL;
	char from[32], to[32], more[96] = "at least one election is";
	int n = 0;

	vec_each (jump, &past->jumps)
		if (jump->to_us >= past->since_us && jump->from_us < past->until_us &&
		    !has_outage_for_term(past, jump->to_term)) {
			n++;
			if (!first || jump->from_us < first->from_us)
				first = jump;
		}
	if (!first)
		return;
	if (n > 1)
		str_format(more, sizeof more,
			   "and it jumped %d more time%s after that, so at least %d elections are",
			   n - 1, n == 2 ? "" : "s", n);
	past_warn(past,
		  "between %s and %s the term jumped from %" PRId64 " to %" PRId64
		  ", %s%s missing from these logs",
		  clock_second_text(first->from_us, from), clock_second_text(first->to_us, to),
		  first->from_term, first->to_term, n > 1 ? "" : "so ", more);
}

/* ---- days ---- */

/* Returns true if the node had the same term before and after a time, so that no election can be
 * missing. */
static bool kept_term(const struct past *past, const struct past_stretch *gap)
{
	int64_t before = -1, after = -1;

	vec_for (event, &past->events) {
		if (event->node != gap->node || event->term < 0 || event->kind == PAST_WON)
			continue;
		if (event->utc_us <= gap->from_us)
			before = event->term;
		else if (after < 0)
			after = event->term;
	}
	return before >= 0 && before == after;
}

/* Returns true if the cluster was off in all of that time. */
static bool was_off(const past_outages *outages, const struct past_stretch *gap)
{
	vec_for (outage, outages)
		if (outage->is_by_voters &&
		    outage->least_us >= gap->to_us - gap->from_us - PAST_EXIT_US &&
		    outage->lost_us < gap->to_us && outage->found_us > gap->from_us)
			return true;
	return false;
}

static bool may_lack_election(const struct past *past, const struct past_stretch *gap)
{
	if (gap->to_us - gap->from_us <= PAST_GAP_US || kept_term(past, gap))
		return false;
	return !was_off(&past->exact_outages, gap) && !was_off(&past->open_outages, gap);
}

/* Returns another node that has lines in all of that time, or NULL. */
static const char *node_with_lines_during(const struct past *past, const struct past_stretch *gap)
{
	vec_for (stretch, &past->stretches)
		if (stretch->node != gap->node && stretch->from_us <= gap->from_us &&
		    stretch->to_us >= gap->to_us)
			return stretch->node;
	return NULL;
}

static void warn_of_longest_gap(struct past *past, const struct past_stretch *longest, int n)
{
	const char *witness = n ? node_with_lines_during(past, longest) : NULL;
	char from[32], to[32], times[64] = "";

	if (n == 0)
		return;
	if (n > 1)
		str_format(times, sizeof times, " for more than a day on %d occasions, the longest",
			   n);
	past_warn(past, "%s logged nothing%s from %s to %s%s%s", longest->node, times,
		  past_minute(longest->from_us, from), past_minute(longest->to_us, to),
		  witness ? "; that period is covered by the log of "
			  : ", so elections may be missing",
		  witness ? witness : "");
}

static void warn_of_missing_days(struct past *past)
{
	struct past_stretch longest = {0};
	int64_t until_us = 0;
	int n = 0;

	vec_for (stretch, &past->stretches) {
		struct past_stretch gap = {
			.node = stretch->node, .from_us = until_us, .to_us = stretch->from_us};

		if (stretch->node != longest.node) {
			warn_of_longest_gap(past, &longest, n);
			longest = (struct past_stretch){.node = stretch->node};
			n = 0;
			until_us = stretch->to_us;
			continue;
		}
		if (gap.from_us < past->since_us)
			gap.from_us = past->since_us;
		if (gap.to_us > past->until_us)
			gap.to_us = past->until_us;
		if (may_lack_election(past, &gap)) {
			n++;
			if (gap.to_us - gap.from_us > longest.to_us - longest.from_us)
				longest = gap;
		}
		if (stretch->to_us > until_us)
			until_us = stretch->to_us;
	}
	warn_of_longest_gap(past, &longest, n);
}

/* ---- lines ---- */

/* Elections are written at level INFO. */
static void warn_of_levels(struct past *past)
{
	bool is_sparse = past->stretches.n > 0;

	vec_for (stretch, &past->stretches)
		is_sparse &= stretch->is_sparse;
	if (is_sparse)
		past_warn(
			past,
			"these logs contain only warnings and errors, so elections may be missing");
}

void missing_warn(struct past *past)
{
	warn_of_levels(past);
	warn_of_jumps(past);
	warn_of_missing_days(past);
}
