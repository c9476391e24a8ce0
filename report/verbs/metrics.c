/* The verb metrics: prints the main figures of a recording in the text format of Prometheus. */
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/format/text.h"
#include "report/compare/compare.h"
#include "report/findings/integrity.h"
#include "report/findings/open_items.h"
#include "report/findings/study_result.h"
#include "report/findings/verdict.h"
#include "report/out/output.h"
#include "report/verbs/verbs.h"
#include "schema/types/fault.h"
#include <ctype.h>
#include <math.h>
#include <string.h>
#include <time.h>

static void add_head(struct str *out, const char *name, const char *help)
{
	str_addf(out, "# HELP %s %s\n# TYPE %s gauge\n", name, help, name);
}

/* Adds ',name="value"', for the first label without the comma. */
static void add_label(struct str *out, const char *name, const char *value)
{
	str_addf(out, "%s%s=\"", out->s[out->n - 1] == '{' ? "" : ",", name);
	text_add_escaped(out, value, "\\\"");
	str_add(out, "\"");
}

static void add_value(struct str *out, double value)
{
	if (isnan(value))
		str_add(out, "} NaN\n");
	else if (isinf(value))
		str_add(out, "} +Inf\n");
	else
		str_addf(out, "} %.10g\n", value);
}

/* Drills of one cluster have the same study name, whatever their dates. */
static void add_cluster(struct str *out, const struct recording *r, const struct group *group)
{
	const struct model *model = &r->model;
	size_t study = group->trials.n ? model->trials.v[group->trials.v[0]].study : 0;

	if (model->studies.n && !json_object_get(group->factors, "cluster"))
		add_label(out, "cluster", model->studies.v[study].name);
}

/* Begins a sample: the metric's name, and the group's factors as labels. */
static void add_group(struct str *out, const char *name, const struct recording *r,
		      const struct group *group)
{
	const struct grouping *grouping = &r->grouping;

	str_addf(out, "%s{", name);
	add_cluster(out, r, group);
	if (r->model.studies.n == 1 && !json_object_get(group->factors, "study"))
		add_label(out, "study", r->model.studies.v[0].label);
	for (size_t i = 0; i < grouping->names.n; i++) {
		mem_auto char *label = mem_strdup(grouping->names.v[i]);

		for (char *c = label; *c; c++) /* settings have dots, label names must not */
			if (!isalnum((unsigned char)*c))
				*c = '_';
		add_label(out, label, group_level_text(grouping, group, i));
	}
}

enum time_part { MIDPOINT, LOWER_BOUND, UPPER_BOUND };

/* A figure that depends on a timeout is given by its lower bound, because an alert would miss it
 * without a sample. That bound is infinite if a rebuild was given up. */
static struct estimate_figure figure_of(const struct estimate *e, enum stats_figure figure)
{
	struct estimate_figure of = e->of[figure];

	if (estimate_is_beyond(e, figure) || (figure == STATS_MAX && e->n_censored))
		of = (struct estimate_figure){
			.value = e->last_lo_s, .lo = e->last_lo_s, .hi = INFINITY};
	else if (estimate_is_lower_bound(e, figure))
		of.hi = INFINITY;
	return of;
}

static void add_figures(struct str *out, const struct recording *r, enum metric metric,
			enum time_part part, const char *help)
{
	static const char *const suffixes[] = {
		[MIDPOINT] = "", [LOWER_BOUND] = "_lower_bound", [UPPER_BOUND] = "_upper_bound"};
	const char *name = textf("rejoin_%s%s_seconds", metric_names[metric], suffixes[part]);
	static const struct {
		enum stats_figure figure;
		const char *name;
	} figures[] = {{STATS_P50, "median"}, {STATS_P95, "p95"}, {STATS_MAX, "worst"}};

