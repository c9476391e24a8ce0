#include "collector/safety/preflight/confirm.h"
#include "collector/plan/schedule.h"
#include "lib/cli/log.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

static void print_nodes(const struct plan_cluster *cluster)
{
	const char *name = cluster->hosts.v[0].process.cluster_name;
	str_auto struct str names = STR_INIT;

	for (size_t i = 0; i < cluster->hosts.n; i++)
		str_addf(&names, "%s %s (%s)", i ? "," : "", cluster->hosts.v[i].name,
			 cluster->hosts.v[i].url);
	log_notice("About to drill the cluster %s:", name ? name : cluster->label);
	log_notice("  nodes:%s", names.s);
}

/* "the elected master is stopped" */
static char *what_happens(const struct plan_arm *arm)
{
	const char *done = fault_rows[arm->fault].done;

	if (!done)
		return mem_strdup("no fault is injected");
	if (arm->target == TARGET_MASTER)
		return mem_printf("the elected master is %s", done);
	if (arm->target == TARGET_NON_MASTER)
		return mem_printf("a node other than the master is %s", done);
	if (arm->target == TARGET_DATA)
		return mem_printf("%s is %s", plan_data_node_words(arm), done);
	if (arm->target == TARGET_RANDOM)
		return mem_printf("a random node is %s", done);
	if (arm->target == TARGET_ZONE)
		return mem_printf("every node in the master's zone is %s", done);
	if (arm->target == TARGET_EACH_ZONE)
		return mem_printf("every node in a zone is %s, one zone at a time", done);
	if (arm->target == TARGET_ROLLING || arm->target == TARGET_ROLLING_MASTER_FIRST)
		return mem_printf("each node in turn is %s", done);
	return mem_printf("the nodes selected by the target '%s' are %s",
			  plan_target_names[arm->target], done);
}

static void print_arms(const struct plan *plan, size_t cluster)
{
	for (size_t i = 0; i < plan->arms.n; i++) {
		const struct plan_arm *arm = &plan->arms.v[i];
		mem_auto char *what = what_happens(arm);
		int64_t n = schedule_count_left(plan, arm);

		if (arm->cluster != (int)cluster || n <= 0)
			continue;
		log_notice("  %" PRId64 " trial%s%s%s: %s%s", n, plural(n),
			   plan->varies ? " with " : "",
			   plan->varies ? plan->clusters.v[cluster].label : "", what,
			   plan_loses_quorum(plan, arm) ? "; the cluster WILL LOSE ITS QUORUM"
							: "");
	}
}

static void print_hook(const char *key, const char *command)
{
	if (command)
		log_notice("%s runs:", key);
	for (const char *line = command; line && *line;) {
		int n = (int)strcspn(line, "\n");

		log_notice("  %.*s", n, line);
		line += n + (line[n] == '\n');
	}
}

static void print_notice(char *text)
{
	log_say(LOG_NOTICE, text);
}

static void print_time(const struct plan *plan)
{
	const char *or_longer = plan->awaits_rebuild ? ", or longer" : "";
	vec_auto schedule slots = {0};
	struct schedule_time time;

	schedule_make(plan, &slots);
	time = schedule_estimate(plan, &slots);
	if (plan->hooks.apply)
		log_notice("This will take about %.0f min%s, plus %zu runs of the hooks.",
			   time.minutes, or_longer, time.n_turns + 1);
	else
		log_notice("This will take about %.0f min%s.", time.minutes, or_longer);
}

int confirm_drill(const struct plan *plan, const ready_lines *found, struct loop *loop, bool yes,
		  struct err *err)
{
	vec_for (line, found)
		if (line->verdict == READY_WARNING)
			log_warn("%s", line->text);
	/* Either all clusters of a plan exist already, or the driver makes all of them. */
	if (yes || !plan->clusters.v[0].hosts.n)
		return 0;
	if (!isatty(STDIN_FILENO))
		return err_set(err, ERR_USAGE,
			       "this drill stops nodes in a running cluster; add --yes to confirm "
			       "when there is no terminal");
	for (size_t i = 0; i < plan->clusters.n; i++) {
		if (!plan->varies || i == 0)
			print_nodes(&plan->clusters.v[plan->varies ? (size_t)plan->variant : i]);
		print_arms(plan, i);
	}
	print_hook("hooks.apply", plan->hooks.apply);
	print_hook("hooks.restore", plan->hooks.restore);
	ready_print(found, READY_INFO, "During the drill:", print_notice);
	ready_print(found, READY_REBUILD, "While data nodes are kept down:", print_notice);
	ready_print(found, READY_UNPROVEN, "Not confirmed yet:", print_notice);
	print_time(plan);
	return log_confirm(loop, err);
}
