#include "collector/safety/preflight/capacity_inputs.h"
#include "collector/capacity/settings.h"
#include "collector/cluster/api/ask.h"
#include "collector/cluster/api/node_api.h"
#include "collector/cluster/api/response.h"
#include <string.h>

/* If one node hangs, the endpoint must still respond for the others within the time limit. */
#define NODE_TIMEOUT "&timeout=55s"
#define SHARDS_PATH "/_nodes" STORAGE_SHARD_STATS_WITH(NODE_TIMEOUT)

/* ---- one request ----------------------------------------------------------------------------- */

json_t *capacity_inputs_ask_path(const struct capacity_source *source, const char *path,
				 struct err *err)
{
	json_t *json = NULL;

	if (err->code)
		return NULL;
	if (ask(source->loop, source->http, source->url, path, NULL, CAPACITY_INPUTS_LIMIT_US,
		&json, err) == ERR_ENV)
		err_wrap(err, "GET %.*s", (int)strcspn(path, "?"), path);
	return json;
}

struct asker {
	const struct capacity_source *source;
	struct capacity_inputs *inputs;
	struct err *err; /* Nothing more is asked once it holds an error. */
};

static json_t *ask_needed(const struct asker *a, enum capacity_input input, const char *path)
{
	if (a->err->code)
		return NULL;
	if (a->source->ask)
		return a->source->ask(a->source->arg, input, path, a->err);
	return capacity_inputs_ask_path(a->source, path, a->err);
}

static json_t *ask_optional(const struct asker *a, enum capacity_input input, const char *path)
{
	struct err failure = ERR_INIT;
	const struct asker lenient = {.source = a->source, .err = &failure};
	json_t *json = a->err->code ? NULL : ask_needed(&lenient, input, path);

	if (failure.code == ERR_ENV)
		vec_push(&a->inputs->gaps, mem_strdup(failure.text));
	else
		err_add(a->err, &failure);
	return json;
}

/* ---- all requests ---------------------------------------------------------------------------- */

static void ask_for_members(const struct asker *a)
{
	mem_auto char *path = node_api_state_path(a->source->product, a->source->version);

	a->inputs->state = ask_needed(a, INPUT_STATE, path);
	if (!response_master_id(a->inputs->state))
		err_set(a->err, ERR_ENV,
			"the cluster has no master; try again once it has elected one");
	a->inputs->nodes = ask_needed(a, INPUT_NODES, ALLOCATION_NODES_PATH NODE_TIMEOUT);
}

static void ask_for_rules_and_disks(const struct asker *a, enum capacity_scope scope)
{
	mem_auto char *path = node_api_rebuild_rules_path(a->source->product, a->source->version);
	struct capacity_inputs *inputs = a->inputs;

	allocation_check_members(inputs->state, inputs->nodes, a->err);
	/* The slow request comes first, so that the other responses are fresh. */
	inputs->metadata = ask_needed(a, INPUT_METADATA, path);
	if (scope == CAPACITY_DRILL)
		inputs->settings = ask_needed(a, INPUT_SETTINGS, ALLOCATION_SETTINGS_PATH);
	else
		inputs->settings = ask_optional(a, INPUT_SETTINGS, ALLOCATION_SETTINGS_PATH);
	settings_use_master(inputs->settings, inputs->nodes, response_master_id(inputs->state));
	inputs->disks = ask_optional(a, INPUT_DISKS, STORAGE_DISKS_PATH NODE_TIMEOUT);
}

static void note_silent_node(struct capacity_inputs *inputs, const json_t *shards)
{
	const char *name = shards ? allocation_find_silent_node(inputs->nodes, shards) : NULL;

	if (name)
		vec_push(&inputs->gaps, mem_printf("node %s did not report its shard sizes", name));
}

int capacity_inputs_ask(const struct capacity_source *source, enum capacity_scope scope,
			struct capacity_inputs *ret_inputs, struct err *err)
{
	const struct asker a = {.source = source, .inputs = ret_inputs, .err = err};
	json_auto_t *shards = NULL; /* The response is much larger than what is read from it. */
	struct allocation_responses responses;

	*ret_inputs = (struct capacity_inputs){.product = mem_strdup(source->product),
					       .version = mem_strdup(source->version)};
	ask_for_members(&a);
	if (scope != CAPACITY_NODES_ONLY)
		ask_for_rules_and_disks(&a, scope);
	shards = ask_optional(&a, INPUT_SHARDS, SHARDS_PATH);
	ret_inputs->routing = ask_needed(&a, INPUT_ROUTING, ROUTING_PATH);
	if (err->code)
		return err->code;
	note_silent_node(ret_inputs, shards);
	responses = capacity_inputs_responses(ret_inputs);
	allocation_read_storage(responses, shards, ret_inputs->disks, &ret_inputs->storage);
	allocation_init(&ret_inputs->allocation, &ret_inputs->storage, responses);
	return 0;
}

struct allocation_responses capacity_inputs_responses(const struct capacity_inputs *inputs)
{
	return (struct allocation_responses){.state = inputs->state,
					     .nodes = inputs->nodes,
					     .settings = inputs->settings,
					     .metadata = inputs->metadata,
					     .routing = inputs->routing,
					     .product = inputs->product,
					     .version = inputs->version};
}

void capacity_inputs_done(struct capacity_inputs *inputs)
{
	if (inputs->allocation.storage)
		allocation_done(&inputs->allocation);
	storage_done(&inputs->storage);
	json_decref(inputs->state);
	json_decref(inputs->nodes);
	json_decref(inputs->routing);
	json_decref(inputs->metadata);
	json_decref(inputs->settings);
	json_decref(inputs->disks);
	free(inputs->product);
	free(inputs->version);
	vec_free(&inputs->gaps);
}
