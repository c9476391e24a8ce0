/* The metrics of searches, alerts and checks, from intervals that are written by hand. Times are
 * milliseconds from the fault. */
#include "schema/derive/probe_times.h"
#include "tests/unit/state.h"
#include "tests/unit/unit.h"

enum { MS = 1000 };
static const int64_t fault_us = INT64_C(5000000000);
#define NONE TRACK_NEVER

struct trial_case {
	struct trial_rows rows;
	struct derived derived;
};

static int64_t at(int64_t ms)
{
	return ms == NONE ? TRACK_NEVER : fault_us + ms * MS;
}

/* n0 is stopped. The metrics of probes need no polls. */
static int begin_case(void **state)
{
	struct trial_case *c = mem_alloc(sizeof *c);

	c->rows = (struct trial_rows){.version = VERSION_LATEST,
				      .base_us = at(-10000),
				      .fault = mem_strdup("stop"),
				      .outcome = mem_strdup("recovered"),
				      .n_nodes = 1,
				      .names = {mem_strdup("n0")}};
	vec_push(&c->rows.rounds,
		 (struct trial_round){.is_victim = {true}, .reelection = INTERVAL_NEVER});
	vec_push(&c->rows.steps, (struct trial_step_row){.role = STEP_ENDS,
							 .intent_us = at(-1),
							 .issued_us = at(0),
							 .done_us = at(5),
							 .undone_us = TRACK_NEVER,
							 .gone = INTERVAL_NEVER});
	*state = c;
	return 0;
}

static int end_case(void **state)
{
	struct trial_case *c = *state;

	derived_done(&c->derived);
	vec_done(&c->rows.samples);
	trial_rows_done(&c->rows);
	free(c);
	return 0;
}

static void add_probe(struct trial_case *c, enum probe_kind kind, int64_t period_ms, int64_t end_ms)
{
	vec_push(&c->rows.probes, (struct probe_row){kind, period_ms * MS, at(end_ms), {0}});
}

/* Adds an interval to the last probe. */
static void add_row(struct trial_case *c, enum probe_state state, int64_t begin_lo_ms,
		    int64_t begin_hi_ms, int64_t end_lo_ms, int64_t end_hi_ms)
{
	vec_push(&c->rows.probes.v[c->rows.probes.n - 1].intervals,
		 (struct probe_interval_row){state,
					     {at(begin_lo_ms), at(begin_hi_ms)},
					     {at(end_lo_ms), at(end_hi_ms)}});
}

/* Adds a probe that is asked each second. answers has a letter for each, the first at -2.5 s. It is
 * the first letter of the state. A blank marks the fault for the reader. */
static void add_answers(struct trial_case *c, enum probe_kind kind, const char *answers)
{
	struct probe_row *probe;
	int64_t now_ms = -3500;

	add_probe(c, kind, 1000, 0);
	probe = &c->rows.probes.v[c->rows.probes.n - 1];
	for (const char *letter = answers; *letter; letter++) {
		struct probe_interval_row *last =
			probe->intervals.n ? &probe->intervals.v[probe->intervals.n - 1] : NULL;
		enum probe_state state = PROBE_OK;

		if (*letter == ' ')
			continue;
		while (probe_state_names[state][0] != *letter)
			state++;
		now_ms += 1000;
		if (last && last->state == state) {
			last->end.lo_us = at(now_ms);
			continue;
		}
		if (last)
			last->end.hi_us = at(now_ms);
		add_row(c, state, last ? now_ms - 1000 : NONE, now_ms, now_ms, NONE);
	}
	probe->end_us = at(now_ms);
}

static const struct metric_value *derive_metric(struct trial_case *c, enum metric metric)
{
	const struct metric_value *found = NULL;

	derived_done(&c->derived);
	derive(&c->rows, &c->derived);
	vec_for (value, &c->derived.metrics) {
		if (value->metric != metric)
			continue;
		assert_null(found);
		assert_int_equal(value->origin, metric_default_origin(metric));
		found = value;
	}
	return found;
}

