/* The first table of a recording that compares set-ups: a row for each, with both times and how
 * they differ from its baseline. The distributions of the two times follow. */
#include "lib/format/text.h"
#include "report/compare/answer_words.h"
#include "report/compare/compare_strata.h"
#include "report/out/phrase.h"
#include "report/sections/dots.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { N_COUNT_COLUMNS = 3, N_COLUMNS_OF_TIME = 6 };
enum { LONG_LABEL = 24 }; /* With a longer one, a terminal gets a column for each factor. */
enum { LONG_LEVEL = 12 }; /* A longer level does not fit into a head. */

/* What the table shows of one of the two times. */
struct time_columns {
	enum metric metric;
	bool has_worst;	     /* some set-up has too few trials for a p95 */
	bool has_intervals;  /* each difference has one, so a narrow table can do without words */
	bool has_difference; /* some set-up is known to differ */
};

bool section_compares(const struct report *report)
{
	return answer_has_set_ups(&report->findings->answer) && !report->recording->metrics_asked;
}

struct report section_compared(const struct report *report)
{
	const struct answer *answer = &report->findings->answer;
	struct report compared = *report;
	struct recording *recording;

	if (!answer->rows.n)
		return compared;
	recording = keep_alloc(sizeof *recording);
	*recording = *report->recording;
	recording->model = *answer->model;
	recording->grouping = *answer->grouping;
	compared.recording = recording;
	return compared;
}

static size_t group_of(const struct answer *answer, const struct answer_row *row)
{
	return (size_t)(row->group - answer->grouping->groups.v);
}

static bool is_baseline(const struct answer *answer, const struct answer_row *row)
{
	return row == &answer->rows.v[row->baseline];
}

/* "against 3", if all baselines have that level. */
static const char *difference_head(const struct answer *answer)
{
	const char *first = compare_label(answer->of.v, group_of(answer, answer->rows.v));

	vec_for (row, &answer->rows)
		if (is_baseline(answer, row) &&
		    !str_same(first, compare_label(answer->of.v, group_of(answer, row))))
			return "against baseline";
	return text_width(first) <= LONG_LEVEL ? textf("against %s", first) : "against baseline";
}

static bool is_known_to_differ(const struct answer_difference *difference)
{
	return difference->verdict == ANSWER_SHOWN || difference->verdict == ANSWER_APART;
}

static struct time_columns choose_columns(const struct answer *answer, enum answer_time time)
{
	struct time_columns chosen = {.metric = answer->metrics[time], .has_intervals = true};

	vec_for (row, &answer->rows) {
		const struct estimate *estimate = &row->group->estimates[chosen.metric];

		if (estimate->n && estimate->of[STATS_P95].needs)
			chosen.has_worst = true;
		if (!is_baseline(answer, row) && !isfinite(row->differences[time].lo_s))
			chosen.has_intervals = false;
		if (is_known_to_differ(&row->differences[time]))
			chosen.has_difference = true;
	}
	return chosen;
}

/* Returns how many columns it added. A terminal has room for only one difference. */
static size_t add_time_heads(const struct answer *answer, enum answer_time time,
			     const struct time_columns *chosen, struct section_column *ret)
{
	enum { WIDE = IN_PAGE | IN_WORKBOOK };
	unsigned numbers = time == ANSWER_SUBJECT ? 0 : WIDE;
	unsigned words = chosen->has_difference ? WIDE : IN_WORKBOOK;
	const struct section_column columns[N_COLUMNS_OF_TIME] = {
		COL(SECONDS, "median"),
		COL(SECONDS, "p95"),
		COL(SECONDS, "worst"),
		COL_IN(numbers, SHIFT, difference_head(answer)),
		COL_IN(numbers, SHIFT_INTERVAL, "95 % interval"),
		COL_IN(chosen->has_intervals ? words : numbers, TEXT, "difference"),
	};
	struct section_span *span = keep_alloc(sizeof *span);

	*span = (struct section_span){dots_title(chosen->metric), metric_words[chosen->metric]};
	for (size_t i = 0; i < N_COLUMNS_OF_TIME; i++) {
		ret[i] = columns[i];
		ret[i].span = span;
	}
	return N_COLUMNS_OF_TIME;
}

