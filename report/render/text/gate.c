#include "report/render/text/gate.h"
#include "lib/format/text.h"
#include "report/findings/integrity.h"
#include "report/findings/open_items.h"
#include "report/findings/problems.h"
#include "report/findings/verdict.h"
#include "report/model/watch.h"
#include "report/out/phrase.h"
#include <math.h>

enum { VERDICT, REQUIREMENT, SET_UP, RESULT, N_COLUMNS };
enum { LEAST_ROOM = 30 }; /* With less room for its result, a line continues below. */

struct line {
	const char *cells[N_COLUMNS];
};
typedef VEC(struct line) line_list;

/* ---- the lines ---- */

/* "0.905 s to 1.072 s", "at least 0.905 s" */
static const char *bounds_of(const struct gate_result *result)
{
	const char *lo = gate_value_text(result->requirement, result->lo);

	if (isinf(result->hi))
		return result->lo > 0 ? textf("at least %s", lo) : "an unknown time";
	return textf("%s to %s", lo, gate_value_text(result->requirement, result->hi));
}

/* " in 9 trials". The windows that a watch counts mean nothing to a reader. */
static const char *scope_of(const struct model *model, const struct gate_result *result)
{
	const struct requirement *r = result->requirement;

	if (r->is_count && r->count == GATE_CONTESTED)
		return textf(" in %s", phrase_count(result->n, "election", "elections"));
	if (r->is_count && r->count == GATE_N)
		return "";
	if (r->is_count && model_is_watch(model))
		return " during the watch";
	return textf(" in %s", model_count_trials(model, result->n));
}

/* "the slowest of 9 trials took 1.305 s", "0 in 9 trials". NULL: nothing was measured. */
static const char *measured_words(const struct model *model, const struct gate_result *result)
{
	const struct requirement *r = result->requirement;
	const char *value = gate_result_text(result), *scope = scope_of(model, result);

	if (!result->n || result->group == GATE_NO_GROUP || isinf(result->lo) ||
	    (isnan(result->value) && isnan(result->lo)))
		return NULL;
	if (r->is_count && !r->is_share)
		return textf("%s%s", result->lo < result->hi ? bounds_of(result) : value, scope);
	if (!r->is_count && (r->figure == STATS_MIN || r->figure == STATS_MAX)) {
		if (isnan(result->value) || gate_is_vague(result) || isinf(result->hi) ||
		    result->verdict == GATE_UNDECIDED)
			value = bounds_of(result);
		if (model_is_watch(model))
			return textf("the %s took %s",
				     r->figure == STATS_MAX ? "longest" : "shortest", value);
		if (result->n == 1)
			return textf("%s%s", value, scope);
		return textf("the %s of %s took %s", r->figure == STATS_MAX ? "slowest" : "fastest",
			     model_count_trials(model, result->n), value);
	}
	if (isnan(result->value))
		return textf("%s%s", bounds_of(result), scope);
	return textf("%s%s%s", value, scope,
		     isnan(result->lo) ? "" : textf(" (95%% CI: %s)", bounds_of(result)));
}

/* Such a result counts the windows of a watch that ended while the cluster was unhealthy. */
static bool counts_unhealthy_windows(const struct model *model, const struct gate_result *result)
{
	const struct requirement *r = result->requirement;

	if (!model_is_watch(model) || model->studies.n > 1)
		return false;
	if (result->group == GATE_NO_GROUP)
		return str_same(r->text, VERDICT_RECOVERED_CHECK);
	return r->is_count && (r->count == GATE_FAILED || r->count == GATE_CENSORED);
}

static const char *result_words(const struct model *model, const struct gate_result *result)
{
	const char *measured = measured_words(model, result);
	const char *unhealthy = counts_unhealthy_windows(model, result)
					? watch_unhealthy_reason(model, MODEL_ALL_STUDIES)
					: NULL;

	if (unhealthy)
		return unhealthy;
	if (!measured)
		return result->reason;
	if (!*result->reason || str_same(result->reason, GATE_BEYOND_LIMIT))
		return measured;
	return textf("%s; %s", measured, result->reason);
}

