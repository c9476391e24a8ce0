/* The table of rebuilds, with a row for each. In the workbook its figures are numbers, so their
 * units are in the heads. */
#include "report/model/rebuilds.h"
#include "report/findings/problems.h"
#include "report/out/phrase.h"
#include "report/sections/sections.h"
#include <math.h>
#include <string.h>

enum { N_LATEST = 12 };		/* A long history always shows this many of its latest rows. */
enum { DAY = 10, MINUTE = 16 }; /* the lengths of "2026-01-31" and "2026-01-31 12:00" */

struct row {
	const struct model_trial *trial;
	const char *variant; /* "": the rebuilds have none */
	size_t rank;	     /* of the variant, in the order of the set-ups */
	enum verdict verdict;
	const char *verdict_words;
	bool has_failed;
};
typedef VEC(struct row) rows;

/* What the rows need in order to differ, and their units. */
struct layout {
	unsigned output;
	bool has_variants, has_trials, has_verdicts;
	int date_length; /* 0: the rows need no date */
	struct phrase_size_unit size_unit;
	struct phrase_unit time_unit;
	enum metric failover;
};

/* ---- which rows there are ---- */

static bool has_row(const struct model_trial *trial)
{
	if (!trial->rebuild)
		return false;
	if (rebuilds_uncounted_time(trial) || model_counted(trial, METRIC_REBUILD))
		return true;
	return outcome_counts(trial->outcome) && !outcome_is_inconclusive(trial->outcome);
}

/* The node has a column of its own, and a routine drill is known by its date. */
static const char *variant_of(const struct report *compared, const struct group *group)
{
	const struct answer *answer = &compared->findings->answer;
	const struct grouping *grouping = &compared->recording->grouping;
	bool names_drills = answer_is_comparison(answer) && !answer->is_routine;
	bool *which = keep_alloc(grouping->names.n + 1);

	for (size_t i = 0; i < grouping->names.n; i++) {
		const char *factor = grouping->names.v[i];

		if (str_same(factor, "node"))
			continue;
		if (!names_drills && (str_same(factor, "study") || str_same(factor, "documents")))
			continue;
		which[i] = group_varies_in_kind(grouping, group, factor);
	}
	return group_levels(grouping, group, which, group_level_label);
}

static const char *start_of(const struct row *row)
{
	return row->trial->started ? row->trial->started : "";
}

static int by_start(const void *one, const void *other)
{
	const struct row *a = one, *b = other;
	int order = strcmp(start_of(a), start_of(b));

	return order ? order : (a->trial > b->trial) - (a->trial < b->trial);
}

static int by_variant(const void *one, const void *other)
{
	const struct row *a = one, *b = other;

	return a->rank == b->rank ? by_start(a, b) : (a->rank > b->rank) - (a->rank < b->rank);
}

static size_t rank_of_variant(const rows *all, const char *variant)
{
	vec_for (row, all)
		if (str_same(row->variant, variant))
			return row->rank;
	return all->n;
}

static rows list_rows(const struct report *report)
{
	const struct verdicts *verdicts = &report->findings->verdicts;
	struct report compared = section_compared(report);
	rows all = {0};

	vec_for (group, &compared.recording->grouping.groups) {
		const char *variant;

		if (!group_awaits_rebuild(&compared.recording->model, group))
			continue;
		variant = variant_of(&compared, group);
		vec_for (place, &group->trials) {
			const struct model_trial *trial =
				&report->recording->model.trials.v[*place];
			struct row row = {.trial = trial, .verdict = verdicts->of_arm[trial->arm]};

			if (!has_row(trial))
				continue;
			row.variant = variant;
			row.verdict_words = verdicts_words(
				&report->recording->model.studies.v[trial->study], row.verdict);
			row.rank = rank_of_variant(&all, row.variant);
			row.has_failed = verdict_is_trouble(row.verdict) ||
					 problems_text(report->recording, verdicts, trial);
			keep_push(&all, row);
		}
	}
	vec_sort(&all, by_start);
	return all;
}

