/* The sheet Data: a plain table for pivot tables and charts. It has its heads in the first row, and
 * a row for each trial that counts. A column holds either numbers or texts.
 *
 * Formulas find a column by its position, and pivot tables by its head. So the columns of 1.6.0
 * come first, and a new column goes at the end of write_appended. */
#include "report/compare/older.h"
#include "report/model/rebuilds.h"
#include "report/out/phrase.h"
#include "report/render/workbook/sheet.h"
#include <math.h>
#include <string.h>
#include <strings.h>

enum { NAME_CHARS = 40 };
enum { LONG_HEAD = 22 }; /* A longer head needs a wider column to fit into two lines. */

struct data {
	struct sheet sheet;
	const struct model *model; /* has the factors in which drills differ */
	const struct model *older; /* has those of 1.6.0 */
	const struct model *recorded;
	const struct grouping *grouping;
	enum metric subject;
	factor_names factors, heads;
	size_t n_older_factors; /* These come first. */
	bool has_amount[N_AMOUNTS], has_time_outs, has_rebuilds;
	bool is_head; /* the current row holds the heads */
	lxw_col_t col;
};

/* What all trials of an arm have in common. */
struct arm_cells {
	const char *set_up;
	json_t *levels; /* an array, in the order of data.factors */
};

/* ---- cells ---- */

/* Excel does not tell capitals from small letters in heads. */
static bool has_head(const struct data *data, const char *head)
{
	vec_for (other, &data->heads)
		if (strcasecmp(*other, head) == 0)
			return true;
	return false;
}

/* A plan may call a factor anything, so a head that is taken gets a number. */
static void write_head(struct data *data, const char *title, double width, enum style style)
{
	const char *head = title;

	for (int n = 2; has_head(data, head); n++)
		head = textf("%s %d", title, n);
	keep_push(&data->heads, head);
	sheet_head(&data->sheet, data->col, head, width, style);
}

/* These write the next cell: in the first row its head, else the value. */

static void write_number(struct data *data, const char *head, double value, enum style style)
{
	if (data->is_head)
		write_head(data, head, strlen(head) > LONG_HEAD ? 18 : 12, style);
	else if (isfinite(value))
		sheet_number(&data->sheet, data->col, value, style);
	data->col++;
}

static void write_count(struct data *data, const char *head, int64_t n)
{
	write_number(data, head, n < 0 ? NAN : (double)n, STYLE_WHOLE);
}

static void write_text(struct data *data, const char *head, const char *text)
{
	if (data->is_head)
		write_head(data, head, 14, STYLE_TEXT);
	else if (text && *text)
		sheet_fitted(&data->sheet, data->col, text, NAME_CHARS, STYLE_TEXT);
	data->col++;
}

/* ---- a row ---- */

static void write_factors(struct data *data, const struct arm_cells *arm, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++) {
		const char *name = data->factors.v[i];
		const char *head = str_same(name, "master_eligible") ? "master-eligible" : name;
		const json_t *level = json_array_get(arm->levels, i);

		if (json_is_number(level))
			write_number(data, head, json_number_value(level), STYLE_GENERAL);
		else
			write_text(data, head, json_string_value(level));
	}
}

static void write_time(struct data *data, const struct model_trial *trial, enum metric metric,
		       const char *words)
{
	const struct model_value *value = model_counted(trial, metric);

	write_number(data, data->is_head ? textf("%s [s]", words) : NULL,
		     value && value->censored <= 0 ? model_value_s(value) : NAN, STYLE_SECONDS);
}

/* A time that timed out is no number, so its cell stays empty, and a text gives its lower limit. */
static void write_times(struct data *data, const struct model_trial *trial)
{
	str_auto struct str timed_out = STR_INIT;

	for (enum metric m = 0; m < N_TRIAL_METRICS; m++) {
		const struct model_value *value = model_counted(trial, m);

		if (!data->model->has[m] || metric_is_appended(m))
			continue;
		write_time(data, trial, m, metric_data_words(m));
		if (value && value->censored > 0)
			str_addf(&timed_out, "%s%s > %.1f s", timed_out.n ? ", " : "",
				 metric_data_words(m), floor(model_least_s(value) * 10) / 10);
	}
	if (data->has_time_outs)
		write_text(data, "timed out", timed_out.s);
}