static void expect_us(struct trial_case *c, enum metric metric, int64_t lo_us, int64_t hi_us,
		      enum censoring censored)
{
	const struct metric_value *value = derive_metric(c, metric);

	assert_non_null(value);
	assert_int_equal(value->lo_us, lo_us);
	assert_int_equal(value->hi_us, hi_us);
	assert_int_equal(value->censored, censored);
}

static void expect_between(struct trial_case *c, enum metric metric, int64_t lo_ms, int64_t hi_ms)
{
	expect_us(c, metric, lo_ms * MS, hi_ms * MS, CENSORED_NOT);
}

static void expect_at_least(struct trial_case *c, enum metric metric, int64_t lo_ms)
{
	expect_us(c, metric, lo_ms * MS, 0, CENSORED_RIGHT);
}

static void expect_at_most(struct trial_case *c, enum metric metric, int64_t hi_ms)
{
	expect_us(c, metric, 0, hi_ms * MS, CENSORED_LEFT);
}

/* ---- totals ---- */

static void a_trial_has_only_the_metrics_of_its_probes(void **state)
{
	for (enum metric m = METRIC_FIRST_ALERT; m <= METRIC_CHECK_FAILED; m++)
		assert_null(derive_metric(*state, m));
	add_answers(*state, PROBE_SEARCH, "ooo oooo");
	expect_between(*state, METRIC_SEARCH_SLOW, 0, 0);
	expect_between(*state, METRIC_SEARCH_PARTIAL, 0, 0);
	expect_between(*state, METRIC_SEARCH_FAILED, 0, 0);
	assert_null(derive_metric(*state, METRIC_CHECK_FAILED));
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
}

static void each_state_is_added_up_by_itself(void **state)
{
	add_answers(*state, PROBE_SEARCH, "ooo osspppoppffffo");
	expect_between(*state, METRIC_SEARCH_SLOW, 1000, 3000);
	expect_between(*state, METRIC_SEARCH_PARTIAL, 2000 + 1000, 4000 + 3000);
	expect_between(*state, METRIC_SEARCH_FAILED, 3000, 5000);
}

static void a_single_bad_answer_is_more_than_none(void **state)
{
	add_answers(*state, PROBE_SEARCH, "ooo opoo");
	expect_us(*state, METRIC_SEARCH_PARTIAL, 1, 2000 * MS, CENSORED_NOT);
}

static void failures_before_the_fault_do_not_count(void **state)
{
	add_answers(*state, PROBE_CHECK, "ufo oooo");
	expect_between(*state, METRIC_CHECK_FAILED, 0, 0);
	add_answers(*state, PROBE_SEARCH, "ppp ppoo");
	expect_between(*state, METRIC_SEARCH_PARTIAL, 1500, 2500);
}

static void a_failure_just_before_the_fault_may_have_lasted(void **state)
{
	add_answers(*state, PROBE_CHECK, "oof oooo");
	expect_at_most(*state, METRIC_CHECK_FAILED, 500);
}

static void a_failure_that_lasts_to_the_end_has_no_upper_bound(void **state)
{
	struct trial_case *c = *state;

	add_answers(c, PROBE_SEARCH, "ooo ffoofff");
	expect_at_least(c, METRIC_SEARCH_FAILED, 1000 + 2000);
	expect_between(c, METRIC_SEARCH_PARTIAL, 0, 0);
}

static void unknown_time_widens_a_total(void **state)
{
	add_answers(*state, PROBE_SEARCH, "ooo oppuuoo");
	expect_between(*state, METRIC_SEARCH_PARTIAL, 1000, 5000);
	expect_at_most(*state, METRIC_SEARCH_FAILED, 3000);
	add_answers(*state, PROBE_CHECK, "ooo oouuu");
	expect_at_most(*state, METRIC_CHECK_FAILED, 3000);
}

static void time_before_the_first_answer_is_unknown(void **state)
{
	add_probe(*state, PROBE_CHECK, 1000, 9000);
	add_row(*state, PROBE_OK, NONE, 4000, 9000, NONE);
	expect_at_most(*state, METRIC_CHECK_FAILED, 4000);
}

