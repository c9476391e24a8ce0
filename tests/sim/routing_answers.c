/* What the nodes respond about the copies of routing.c. Only health shows a node's own lag. */
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

enum { OK = 200, BAD_REQUEST = 400, FORBIDDEN = 403, NOT_FOUND = 404, DOCUMENT_BYTES = 1000000 };

static const char *comma(const struct str *body)
{
	return strchr("[{", body->s[body->n - 1]) ? "" : ",";
}

/* Returns the node that this copy is moving to; NO_NODE: it stays. */
static int destination_of(const struct shard *shard, int node)
{
	each_recovery (recovery)
		if (&sim->routing.shards[recovery->shard] == shard && recovery->moves_from == node)
			return recovery->node;
	return NO_NODE;
}

/* Returns NULL if the node has no copy. */
static const char *state_on(const struct shard *shard, int node)
{
	if (shard->started & NODE_BIT(node))
		return destination_of(shard, node) == NO_NODE ? "STARTED" : "RELOCATING";
	return shard->receiving & NODE_BIT(node) ? "INITIALIZING" : NULL;
}

/* ---- the routing table ---- */

static void add_entry(const struct request *request, const struct shard *shard, int node,
		      bool is_primary, struct str *body)
{
	if (node == NO_NODE)
		str_addf(body, "%s{\"state\":\"UNASSIGNED\",\"node\":null", comma(body));
	else
		str_addf(body, "%s{\"state\":\"%s\",\"node\":\"id%d\"", comma(body),
			 state_on(shard, node), node + 1);
	if (strstr(request->path, "*.primary"))
		str_addf(body, ",\"primary\":%s", is_primary ? "true" : "false");
	if (strstr(request->path, "*.relocating_node") && node != NO_NODE &&
	    destination_of(shard, node) != NO_NODE)
		str_addf(body, ",\"relocating_node\":\"id%d\"", destination_of(shard, node) + 1);
	str_add(body, "}");
}

/* The target of a move has no entry of its own. */
static void add_entries(const struct request *request, const struct shard *shard, struct str *body)
{
	str_addf(body, "%s\"%d\":[", comma(body), shard->number);
	each_node (i) {
		const struct recovery *recovery = routing_recovery_to(shard, i);

		if (state_on(shard, i) && (!recovery || recovery->moves_from == NO_NODE))
			add_entry(request, shard, i, i == shard->primary, body);
	}
	for (int i = 0; i < shard->n_missing; i++)
		add_entry(request, shard, NO_NODE, i == 0 && !shard->started, body);
	str_add(body, "]");
}

void routing_add_table(const struct request *request, struct str *body)
{
	const char *only = strstr(request->path, "/routing_table/"), *end = "";

	str_add(body, "{\"routing_table\":{\"indices\":{");
	each_routed_shard (shard) {
		const char *name = routing_index_of(shard)->name;

		if (only && !strstr(only, name))
			continue;
		if (shard->number == 0)
			str_addf(body, "%s%s\"%s\":{\"shards\":{", end, comma(body), name);
		add_entries(request, shard, body);
		end = "}}";
	}
	str_addf(body, "%s}}}", end);
}

void routing_show_copies(char *prefix)
{
	each_routed_shard (shard) {
		str_auto struct str line = STR_INIT;

		if (!str_starts(routing_index_of(shard)->name, prefix))
			continue;
		str_add(&line, "copies on");
		each_node (i)
			if (shard->started & NODE_BIT(i))
				str_addf(&line, " n%d", i + 1);
		transcript_add_line(line.s, NO_NODE);
	}
}

/* ---- statistics ---- */

static void add_copies(int node, struct str *body)
{
	const struct routed_index *last = NULL;

	str_add(body, ",\"shards\":{");
	each_routed_shard (shard) {
		const struct routed_index *index = routing_index_of(shard);
		const struct recovery *recovery = routing_recovery_to(shard, node);
		double lacking_bytes =
			recovery ? recovery->bytes - routing_done_bytes(recovery) : 0;
		long long bytes = (long long)(index->shard_bytes - lacking_bytes);

		if (!state_on(shard, node))
			continue;
		if (index != last)
			str_addf(body, "%s\"%s\":[", last ? "]," : "", index->name);
		last = index;
		str_addf(body,
			 "%s{\"%d\":{\"routing\":{\"state\":\"%s\",\"primary\":%s},"
			 "\"docs\":{\"count\":%lld},\"store\":{\"size_in_bytes\":%lld}}}",
			 comma(body), shard->number, state_on(shard, node),
			 shard->primary == node ? "true" : "false", bytes / DOCUMENT_BYTES, bytes);
	}
	str_add(body, last ? "]}" : "}");
}

