/* capacity: asks one endpoint about its cluster, and prints what the loss of each data node would
 * cost. collector/capacity/ makes the estimate. */
#include "collector/capacity/overview.h"
#include "collector/capacity/settings.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/api/node_api.h"
#include "collector/cluster/api/response.h"
#include "collector/cluster/identify.h"
#include "collector/inspect/discover/contact.h"
#include "collector/inspect/discover/given.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/format/json.h"
#include "lib/format/table.h"
#include <string.h>

#define LIMIT_US (60 * US_PER_S)
/* If one node hangs, the endpoint must still respond for the others within that limit. */
#define NODE_TIMEOUT "&timeout=55s"
#define SHARDS_PATH "/_nodes" STORAGE_SHARD_STATS_WITH(NODE_TIMEOUT)
#define HEALTH_PATH "/_cluster/health?filter_path=status"

struct capacity_args {
	const char *format, *allow;
	struct adhoc adhoc;
};

struct endpoint {
	struct loop *loop;
	struct http *http;
	const struct plan_host *host;
};

struct responses {
	json_t *state, *health, *nodes, *metadata, *routing;
	json_t *settings, *disks, *shards; /* Without one of these, the results are unknown. */
};

/* ---- asking ---------------------------------------------------------------------------------- */

/* Takes the first of the user's hosts that responds. */
static int choose_host(struct endpoint *endpoint, struct plan_cluster *given, struct err *err)
{
	struct err first_failure = ERR_INIT;
	struct plan_host *host;

	vec_each (host, &given->hosts) {
		struct err failure = ERR_INIT;

		endpoint->host = host;
		if (identify_host(host, LIMIT_US, endpoint->loop, endpoint->http, &failure) !=
		    ERR_ENV)
			return err_add(err, &failure);
		if (!first_failure.code)
			first_failure = failure;
	}
	return err_add(err, &first_failure);
}

/* Does nothing after an error. */
static json_t *ask_needed(const struct endpoint *endpoint, const char *path, struct err *err)
{
	json_t *json = NULL;

	if (err->code)
		return NULL;
	if (ask(endpoint->loop, endpoint->http, endpoint->host->url, path, NULL, LIMIT_US, &json,
		err) == ERR_ENV)
		err_wrap(err, "GET %.*s", (int)strcspn(path, "?"), path);
	return json;
}

static json_t *ask_optional(const struct endpoint *endpoint, const char *path, struct err *err)
{
	struct err failure = ERR_INIT;
	json_t *json = err->code ? NULL : ask_needed(endpoint, path, &failure);

	if (failure.code == ERR_ENV)
		log_warn("%s", failure.text);
	else
		err_add(err, &failure);
	return json;
}

static int ask_cluster(const struct endpoint *endpoint, struct responses *ret, struct err *err)
{
	const struct plan_process *process = &endpoint->host->process;
	mem_auto char *state_path = node_api_state_path(process->product, process->version);
	mem_auto char *rules_path = node_api_rebuild_rules_path(process->product, process->version);

	ret->state = ask_needed(endpoint, state_path, err);
	ret->nodes = ask_needed(endpoint, ALLOCATION_NODES_PATH NODE_TIMEOUT, err);
	if (!response_master_id(ret->state))
		err_set(err, ERR_ENV,
			"the cluster has no master; try again once it has elected one");
	allocation_check_members(ret->state, ret->nodes, err);
	ret->health = ask_needed(endpoint, HEALTH_PATH, err);
	ret->settings = ask_optional(endpoint, ALLOCATION_SETTINGS_PATH, err);
	ret->disks = ask_optional(endpoint, STORAGE_DISKS_PATH NODE_TIMEOUT, err);
	ret->shards = ask_optional(endpoint, SHARDS_PATH, err);
	ret->routing = ask_needed(endpoint, ROUTING_PATH, err);
	ret->metadata = ask_needed(endpoint, rules_path, err);
	settings_use_master(ret->settings, ret->nodes, response_master_id(ret->state));
	return err->code;
}

static void responses_done(struct responses *responses)
{
	json_decref(responses->state);
	json_decref(responses->health);
	json_decref(responses->nodes);
	json_decref(responses->metadata);
	json_decref(responses->routing);
	json_decref(responses->settings);
	json_decref(responses->disks);
	json_decref(responses->shards);
}

/* ---- the result ------------------------------------------------------------------------------ */

static void print_overview(const struct overview *overview, const char *cluster, const char *health,
			   const char *format)
{
	str_auto struct str text = STR_INIT;

	if (str_same(format, "json"))
		json_text_take(json_pack("{s:s?, s:s?, s:o}", "cluster", cluster, "health", health,
					 "nodes", overview_json(overview)),
			       &text);
	else if (str_same(format, "csv"))
		overview_print_csv(overview, &text);
	else
		overview_print_table(overview, out_table_width(), &text);
	out_in_format(text.s, format);
}

/* Returns 0, 1 or ERR_ENV. */
static int judge_overview(const struct overview *overview, const char *health, struct err *err)
{
	static const char red[] =
		"health is red, and the estimate leaves out the shards that have no active copy";
	enum rebuild_result worst = overview_worst_result(overview);

	if (worst == RESULT_DATA_LOSS || worst == RESULT_NO_ROOM) {
		if (str_same(health, "red"))
			log_warn("%s", red);
		return 1;
	}
	if (str_same(health, "red"))
		return err_set(err, ERR_ENV, "%s", red);
	if (worst == RESULT_UNKNOWN)
		return err_set(err, ERR_ENV,
			       "cannot tell whether every loss fits; see the rows with the result "
			       "'unknown'");
	return 0;
}

