/* The verb gate: prints verdicts as a table, as JSON and as JUnit XML. */
#include "lib/cli/out.h"
#include "lib/format/table.h"
#include "lib/format/text.h"
#include "report/findings/integrity.h"
#include "report/findings/open_items.h"
#include "report/findings/problems.h"
#include "report/findings/study_result.h"
#include "report/findings/verdict.h"
#include "report/out/html.h"
#include "report/out/output.h"
#include "report/verbs/verbs.h"
#include <jansson.h>
#include <math.h>
#include <string.h>

/* "3 master-eligible, stop" */
static const char *group_text(const struct grouping *grouping, const struct gate_result *result)
{
	return result->group == GATE_NO_GROUP
		       ? "all"
		       : group_label(grouping, &grouping->groups.v[result->group], NULL);
}

static const char *value_text(const struct gate_result *result)
{
	return gate_value_text(result->requirement, gate_is_vague(result) ? NAN : result->value);
}

/* The gate may judge less than the verdict does, so a reader is told both. */
static void print_verdicts(const struct recording *recording, const struct gate *gate,
			   struct str *ret_text)
{
	const struct model *model = &recording->model;
	struct verdicts verdicts = verdicts_make(recording);
	const char *cut_short = problems_cut_short_text(model);

	if (recording->chosen)
		text_add_wrapped(ret_text, out_columns(), "",
				 textf("Only the trials that match this filter were judged: %s.",
				       recording->chosen));
	for (size_t i = 0; i < model->studies.n; i++) {
		const char *of_study = study_result_text(model, &verdicts, i, "This");

		str_addf(ret_text, "Verdict of %s%s: %s.\n",
			 model->studies.v[i].n_left_out ? "this part of " : "",
			 model->studies.v[i].label,
			 verdicts_words(&model->studies.v[i], verdicts.of_study[i]));
		if (of_study)
			text_add_wrapped(ret_text, out_columns(), "", of_study);
	}
	if (cut_short)
		text_add_wrapped(ret_text, out_columns(), "", cut_short);
	if (gate_holds(gate) && verdicts.worst < VERDICT_PASSED)
		str_add(ret_text, "The exit code depends only on the requirements above, not on "
				  "the verdict.\n");
}

static bool counts_missed_objective(const struct gate *gate)
{
	vec_for (result, &gate->results)
		if (str_same(result->requirement->text, VERDICT_OBJECTIVE_CHECK))
			return true;
	return false;
}

static void print_table(const struct recording *recording, const struct gate *gate, bool is_md,
			struct str *ret_text)
{
	static const char *const heads[] = {"requirement", "set-up", "n",	"value",
					    "from",	   "to",     "verdict", "reason"};
	struct integrity integrity = integrity_of(recording);
	const char *red_health = open_items_red_health(&recording->model);
	table_auto struct table table = {0};

	table.part_blocks = gate->results.n > recording->grouping.groups.n;
	for (size_t i = 0; i < sizeof heads / sizeof *heads; i++) {
		table_column(&table, heads[i], i >= 2 && i <= 5);
		if (i >= 3 && i <= 6) /* a folded table keeps n to verdict together */
			table_stays(&table);
	}
	vec_for (result, &gate->results) {
		table_add_take(&table, text_clean(result->requirement->text));
		table_add(&table, group_text(&recording->grouping, result));
		table_addf(&table, "%zu", result->n);
		table_add(&table, value_text(result));
		table_add(&table, gate_value_text(result->requirement, result->lo));
		table_add(&table, gate_value_text(result->requirement, result->hi));
		table_add(&table, gate_verdict_names[result->verdict]);
		table_add(&table, result->reason);
	}
	if (is_md)
		table_print_md(&table, ret_text);
	else
		table_print_within(&table, 2, text_room(out_columns()), ret_text);
	str_addf(ret_text, "\n%s: %zu passed, %zu failed, %zu undecided.\n",
		 gate_holds(gate) ? "The gate passes" : "The gate does not pass",
		 gate->n_of[GATE_PASS], gate->n_of[GATE_FAIL], gate->n_of[GATE_UNDECIDED]);
	print_verdicts(recording, gate, ret_text);
	if (red_health)
		text_add_wrapped(ret_text, out_columns(), "", red_health);
	text_add_wrapped(ret_text, out_columns(), "",
			 "\"from\" and \"to\" are the bounds of the 95% confidence interval, "
			 "including the measurement error. For counts, minima and maxima, they are "
			 "the bounds of the recorded value.");
	if (counts_missed_objective(gate))
		text_add_wrapped(ret_text, out_columns(), "",
				 "The value of \"" VERDICT_OBJECTIVE_CHECK
				 "\" is the number of trials that missed the objective.");
	text_add_wrapped(ret_text, out_columns(), "",
			 textf("Times after a fault are measured from %s.",
			       model_from_text(&recording->model)));
	if (integrity.warning)
		text_add_wrapped(ret_text, out_columns(), "", integrity.warning);
	text_add_wrapped(ret_text, out_columns(), "", integrity.checked);
}