static const char *rto_words(const struct model *model, struct rto_counts counts)
{
	const char *trials = textf("%s in %zu of %s", counts.missed ? "missed" : "met",
				   counts.missed ? counts.missed : counts.kept,
				   model_count_trials(model, counts.n));

	if (!counts.missed && counts.kept < counts.n)
		return textf("%s, and undecided in %zu", trials, counts.n - counts.kept);
	return textf("%s; the slowest took %s", trials, problems_time_text(counts.longest));
}

/* Programs get one result for a drill's RTO, but people need to see which set-up has missed it. */
static void add_rto_lines(const struct recording *recording, size_t study, line_list *to)
{
	const struct model *model = &recording->model;
	const char *rto = phrase_rto((double)model->studies.v[study].record.rto_us / 1e6);

	vec_for (group, &recording->grouping.groups) {
		struct rto_counts counts = {0};

		vec_for (place, &group->trials)
			if (model->trials.v[*place].study == study)
				study_count_rto(model, &model->trials.v[*place], &counts);
		if (!counts.n)
			continue;

		const char *name = group_name(&recording->grouping, group);

		if (group->studies.n > 1)
			name = textf("%s, %s", model->studies.v[study].label, name);
		keep_push(to, (struct line){{gate_verdict_names[verdicts_gate_of_rto(counts)], rto,
					     name, rto_words(model, counts)}});
	}
}

static const char *name_for_people(const struct model *model, const char *name)
{
	if (str_same(name, VERDICT_OBJECTIVE_CHECK))
		return "RTO";
	if (str_same(name, VERDICT_RECOVERED_CHECK) && model_is_watched(model))
		return "cluster recovered";
	return keep(text_clean(name));
}

static line_list lines_of(const struct recording *recording, const struct gate *gate)
{
	const struct grouping *grouping = &recording->grouping;
	line_list lines = {0};

	vec_for (result, &gate->results) {
		const char *name = result->requirement->text;
		bool is_rto = str_same(name, VERDICT_OBJECTIVE_CHECK);

		/* Like the other checks of the drill itself, this one is no news if it passes. */
		if (str_same(name, VERDICT_HAS_TRIALS_CHECK) && result->verdict == GATE_PASS)
			continue;
		if (is_rto && result->n && !result->was_hidden) {
			add_rto_lines(recording, result->study, &lines);
			continue;
		}
		keep_push(&lines,
			  (struct line){{gate_verdict_names[result->verdict],
					 name_for_people(&recording->model, name),
					 result->group == GATE_NO_GROUP
						 ? "all"
						 : group_name(grouping,
							      &grouping->groups.v[result->group]),
					 result_words(&recording->model, result)}});
	}
	return lines;
}

static void print_table(const struct text_out *out, const line_list *lines, bool has_set_ups)
{
	static const char *const heads[N_COLUMNS] = {"verdict", "requirement", "set-up", "result"};
	table_auto struct table table = {0};

	for (int c = 0; c < N_COLUMNS; c++)
		if (c != SET_UP || has_set_ups)
			table_column(&table, heads[c], false);
	vec_for (line, lines)
		for (int c = 0; c < N_COLUMNS; c++)
			if (c != SET_UP || has_set_ups)
				table_add(&table, line->cells[c]);
	table_print_md(&table, out->to);
}

static void print_line(const struct text_out *out, const char *keys, const char *result)
{
	size_t room =
		text_room(out->columns) < TEXT_COLUMNS ? text_room(out->columns) : TEXT_COLUMNS;

	if (!out->columns || text_width(keys) + text_width(result) <= text_room(out->columns)) {
		str_addf(out->to, "%s%s\n", keys, result);
	} else if (text_width(keys) + LEAST_ROOM <= room) {
		text_add_wrapped(out->to, out->columns, keys, result);
	} else {
		text_add_wrapped(out->to, out->columns, "", keys);
		text_add_wrapped(out->to, out->columns, "    ", result);
	}
}

