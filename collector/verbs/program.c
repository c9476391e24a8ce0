#include "collector/plan/plan.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/out.h"

static const struct opt_verb *const verbs[] = {
	&verb_init, &verb_run,	&verb_check,	&verb_watch, &verb_heal,
	&verb_sign, &verb_logs, &verb_forecast, NULL,
};

static void print_plan_topic(void)
{
	out_text(plan_doc);
}

const struct opt_program collector_program = {
	.name = "rejoin-collector",
	.summary = "Records failover drills: stops the elected master of a cluster and watches the "
		   "re-election\n"
		   "and the rejoin, again and again.",
	.version = REJOIN_VERSION,
	.verbs = verbs,
	.topic = {"plan", print_plan_topic, "the keys you can use in a plan"},
	.exit_codes = "0  done\n"
		      "1  done, but a trial failed, or limits.max_downtime ended the drill\n"
		      "2  the command line or the plan is wrong\n"
		      "3  the machine, the cluster or a file cannot be used\n"
		      "4  interrupted; all nodes are restored\n"
		      "5  a node could not be restored; the message says what to do\n",
};