static json_t *result_of(const struct recording *recording, const struct gate_result *result)
{
	const struct requirement *r = result->requirement;
	json_t *factors =
		result->group == GATE_NO_GROUP
			? json_object()
			: json_incref(recording->grouping.groups.v[result->group].factors);
	mem_auto char *text = text_clean(r->text);

	return json_pack("{ss so ss ss sf sI so so so so ss}", "require", text, "factors", factors,
			 "verdict", gate_verdict_names[result->verdict], "unit",
			 !r->is_count  ? "s"
			 : r->is_share ? "share"
				       : "count",
			 "limit", r->limit, "n", (json_int_t)result->n, "value",
			 json_text_figure(result->value), "lo", json_text_figure(result->lo), "hi",
			 json_text_figure(result->hi), "needs",
			 result->needs ? json_integer((json_int_t)result->needs) : json_null(),
			 "reason", result->reason);
}

static json_t *studies_of(const struct recording *recording)
{
	struct verdicts verdicts = verdicts_make(recording);
	json_t *list = json_array();

	for (size_t i = 0; i < recording->model.studies.n; i++) {
		const struct model_study *study = &recording->model.studies.v[i];

		json_array_append_new(list, json_pack("{ss ss ss}", "uuid", study->uuid, "label",
						      study->label, "drill_verdict",
						      verdict_rows[verdicts.of_study[i]].name));
	}
	return list;
}

/* The format is described in report/README.md. */
static void print_json(const struct recording *recording, const struct gate *gate,
		       struct str *ret_text)
{
	struct integrity integrity = integrity_of(recording);
	const char *red_health = open_items_red_health(&recording->model);
	json_t *root = json_object(), *results = json_array();

	vec_for (result, &gate->results)
		json_array_append_new(results, result_of(recording, result));
	json_object_set_new(root, "schema", json_integer(1));
	json_object_set_new(root, "holds", json_boolean(gate_holds(gate)));
	for (int v = 0; v < N_GATE_VERDICTS; v++)
		json_object_set_new(root, gate_verdict_names[v],
				    json_integer((json_int_t)gate->n_of[v]));
	json_object_set_new(root, "from", json_string(origin_names[recording->model.from]));
	json_object_set_new(root, "results", results);
	json_object_set_new(root, "studies", studies_of(recording));
	if (recording->chosen)
		json_object_set_new(root, "where", json_string(recording->chosen));
	if (red_health)
		json_object_set_new(root, "warning", json_string(red_health));
	json_object_set_new(root, "seal",
			    json_pack("{sb ss? ss?}", "changed", integrity.is_changed, "warning",
				      integrity.warning, "checked", integrity.checked));
	json_text_take(root, ret_text);
}

/* "n 3: 4.210 s (3.900 s to 5.300 s)", then the reason if it does not pass. */
static const char *detail_of(const struct gate_result *result)
{
	return textf("n %zu: %s (%s to %s)%s%s", result->n, value_text(result),
		     gate_value_text(result->requirement, result->lo),
		     gate_value_text(result->requirement, result->hi), *result->reason ? ": " : "",
		     result->reason);
}

static void add_case(struct str *out, const struct recording *recording,
		     const struct gate_result *result)
{
	const char *detail = detail_of(result);

	html_add(out, "    <testcase classname=\"%s\" name=\"%s\" time=\"0\"",
		 group_text(grouping_for_programs(&recording->grouping), result),
		 result->requirement->text);
	if (result->verdict == GATE_PASS)
		html_add(out, "/>\n");
	else
		/* GitLab shows only the content, other tools only the message. */
		html_add(out,
			 ">\n      <failure type=\"%s\" message=\"%s\">%s</failure>\n"
			 "    </testcase>\n",
			 gate_verdict_names[result->verdict], detail, detail);
}

/* Writes a testcase for each result. An undecided one is a failure, because it must not pass. */
static void print_junit(const struct recording *recording, const struct gate *gate,
			struct str *ret_text)
{
	const char *counts = textf("tests=\"%zu\" failures=\"%zu\" errors=\"0\" skipped=\"0\"",
				   gate->results.n, gate->results.n - gate->n_of[GATE_PASS]);
	str_auto struct str names = STR_INIT;

	for (size_t i = 0; i < recording->model.studies.n; i++)
		str_addf(&names, "%s%s", i ? ", " : "", recording->model.studies.v[i].label);
	str_addf(ret_text,
		 "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		 "<testsuites name=\"rejoin gate\" %s>\n",
		 counts);
	html_add(ret_text, "  <testsuite name=\"%s\" ", names.n ? names.s : "no study");
	str_addf(ret_text, "%s>\n", counts);
	vec_for (result, &gate->results)
		add_case(ret_text, recording, result);
	str_add(ret_text, "  </testsuite>\n</testsuites>\n");
}

struct request {
	const char *path, *format, *junit;
	struct selection selection;
	struct opt_list texts;
};