static bool is_last_of_its_variant(const rows *all, const struct row *row)
{
	for (const struct row *later = row + 1; later < all->v + all->n; later++)
		if (later->rank == row->rank)
			return false;
	return true;
}

static rows choose_rows(const rows *all)
{
	rows chosen = {0};

	for (size_t i = 0; i < all->n; i++)
		if (i + N_LATEST >= all->n || all->v[i].has_failed ||
		    is_last_of_its_variant(all, &all->v[i]))
			keep_push(&chosen, all->v[i]);
	vec_sort(&chosen, by_variant);
	return chosen;
}

/* ---- the layout ---- */

static void compare_rows(const struct row *a, const struct row *b, struct layout *layout)
{
	layout->has_variants |= a->rank != b->rank;
	layout->has_verdicts |= a->verdict != b->verdict;
	if (a->rank != b->rank)
		return;
	if (a->trial->study == b->trial->study)
		layout->has_trials = true;
	else if (strncmp(start_of(a), start_of(b), DAY) == 0)
		layout->date_length = MINUTE;
	else if (!layout->date_length)
		layout->date_length = DAY;
}

static struct layout layout_of(const struct report *report, const rows *shown)
{
	struct layout layout = {.output = report->output,
				.failover = model_failover_metric(&report->recording->model)};
	double smallest_bytes = INFINITY, longest_s = 0;

	vec_for (row, shown) {
		const struct model_rebuild *rebuild = row->trial->rebuild;

		for (const struct row *earlier = shown->v; earlier < row; earlier++)
			compare_rows(earlier, row, &layout);
		smallest_bytes = fmin(smallest_bytes, rebuild->held_bytes);
		longest_s = fmax(longest_s, rebuild->minimum_s);
		if (rebuild->finished.present)
			longest_s = fmax(longest_s, model_value_s(&rebuild->finished));
	}
	layout.size_unit = smallest_bytes < 1e9 ? (struct phrase_size_unit){"MB", 1e6}
						: (struct phrase_size_unit){"GB", 1e9};
	layout.time_unit = phrase_unit_of(METRIC_REBUILD, fmax(longest_s, 1));
	return layout;
}

/* ---- the table ---- */

static const char *with_unit(const char *head, const char *unit)
{
	return textf("%s\u00a0[%s]", head, unit);
}

static struct section_column optional_column(const struct layout *layout, enum section_kind kind,
					     const char *first, const char *second)
{
	struct section_column column = section_two_line_column(kind, first, second, layout->output);

	column.is_optional = true;
	return column;
}

static struct section_table *add_heads(const struct layout *layout, struct section *to)
{
	bool has_numbers = layout->output == IN_WORKBOOK;
	const char *time = layout->time_unit.name;

	return SECTION_TABLE(
		to, "Rebuilds", COL_KEY("node"), COL_KEY("variant"), COL_KEY("date"),
		COL(COUNT, "trial"), COL(SIZE, with_unit("size", layout->size_unit.name)),
		optional_column(layout, SECTION_COUNT, "receiving", "nodes"),
		COL(SIZE, has_numbers ? with_unit("rebuild", time) : "rebuild"),
		section_two_line_column(SECTION_SIZE, "estimated",
					has_numbers ? with_unit("minimum", time) : "minimum",
					layout->output),
		optional_column(layout, SECTION_NUMBER, "recovery",
				has_numbers ? with_unit("rate limit", "MiB/s") : "rate"),
		COL_IN(IN_WORKBOOK, SHARE, "fullest disk"),
		COL(TEXT, has_numbers ? "on node" : "fullest disk"),
		COL(SIZE, with_unit(metric_words[layout->failover], "s")), COL(TEXT, "verdict"));
}

/* text may be NULL if the number is NAN. */
static void add_figure(struct section_table *table, const struct layout *layout, double number,
		       const char *text)
{
	if (layout->output == IN_WORKBOOK || isnan(number))
		section_number(table, number);
	else
		section_cell(table, text);
}

/* Returns the unit of the table's times, with the digits that suit this one. */
static struct phrase_unit unit_in_column(const struct layout *layout, double seconds)
{
	struct phrase_unit own = phrase_unit_of(METRIC_REBUILD, seconds);