static void write_bounds(struct data *data, const struct model_trial *trial, enum metric metric)
{
	const struct model_value *value = model_counted(trial, metric);
	const char *words = metric_words[metric];

	write_number(data, data->is_head ? textf("%s, lower bound [s]", words) : NULL,
		     value ? (double)value->lo_us / 1e6 : NAN, STYLE_SECONDS);
	write_number(data, data->is_head ? textf("%s, upper bound [s]", words) : NULL,
		     value && value->censored <= 0 ? (double)value->hi_us / 1e6 : NAN,
		     STYLE_SECONDS);
}

static void write_time_and_bounds(struct data *data, const struct model_trial *trial,
				  enum metric metric)
{
	if (!data->model->has[metric])
		return;
	write_time(data, trial, metric, metric_words[metric]);
	write_bounds(data, trial, metric);
}

static const char *rebuild_result(const struct model_trial *trial)
{
	const struct model_value *time = model_counted(trial, METRIC_REBUILD);

	if (!time)
		return trial->rebuild ? "not measured" : NULL;
	return time->censored > 0 ? NOT_REBUILT : "rebuilt";
}

static void write_rebuild(struct data *data, const struct model_rebuild *rebuild)
{
	const struct {
		const char *head;
		double value;
		enum style style;
	} figures[] = {
		{"node size [MB]", rebuild ? rebuild->held_bytes / 1e6 : NAN, STYLE_SIZE},
		{"receiving nodes", rebuild ? (double)rebuild->n_receivers : NAN, STYLE_WHOLE},
		{"estimated minimum [s]", rebuild ? rebuild->minimum_s : NAN, STYLE_SECONDS},
		{"recovery rate limit [MiB/s]", rebuild ? rebuilds_rate_mib(rebuild) : NAN,
		 STYLE_GENERAL},
		{"fullest disk [%]", rebuild ? 100 * rebuild->fullest_share : NAN, STYLE_SIZE},
		{"allocation delay [s]", rebuild ? (double)rebuild->delay_us / 1e6 : NAN,
		 STYLE_SECONDS},
	};

	for (size_t i = 0; i < sizeof figures / sizeof *figures; i++)
		write_number(data, figures[i].head, figures[i].value, figures[i].style);
}

static void write_appended(struct data *data, const struct model_trial *trial,
			   const struct arm_cells *arm)
{
	const enum metric main_times[] = {METRIC_REELECTION, data->subject, METRIC_REJOIN,
					  METRIC_REDUNDANCY};

	for (size_t i = 0; i < sizeof main_times / sizeof *main_times; i++)
		if (data->model->has[main_times[i]])
			write_bounds(data, trial, main_times[i]);
	write_time_and_bounds(data, trial, METRIC_NOT_GREEN);
	/* 1.7.0 had these heads among the columns of 1.6.0. */
	if (data->model->has[METRIC_REDUNDANCY])
		write_time(data, trial, METRIC_REDUNDANCY, metric_words[METRIC_REDUNDANCY]);
	write_factors(data, arm, data->n_older_factors, data->factors.n);
	write_time_and_bounds(data, trial, METRIC_REBUILD);
	if (data->model->has[METRIC_REBUILD])
		write_text(data, "rebuild result", rebuild_result(trial));
	if (data->has_rebuilds)
		write_rebuild(data, trial->rebuild);
}

static void write_amounts(struct data *data, const struct model_trial *trial)
{
	for (enum amount a = 0; a < N_AMOUNTS; a++) {
		if (!data->has_amount[a])
			continue;
		if (amount_is_bytes[a])
			write_number(data,
				     data->is_head ? textf("%s [MB]", amount_titles[a]) : NULL,
				     trial->amounts[a] < 0 ? NAN : (double)trial->amounts[a] / 1e6,
				     STYLE_SIZE);
		else
			write_count(data, amount_titles[a], trial->amounts[a]);
	}
}

static void write_row(struct data *data, const struct model_trial *trial,
		      const struct arm_cells *arm)
{
	data->col = 0;
	write_count(data, "trial", trial->id);
	write_text(data, "outcome", outcome_names[trial->outcome]);
	write_text(data, "set-up", arm->set_up);
	write_factors(data, arm, 0, data->n_older_factors);
	write_times(data, trial);
	write_amounts(data, trial);
	if (data->model->has_writes)
		write_count(data, "lost writes", trial->lost);
	write_count(data, "new terms", trial->terms);
	write_text(data, "node", trial->victim);
	write_text(data, "started [UTC]", trial->started);
	write_appended(data, trial, arm);
	sheet_end_row(&data->sheet);
}