static void a_long_time_after_the_last_answer_is_unknown(void **state)
{
	struct trial_case *c = *state;

	add_answers(c, PROBE_CHECK, "ooo oo");
	c->rows.probes.v[0].end_us = at(1500 + 2000);
	expect_between(c, METRIC_CHECK_FAILED, 0, 0);
	c->rows.probes.v[0].end_us = at(1500 + 30000);
	expect_at_most(c, METRIC_CHECK_FAILED, 30000);
}

static void a_probe_that_never_answered_gives_no_metric(void **state)
{
	add_answers(*state, PROBE_SEARCH, "ooo uuuu");
	assert_null(derive_metric(*state, METRIC_SEARCH_FAILED));
	add_probe(*state, PROBE_CHECK, 1000, 9000);
	assert_null(derive_metric(*state, METRIC_CHECK_FAILED));
	add_answers(*state, PROBE_CHECK, "ooo");
	assert_null(derive_metric(*state, METRIC_CHECK_FAILED));
	add_probe(*state, PROBE_ALERTS, 1000, 9000);
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
}

static void time_in_which_several_checks_fail_counts_once(void **state)
{
	struct trial_case *c = *state;
	struct interval length;

	add_answers(c, PROBE_CHECK, "ooo ooofffooooffo");
	add_answers(c, PROBE_CHECK, "ooo offffoooooooo");
	add_answers(c, PROBE_CHECK, "ooo ooffooooooooo");
	expect_between(c, METRIC_CHECK_FAILED, 4000 + 1000, 6000 + 3000);
	assert_true(probe_times_total(&c->rows.probes.v[1], 1, PROBE_FAILED, fault_us, &length));
	assert_int_equal(length.lo_us, 3000 * MS);
	assert_int_equal(length.hi_us, 5000 * MS);
}

static void a_good_check_does_not_hide_one_that_could_not_tell(void **state)
{
	add_answers(*state, PROBE_CHECK, "ooo ooooo");
	add_probe(*state, PROBE_CHECK, 0, -1000); /* it was never run */
	expect_at_most(*state, METRIC_CHECK_FAILED, 4500);
}

static void a_check_after_the_trial_passes_fails_or_cannot_tell(void **state)
{
	struct trial_case *c = *state;
	struct probe_interval_row *row;

	add_probe(c, PROBE_CHECK, 0, 9200);
	add_row(c, PROBE_OK, NONE, 9000, 9200, NONE);
	row = &c->rows.probes.v[0].intervals.v[0];
	expect_between(c, METRIC_CHECK_FAILED, 0, 0);
	row->state = PROBE_FAILED;
	expect_at_least(c, METRIC_CHECK_FAILED, 200);
	row->state = PROBE_UNKNOWN;
	assert_null(derive_metric(c, METRIC_CHECK_FAILED));
	add_answers(c, PROBE_CHECK, "ooo ooooo");
	expect_at_most(c, METRIC_CHECK_FAILED, 9200);
}

/* ---- the first alert ---- */

static void the_first_of_several_alerts_counts(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo oooooooo");
	add_row(*state, PROBE_FIRING, 4500, 5500, 7500, NONE);
	add_row(*state, PROBE_FIRING, 2500, 3500, 3500, 4500);
	expect_between(*state, METRIC_FIRST_ALERT, 2500, 3500);
}

static void without_an_alert_it_is_at_least_the_time_watched(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo oooooooo");
	expect_at_least(*state, METRIC_FIRST_ALERT, 7500);
}

static void alerts_from_before_the_fault_do_not_count(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo oooooooo");
	add_row(*state, PROBE_FIRING, NONE, -2500, 7500, NONE);
	add_row(*state, PROBE_FIRING, -1500, -500, 1500, 2500);
	expect_at_least(*state, METRIC_FIRST_ALERT, 7500);
	/* The second one has resolved, and fires again. */
	add_row(*state, PROBE_FIRING, 5500, 6500, 7500, NONE);
	expect_between(*state, METRIC_FIRST_ALERT, 5500, 6500);
}

static void an_alert_in_the_first_answer_after_the_fault_counts(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo ooo");
	add_row(*state, PROBE_FIRING, -500, 500, 2500, NONE);
	expect_at_most(*state, METRIC_FIRST_ALERT, 500);
}

