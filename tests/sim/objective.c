/* The rules for the RTO, and for the exit codes that follow from a verdict. They can rely on the
 * recorded times, because intervals.c compares those with the true ones. */
#include "lib/mem.h"
#include "tests/sim/sim.h"
#include <inttypes.h>
#include <string.h>

/* Without updates, rejoin cannot see when the new master works. */
static const char *failover_metric(void)
{
	return sim->scenario.forbids_updates ? "lasting" : "usable";
}

static bool has_time_beyond_rto(const char *condition)
{
	mem_auto char *sql =
		mem_printf("SELECT 1 FROM metric JOIN trial USING (trial_id) LEFT JOIN loss USING "
			   "(trial_id) WHERE origin IN ('fault_issued', '') AND NOT warmup AND "
			   "lo_us > %" PRId64 " AND %s",
			   sim->scenario.rto_us, condition);

	return sim->scenario.rto_us && evidence_has_row(sql);
}

/* One node was lost, and the others took too long to replace it. */
static bool must_miss_rto(void)
{
	mem_auto char *condition = mem_printf("metric = '%s' AND outcome = 'recovered' AND NOT "
					      "censored AND n_lost = 1 AND survived",
					      failover_metric());

	return has_time_beyond_rto(condition);
}

static bool may_miss_rto(void)
{
	return has_time_beyond_rto("metric IN ('usable', 'lasting', 'later_outage')");
}

/* A study ends in a decision only if nothing but its objectives has failed. */
static bool has_decision(void)
{
	return strstr(sim->output, "Failed: no variant has passed") ||
	       strstr(sim->output, "verdict is Failed (objective)");
}

/* Other failures come before the objective, and trials that could not be carried out follow it. */
static bool has_missed_only_objective(void)
{
	const char *verdict = strstr(sim->output, "Failed: the objective");
	const char *inconclusive = verdict ? strstr(verdict, "could not") : NULL;

	if (has_decision())
		return true;
	return verdict && (!inconclusive || inconclusive > verdict + strcspn(verdict, "."));
}

/* No failover can have tested the RTO, and the plan has no other objective. */
static bool has_only_lost_quorum(void)
{
	return !sim->scenario.lasts_us && !str_same(sim->scenario.target, "cascade") &&
	       !evidence_has_row("SELECT 1 FROM loss WHERE predicted UNION ALL "
				 "SELECT 1 FROM metric WHERE metric IN ('usable', 'lasting') AND "
				 "origin = 'fault_issued' UNION ALL "
				 "SELECT 1 FROM study WHERE plan_json LIKE '%\"required\":true%'");
}

int objective_check_run(int exit_code)
{
	rules_require(!strstr(sim->output, "Passed:") || !has_only_lost_quorum(), RULE_ONE_VERDICT);
	rules_require(exit_code || !strstr(sim->output, "Failed:"), RULE_ONE_VERDICT);
	rules_require(exit_code || !must_miss_rto(), RULE_MISSED_RTO_FAILS);
	if (exit_code != EXIT_BAD_RESULT || !has_missed_only_objective() || !may_miss_rto())
		return exit_code;
	return evidence_has_row("SELECT 1 FROM study WHERE finished_utc_us") ? 0 : exit_code;
}

int objective_expected_of_gate(void)
{
	if (strstr(sim->output, "Failed:") || has_decision())
		return EXIT_BAD_RESULT;
	if (strstr(sim->output, "Passed:"))
		return 0;
	/* Such a drill has only recovered, and its verdict has no name in front. */
	if (strstr(sim->output, "RTO does not apply") && !strstr(sim->output, "Inconclusive:") &&
	    !strstr(sim->output, "Undecided:") && !strstr(sim->output, "So far"))
		return 0;
	return EXIT_UNDECIDED;
}
