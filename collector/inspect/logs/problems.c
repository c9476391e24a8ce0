#include "collector/inspect/logs/problems.h"
#include "lib/str.h"
#include <string.h>

/* A node checks its disk every two minutes, so a problem is over after a longer silence. */
#define OVER_US (10 * 60 * US_PER_S)
/* A problem that ended longer ago than this has not caused an election. */
#define BEFORE_US (120 * US_PER_S)
/* An election that takes longer than this was held up by something. */
#define SLOW_US (10 * US_PER_S)

const struct problem_words problem_words[N_PROBLEMS] = {
	[PROBLEM_REFUSED_JOIN] = {.name = "failed join",
				  .sentence = "repeatedly failed to join the cluster",
				  .advice = "look for 'failed to join' in its log",
				  .line = PROBLEM_JOIN_WORDS ":",
				  .least_events = 3},
	[PROBLEM_FAILED_START] = {.name = "failed start",
				  .sentence = "failed to start",
				  .advice = "look for the error in its log",
				  .line = "uncaught exception in thread [main]",
				  .is_exit = true},
	[PROBLEM_FATAL_ERROR] = {.name = "fatal error",
				 .sentence = "exited with a fatal error",
				 .advice = "look for the error in its log",
				 .line = "fatal error in thread [-], exiting",
				 .ends_office = true,
				 .is_exit = true},
	[PROBLEM_NO_SEEDS] =
		{.name = "no seed hosts",
		 .sentence = "had no seed addresses for discovering other nodes",
		 .advice = "check discovery.seed_hosts, and make sure that its host names resolve",
		 .line = "master was not discovered using [] from hosts providers",
		 .symptom = SYMPTOM_NO_SEEDS},
	[PROBLEM_UNHEALTHY] = {.name = "failed health check",
			       .sentence = "failed its data directory health check",
			       .advice = "look for a full, read-only or broken disk",
			       .line = "health check of [-] failed",
			       .symptom = SYMPTOM_UNHEALTHY,
			       .ends_office = true},
	/* Its line has a length, so signs.c and print_lines.c know it themselves. */
	[PROBLEM_SLOW_DISK] =
		{.name = "hanging disk",
		 .sentence = "was stalled by slow disk I/O",
		 .advice = "a master cannot accept updates while its disk is unresponsive",
		 .ends_office = true},
	[PROBLEM_FULL_DISK] = {.name = "full disk",
			       .sentence = "had a full disk",
			       .advice = "free some space",
			       .line = "No space left on device",
			       .symptom = SYMPTOM_FULL_DISK,
			       .ends_office = true},
	[PROBLEM_UNTRUSTED_CERTIFICATE] =
		{.name = "untrusted certificate",
		 .sentence = "logged a failed connection between nodes, caused by an untrusted "
			     "certificate",
		 .advice = "check the CAs that each node trusts, and the names in the certificates",
		 .line = "exception caught on transport layer: PKIX path building failed",
		 .symptom = SYMPTOM_UNTRUSTED_CERTIFICATE},
	[PROBLEM_EXPIRED_CERTIFICATE] =
		{.name = "expired certificate",
		 .sentence = "reported an expired certificate",
		 .advice = "renew it, because the node cannot open new connections",
		 .line = "certificate has expired",
		 .symptom = SYMPTOM_EXPIRED_CERTIFICATE},
	[PROBLEM_OTHER_CLUSTER] =
		{.name = "data of another cluster",
		 .sentence = "logged a failed join, caused by a node that holds data from another "
			     "cluster",
		 .advice = "find out which cluster has your data before you wipe any node",
		 .line = "different cluster uuid",
		 .symptom = SYMPTOM_OTHER_CLUSTER},
	[PROBLEM_CLUSTER_NAME] =
		{.name = "different cluster.name",
		 .sentence = "refused to connect to a node with a different cluster.name",
		 .advice = "give all nodes the same cluster.name",
		 .line = "handshake failed, mismatched cluster name",
		 .symptom = SYMPTOM_CLUSTER_NAME},
};

size_t problems_error_name_length(const char *error)
{
	return str_starts(error, PROBLEM_NO_LOCK) ? strlen(PROBLEM_NO_LOCK) : strcspn(error, ":[");
}

static void add_if_lasting(struct past *past, const struct past_problem *problem)
{
	if (problem->kind && problem->n_events >= problem_words[problem->kind].least_events)
		vec_push(&past->problems, *problem);
}

/* Goes through the n events of one node. */
static void follow_node(struct past *past, const struct past_event *events, size_t n)
{
	struct past_problem lasting[N_PROBLEMS] = {0};

	for (const struct past_event *event = events; event < events + n; event++) {
		struct past_problem *problem = &lasting[event->problem];
		int64_t from_us = event->utc_us - event->length_us;

		if (event->kind != PAST_PROBLEM)
			continue;
		if (problem->kind && from_us - problem->to_us > OVER_US) {
			add_if_lasting(past, problem);
			problem->kind = PROBLEM_NONE;
		}
		if (!problem->kind)
			*problem = (struct past_problem){.kind = event->problem,
							 .node = event->node,
							 .from_us = from_us,
							 .lacks_time = event->lacks_time};
		problem->to_us = event->utc_us;
		problem->n_events++;
		if (event->error)
			problem->error = event->error;
	}
	for (int kind = 0; kind < N_PROBLEMS; kind++)
		add_if_lasting(past, &lasting[kind]);
}

void problems_find(struct past *past)
{
	past_each_node(past, follow_node);
}

static bool explains_election(const struct past_problem *problem,
			      const struct past_election *election)
{
	const struct past_outage *merged = &election->merged;

	if (problem->from_us > merged->found_us || problem->to_us < merged->lost_us - BEFORE_US)
		return false;
	/* A master gives up if it cannot write, and is gone if it exits. */
	if (problem->node == merged->old_master && problem_words[problem->kind].ends_office)
		return true;
	/* Whatever else a node complains of, a quick election was not held up by it. */
	return merged->found_us - merged->lost_us >= SLOW_US && problem->to_us >= merged->lost_us;
}

void problems_explain_elections(struct past *past)
{
	struct past_election *election;

	vec_each (election, &past->elections)
		vec_for (problem, &past->problems)
			if (problem->kind > election->problem.kind &&
			    explains_election(problem, election))
				election->problem = *problem;
}