	/* These are gauges and not a summary, to which node_exporter would add a count of 0. */
	add_head(out, name, help);
	vec_for (group, &r->grouping.groups)
		for (size_t i = 0; i < sizeof figures / sizeof *figures; i++) {
			const struct estimate *e = &group->estimates[metric];
			struct estimate_figure of = figure_of(e, figures[i].figure);
			const double parts[] = {[MIDPOINT] = of.value,
						[LOWER_BOUND] = of.lo,
						[UPPER_BOUND] = of.hi};
			double value = parts[part];
			bool is_few = e->n < STATS_FEW && figures[i].figure != STATS_MAX;

			if (isnan(value) || is_few || compare_is_noop(&r->model, group))
				continue;
			add_group(out, name, r, group);
			add_label(out, "figure", figures[i].name);
			add_value(out, value);
		}
}

/* The bounds have their own names, because another label would change what old queries select. */
static void add_times(struct str *out, const struct recording *r, enum metric metric,
		      const char *help)
{
	add_figures(out, r, metric, MIDPOINT, help);
	add_figures(out, r, metric, LOWER_BOUND, "The shortest time that agrees with the polls.");
	add_figures(out, r, metric, UPPER_BOUND, "The longest time that agrees with the polls.");
}

static void add_trials(struct str *out, const struct recording *r)
{
	static const char name[] = "rejoin_trials";

	add_head(out, name, "Number of trials by outcome, excluding warm-ups.");
	vec_for (group, &r->grouping.groups)
		for (int o = 0; o < N_OUTCOMES; o++)
			if (group->n_of[o] || o == OUTCOME_RECOVERED) {
				add_group(out, name, r, group);
				add_label(out, "outcome", outcome_names[o]);
				add_value(out, (double)group->n_of[o]);
			}
}

static void add_requirements(struct str *out, const struct recording *r, const struct gate *gate)
{
	static const char name[] = "rejoin_requirement_passed";
	static const double values[N_GATE_VERDICTS] = {
		[GATE_PASS] = 1, [GATE_FAIL] = 0, [GATE_UNDECIDED] = NAN};

	if (gate->results.n)
		add_head(out, name,
			 "1 if the trials meet study.require, 0 if they do not, NaN if there are "
			 "too few trials.");
	vec_for (result, &gate->results) {
		if (result->group == GATE_NO_GROUP)
			continue;
		add_group(out, name, r, &r->grouping.groups.v[result->group]);
		add_label(out, "require", result->requirement->text);
		add_value(out, values[result->verdict]);
	}
}

static bool is_counted(const struct model *model, const struct model_trial *trial)
{
	return outcome_counts(trial->outcome);
}

static bool has_drilled_failover(const struct model *model, const struct model_trial *trial)
{
	if (trial->rebuild || fault_is_of_others(model->arms.v[trial->arm].fault))
		return false;
	return model_has_election(trial) || trial->outcome == OUTCOME_NO_REELECTION;
}

/* Returns when the last of the wanted trials began, or NAN. */
static double last_trial(const struct model *model, size_t study,
			 bool (*is_wanted)(const struct model *, const struct model_trial *))
{
	double last = NAN;

	vec_for (trial, &model->trials) {
		struct tm at = {0};

		if (trial->study == study && is_wanted(model, trial) && trial->started &&
		    strptime(trial->started, "%Y-%m-%d %H:%M:%S", &at))
			last = fmax(last, (double)timegm(&at));
	}
	return last;
}

static bool is_conclusive(const struct model *model, const struct model_trial *trial)
{
	return outcome_counts(trial->outcome) && !outcome_is_inconclusive(trial->outcome);
}

static bool may_drill_failover(const struct model *model, size_t study)
{
	vec_for (arm, &model->arms)
		if (arm->study == study && !model_awaits_rebuild(arm) &&
		    !fault_is_of_others(arm->fault))
			return true;
	return false;
}

/* An alert on the age of a missing sample would never fire, so other kinds of drill have 0. But a
 * drill that rejoin could not carry out says nothing about the last failover, and has NAN. */
