/* capacity: asks one endpoint about its cluster, and prints what the loss of each data node would
 * cost. collector/capacity/ makes the estimate. */
#include "collector/capacity/overview.h"
#include "collector/capacity/settings.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/identify.h"
#include "collector/inspect/discover/contact.h"
#include "collector/inspect/discover/given.h"
#include "collector/safety/preflight/capacity_inputs.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/format/json.h"
#include "lib/format/table.h"
#include <string.h>

#define HEALTH_PATH "/_cluster/health?filter_path=status"

struct capacity_args {
	const char *format;
	rebuild_results accepted;
	struct adhoc adhoc;
};

struct endpoint {
	struct loop *loop;
	struct http *http;
	const struct plan_host *host;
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
		if (identify_host(host, CAPACITY_INPUTS_LIMIT_US, endpoint->loop, endpoint->http,
				  &failure) != ERR_ENV)
			return err_add(err, &failure);
		if (!first_failure.code)
			first_failure = failure;
	}
	return err_add(err, &first_failure);
}

static int ask_cluster(const struct endpoint *endpoint, struct capacity_inputs *ret_inputs,
		       json_t **ret_health, struct err *err)
{
	const struct capacity_source source = {.product = endpoint->host->process.product,
					       .version = endpoint->host->process.version,
					       .loop = endpoint->loop,
					       .http = endpoint->http,
					       .url = endpoint->host->url};

	capacity_inputs_ask(&source, CAPACITY_ESTIMATE, ret_inputs, err);
	vec_for (gap, &ret_inputs->gaps)
		log_warn("%s", *gap);
	*ret_health = capacity_inputs_ask_path(&source, HEALTH_PATH, err);
	return err->code;
}

/* ---- the result ------------------------------------------------------------------------------ */

static void print_overview(const struct overview *overview, const char *cluster, const char *health,
			   const char *format)
{
	str_auto struct str text = STR_INIT;

	if (str_same(format, "json"))
		json_text_take(json_build("{s:s?, s:s?, s:o}", "cluster", cluster, "health", health,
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

	if (rebuild_is_failure(worst)) {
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
			   const char *health, const struct allocation *allocation, struct err *err)
{
	struct overview overview;
	int code;

	if (str_same(health, "yellow"))
		log_warn("health is already yellow; GET /_cluster/allocation/explain says why");
	overview_init(&overview, allocation, args->accepted);
	if (overview.rows.n) {
		print_overview(&overview, cluster, health, args->format);
		code = judge_overview(&overview, health, err);
	} else {
		code = err_set(err, ERR_ENV,
			       "the cluster has no data node outside the frozen tier");
	}
	overview_done(&overview);
	return code;
}

/* ---- the verb -------------------------------------------------------------------------------- */

static int report_capacity(const struct capacity_args *args, struct err *err)
{
	struct endpoint endpoint = {0};
	struct capacity_inputs inputs = {0};
	json_auto_t *health = NULL;
	struct plan *plan = NULL;
	int code = 0;

	if (given_read_plan(&args->adhoc, &plan, err) || loop_open(&endpoint.loop, err) ||
	    loop_catch_signals(endpoint.loop, err) ||
	    http_open(endpoint.loop, &endpoint.http, err) ||
	    credentials_apply(plan, endpoint.http, err))
		goto out;
	if (choose_host(&endpoint, &plan->clusters.v[0], err) ||
	    ask_cluster(&endpoint, &inputs, &health, err))
		goto out;
	code = estimate_losses(args, endpoint.host->process.cluster_name,
			       json_text_at(health, "status"), &inputs.allocation, err);
out:
	capacity_inputs_done(&inputs);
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

static int accept_result(const char *name, rebuild_results *accepted, struct err *err)
{
	static const enum rebuild_result acceptable[] = {RESULT_DATA_LOSS, RESULT_NO_MASTER};

	for (size_t i = 0; i < sizeof acceptable / sizeof *acceptable; i++) {
		if (str_same(name, overview_result_name(acceptable[i]))) {
			*accepted |= 1U << acceptable[i];
			return 0;
		}
	}
	return err_set(err, ERR_USAGE, "--allow: expected data_loss or no_master, got '%s'", name);
}

static int read_accepted(const struct opt_list *lists, rebuild_results *ret_accepted,
			 struct err *err)
{
	vec_for (list, lists) {
		settings_items names = settings_split(*list);

		if (!names.n)
			accept_result(*list, ret_accepted, err);
		vec_for (name, &names)
			accept_result(*name, ret_accepted, err);
		vec_free(&names);
	}
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	static const char *const formats[] = {"table", "csv", "json", NULL};
	struct capacity_args args = {.format = "table", .adhoc = {.name = "capacity", .trials = 1}};
	struct contact contact = {.argc = argc, .argv = argv};
	struct opt_args rest = {0};
	vec_auto struct opt_list allowed = {0};
	const struct opt opts[] = {
		OPT_TEXT(0, "hosts", &args.adhoc.hosts, "URL,...",
			 "a node of the cluster, or its load balancer"),
		OPT_CHOICE(0, "format", &args.format, "FORMAT", formats, "output format"),
		OPT_TEXTS(0, "allow", &allowed, "RESULT,...",
			  "accept data_loss or no_master, and judge the rest; may be repeated"),
		OPT_TEXTS(0, "set", &args.adhoc.sets, "KEY=VALUE",
			  "set a connection key of a plan, e.g. cluster.tls.server_name=es",
			  OPT_ADVANCED),
		ACCESS_OPTS(&contact.access),
		OPT_END,
	};
	int code = opt_parse(verb, opts, argc, argv, &rest, err);

	if (!code && read_accepted(&allowed, &args.accepted, err) == 0 &&
	    contact_take_address(&rest, &args.adhoc, err) == 0 &&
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
	.args = "[--hosts] URL [--format FORMAT] [--allow RESULT,...]",
	.summary = "Estimates whether the cluster can absorb the loss of each data node.",
	.text = "Prints one row for every data node outside the frozen tier, worst first, with the "
		"fullest remaining disk and the minimum rebuild time. The result is data_loss, "
		"no_master, no_room, unknown, no_node or fits. This command changes nothing, and "
		"needs only the cluster privilege 'monitor'. It exits with code 1 for any "
		"data_loss, "
		"no_master or no_room, and otherwise with code 3 for any unknown, or if health is "
		"red.\n",
	.example = "rejoin capacity localhost:9200\n"
		   "rejoin capacity localhost:9200 --format csv > capacity.csv\n",
	.min_args = 0,
	.max_args = 1,
	.run = run,
};
