#include "schema/track/gaps.h"

enum { NOBODY = -1 };

/* A master in one term. */
struct office {
	int master;
	int64_t term;
};

struct witness {
	bool counts; /* it answers, and has named a master since it came back */
	struct office names;
	struct interval since;
};

struct finder {
	struct witness nodes[TRACK_MAX_NODES];
	struct office last; /* that all agreed on */
	struct interval lost;
	master_gaps *gaps;
};

static bool is_same_office(struct office a, struct office b)
{
	return a.master == b.master && a.term == b.term;
}

static int by_time(const void *a, const void *b)
{
	const struct naming_change *x = a, *y = b;

	if (x->at.hi_us != y->at.hi_us)
		return x->at.hi_us < y->at.hi_us ? -1 : 1;
	return x->node - y->node;
}

static void note_change(struct finder *f, const struct naming_change *c)
{
	struct witness *w = &f->nodes[c->node];
	struct office names = {c->master, c->term};
	bool is_sign = c->is_silent ? c->node == f->last.master : !is_same_office(names, f->last);

	/* What a node says before it has joined, or before it knows that it was replaced, is no
	 * sign. */
	if (!c->is_silent && !w->counts && (c->master == NOBODY || c->term < f->last.term))
		return;
	*w = (struct witness){!c->is_silent, names, c->at};
	if (is_sign && f->last.master != NOBODY && !interval_was_seen(f->lost))
		f->lost = c->at;
}

/* Returns since when all that count name the same master, who counts too; hi_us TRACK_NEVER: they
 * do not. */
static struct interval agreed_since(const struct finder *f, struct office *ret_office)
{
	const struct witness *first = NULL;
	struct interval since = INTERVAL_NEVER;

	for (size_t i = 0; i < TRACK_MAX_NODES; i++) {
		const struct witness *w = &f->nodes[i];

		if (!w->counts)
			continue;
		if (!first)
			first = w;
		if (w->names.master == NOBODY || !is_same_office(w->names, first->names))
			return INTERVAL_NEVER;
		since = interval_last(since, w->since);
	}
	if (!first)
		return INTERVAL_NEVER;
	/* The others may still name a master that has fallen silent. */
	if (first->names.master < TRACK_MAX_NODES && !f->nodes[first->names.master].counts)
		return INTERVAL_NEVER;
	*ret_office = first->names;
	return since;
}

static void add_gap(master_gaps *gaps, struct interval lost, struct interval found)
{
	size_t n = gaps->n;

	/* A master that has not lasted does not end the gap before. */
	if (n && lost.lo_us - gaps->v[n - 1].found.hi_us < MASTER_LASTS_US)
		gaps->v[n - 1].found = found;
	else
		vec_push(gaps, (struct master_gap){lost, found});
}

static void end_gap_if_agreed(struct finder *f)
{
	struct office office;
	struct interval since = agreed_since(f, &office);

	if (!interval_was_seen(since))
		return;
	if (interval_was_seen(f->lost) && !is_same_office(office, f->last))
		add_gap(f->gaps, f->lost, since);
	f->last = office;
	f->lost = INTERVAL_NEVER;
}

void gaps_find(naming_changes *changes, int64_t end_us, master_gaps *ret)
{
	struct finder f = {.last = {NOBODY, -1}, .lost = INTERVAL_NEVER, .gaps = ret};

	vec_sort(changes, by_time);
	vec_for (change, changes) {
		note_change(&f, change);
		end_gap_if_agreed(&f);
	}
	if (interval_was_seen(f.lost))
		add_gap(ret, f.lost, interval_not_until(end_us));
}

void gaps_find_absences(const naming_changes *changes, int64_t end_us, master_gaps *ret)
{
	struct interval away[TRACK_MAX_NODES];

	for (size_t i = 0; i < TRACK_MAX_NODES; i++)
		away[i] = INTERVAL_NEVER;
	vec_for (change, changes) {
		struct interval *since = &away[change->node];

		if (change->is_silent) {
			if (!interval_was_seen(*since))
				*since = change->at;
		} else if (interval_was_seen(*since) && change->master != NOBODY) {
			vec_push(ret, (struct master_gap){*since, change->at});
			*since = INTERVAL_NEVER;
		}
	}
	for (size_t i = 0; i < TRACK_MAX_NODES; i++)
		if (interval_was_seen(away[i]))
			vec_push(ret, (struct master_gap){away[i], interval_not_until(end_us)});
}

struct interval gap_length(const struct master_gap *gap)
{
	int64_t lo_us = track_max(0, gap->found.lo_us - gap->lost.hi_us);

	if (!interval_was_seen(gap->found))
		return (struct interval){lo_us, TRACK_NEVER};
	return (struct interval){lo_us, gap->found.hi_us - gap->lost.lo_us};
}

const struct master_gap *gaps_longest(const master_gaps *gaps)
{
	const struct master_gap *longest = NULL;

	vec_for (gap, gaps) {
		struct interval length = gap_length(gap);

		if (!interval_was_seen(length))
			return gap;
		if (!longest || length.hi_us > gap_length(longest).hi_us)
			longest = gap;
	}
	return longest;
}