static double last_failover(const struct model *model, size_t study)
{
	double last = last_trial(model, study, has_drilled_failover);

	if (may_drill_failover(model, study) && isnan(last_trial(model, study, is_conclusive)))
		return last;
	return fmax(0, last);
}

static void begin_study(struct str *out, const char *name, const struct model_study *study)
{
	str_addf(out, "%s{", name);
	add_label(out, "cluster", study->name);
	add_label(out, "study", study->label);
}

static void add_study(struct str *out, const char *name, const struct model_study *study,
		      double value)
{
	if (isnan(value))
		return;
	begin_study(out, name, study);
	add_value(out, value);
}

/* A sample for each study, 0 too, so that an alert can wait for a change. */
static void add_account(struct str *out, const struct recording *r)
{
	static const struct {
		const char *name, *help;
		enum open_item_kind kind;
	} gauges[] = {
		{"rejoin_nodes_left_down",
		 "Number of nodes that a drill has not brought back. Run rejoin heal to restore "
		 "them.",
		 OPEN_ITEM_LEFT},
		{"rejoin_cluster_left_worse",
		 "1 if the drill left the cluster degraded or changed.", OPEN_ITEM_WORSE},
		{"rejoin_result_rejected",
		 "1 if the most recent decision was to reject the result.", OPEN_ITEM_REJECTED},
		{"rejoin_study_unfinished", "1 if some planned trials have not been run.",
		 OPEN_ITEM_MISSING},
	};
	struct open_items open_items = open_items_find(r);

	for (size_t g = 0; g < sizeof gauges / sizeof *gauges; g++) {
		add_head(out, gauges[g].name, gauges[g].help);
		for (size_t i = 0; i < r->model.studies.n; i++) {
			const struct open_item *item;
			size_t n = 0;

			vec_each (item, &open_items.all)
				if (item->kind == gauges[g].kind && item->study == i)
					n = item->kind == OPEN_ITEM_LEFT ? item->n : 1;
			add_study(out, gauges[g].name, &r->model.studies.v[i], (double)n);
		}
	}
}

static void add_verdicts(struct str *out, const struct model *model,
			 const struct verdicts *verdicts)
{
	static const char name[] = "rejoin_verdict";

	add_head(out, name, "Always 1; the verdict label contains the result of the drill.");
	for (size_t i = 0; i < model->studies.n; i++) {
		begin_study(out, name, &model->studies.v[i]);
		add_label(out, "verdict", verdict_rows[verdicts->of_study[i]].name);
		add_value(out, 1);
	}
}

static void add_seal(struct str *out, const struct recording *r)
{
	static const char name[] = "rejoin_recording_changed";

	if (!integrity_of(r).is_changed)
		return;
	add_head(out, name,
		 "1 if the recording does not match its seal. Run rejoin verify for details.");
	vec_for (study, &r->model.studies)
		add_study(out, name, study, 1);
}

static void add_studies(struct str *out, const struct recording *r)
{
	static const char last[] = "rejoin_last_trial_timestamp_seconds";
	static const char failover[] = "rejoin_last_failover_timestamp_seconds";
	static const char missed[] = "rejoin_objective_missed_trials";
	const struct model *model = &r->model;
	const struct model_study *studies = model->studies.v;

	add_head(out, last, "When the last trial began.");
	for (size_t i = 0; i < model->studies.n; i++)
		add_study(out, last, &studies[i], last_trial(model, i, is_counted));
	add_head(out, failover,
		 "When the last trial that drilled a failover began; 0 if none did.");
	for (size_t i = 0; i < model->studies.n; i++)
		add_study(out, failover, &studies[i], last_failover(model, i));
	add_head(out, missed, "Trials that took longer than study.rto.");
	for (size_t i = 0; i < model->studies.n; i++)
		if (studies[i].record.rto_us)
			add_study(out, missed, &studies[i],
				  (double)study_rto_counts(model, i).missed);
}

/* A study's result is about its variants, so it must not replace the series of a routine drill. One
 * that has not restored the cluster stays, because somebody must be alerted. */