static void add_stats(const struct request *request, struct str *body)
{
	const struct view *view = &sim->world.nodes[request->node].view;
	int n_failed = 0;

	str_add(body, "{\"nodes\":{");
	each_node (i) {
		if (!view->lives[i] || (strstr(request->path, "/_local") && i != request->node))
			continue;
		if (!world_reaches(request->node, i)) {
			n_failed++;
			continue;
		}
		str_addf(body,
			 "%s\"id%d\":{\"name\":\"n%d\",\"indices\":{\"store\":"
			 "{\"size_in_bytes\":%.0f,\"reserved_in_bytes\":%.0f}",
			 comma(body), i + 1, i + 1, routing_held_bytes(i),
			 routing_reserved_bytes(i));
		if (strstr(request->path, "level=shards"))
			add_copies(i, body);
		str_add(body, "}}");
	}
	str_addf(body, "},\"_nodes\":{\"failed\":%d}}", n_failed);
}

static void add_recovery(const struct shard *shard, int node, struct str *body)
{
	const struct recovery *running = routing_recovery_to(shard, node);
	double bytes = shard->copied & NODE_BIT(node) ? routing_index_of(shard)->shard_bytes : 0;

	str_addf(body,
		 "%s{\"i\":\"%s\",\"s\":\"%d\",\"tnode\":\"n%d\",\"start_millis\":\"%d\","
		 "\"ty\":\"%s\",\"st\":\"%s\",\"br\":\"%.0f\",\"b\":\"%.0f\",\"tb\":\"%.0f\"}",
		 comma(body), routing_index_of(shard)->name, shard->number, node + 1,
		 shard->begun_ms[node], shard->begun_ms[node] ? "peer" : "empty_store",
		 running ? "index" : "done", running ? routing_done_bytes(running) : bytes, bytes,
		 bytes);
}

static void add_recoveries(const struct request *request, struct str *body)
{
	bool wants_all = !strstr(request->path, "active_only=true");

	str_add(body, "[");
	each_routed_shard (shard)
		each_node (i)
			if ((shard->receiving | (wants_all ? shard->started : 0)) & NODE_BIT(i))
				add_recovery(shard, i, body);
	str_add(body, "]");
}

/* ---- explanations ---- */

/* These are the beginnings of what the servers say. */
static const char *explain_decider(const char *decider)
{
	static const char *const texts[][2] = {
		{"max_retry", "shard has exceeded the maximum number of retries [5]"},
		{"enable", "no allocations are allowed due to cluster setting"},
		{"same_shard", "a copy of this shard is already allocated to this node"},
		{"filter", "node does not match index setting"},
		{"data_tier", "index has a preference for tiers"},
		{"shards_limit", "too many shards allocated to this node for index"},
		{"disk_threshold", "the node is above the low watermark cluster setting"}};
	size_t i = 0;

	while (!str_same(texts[i][0], decider))
		i++;
	return texts[i][1];
}

static json_t *list_decisions(const struct shard *shard, const char *yes, int current)
{
	json_t *decisions = json_array();

	each_node (i) {
		const char *decider = routing_decider(shard, i);
		json_t *deciders = NULL;

		if (i == current || !sim->routing.nodes[i].life || !world_holds_data(i))
			continue;
		if (decider)
			deciders = json_pack("[{s:s, s:s, s:s}]", "decider", decider, "decision",
					     "NO", "explanation", explain_decider(decider));
		json_array_append_new(decisions,
				      json_pack("{s:o, s:s, s:o*}", "node_name",
						json_sprintf("n%d", i + 1), "node_decision",
						decider ? "no" : yes, "deciders", deciders));
	}
	return decisions;
}

static json_t *explain_missing_copy(const struct shard *shard)
{
	const char *answer = "throttled", *why = "allocation temporarily throttled";
	bool is_lost = !shard->started && shard->stale;

	if (is_lost) {
		answer = "no_valid_shard_copy";
		why = "cannot allocate because a previous copy of the primary shard existed but "
		      "can no longer be found on the nodes in the cluster";
	} else if (!routing_has_node_for(shard)) {
		answer = "no";
		why = "cannot allocate because allocation is not permitted to any of the nodes";
	} else if (routing_is_delayed(shard)) {
		answer = "allocation_delayed";
		why = "cannot allocate because the cluster is still waiting for the departed node";
	}
	return json_pack("{s:s, s:s, s:s, s:o*}", "current_state", "unassigned", "can_allocate",
			 answer, "allocate_explanation", why, "node_allocation_decisions",
			 is_lost ? NULL : list_decisions(shard, "throttled", NO_NODE));
}

static json_t *explain_copy(const struct shard *shard, const json_t *asked)
{
	const char *id = json_text_at(asked, "current_node");
	bool is_primary = json_is_true(json_object_get(asked, "primary"));
	int current = id ? atoi(id + strlen("id")) - 1 : NO_NODE;

	if (!id && (is_primary ? !shard->started : shard->n_missing > 0))
		return explain_missing_copy(shard);
	return json_pack("{s:s, s:s, s:o}", "current_state", "started",
			 "can_remain_on_current_node", "yes", "node_allocation_decisions",
			 list_decisions(shard, "worse_balance", current));
}

