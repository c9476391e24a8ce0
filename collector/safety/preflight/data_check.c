/* Says which data node a drill would take first, and what its rebuilds would cost. */
#include "collector/cluster/api/response.h"
#include "collector/plan/schedule.h"
#include "collector/safety/preflight/data_choice.h"
#include "lib/clock.h"
#include "lib/format/quantity.h"
#include <inttypes.h>
#include <math.h>

/* Of the trials that are still to run. */
struct drill_cost {
	int64_t n_trials;
	double bytes, least_s;
};

static void say_node(const struct data_choice *choice, const struct plan_arm *arm,
		     ready_lines *lines)
{
	const struct storage_node *node = choice->node;
	bool is_master = str_same(node->id, response_master_id(choice->inputs.state));
	mem_auto char *held = mem_printf(
		"%zu shard cop%s (%s)", node->copies.n, node->copies.n == 1 ? "y" : "ies",
		choice->inputs.storage.is_complete ? quantity_size(node->bytes).s
						   : "size not known");

	if (arm->node)
		ready_say(lines, READY_INFO, "%s holds %s%s", node->name, held,
			  is_master ? ", and is the elected master" : "");
	else
		ready_say(lines, READY_INFO, "the first data node to go down is %s, which holds %s",
			  node->name, held);
}

static void warn_of_virtual_disks(const struct data_choice *choice, ready_lines *lines)
{
	mem_auto char *cause =
		rebuild_describe_virtual_disks(&choice->inputs.allocation, &choice->rebuild);

	ready_say(lines, READY_WARNING,
		  "%s, so " DATA_REFUSAL_VIRTUAL_RISK
		  "; the plan accepts this risk with allow: [unassigned_shards]",
		  cause);
}

static void say_estimate(const struct data_choice *choice, ready_lines *lines)
{
	vec_auto rebuild_sentences sentences = {0};

	if (choice->rebuild.receivers.virtual_disk_nodes.n) {
		warn_of_virtual_disks(choice, lines);
		return;
	}
	if (!data_choice_knows_space(choice)) {
		ready_say(lines, READY_WARNING,
			  "rejoin cannot tell whether the shards of %s fit on the other nodes, "
			  "because not every node reported its %s",
			  choice->node->name,
			  choice->inputs.storage.is_complete ? "disks" : "shard sizes");
		return;
	}
	rebuild_describe(&choice->inputs.allocation, &choice->rebuild, &sentences);
	for (size_t i = 0; i < sentences.n; i++) {
		ready_take(lines, READY_REBUILD, sentences.v[i]);
		lines->v[lines->n - 1].style = i ? READY_DETAIL : READY_PLAIN;
	}
	if (choice->rebuild.receivers.lacking_bytes > 0)
		ready_say(lines, READY_WARNING,
			  "the shards of %s do not fit on the other nodes, "
			  "so " DATA_REFUSAL_SPACE_RISK
			  "; the plan accepts this risk with allow: [unassigned_shards]",
			  choice->node->name);
}

/* On the way back, a single node receives about as much as it had lost. */
static double least_trial_s(const struct data_choice *choice)
{
	const struct rebuild *rebuild = &choice->rebuild;
	double rate = choice->inputs.allocation.nodes[choice->node - choice->inputs.storage.nodes.v]
			      .rate_bytes_per_s;
	double way_back_s = isnan(rate) ? 0 : rebuild->rebuilt.bytes / rate;

	if (!data_choice_knows_time(choice))
		return (double)rebuild->longest_delay_us / US_PER_S + way_back_s;
	return rebuild->least_s + way_back_s;
}

static void add_cost(const struct data_choice *choice, struct plan_arm *arm,
		     struct drill_cost *cost)
{
	const struct plan *plan = choice->session->plan;
	int64_t n_trials = plan->trials + plan->warmup - arm->n_done;

	arm->rebuild_us = (int64_t)(least_trial_s(choice) * US_PER_S);
	cost->n_trials += n_trials;
	cost->bytes += (double)n_trials * 2 * choice->rebuild.rebuilt.bytes;
	cost->least_s += (double)n_trials * least_trial_s(choice);
}