/* ---- which rows and columns there are ---- */

/* What rejoin knows of every arm, such as the product, only gets a column if it varies. */
static bool is_factor_of_study(const struct model *model, const char *name)
{
	if (str_same(name, "master_eligible") || str_same(name, "fault"))
		return true;
	/* A cluster's label only repeats other factors, and the documents are among the amounts. */
	if (str_same(name, "cluster") || str_same(name, amount_names[AMOUNT_DOCUMENTS]))
		return false;
	/* The columns "node" and "rebuild result" tell these, without moving any other. */
	if (str_same(name, "node") || str_same(name, "until"))
		return false;
	/* The column "set-up" tells this. */
	if (str_same(name, FACTOR_KIND))
		return false;
	vec_for (arm, &model->arms)
		if (json_object_get(arm->factors, name))
			return true;
	return factor_varies(model, name);
}

static void add_factors(struct data *data, const struct model *model)
{
	factor_names known;

	factor_known(model, &known);
	vec_for (name, &known)
		if (is_factor_of_study(model, *name))
			factor_add(&data->factors, *name);
}

static void note_columns_of(struct data *data, const struct model_trial *trial)
{
	data->has_rebuilds |= trial->rebuild != NULL;
	for (enum amount a = 0; a < N_AMOUNTS; a++)
		data->has_amount[a] |= trial->amounts[a] >= 0;
	for (enum metric m = 0; m < N_TRIAL_METRICS; m++)
		if (!metric_is_appended(m))
			data->has_time_outs |=
				model_counted(trial, m) && trial->values[m].censored > 0;
}

static struct arm_cells cells_of_arm(const struct data *data, size_t arm, const struct group *group)
{
	struct arm_cells cells = {group_name(data->grouping, group), json_array()};

	vec_for (name, &data->factors) {
		/* The level of a variant stays as recorded, even if its row has a number. */
		json_auto_t *level =
			model_level(data->recorded, &data->recorded->arms.v[arm], *name);

		if (!level)
			level = model_level(data->model, &data->model->arms.v[arm], *name);
		if (!level)
			level = model_level(data->older, &data->older->arms.v[arm], *name);
		if (json_is_number(level))
			json_array_append(cells.levels, level);
		else
			json_array_append_new(cells.levels,
					      json_string(level ? factor_level_text(level) : ""));
	}
	return cells;
}

void sheet_data(struct book *book, const char *name)
{
	static const struct model_trial no_trial;
	const struct report *whole = section_whole(&book->report);
	struct answer_groups groups = older_groups(whole->recording, &whole->findings->answer);
	struct data data = {.model = groups.model,
			    .recorded = book->model,
			    .older = older_factors(whole->recording),
			    .grouping = groups.grouping,
			    .subject = model_failover_metric(groups.model)};
	struct arm_cells *arms = keep_alloc((data.model->arms.n + 1) * sizeof *arms);
	mem_auto bool *counts = mem_alloc(data.model->trials.n + 1);

	add_factors(&data, data.older);
	data.n_older_factors = data.factors.n;
	add_factors(&data, data.model);
	vec_for (group, &data.grouping->groups)
		vec_for (place, &group->trials) {
			const struct model_trial *trial = &data.model->trials.v[*place];

			counts[*place] = outcome_counts(trial->outcome);
			note_columns_of(&data, trial);
			if (!arms[trial->arm].levels)
				arms[trial->arm] = cells_of_arm(&data, trial->arm, group);
		}

	sheet_open(&data.sheet, book, name, NULL, true);
	sheet_height(&data.sheet, 2 * style_scale(STYLE_HEAD));
	data.is_head = true;
	write_row(&data, &no_trial, &(struct arm_cells){0});
	data.is_head = false;
	for (size_t i = 0; i < data.model->trials.n; i++)
		if (counts[i])
			write_row(&data, &data.model->trials.v[i],
				  &arms[data.model->trials.v[i].arm]);
	sheet_is_table(&data.sheet, 0, data.col, 1);
	sheet_fit(&data.sheet);
	for (size_t i = 0; i < data.model->arms.n; i++)
		json_decref(arms[i].levels);
}