static int leave_out_restored_studies(struct recording *r, struct err *err)
{
	struct model *model = &r->model;
	bool *is_kept = keep_alloc(model->arms.n + 1);
	size_t n_restored = 0;

	vec_for (study, &model->studies)
		if (study_result_is_restored(study)) {
			log_info("\"%s\" is left out, because it is a study and has restored the "
				 "cluster",
				 study->title);
			n_restored++;
		}
	if (!n_restored)
		return 0;
	/* Metrics without samples would replace those of the last drill, and end its alerts. */
	if (n_restored == model->studies.n)
		return err_set(err, ERR_USAGE,
			       "%s: no drill is left, so no metrics were written; use the "
			       "recording of a routine drill",
			       r->path);
	for (size_t i = 0; i < model->arms.n; i++)
		is_kept[i] = !study_result_is_restored(&model->studies.v[model->arms.v[i].study]);
	model_choose(model, is_kept);
	if (grouping_make(model, r->selection->by, r->selection->include_warmup, &r->grouping, err))
		return err->code;
	return tolerance_load(r->store, model, r->selection->include_warmup, &r->tolerance, err);
}

static int run_on(const char *path, const char *to, const struct selection *selection,
		  struct err *err)
{
	struct recording recording;
	struct verdicts verdicts;
	str_auto struct str text = STR_INIT;

	if ((to && output_check(to, path, err)) || recording_open(path, selection, &recording, err))
		return err->code;
	report_warn_if_changed(path, recording.store);
	if (leave_out_restored_studies(&recording, err))
		goto out;
	verdicts = verdicts_make(&recording);
	if (recording.model.has[METRIC_REBUILD])
		add_times(&text, &recording, METRIC_REBUILD,
			  "Time from the fault until health is green without the stopped node; "
			  "+Inf if the shards were not rebuilt.");
	add_times(&text, &recording, METRIC_LASTING,
		  "Time from the fault until all surviving nodes report a stable master.");
	if (recording.model.has[METRIC_USABLE])
		add_times(&text, &recording, METRIC_USABLE,
			  "Failover time: from the fault until the cluster accepts updates again.");
	add_trials(&text, &recording);
	add_requirements(&text, &recording, &verdicts.requirements);
	add_verdicts(&text, &recording.model, &verdicts);
	add_studies(&text, &recording);
	add_account(&text, &recording);
	add_seal(&text, &recording);
	if (to)
		output_write_text((struct output){to, OUTPUT_REPLACE}, &text, err);
	else
		out_in_format(text.s, "prometheus");
out:
	recording_close(&recording);
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct selection selection = {.skips_log_check = true};
	const char *to = NULL;
	const struct opt opts[] = {
		OUTPUT_OPT("FILE.prom", "metrics", &to),
		SELECTION_GROUPS(&selection),
		SELECTION_COUNT(&selection),
		OPT_END,
	};
	struct opt_args args = {0};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	return r ? r : run_on(args.v[0], to, &selection, err);
}

const struct opt_verb verb_metrics = {
	.name = "metrics",
	.args = "RECORDING [-o FILE.prom]",
	.summary = "Writes the main figures of a recording for Prometheus.",
	.text = "The file is for node_exporter's textfile collector, and is replaced atomically. "
		"For the failover time, the time to a stable master and any rebuild time, it "
		"reports the maximum, the median (with 6 or more trials) and the p95 (with 20 or "
		"more), each with its lower and upper bound. It also has the number of trials by "
		"outcome, the result of study.require, the verdict, and the start time of the last "
		"trial.\n"
		"\n"
		"A drill is left out if it is a study and has restored the cluster, because its "
		"result is about its variants. If no drill is left, nothing is written, and the "
		"exit code is 2.\n"
		"\n" SELECTION_TEXT,
	.example = "rejoin metrics drill.sqlite -o /var/lib/prometheus/node-exporter/rejoin.prom\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
