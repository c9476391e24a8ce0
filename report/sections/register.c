/* The register of drills: one row for each, with what an auditor asks about it. The first screen
 * has its latest rows and all that did not pass. section_drills has every row, and more figures. */
#include "report/compare/drill_factors.h"
#include "report/findings/about.h"
#include "report/model/probes.h"
#include "report/out/phrase.h"
#include "report/sections/trend.h"
#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { N_LATEST = 20 };
enum { DIGITS = 2 };

static const struct section_column register_columns[] = {
	{.head = "date", .kind = SECTION_WORD, .is_key = true},
	COL(WORD, "drill"),
	COL(TEXT, "kind"),
	{.head = "worst time", .kind = SECTION_SECONDS, .digits = DIGITS},
	COL(TEXT, "objective"),
	COL(TEXT, "verdict"),
	COL(WORD, "ticket"),
	COL(TEXT, "sign-off"),
};
enum { N_COLUMNS = sizeof register_columns / sizeof *register_columns };

static size_t index_of(const struct report *report, const struct trend_drill *drill)
{
	return (size_t)(drill->study - report->recording->model.studies.v);
}

/* Returns NULL if there are no items. */
static const char *join(const factor_names *items, const char *between)
{
	struct str text = STR_INIT;

	vec_for (item, items)
		str_addf(&text, "%s%s", text.n ? between : "", *item);
	return items->n ? keep_str(&text) : NULL;
}

/* ---- what an auditor asks ---- */

/* Sentences call a drill by its file, so the row has that too. */
static const char *name_of(const struct model_study *study)
{
	if (!study->path)
		return study->name;
	return strstr(study->title, study->name) ? study->title
						 : textf("%s (%s)", study->name, study->title);
}

/* "stop, kill", "rebuild of n7 after stop", "study (stop)" */
static const char *kinds_of(const struct model *model, size_t study)
{
	factor_names kinds = {0};

	vec_for (arm, &model->arms) {
		const char *node = model_named_node(arm);
		const char *of_node = node ? textf(" of %s", node) : "";

		if (arm->study != study)
			continue;
		if (model_awaits_rebuild(arm))
			factor_add(&kinds,
				   textf("rebuild%s after %s", of_node, model_fault_words(arm)));
		else
			factor_add(&kinds, textf("%s%s", model_fault_words(arm), of_node));
	}
	if (kinds.n && model_varies_one_cluster(&model->studies.v[study]))
		return textf("study (%s)", join(&kinds, ", "));
	return join(&kinds, ", ");
}

/* Without --metric, that is the time by which the drill's own plan judges it. */
static enum metric metric_of(const struct report *report, size_t study)
{
	return report->recording->metrics_asked
		       ? report->findings->answer.subject
		       : model_study_subject(&report->recording->model, study);
}

static void add_worst(struct section_table *table, const struct estimate *e)
{
	const struct estimate_figure *max = &e->of[STATS_MAX];

	if (!e->n)
		section_cell(table, NULL);
	else if (e->n_censored)
		section_time(table, e->last_s, e->last_s, INFINITY);
	else
		section_time(table, e->last_s, max->lo, max->hi);
}

/* A later outage, or one in a trial that was cut short, misses the RTO but is in no statistics. */
static void add_worst_time(struct section_table *table, const struct model *model, size_t study,
			   enum metric metric)
{
	struct estimate times = trend_load_drill(model, study, NULL, metric).estimate;
	const struct model_value *missed = NULL;

	if (!isnan(study_rto_s(&model->studies.v[study].record, metric)))
		missed = study_rto_counts(model, study).worst;
	if (missed && (!times.n || model_least_s(missed) > times.last_s))
		section_time(table, model_least_s(missed), (double)missed->lo_us / 1e6,
			     missed->censored > 0 ? INFINITY : (double)missed->hi_us / 1e6);
	else
		add_worst(table, &times);
}