static void add_time_cells(struct section_table *table, const struct answer *answer,
			   const struct answer_row *row, enum answer_time time,
			   const struct time_columns *chosen)
{
	const struct answer_difference *difference = &row->differences[time];
	struct section_figure figure = {group_of(answer, row), chosen->metric, STATS_P95,
					FIGURE_VALUE};

	section_any_median(table, answer->grouping, figure.group, figure.metric);
	section_figure(table, answer->grouping, figure);
	figure.figure = STATS_MAX;
	if (chosen->has_worst)
		section_figure(table, answer->grouping, figure);
	else
		section_cell(table, NULL);
	section_number(table, difference->shift_s);
	section_interval(table, difference->lo_s, difference->hi_s);
	if (is_baseline(answer, row) && row->group->estimates[chosen->metric].n)
		section_cell(table, "baseline");
	else
		section_cell(table, difference->text);
	if (is_known_to_differ(difference))
		section_mark(table);
}

static void add_name(struct section_table *table, const struct answer *answer,
		     const struct answer_row *row)
{
	section_group(table, answer->grouping, group_of(answer, row));
	table->cells.v[table->cells.n - 1].text = row->label;
}

static bool has_failures(const struct answer *answer)
{
	vec_for (row, &answer->rows)
		if (row->group->not_recovered.k)
			return true;
	return false;
}

/* Whether a terminal lacks the room for the labels. */
static bool is_crowded(const struct answer *answer)
{
	if (has_failures(answer))
		return true;
	vec_for (row, &answer->rows)
		if (text_width(row->label) > LONG_LABEL)
			return true;
	return false;
}

/* The dot or hyphen that is nearest to the middle of the name. NULL: it has none. */
static const char *middle_joint(const char *name)
{
	const char *middle = name + strlen(name) / 2, *nearest = NULL;

	for (const char *joint = strpbrk(name, ".-"); joint; joint = strpbrk(joint + 1, ".-"))
		if (!nearest || labs(joint - middle) < labs(nearest - middle))
			nearest = joint;
	return nearest;
}

/* A column with the levels of a factor. Its name takes two lines: "cluster.election." "duration".
 */
static struct section_column factor_column(const char *factor)
{
	const char *name = str_same(factor, "master_eligible") ? "master-eligible" : factor;
	const char *joint = middle_joint(name);
	struct section_column column = COL_KEY(joint ? joint + 1 : name);
	struct section_span *span;

	if (!joint)
		return column;
	span = keep_alloc(sizeof *span);
	span->title = span->brief = textf("%.*s", (int)(joint + 1 - name), name);
	column.span = span;
	return column;
}

/* Returns how many columns name a set-up. */
static size_t add_key_heads(const struct answer *answer, bool is_by_factor,
			    struct section_column *ret)
{
	size_t n = 0;

	/* The head differs from "set-up", by which programs find the table of section_times. */
	ret[n++] = (struct section_column)COL_KEY("set-ups");
	if (!is_by_factor)
		return n;
	ret[0].only = IN_PAGE | IN_WORKBOOK;
	for (size_t i = 0; i < answer->grouping->names.n; i++)
		if (answer->of.v[0].varies[i])
			ret[n++] = factor_column(answer->grouping->names.v[i]);
	return n;
}

static void add_row(struct section_table *table, const struct answer *answer,
		    const struct answer_row *row, bool is_by_factor,
		    const struct time_columns *chosen)
{
	add_name(table, answer, row);
	for (size_t i = 0; is_by_factor && i < answer->grouping->names.n; i++)
		if (answer->of.v[0].varies[i])
			section_cell(table, group_level_text(answer->grouping, row->group, i));
	section_number(table, row->survives < 0 ? NAN : (double)row->survives);
	section_count(table, row->group->n_trials, TRIALS_ENDED);
	if (has_failures(answer))
		section_count(table, row->group->not_recovered.k, TRIALS_NOT_RECOVERED);
	else
		section_cell(table, NULL);
	if (row->group->not_recovered.k)
		section_mark(table);
	for (enum answer_time time = 0; time < N_ANSWER_TIMES; time++)
		add_time_cells(table, answer, row, time, &chosen[time]);
}