static int parse_option(const char *text, struct requirement *ret, struct err *err)
{
	const char *words = textf("%.*s", (int)strcspn(text, ".<>="), text);
	const char *meant = selection_metric_called(words);

	if (meant)
		return err_set(err, ERR_USAGE, "unknown metric '%s'; did you mean '%s'?", words,
			       meant);
	return requirement_parse(text, ret, err);
}

typedef VEC(struct requirement) requirement_list;

/* Collects the requirements of the command line. Without any, a plan must have something to pass.
 */
static int collect(const struct request *request, const struct model *model, requirement_list *ret,
		   struct err *err)
{
	struct requirement r;

	for (size_t i = 0; i < request->texts.n; i++) {
		if (parse_option(request->texts.v[i], &r, err))
			return err_wrap(err, "--require");
		keep_push(ret, r);
	}
	/* Any number of trials can decide a maximum, whereas a p95 needs 59. */
	if (!ret->n && !verdicts_have_objective(model))
		return err_set(err, ERR_USAGE,
			       "the plan has neither study.rto nor study.require; add --require, "
			       "e.g. --require "
			       "'%s.max<30%s'",
			       metric_names[model_subject(model)],
			       model_subject(model) == METRIC_REBUILD ? "m" : "s");
	return 0;
}

/* Writes the JUnit file first, because nothing may be printed if that fails. */
static int print(const struct request *request, const struct recording *recording,
		 const struct gate *gate, struct err *err)
{
	str_auto struct str text = STR_INIT;

	if (request->junit) {
		print_junit(recording, gate, &text);
		output_write_text(request->junit, &text, err);
		str_clear(&text);
	}
	if (strcmp(request->format, "json") == 0)
		print_json(recording, gate, &text);
	else
		print_table(recording, gate, strcmp(request->format, "md") == 0, &text);
	if (!err->code)
		out_in_format(text.s, request->format);
	return err->code;
}

enum { HOLDS, FAILED, UNDECIDED = 6 }; /* exit codes */

static int check(const struct request *request, struct err *err)
{
	struct recording recording = {0};
	requirement_list all = {0};
	struct gate gate;
	int r;

	if (recording_open(request->path, &request->selection, &recording, err))
		return err->code;
	r = collect(request, &recording.model, &all, err);
	if (!r)
		r = integrity_require(&recording, err);
	if (!r) {
		gate = verdicts_make_gate(&recording, all.v, all.n);
		r = print(request, &recording, &gate, err);
		if (!r)
			r = gate_holds(&gate) ? HOLDS : gate.n_of[GATE_FAIL] ? FAILED : UNDECIDED;
	}
	recording_close(&recording);
	return r;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	static const char *const formats[] = {"table", "md", "json", NULL};
	struct request request = {.format = "table", .selection.skips_log_check = true};
	const struct opt opts[] = {
		OPT_TEXTS(0, "require", &request.texts, "REQUIREMENT",
			  "a requirement that every set-up must meet; may be repeated"),
		SELECTION_GROUPS(&request.selection),
		SELECTION_COUNT(&request.selection),
		OPT_TEXT(0, "junit", &request.junit, "FILE",
			 "also write the verdicts as JUnit XML"),
		FORMAT_OPT(formats, &request.format),
		OPT_END,
	};
	struct opt_args args = {0};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	if (!r)
		request.path = args.v[0];
	if (!r && request.junit)
		r = output_check(request.junit, request.path, err);
	if (!r)
		r = check(&request, err);
	vec_done(&request.texts);
	return r;
}

const struct opt_verb verb_gate = {
	.name = "gate",
	.args = "RECORDING [--require REQUIREMENT]... [--by FACTORS] [--junit FILE]",
	.summary = "Checks a recording against its objective or requirements: passed, failed or "
		   "undecided.",
	.text = "A REQUIREMENT compares a statistic or a count with a limit, using <, <=, >, >= or "
		"=, as in failover.max<30s. The statistics of a metric are min, p25, median, p75, "
		"p90, p95, p99 and max, and their limits need a unit: ms, s, m or h. A trial that "
		"timed out counts as longer than any limit. The counts are failed (trials that did "
		"not recover), censored (failed trials that timed out), contested, lost_writes, n, "
		"incidents and false_changes. The limit for the first three may be a percentage.\n"
		"\n"
		"Probes add metrics such as first_alert, and the counts slow_searches, "
		"partial_searches, failed_searches and failed_checks, or failed_checks.NAME for "
		"one check. If probe data is missing, the result is undecided.\n"
		"\n"
		"Without --require, each drill is judged by study.require and study.rto in its own "
		"plan. A "
		"requirement is undecided if its limit is inside the 95% confidence interval, or "
		"if there are too few trials. The exit code is 0 if all requirements pass, 1 if "
		"one fails, and 6 if one is undecided. The JUnit file reports undecided "
		"requirements as failures.\n"
		"\n" SELECTION_TEXT,
	.example = "rejoin gate drill.sqlite --require 'failover.max<30s' --by size\n"
		   "rejoin gate drill.sqlite --require 'failed=0' --require 'contested<=20%'\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