static void say_cost(const struct data_choice *choice, struct drill_cost cost, ready_lines *lines)
{
	if (choice->inputs.storage.is_complete)
		ready_say(lines, READY_INFO,
			  "the whole drill copies about %s and takes at least %s, including the "
			  "moves back to the restarted node",
			  quantity_size(cost.bytes).s, quantity_time_rounded_down(cost.least_s).s);
	else
		ready_say(
			lines, READY_INFO,
			"each trial copies the node's data to the other nodes and back, which the "
			"estimated time does not include");
	ready_say(lines, READY_INFO,
		  "the node's shards lack a copy until they are rebuilt; Ctrl-C restarts the node, "
		  "but the copying can go on after that");
}

/* A resumed drill waits for the moves of its last trial. */
static void warn_of_moves(const struct data_choice *choice, ready_lines *lines)
{
	int64_t n = choice->n_moving;

	if (n && !choice->session->study_uuid[0])
		ready_say(lines, READY_WARNING,
			  "%" PRId64
			  " shard%s moving, which can change the node's size and its rebuild "
			  "time; for a typical result, wait until relocating_shards is 0 in GET "
			  "/_cluster/health",
			  n, n == 1 ? " is" : "s are");
}

static bool is_still_to_run(const struct session *s, const struct plan_arm *arm)
{
	if (!s->plan->varies && arm->cluster != s->cluster)
		return false;
	return arm->target == TARGET_DATA && schedule_count_left(s->plan, arm) > 0;
}

/* Arms that differ only in their fault take the same node. */
static bool is_first_with_its_node(const struct session *s, const struct plan_arm *arm)
{
	for (const struct plan_arm *other = s->plan->arms.v; other < arm; other++)
		if (is_still_to_run(s, other) && other->node == arm->node)
			return false;
	return true;
}

/* A resumed drill waits for the way back before its next stop, and hooks.apply may load the data.
 * The trial then checks the node again. */
static bool may_be_empty_for_now(const struct data_choice *choice)
{
	const struct session *s = choice->session;

	if (!s->plan->awaits_rebuild || !choice->node)
		return false;
	if (!s->study_uuid[0] && !s->plan->hooks.apply)
		return false;
	return !rebuild_is_needed(&choice->rebuild);
}

static void check_arm(struct data_choice *choice, struct plan_arm *arm, struct drill_cost *cost,
		      ready_lines *lines)
{
	mem_auto char *refusal = data_choice_pick(choice, arm->node);
	bool will_rebuild = !refusal && choice->session->plan->awaits_rebuild;

	if (will_rebuild)
		add_cost(choice, arm, cost);
	if (!is_first_with_its_node(choice->session, arm))
		return;
	if (refusal && may_be_empty_for_now(choice) && !choice->session->study_uuid[0])
		ready_say(lines, READY_WARNING,
			  "cannot estimate the rebuild, because %s has no shards to rebuild yet; "
			  "hooks.apply must load the data",
			  choice->node->name);
	else if (refusal && may_be_empty_for_now(choice))
		ready_say(
			lines, READY_WARNING,
			"cannot estimate the rebuild, because no shards have moved back to %s yet; "
			"rejoin will wait for them before the next trial",
			choice->node->name);
	else if (refusal)
		ready_say(lines, READY_WRONG, "%s", refusal);
	else
		say_node(choice, arm, lines);
	if (will_rebuild) {
		say_estimate(choice, lines);
		data_time_warn(choice, lines);
	}
}

void data_check(const struct session *s, ready_lines *lines)
{
	struct data_choice *choice = NULL;
	struct drill_cost cost = {0};
	struct err err = ERR_INIT;
	size_t first = lines->n;
	struct plan_arm *arm;

	vec_each (arm, &s->plan->arms) {
		if (!is_still_to_run(s, arm))
			continue;
		if (!choice && data_choice_ask(s, 0, &choice, &err)) {
			ready_say(lines, READY_NOT_YET, "%s", err.text);
			break;
		}
		check_arm(choice, arm, &cost, lines);
	}
	if (choice && cost.n_trials) {
		say_cost(choice, cost, lines);
		warn_of_moves(choice, lines);
	}
	data_choice_free(choice);
	if (plan_has_several_clusters(s->plan))
		ready_label_from(lines, first, s->plan->clusters.v[s->cluster].label);
}