static void an_alert_that_may_be_older_than_the_fault_proves_nothing(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ouu uooooo");
	add_row(*state, PROBE_FIRING, -2500, 1500, 5500, NONE);
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
	add_row(*state, PROBE_FIRING, 3500, 4500, 5500, NONE);
	expect_at_most(*state, METRIC_FIRST_ALERT, 4500);
}

static void rare_polls_cannot_place_an_alert_next_to_the_fault(void **state)
{
	add_probe(*state, PROBE_ALERTS, 30000, 40000);
	add_row(*state, PROBE_OK, NONE, -20000, 40000, NONE);
	add_row(*state, PROBE_FIRING, -20000, 10000, 40000, NONE);
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
}

static void an_alert_in_the_first_sensible_answer_proves_nothing(void **state)
{
	add_answers(*state, PROBE_ALERTS, "uuu uuoo");
	add_row(*state, PROBE_FIRING, NONE, 2500, 3500, NONE);
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
}

static void an_alert_may_have_fired_while_the_monitoring_was_unknown(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo oouuoooo");
	expect_at_least(*state, METRIC_FIRST_ALERT, 1500);
	add_row(*state, PROBE_FIRING, 5500, 6500, 7500, NONE);
	expect_between(*state, METRIC_FIRST_ALERT, 1500, 6500);
}

static void unknown_time_before_the_fault_or_after_the_alert_does_not_matter(void **state)
{
	add_answers(*state, PROBE_ALERTS, "uuo oooouuuu");
	add_row(*state, PROBE_FIRING, 1500, 2500, 3500, NONE);
	expect_between(*state, METRIC_FIRST_ALERT, 1500, 2500);
}

static void monitoring_that_fails_with_the_fault_never_says_no_alert(void **state)
{
	add_answers(*state, PROBE_ALERTS, "ooo uuoooooo");
	assert_null(derive_metric(*state, METRIC_FIRST_ALERT));
}

static void unresolved_alerts_of_the_last_trial_never_say_no_alert(void **state)
{
	struct trial_case *c = *state;

	c->rows.has[INCIDENT_ALERTS_UNRESOLVED] = true;
	add_answers(c, PROBE_ALERTS, "ooo oooooooo");
	add_row(c, PROBE_FIRING, NONE, -2500, 7500, NONE);
	assert_null(derive_metric(c, METRIC_FIRST_ALERT));
	add_row(c, PROBE_FIRING, 2500, 3500, 7500, NONE);
	expect_at_most(c, METRIC_FIRST_ALERT, 3500);
}

/* ---- kinds of trials ---- */

static void without_a_fault_only_a_false_alert_is_a_metric(void **state)
{
	struct trial_case *c = *state;

	c->rows.steps.v[0].role = STEP_NOTHING;
	c->rows.rounds.n = 0;
	add_answers(c, PROBE_SEARCH, "ooo oooo");
	expect_between(c, METRIC_SEARCH_FAILED, 0, 0);
	add_answers(c, PROBE_ALERTS, "ooo oooo");
	assert_null(derive_metric(c, METRIC_FIRST_ALERT));
	add_row(c, PROBE_FIRING, 1500, 2500, 3500, NONE);
	expect_between(c, METRIC_FIRST_ALERT, 1500, 2500);
}

static void a_trial_that_ended_before_its_fault_has_no_metrics(void **state)
{
	struct trial_case *c = *state;

	add_answers(c, PROBE_CHECK, "ooo offo");
	add_answers(c, PROBE_ALERTS, "ooo oooo");
	c->rows.steps.v[0].issued_us = c->rows.steps.v[0].done_us = TRACK_NEVER;
	assert_null(derive_metric(c, METRIC_CHECK_FAILED));
	assert_int_equal(c->derived.metrics.n, 0);
}

