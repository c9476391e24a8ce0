/* master_load: how hard the new masters had to work, if the plan had probe.master_load. */
#include "report/sections/sections.h"
#include "schema/sql.h"
#include <inttypes.h>
#include <math.h>

#define BYTES_PER_MB (1024.0 * 1024.0)

/* The peaks of one trial, over all its new masters. NAN: no reading worked. */
struct trial_load {
	int64_t trial_id;
	double heap_mb, n_tasks;
	int64_t n_missed;
};
typedef VEC(struct trial_load) trial_loads; /* by trial_id */

static double peak_of(const struct store_row *row, int read, int peak)
{
	return store_int(row, read) > 0 ? (double)store_int(row, peak) : NAN;
}

static void load_trials(struct store *store, trial_loads *ret, struct err *err)
{
	store_for (row, store, SQL_REPORT_MASTER_LOAD, err) {
		struct trial_load load = {.trial_id = store_int(row, REPORT_MASTER_LOAD_TRIAL_ID),
					  .heap_mb = peak_of(row, REPORT_MASTER_LOAD_HEAP_READ,
							     REPORT_MASTER_LOAD_HEAP_PEAK) /
						     BYTES_PER_MB,
					  .n_tasks = peak_of(row, REPORT_MASTER_LOAD_TASKS_READ,
							     REPORT_MASTER_LOAD_TASKS_PEAK),
					  .n_missed = store_int(row, REPORT_MASTER_LOAD_MISSED)};

		vec_push(ret, load);
	}
}

static int by_trial(const void *a, const void *b)
{
	const struct trial_load *x = a, *y = b;

	return (x->trial_id > y->trial_id) - (x->trial_id < y->trial_id);
}

/* What the trials of a set-up add up to. */
struct group_load {
	size_t n_trials;
	int64_t n_missed;
	group_values heaps_mb, tasks;
};

static void collect_group(const struct model *model, const struct group *group,
			  const trial_loads *all, struct group_load *ret)
{
	vec_for (index, &group->trials) {
		const struct model_trial *trial = &model->trials.v[*index];
		const struct trial_load sought = {.trial_id = trial->id};
		const struct trial_load *load =
			bsearch(&sought, all->v, all->n, sizeof *all->v, by_trial);

		if (!load || !outcome_counts(trial->outcome))
			continue;
		ret->n_trials++;
		ret->n_missed += load->n_missed;
		if (!isnan(load->heap_mb))
			vec_push(&ret->heaps_mb, load->heap_mb);
		if (!isnan(load->n_tasks))
			vec_push(&ret->tasks, load->n_tasks);
	}
}

/* Adds the lowest and the highest peak, which say something even of a few trials. */
static void add_range(struct section_table *table, group_values *peaks)
{
	stats_sort(peaks->v, peaks->n);
	section_number(table, peaks->n ? round(peaks->v[0]) : NAN);
	section_number(table, peaks->n ? round(peaks->v[peaks->n - 1]) : NAN);
}

void section_master_load(const struct report *report, struct section *ret, struct err *err)
{
	const struct recording *r = report->recording;
	vec_auto trial_loads all = {0};
	struct section_table *table = NULL;
	int64_t n_missed = 0;

	load_trials(r->store, &all, err);
	for (size_t g = 0; all.n && g < r->grouping.groups.n; g++) {
		struct group_load load = {0};

		collect_group(&r->model, &r->grouping.groups.v[g], &all, &load);
		if (!load.n_trials)
			continue;
		if (!table)
			table = SECTION_TABLE(ret, "Peak load of the new master", COL_GROUP,
					      COL(COUNT, "trials"), COL(COUNT, "least heap MB"),
					      COL(COUNT, "most heap MB"),
					      COL(COUNT, "fewest tasks"), COL(COUNT, "most tasks"));
		section_group(table, &r->grouping, g);
		section_number(table, (double)load.n_trials);
		add_range(table, &load.heaps_mb);
		add_range(table, &load.tasks);
		n_missed += load.n_missed;
		vec_done(&load.heaps_mb);
		vec_done(&load.tasks);
	}
	if (!table)
		return;
	section_note(ret, "These are the peaks of heap usage and pending tasks between the "
			  "election and the end of each trial. Heap usage includes uncollected "
			  "garbage. Peaks that occur between readings are not captured.");
	if (n_missed)
		section_caution(ret,
				"%" PRId64 " reading%s failed or came too late, so the peaks may "
				"have been higher.",
				n_missed, plural((size_t)n_missed));
}