/* "RTO 5 s; rejoin.max<60s; probe search" */
static const char *objectives_of(const struct model *model, size_t study)
{
	const struct study_record *record = &model->studies.v[study].record;
	bool is_rebuild = model_study_subject(model, study) == METRIC_REBUILD;
	factor_names all = {0};

	/* An RTO judges a rebuild only if the node was the elected master. */
	if (record->rto_us && (!is_rebuild || study_rto_counts(model, study).n))
		factor_add(&all, phrase_rto(study_rto_s(record, record->rto_of)));
	vec_for (requirement, &record->require)
		factor_add(&all, *requirement);
	vec_for (trial, &model->trials)
		vec_for (probe, &trial->probes)
			if (trial->study == study && probe->is_required)
				factor_add(&all, textf("probe %s", probe->name));
	return join(&all, "; ");
}

/* An auditor must see what is missing, but a terminal has no room for an empty column. */
static void add_text(struct section_table *table, const struct report *report, const char *text)
{
	section_cell(table, text || report->output == IN_TERMINAL ? text : "none");
}

static void add_sign_off(struct section_table *table, const struct report *report,
			 const struct study_record *record)
{
	const struct study_sign_off *last = study_last_decision(record);

	add_text(table, report, last ? textf("%s by %s", last->decision, last->name) : NULL);
	if (last && str_same(last->decision, "rejected"))
		section_mark(table);
}

static bool needs_attention(const struct report *report, const struct trend_drill *drill)
{
	return report->findings->verdicts.of_study[index_of(report, drill)] < VERDICT_PASSED;
}

static void add_entry(struct section_table *table, const struct report *report,
		      const struct trend_drill *drill)
{
	const struct model *model = &report->recording->model;
	size_t study = index_of(report, drill);

	section_cell(table, drill->started);
	section_cell(table, name_of(drill->study));
	if (model->studies.n > 1)
		table->cells.v[table->cells.n - 1].link = section_record_id(drill->study);
	section_cell(table, kinds_of(model, study));
	add_worst_time(table, model, study, metric_of(report, study));
	add_text(table, report, objectives_of(model, study));
	section_cell(table,
		     verdicts_words(drill->study, report->findings->verdicts.of_study[study]));
	if (needs_attention(report, drill))
		section_mark(table);
	add_text(table, report, drill->study->record.texts[STUDY_TICKET]);
	add_sign_off(table, report, &drill->study->record);
}

/* "failover time or rebuild time" */
static const char *name_times(const struct report *report)
{
	factor_names times = {0};

	for (size_t i = 0; i < report->recording->model.studies.n; i++)
		factor_add(&times, phrase_metric(metric_of(report, i)));
	return join(&times, " or ");
}

static const char *where_all_drills_are(unsigned output)
{
	if (output == IN_TERMINAL)
		return "Use --full to show all";
	return output == IN_PAGE ? "\"All drills\" below has all" : "The sheet Drills has all";
}

void section_register(const struct report *report, struct section *ret)
{
	struct section_table *table;
	trend_drills all;

	if (!report->findings->answer.has_register)
		return;
	report = section_whole(report);
	all = trend_list_drills(&report->recording->model);
	table = section_table(ret, "Register of drills", register_columns, N_COLUMNS);
	for (size_t i = 0; i < all.n; i++)
		if (i + N_LATEST >= all.n || needs_attention(report, &all.v[i]))
			add_entry(table, report, &all.v[i]);
	section_note(ret, "The worst time is each drill's longest %s.", name_times(report));
	if (section_n_rows(table) < all.n)
		section_note(ret, "This table leaves out %s that did not fail. %s %zu.",
			     phrase_count(all.n - section_n_rows(table), "earlier drill",
					  "earlier drills"),
			     where_all_drills_are(report->output), all.n);
}

/* ---- the whole register ---- */

static const char *version_of(const struct model *model, size_t study)
{
	factor_names versions = {0};

	vec_for (cluster, &model->clusters)
		if (cluster->study == study && cluster->version)
			factor_add(&versions, cluster->version);
	return join(&versions, ", ");
}