/* The lines explain themselves, so they have no heads. */
static void print_lines(const struct text_out *out, const line_list *lines, bool has_set_ups)
{
	size_t widths[RESULT] = {0};

	vec_for (line, lines)
		for (int c = 0; c < RESULT; c++)
			if (text_width(line->cells[c]) > widths[c])
				widths[c] = text_width(line->cells[c]);
	vec_for (line, lines) {
		str_auto struct str keys = STR_INIT;

		for (int c = 0; c < (has_set_ups ? RESULT : SET_UP); c++)
			str_addf(&keys, "%s%*s  ", line->cells[c],
				 (int)(widths[c] - text_width(line->cells[c])), "");
		print_line(out, keys.s, line->cells[RESULT]);
	}
}

/* ---- what follows them ---- */

/* A pass must not hide these. */
static void add_warnings(const struct recording *recording, const struct recording *as_planned,
			 const struct gate *gate, struct section *to)
{
	const struct model *model = &as_planned->model;
	struct verdicts verdicts =
		gate_holds(gate) ? verdicts_make(as_planned) : (struct verdicts){0};

	for (size_t i = 0; i < model->studies.n; i++) {
		const struct model_study *study = &model->studies.v[i];

		if (study->record.rto_us && !study_is_judged_by_rto(model, i))
			section_caution(to, "%s" VERDICT_IDLE_RTO_WORDS,
					model->studies.n > 1 ? textf("%s: ", study->label) : "");
		/* A requirement such as failed<=1 can allow what the plan does not. */
		if (verdicts.of_study && verdict_is_trouble(verdicts.of_study[i]))
			section_caution(to, "By its own plan, the verdict of %s is %s.",
					study->label, verdicts_words(study, verdicts.of_study[i]));
	}
	section_put(to, BLOCK_CAUTION, problems_cut_short_text(model));
	section_put(to, BLOCK_CAUTION,
		    open_items_red_health(&recording->model, RED_HEALTH_OMITTED));
	section_put(to, BLOCK_CAUTION, integrity_of(recording).warning);
}

/* "drill shop, started 2027-01-04 12:59:12 UTC", "12 drills" */
static const char *subject_of(const struct recording *recording)
{
	const struct model *model = &recording->model;
	const char *kind = "drill";

	if (model->studies.n != 1)
		return model->studies.n ? textf("%zu drills", model->studies.n) : "this recording";
	if (model_has_only_varying(model))
		kind = "the variants of study";
	else if (model_is_watched(model))
		kind = "the events of";
	/* With a filter, the start would be that of the first chosen trial. */
	if (recording->chosen)
		return textf("%s %s", kind, model->studies.v->label);
	return textf("%s %s, started %.19s UTC", kind, model->studies.v->label,
		     model_start_of(model, 0));
}

static const char *closing_line(const struct recording *recording, const struct gate *gate)
{
	const struct model *model = &recording->model;
	const char *outcome = gate->n_of[GATE_FAIL] ? "fails" : "is undecided";

	return textf("The gate %s for %s%s%s.", gate_holds(gate) ? "passes" : outcome,
		     subject_of(recording),
		     recording->chosen ? textf(", counting only %s", recording->chosen) : "",
		     model->from == ORIGIN_FAULT_ISSUED
			     ? ""
			     : textf(", with times from %s", origin_names[model->from]));
}

void text_gate(const struct text_out *out, const struct recording *recording,
	       const struct recording *as_planned, const struct gate *gate)
{
	line_list lines = lines_of(recording, gate);
	bool has_set_ups = recording->grouping.groups.n > 1;
	struct section end = {0};

	if (out->is_markdown)
		print_table(out, &lines, has_set_ups);
	else
		print_lines(out, &lines, has_set_ups);
	add_warnings(recording, as_planned, gate, &end);
	section_put(&end, BLOCK_NOTE, closing_line(recording, gate));
	text_section(out, &end);
}