static int explain(const struct request *request, struct str *body)
{
	json_auto_t *asked = json_loads(request->body, 0, NULL);

	each_routed_shard (shard) {
		mem_auto char *text = NULL;

		if (!str_same(routing_index_of(shard)->name, json_text_at(asked, "index")) ||
		    shard->number != json_integer_value(json_object_get(asked, "shard")))
			continue;
		text = json_compact(explain_copy(shard, asked));
		str_add(body, text);
		return OK;
	}
	return NOT_FOUND;
}

/* ---- the probes' indices ---- */

#define TIER_PREFERENCE "routing.allocation.include._tier_preference"

/* Adds the settings below value as words such as " a.b=c". */
static void add_settings(struct str *line, const char *name, json_t *value)
{
	const char *key;
	json_t *below;

	json_object_foreach (value, key, below) {
		mem_auto char *path = mem_printf("%s%s%s", name, *name ? "." : "", key);

		add_settings(line, str_starts(path, "index.") ? path + strlen("index.") : path,
			     below);
	}
	if (json_is_string(value))
		str_addf(line, " %s=%s", name, json_string_value(value));
	if (json_is_null(value))
		str_addf(line, " %s=", name);
	if (json_is_integer(value))
		str_addf(line, " %s=%d", name, (int)json_integer_value(value));
}

static void create_index(const char *name, const char *body)
{
	json_auto_t *asked = json_loads(body, 0, NULL);
	json_int_t n_shards = json_integer_value(json_at(asked, "settings.index.number_of_shards"));
	str_auto struct str line = STR_INIT;

	str_addf(&line, "%s 0 ?,?", name);
	while (--n_shards > 0)
		str_add(&line, " ?,?");
	/* Elasticsearch 8 does this to every new index. */
	str_add(&line, " " TIER_PREFERENCE "=data_content");
	add_settings(&line, "", json_object_get(asked, "settings"));
	layout_describe_index(line.s);
}

static bool has_all_copies(const char *name)
{
	each_routed_shard (shard)
		if (str_same(routing_index_of(shard)->name, name) &&
		    (!shard->started || shard->n_missing || shard->receiving))
			return false;
	return true;
}

static int put_index(const struct request *request, const char *name, struct str *body)
{
	const char *timeout = strstr(request->path, "timeout=");
	int64_t timeout_us = (timeout ? atoi(timeout + strlen("timeout=")) : 30) * US_PER_S;

	if (!*request->progress && routing_find_index(name))
		return BAD_REQUEST;
	if (!*request->progress) {
		create_index(name, request->body);
		*request->progress = 1;
		return STATUS_WAITS;
	}
	if (strstr(request->path, "wait_for_active_shards=all") && !has_all_copies(name) &&
	    request->waited_us < timeout_us)
		return STATUS_WAITS;
	str_addf(body, "{\"acknowledged\":true,\"shards_acknowledged\":%s}",
		 has_all_copies(name) ? "true" : "false");
	return OK;
}

static int change_index(const struct request *request, struct str *body)
{
	mem_auto char *name = mem_strndup(request->path + 1, strcspn(request->path + 1, "?"));
	mem_auto char *deletion = mem_printf("%s deleted", name);

	if (str_same(request->method, "PUT"))
		return put_index(request, name, body);
	if (!routing_find_index(name))
		return NOT_FOUND;
	layout_describe_index(deletion);
	str_add(body, "{\"acknowledged\":true}");
	return OK;
}

static int update_settings(const struct request *request, struct str *body)
{
	mem_auto char *name = mem_strndup(request->path + 1, strcspn(request->path + 1, "/"));
	json_auto_t *asked = json_loads(request->body, 0, NULL);
	str_auto struct str line = STR_INIT;

	if (sim->scenario.has_narrow_role)
		return FORBIDDEN;
	str_add(&line, name);
	add_settings(&line, "", asked);
	layout_describe_index(line.s);
	str_add(body, "{\"acknowledged\":true}");
	return OK;
}

bool routing_respond(const struct request *request, struct str *ret_body, int *ret_status)
{
	const char *path = request->path;
	bool is_change = str_same(request->method, "PUT") || str_same(request->method, "DELETE");

	*ret_status = OK;
	if (str_starts(path, "/_nodes/") && strstr(path, "/stats/indices"))
		add_stats(request, ret_body);
	else if (str_starts(path, "/_cat/recovery"))
		add_recoveries(request, ret_body);
	else if (str_starts(path, "/_cluster/allocation/explain"))
		*ret_status = explain(request, ret_body);
	else if (is_change && str_starts(path, "/rejoin-drill-") && !strchr(path + 1, '/'))
		*ret_status = change_index(request, ret_body);
	else if (is_change && str_starts(path, "/rejoin-drill-") && strstr(path, "/_settings"))
		*ret_status = update_settings(request, ret_body);
	else
		return false;
	return true;
}