	if (str_same(own.name, layout->time_unit.name))
		return own;
	own = layout->time_unit;
	own.digits = phrase_digits(seconds * own.per_s, 1);
	return own;
}

/* A column has one unit, unless the time is too vague for a single number. */
static const char *time_text(const struct layout *layout, const struct model_value *time)
{
	struct phrase_unit unit = unit_in_column(layout, model_value_s(time));

	if (interval_is_vague((double)time->lo_us, (double)time->hi_us))
		return rebuilds_time_text(time);
	return textf("%s %s", phrase_number(unit, model_value_s(time), false), unit.name);
}

static void add_time(struct section_table *table, const struct layout *layout,
		     const struct model_trial *trial)
{
	const struct model_value *time = model_counted(trial, METRIC_REBUILD);
	const struct model_value *uncounted = rebuilds_uncounted_time(trial);

	if (time && time->censored <= 0) {
		add_figure(table, layout, model_value_s(time) * layout->time_unit.per_s,
			   time_text(layout, time));
		return;
	}
	if (time)
		section_cell(table, NOT_REBUILT);
	else if (uncounted)
		section_cell(table, textf("%s, not counted", rebuilds_time_text(uncounted)));
	else
		section_cell(table, "not measured");
	/* The workbook aligns such a text like the numbers. */
	table->cells.v[table->cells.n - 1].instead = INSTEAD_NOT_REBUILT;
}

/* A lower bound is rounded down. */
static const char *minimum_text(const struct layout *layout, double seconds)
{
	struct phrase_unit unit = unit_in_column(layout, seconds);

	return textf("%.*f %s", unit.digits, phrase_round_down(seconds * unit.per_s, unit.digits),
		     unit.name);
}

static const char *disk_text(const struct layout *layout, const struct model_rebuild *rebuild)
{
	if (!rebuild->fullest_node || layout->output == IN_WORKBOOK)
		return rebuild->fullest_node;
	return textf("%s%% on %s", phrase_percent(rebuild->fullest_share), rebuild->fullest_node);
}

static void add_row(struct section_table *table, const struct layout *layout, const struct row *row)
{
	const struct model_trial *trial = row->trial;
	const struct model_rebuild *rebuild = trial->rebuild;
	/* Only a trial whose node was the elected master has one. */
	const struct model_value *failover = model_counted(trial, layout->failover);

	section_cell(table, rebuild->node);
	section_cell(table, layout->has_variants ? row->variant : NULL);
	section_cell(table, textf("%.*s", layout->date_length, start_of(row)));
	section_number(table, layout->has_trials ? (double)trial->id : NAN);
	section_number(table, rebuild->held_bytes / layout->size_unit.bytes);
	section_number(table, (double)rebuild->n_receivers);
	add_time(table, layout, trial);
	add_figure(table, layout, rebuild->minimum_s * layout->time_unit.per_s,
		   minimum_text(layout, rebuild->minimum_s));
	add_figure(table, layout, rebuilds_rate_mib(rebuild),
		   rebuild->recovery_rate ? phrase_setting(rebuild->recovery_rate) : NULL);
	section_number(table, rebuild->fullest_share);
	section_cell(table, disk_text(layout, rebuild));
	if (failover && failover->censored > 0)
		section_cell(table, "timed out");
	else
		section_number(table, failover ? model_value_s(failover) : NAN);
	section_cell(table, layout->has_verdicts ? row->verdict_words : NULL);
	if (layout->has_verdicts && verdict_is_trouble(row->verdict))
		section_mark(table);
}

void section_rebuilds(const struct report *report, struct section *ret)
{
	rows all = list_rows(report), shown = choose_rows(&all);
	struct layout layout = layout_of(report, &shown);
	struct section_table *table;

	if (!shown.n)
		return;
	table = add_heads(&layout, ret);
	vec_for (row, &shown)
		add_row(table, &layout, row);
	if (shown.n < all.n)
		section_note(
			ret,
			"This table leaves out %s that did not fail. The workbook's sheet Data "
			"has all of them.",
			phrase_count(all.n - shown.n, "earlier rebuild", "earlier rebuilds"));
}
