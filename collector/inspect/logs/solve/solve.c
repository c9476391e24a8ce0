#include "collector/inspect/logs/solve/solve.h"
#include "collector/inspect/logs/problems.h"
#include "collector/inspect/logs/solve/copies.h"
#include <string.h>

static int by_loss(const void *left, const void *right)
{
	const struct past_outage *a = left, *b = right;

	PAST_COMPARE(a->lost_us, b->lost_us);
	PAST_COMPARE(a->found_us, b->found_us);
	return strcmp(a->node, b->node);
}

static int by_start(const void *left, const void *right)
{
	const struct past_stretch *a = left, *b = right;

	if (a->node != b->node)
		return strcmp(a->node, b->node);
	return a->from_us < b->from_us ? -1 : a->from_us > b->from_us;
}

static int by_win(const void *left, const void *right)
{
	const struct past_deposed *a = left, *b = right;

	PAST_COMPARE(a->at_us, b->at_us);
	PAST_COMPARE(a->term, b->term);
	return 0;
}

/* Leaves out what ended before --since or began after --until. */
#define KEEP_WANTED(past, list, start_us, end_us)                                                  \
	do {                                                                                       \
		size_t n_kept_ = 0;                                                                \
		for (size_t i_ = 0; i_ < (list)->n; i_++)                                          \
			if ((list)->v[i_].end_us >= (past)->since_us &&                            \
			    (list)->v[i_].start_us < (past)->until_us)                             \
				(list)->v[n_kept_++] = (list)->v[i_];                              \
		(list)->n = n_kept_;                                                               \
	} while (0)

static void keep_wanted_outages(const struct past *past, past_outages *outages)
{
	KEEP_WANTED(past, outages, lost_us, found_us);
}

static void keep_wanted_times(struct past *past)
{
	keep_wanted_outages(past, &past->exact_outages);
	keep_wanted_outages(past, &past->open_outages);
	keep_wanted_outages(past, &past->lost_contact);
	keep_wanted_outages(past, &past->joining);
	keep_wanted_outages(past, &past->missed_master);
	KEEP_WANTED(past, &past->problems, from_us, to_us);
	KEEP_WANTED(past, &past->deposed, at_us, at_us);
	KEEP_WANTED(past, &past->left, at_us, at_us);
}

void solve_past(struct past *past)
{
	/* First, what each node saw by itself. */
	copies_drop(past);
	vec_sort(&past->stretches, by_start);
	absent_drop_false_exits(past);
	departures_find(past);
	absent_find(past);
	outages_find(past);
	winners_check(past);
	voters_find(past);
	problems_find(past);
	vec_sort(&past->exact_outages, by_loss);
	vec_sort(&past->open_outages, by_loss);
	vec_sort(&past->deposed, by_win);

	/* An election outside of --since and --until is not missing, so this comes first. */
	missing_warn(past);
	keep_wanted_times(past);

	/* Then, what happened to the cluster. */
	elections_find(past);
	departures_drop_old_masters(past);
	problems_explain_elections(past);
	stalls_find(past);
	KEEP_WANTED(past, &past->stalls, from_us, to_us);
	winners_restore_outages(past);
	vec_sort(&past->exact_outages, by_loss);
}

void solve_clusters(struct past *all, size_t n_files, struct clusters *ret_clusters)
{
	/* Files that have the same line are of the same cluster. */
	copies_drop(all);
	clusters_split(all, n_files, ret_clusters);
	for (size_t i = 0; i < ret_clusters->n; i++)
		solve_past(&ret_clusters->v[i]);
}