/* In a terminal, the head takes two lines, so that the column stays narrow. */
static struct section_column two_line_column(enum section_kind kind, const char *first,
					     const char *second, bool is_terminal)
{
	struct section_span *span;

	if (!is_terminal)
		return (struct section_column){textf("%s %s", first, second), kind, false, 0, NULL};
	span = keep_alloc(sizeof *span);
	span->title = span->brief = first;
	return (struct section_column){second, kind, false, 0, span};
}

static void add_table(const struct answer *answer, bool is_terminal, struct section *to)
{
	bool is_by_factor = is_terminal && is_crowded(answer);
	size_t most = 1 + answer->grouping->names.n + N_COUNT_COLUMNS +
		      (size_t)N_ANSWER_TIMES * N_COLUMNS_OF_TIME;
	struct section_column *columns = keep_alloc(most * sizeof *columns);
	struct time_columns chosen[N_ANSWER_TIMES];
	struct section_table *table;
	size_t n = add_key_heads(answer, is_by_factor, columns);

	columns[n++] = two_line_column(SECTION_NODES, is_terminal ? "survives" : "survives the",
				       "loss of", is_terminal);
	columns[n++] = (struct section_column)COL(COUNT, "trials");
	columns[n++] = two_line_column(SECTION_COUNT, "not", "recovered", is_terminal);
	for (enum answer_time time = 0; time < N_ANSWER_TIMES; time++) {
		chosen[time] = choose_columns(answer, time);
		n += add_time_heads(answer, time, &chosen[time], columns + n);
	}
	table = section_table(to, "The set-ups side by side", columns, n);
	vec_for (row, &answer->rows)
		add_row(table, answer, row, is_by_factor, chosen);
}

/* Says what the figures of few trials are worth. NULL: there are enough. */
static const char *few_trials_note(const struct answer *answer)
{
	size_t fewest = SIZE_MAX, needs = 0;

	vec_for (row, &answer->rows) {
		const struct estimate *estimate =
			&row->group->estimates[answer->metrics[ANSWER_SUBJECT]];

		if (!estimate->n || estimate->n >= fewest)
			continue;
		fewest = estimate->n;
		needs = estimate->of[STATS_P95].needs;
	}
	if (fewest < STATS_FEW)
		return textf(
			"The median of only %s can be far from the true one, and a p95 needs %zu.",
			phrase_count(fewest, "trial", "trials"), needs);
	return needs ? textf("A p95 needs %zu trials of each set-up.", needs) : NULL;
}

static void add_note(const struct answer *answer, struct section *to)
{
	const char *parts[] = {answer_method(answer), few_trials_note(answer)};
	struct str text = STR_INIT;

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (parts[i])
			str_addf(&text, "%s%s", text.n ? " " : "", parts[i]);
	if (text.n)
		section_put(to, BLOCK_NOTE, keep_str(&text));
}

/* The page shows the worst time beside the dots. */
static const struct section_table *dots_table(const struct report *compared, enum metric metric)
{
	const struct answer *answer = &compared->findings->answer;
	struct section unused = {0};
	struct section_table *table =
		SECTION_TABLE(&unused, dots_title(metric), COL_GROUP, COL(SECONDS, "worst"));

	vec_for (row, &answer->rows) {
		add_name(table, answer, row);
		section_figure(table, answer->grouping,
			       (struct section_figure){group_of(answer, row), metric, STATS_MAX,
						       FIGURE_VALUE});
	}
	dots_add(table, compared, metric, 1);
	return table;
}

void section_set_ups(const struct report *report, struct section *ret)
{
	const struct answer *answer = &report->findings->answer;
	struct report compared = section_compared(report);
	struct section_pair *pair = keep_alloc(sizeof *pair);

	add_table(answer, report->output == IN_TERMINAL, ret);
	add_note(answer, ret);
	if (report->output == IN_TERMINAL)
		return;
	for (enum answer_time time = 0; time < N_ANSWER_TIMES; time++)
		if (answer->model->has[answer->metrics[time]])
			pair->tables[pair->n++] = dots_table(&compared, answer->metrics[time]);
	section_chart(ret, BLOCK_DOTS)->pair = pair;
}