static void add_median(struct section_table *table, const struct estimate *e)
{
	const struct estimate_figure *median = &e->of[STATS_P50];

	if (!e->n)
		section_cell(table, NULL);
	else if (estimate_is_beyond(e, STATS_P50))
		section_time(table, e->last_s, e->last_s, INFINITY);
	else if (estimate_is_lower_bound(e, STATS_P50))
		section_time(table, median->value, median->value, INFINITY);
	else
		section_time(table, median->value, median->lo, median->hi);
}

/* The times of the first table that are no drill's main time. */
static metric_list other_times(const struct report *report)
{
	const struct model *model = &report->recording->model;
	bool is_main[N_METRICS] = {false};
	metric_list others = {0};

	for (size_t i = 0; i < model->studies.n; i++)
		is_main[metric_of(report, i)] = true;
	vec_for (time, &report->findings->answer.times)
		if (!is_main[*time])
			keep_push(&others, *time);
	return others;
}

typedef VEC(struct section_column) section_columns;

static void add_columns(section_columns *to, const struct section_column *columns, size_t n)
{
	for (size_t i = 0; i < n; i++)
		vec_push(to, columns[i]);
}

static struct section_table *add_all_heads(const metric_list *others, struct section *to)
{
	static const struct section_column figures[] = {
		COL(TEXT, "version"),
		COL(COUNT, "trials"),
		COL(SECONDS, "median"),
		COL(INTERVAL, "95% CI"),
	};
	static const struct section_column amounts[] = {
		COL(COUNT, "documents"),
		COL(SIZE, "held\u00a0[MB]"),
		COL(SIZE, "copied\u00a0[MB]"),
	};
	vec_auto section_columns columns = {0};

	add_columns(&columns, register_columns, N_COLUMNS);
	add_columns(&columns, figures, sizeof figures / sizeof *figures);
	vec_for (time, others) {
		const struct section_column pair[] = {
			COL(SECONDS, textf("%s median", metric_words[*time])),
			COL(SECONDS, textf("%s worst", metric_words[*time])),
		};

		add_columns(&columns, pair, sizeof pair / sizeof *pair);
	}
	add_columns(&columns, amounts, sizeof amounts / sizeof *amounts);
	return section_table(to, "All drills, with their figures", columns.v, columns.n);
}

static void add_figures(struct section_table *table, const struct report *report, size_t study,
			const metric_list *others)
{
	const struct model *model = &report->recording->model;
	/* A median of all variants of a study would describe none of them. */
	bool has_times = !model_varies_one_cluster(&model->studies.v[study]);
	struct estimate times = {0};

	if (has_times)
		times = trend_load_drill(model, study, NULL, metric_of(report, study)).estimate;
	section_cell(table, version_of(model, study));
	section_number(table, (double)about_count(model, study, false).n_run);
	add_median(table, &times);
	section_interval(table, times.n ? times.of[STATS_P50].ci_lo : NAN,
			 times.n ? times.of[STATS_P50].ci_hi : NAN);
	vec_for (time, others) {
		if (has_times)
			times = trend_load_drill(model, study, NULL, *time).estimate;
		add_median(table, &times);
		add_worst(table, &times);
	}
	section_number(table, round(drill_factors_amount(model, study, AMOUNT_DOCUMENTS)));
	section_number(table, drill_factors_amount(model, study, AMOUNT_HELD_BYTES) / 1e6);
	section_number(table, drill_factors_amount(model, study, AMOUNT_COPIED_BYTES) / 1e6);
}

void section_drills(const struct report *report, struct section *ret, struct err *err)
{
	struct section_table *table;
	metric_list others;
	trend_drills all;

	report = section_whole(report);
	if (!trend_has_history(&report->recording->model))
		return;
	all = trend_list_drills(&report->recording->model);
	others = other_times(report);
	table = add_all_heads(&others, ret);
	table->is_list = report->output == IN_WORKBOOK;
	vec_for (drill, &all) {
		add_entry(table, report, drill);
		add_figures(table, report, index_of(report, drill), &others);
	}
	section_note(ret,
		     "The worst time and the first median are of each drill's %s. The amounts of "
		     "data are the medians of its trials.",
		     name_times(report));
}

const char *section_record_id(const struct model_study *study)
{
	return textf("drill-%" PRId64, study->id);
}