static void a_trial_that_was_cut_short_says_only_what_it_saw(void **state)
{
	static const char *const outcomes[] = {"no_reelection", "no_rejoin", "aborted"};
	struct trial_case *c = *state;

	add_answers(c, PROBE_SEARCH, "ooo opp");
	add_answers(c, PROBE_CHECK, "ooo oou");
	add_answers(c, PROBE_ALERTS, "ooo oou");
	for (size_t i = 0; i < sizeof outcomes / sizeof *outcomes; i++) {
		free((char *)c->rows.outcome);
		c->rows.outcome = mem_strdup(outcomes[i]);
		expect_at_least(c, METRIC_SEARCH_PARTIAL, 1000);
		expect_at_most(c, METRIC_CHECK_FAILED, 1000);
		expect_at_least(c, METRIC_FIRST_ALERT, 1500);
	}
}

/* The node answers until 2 s after the stop command, and no longer at 3 s. */
static void delay_stop(struct trial_case *c, const struct snapshot *view)
{
	c->rows.has[INCIDENT_DELAYED] = true;
	vec_push(&c->rows.samples,
		 (struct sample_row){.done_us = at(2000) - c->rows.base_us, .view = view});
	vec_push(&c->rows.samples, (struct sample_row){.done_us = at(3000) - c->rows.base_us,
						       .outcome = SAMPLE_NET_ERROR});
}

static void what_happens_while_a_stop_is_delayed_counts(void **state)
{
	const struct state whole = {.n_nodes = 1, .term = 1, .listed = 1, .voters = 1};
	struct snapshot_set *set = snapshot_set_new();
	struct trial_case *c = *state;

	delay_stop(c, state_make(set, &whole));
	add_answers(c, PROBE_CHECK, "ooo ffoooooo");
	expect_between(c, METRIC_CHECK_FAILED, 1000, 2500);
	add_answers(c, PROBE_ALERTS, "ooo oooooooo");
	add_row(c, PROBE_FIRING, 5500, 6500, 7500, NONE);
	expect_between(c, METRIC_FIRST_ALERT, 5500 - 3000, 6500 - 2000);
	add_row(c, PROBE_FIRING, 500, 1500, 7500, NONE);
	expect_us(c, METRIC_FIRST_ALERT, 0, 1, CENSORED_LEFT);
	snapshot_set_free(set);
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, begin_case, end_case)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(a_trial_has_only_the_metrics_of_its_probes),
		CASE(each_state_is_added_up_by_itself),
		CASE(a_single_bad_answer_is_more_than_none),
		CASE(failures_before_the_fault_do_not_count),
		CASE(a_failure_just_before_the_fault_may_have_lasted),
		CASE(a_failure_that_lasts_to_the_end_has_no_upper_bound),
		CASE(unknown_time_widens_a_total),
		CASE(time_before_the_first_answer_is_unknown),
		CASE(a_long_time_after_the_last_answer_is_unknown),
		CASE(a_probe_that_never_answered_gives_no_metric),
		CASE(time_in_which_several_checks_fail_counts_once),
		CASE(a_good_check_does_not_hide_one_that_could_not_tell),
		CASE(a_check_after_the_trial_passes_fails_or_cannot_tell),
		CASE(the_first_of_several_alerts_counts),
		CASE(without_an_alert_it_is_at_least_the_time_watched),
		CASE(alerts_from_before_the_fault_do_not_count),
		CASE(an_alert_in_the_first_answer_after_the_fault_counts),
		CASE(an_alert_that_may_be_older_than_the_fault_proves_nothing),
		CASE(rare_polls_cannot_place_an_alert_next_to_the_fault),
		CASE(an_alert_in_the_first_sensible_answer_proves_nothing),
		CASE(an_alert_may_have_fired_while_the_monitoring_was_unknown),
		CASE(unknown_time_before_the_fault_or_after_the_alert_does_not_matter),
		CASE(monitoring_that_fails_with_the_fault_never_says_no_alert),
		CASE(unresolved_alerts_of_the_last_trial_never_say_no_alert),
		CASE(without_a_fault_only_a_false_alert_is_a_metric),
		CASE(a_trial_that_ended_before_its_fault_has_no_metrics),
		CASE(a_trial_that_was_cut_short_says_only_what_it_saw),
		CASE(what_happens_while_a_stop_is_delayed_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