static int estimate_losses(const struct capacity_args *args, const char *cluster,
			   const struct responses *responses, struct err *err)
{
	const char *health = json_text_at(responses->health, "status");
	const char *silent_node = allocation_find_silent_node(responses->nodes, responses->shards);
	const struct allocation_responses rules = {.nodes = responses->nodes,
						   .settings = responses->settings,
						   .metadata = responses->metadata,
						   .routing = responses->routing};
	struct storage storage;
	struct allocation allocation;
	struct overview overview;
	int code;

	if (silent_node && responses->shards)
		log_warn("node %s did not report its shard sizes", silent_node);
	if (str_same(health, "yellow"))
		log_warn("health is already yellow; GET /_cluster/allocation/explain says why");
	allocation_read_storage(rules, responses->shards, responses->disks, &storage);
	allocation_init(&allocation, &storage, rules);
	overview_init(&overview, &allocation, args->allow != NULL);
	if (overview.rows.n) {
		print_overview(&overview, cluster, health, args->format);
		code = judge_overview(&overview, health, err);
	} else {
		code = err_set(err, ERR_ENV,
			       "the cluster has no data node outside the frozen tier");
	}
	overview_done(&overview);
	allocation_done(&allocation);
	storage_done(&storage);
	return code;
}

/* ---- the verb -------------------------------------------------------------------------------- */

static int report_capacity(const struct capacity_args *args, struct err *err)
{
	struct endpoint endpoint = {0};
	struct responses responses = {0};
	struct plan *plan = NULL;
	int code = 0;

	if (given_read_plan(&args->adhoc, &plan, err) || loop_open(&endpoint.loop, err) ||
	    loop_catch_signals(endpoint.loop, err) ||
	    http_open(endpoint.loop, &endpoint.http, err) ||
	    credentials_apply(plan, endpoint.http, err))
		goto out;
	if (choose_host(&endpoint, &plan->clusters.v[0], err) ||
	    ask_cluster(&endpoint, &responses, err))
		goto out;
	code = estimate_losses(args, endpoint.host->process.cluster_name, &responses, err);
out:
	responses_done(&responses);
	http_close(endpoint.http);
	loop_close(endpoint.loop);
	plan_free(plan);
	return code ? code : err->code;
}

/* Any other key would be ignored, and could be mistaken for a what-if option. */
static int check_sets(const struct opt_list *sets, struct err *err)
{
	vec_for (set, sets)
		if (!str_starts(*set, "cluster.auth") && !str_starts(*set, "cluster.tls") &&
		    !str_starts(*set, "cluster.addresses"))
			return err_set(err, ERR_USAGE,
				       "--set: expected a key under cluster.auth, cluster.tls or "
				       "cluster.addresses, got '%.*s'",
				       (int)strcspn(*set, "="), *set);
	return 0;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	static const char *const formats[] = {"table", "csv", "json", NULL};
	static const char *const allowable[] = {"data_loss", NULL};
	struct capacity_args args = {.format = "table", .adhoc = {.name = "capacity", .trials = 1}};
	struct contact contact = {.argc = argc, .argv = argv};
	struct opt_args rest = {0};
	const struct opt opts[] = {
		OPT_TEXT(0, "hosts", &args.adhoc.hosts, "URL,...",
			 "a node of the cluster, or its load balancer"),
		OPT_CHOICE(0, "format", &args.format, "FORMAT", formats, "output format"),
		OPT_CHOICE(0, "allow", &args.allow, "RESULT", allowable,
			   "accept this result, and judge only the other copies"),
		OPT_TEXTS(0, "set", &args.adhoc.sets, "KEY=VALUE",
			  "set a connection key of a plan, e.g. cluster.tls.server_name=es",
			  OPT_ADVANCED),
		ACCESS_OPTS(&contact.access),
		OPT_END,
	};
	int code = opt_parse(verb, opts, argc, argv, &rest, err);

	if (!code && contact_take_address(&rest, &args.adhoc, err) == 0 &&
	    check_sets(&args.adhoc.sets, err) == 0 &&
	    contact_apply(&contact, &args.adhoc, err) == 0)
		code = report_capacity(&args, err);
	contact_explain(&contact, NULL, err);
	contact_done(&contact);
	vec_done(&args.adhoc.sets);
	return err->code ? err->code : code;
}

const struct opt_verb verb_capacity = {
	.name = "capacity",
	.args = "[--hosts] URL [--format FORMAT] [--allow data_loss]",
	.summary = "Estimates whether the cluster can absorb the loss of each data node.",
	.text = "Prints one row for every data node outside the frozen tier, worst first, with the "
		"fullest remaining disk and the minimum rebuild time. The result is data_loss, "
		"no_room, unknown, no_node or fits. This command changes nothing, and needs only "
		"the cluster privilege 'monitor'. It exits with code 1 for any data_loss or "
		"no_room, and otherwise with code 3 for any unknown, or if health is red.\n",
	.example = "rejoin capacity localhost:9200\n"
		   "rejoin capacity localhost:9200 --format csv > capacity.csv\n",
	.min_args = 0,
	.max_args = 1,
	.run = run,
};
