/* The disks, shard sizes and allocation settings that a script describes. The checks before a stop
 * read them. Health and the routing table still come from shards.c, where a restarted node does not
 * get its replica back if one of these shards is too large for its disk, as in Elasticsearch 8.19.
 */
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/fake/filter.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define GB 1e9
#define DEFAULT_SETTINGS                                                                           \
	"{\"defaults\": {\"cluster\": {\"routing\": {\"allocation\": {\"enable\": \"all\","        \
	"\"total_shards_per_node\": \"-1\", \"awareness\": {\"attributes\": []},"                  \
	"\"disk\": {\"threshold_enabled\": \"true\", \"watermark\": {\"low\": \"85%\","            \
	"\"low.max_headroom\": \"200GB\", \"high\": \"90%\", \"high.max_headroom\": "              \
	"\"150GB\"}}}}},"                                                                          \
	"\"indices\": {\"recovery\": {\"max_bytes_per_sec\": \"40mb\"}}}}"

/* {"nodes": {ID: PROPERTIES}, "indices": {NAME: {"gb", "shards", "settings"}}, "settings"}.
 * NULL: the case describes no layout. */
static json_t *layout;

/* ---- what the script says ---- */

static json_t *member(json_t *object, const char *key)
{
	if (!json_object_get(object, key))
		json_object_set_new(object, key, json_object());
	return json_object_get(object, key);
}

static json_t *part(const char *key)
{
	if (!layout)
		layout = json_pack("{s:o}", "settings", json_loads(DEFAULT_SETTINGS, 0, NULL));
	return member(layout, key);
}

static json_t *of_node(json_t *nodes, int node)
{
	mem_auto char *id = mem_printf("id%d", node + 1);

	return member(nodes, id);
}

/* Takes "a.b=c", and nests the value as the servers do. */
static void assign(json_t *object, const char *assignment)
{
	mem_auto char *copy = mem_strdup(assignment);
	char *value = copy, *path = strsep(&value, "=");

	while (strchr(path, '.'))
		object = member(object, strsep(&path, "."));
	json_object_set_new(object, path, json_string(value));
}

static bool lists_node(const char *names, int node)
{
	mem_auto char *all = mem_printf(",%s,", names), *name = mem_printf(",n%d,", node + 1);

	return str_same(names, "*") || strstr(all, name);
}

void layout_describe_nodes(char *line)
{
	const char *names = strsep(&line, " ");

	while (line) {
		const char *word = strsep(&line, " ");

		each_node (i)
			if (lists_node(names, i))
				assign(of_node(part("nodes"), i), word);
	}
}

void layout_describe_index(char *line)
{
	const char *name = strsep(&line, " ");
	json_t *index = json_pack("{s:s, s:[]}", "gb", strsep(&line, " "), "shards");

	json_object_set_new(part("indices"), name, index);
	while (line) {
		const char *word = strsep(&line, " ");

		if (strchr(word, '='))
			assign(member(member(index, "settings"), "index"), word);
		else
			json_array_append_new(json_object_get(index, "shards"), json_string(word));
	}
}

void layout_describe_setting(char *line)
{
	assign(member(part("settings"), "persistent"), line);
}

void layout_clear(void)
{
	json_decref(layout);
	layout = NULL;
}

/* ---- disks ---- */

static const char *property(int node, const char *key, const char *otherwise)
{
	const char *value = json_text_at(of_node(part("nodes"), node), key);

	return value ? value : otherwise;
}

static double shard_bytes(const json_t *index)
{
	return GB * atof(json_text_at(index, "gb"));
}

static double held_bytes(int node)
{
	const json_t *index, *names;
	const char *name;
	double bytes = 0;
	size_t i;

	json_object_foreach (part("indices"), name, index) {
		json_array_foreach (json_object_get(index, "shards"), i, names)
			if (lists_node(json_string_value(names), node))
				bytes += shard_bytes(index);
	}
	return bytes;
}

static double total_bytes(int node)
{
	return GB * atof(property(node, "disk", "100"));
}

static double used_bytes(int node)
{
	double bytes = GB * atof(property(node, "other", "0"));

	each_node (i)
		if (i == node || lists_node(property(node, "shared", ""), i))
			bytes += held_bytes(i);
	return bytes;
}

static bool has_room(int node, const json_t *index)
{
	return used_bytes(node) <= 0.85 * total_bytes(node) &&
	       used_bytes(node) + shard_bytes(index) <= 0.9 * total_bytes(node);
}

bool layout_refuses_replica(int node)
{
	const json_t *index, *names;
	const char *name;
	size_t i;

	json_object_foreach (json_object_get(layout, "indices"), name, index) {
		json_array_foreach (json_object_get(index, "shards"), i, names)
			if (lists_node(json_string_value(names), node) && !has_room(node, index))
				return true;
	}
	return false;
}

/* ---- responses ---- */

static void describe_node(json_t *about, int node)
{
	mem_auto char *roles = mem_strdup(property(node, "roles", NULL));
	json_t *list = roles ? json_array() : NULL;

	json_object_update_new(about, json_deep_copy(of_node(part("nodes"), node)));
	for (char *rest = roles; rest;)
		json_array_append_new(list, json_string(strsep(&rest, ",")));
	json_object_set_new(about, "roles", list);
	assign(about, "settings.cluster.name=sim");
	assign(about, "settings.discovery.seed_providers=file");
	json_object_set_new(member(member(about, "indices"), "store"), "size_in_bytes",
			    json_integer((json_int_t)held_bytes(node)));
	json_object_set_new(
		member(about, "fs"), "data",
		json_pack("[{s:o, s:s, s:I, s:I}]", "mount",
			  json_sprintf("/srv/es (/dev/%s)", property(node, "device", "sdb")),
			  "type", "ext4", "total_in_bytes", (json_int_t)total_bytes(node),
			  "available_in_bytes",
			  (json_int_t)(total_bytes(node) - used_bytes(node))));
}

static json_t *list_copies(const json_t *index, int node)
{
	json_t *copies = json_array(), *names;
	size_t shard;

	json_array_foreach (json_object_get(index, "shards"), shard, names) {
		mem_auto char *number = mem_printf("%zu", shard);
		bool is_primary = atoi(json_string_value(names) + 1) == node + 1;

		if (lists_node(json_string_value(names), node))
			json_array_append_new(copies,
					      json_pack("{s:{s:{s:s, s:b}, s:{s:I}}}", number,
							"routing", "state", "STARTED", "primary",
							is_primary, "store", "size_in_bytes",
							(json_int_t)shard_bytes(index)));
	}
	return copies;
}

static void describe_copies(json_t *about, int node)
{
	json_t *shards = member(member(about, "indices"), "shards"), *index;
	const char *name;

	json_object_set_new(shards, "shop", json_null());
	json_object_foreach (part("indices"), name, index) {
		json_object_set_new(shards, name, list_copies(index, node));
	}
}

static json_t *describe_nodes(void (*describe)(json_t *about, int node))
{
	json_t *response = json_object();

	each_node (i)
		describe(of_node(member(response, "nodes"), i), i);
	return response;
}

/* Only a node with the same roles takes a copy. */
static json_t *explain(const char *body)
{
	json_auto_t *asked = json_loads(body, 0, NULL);
	const json_t *index = json_object_get(part("indices"), json_text_at(asked, "index"));
	size_t shard = (size_t)json_integer_value(json_object_get(asked, "shard"));
	const char *names = json_string_value(json_array_get(json_at(index, "shards"), shard));
	int current = atoi(json_text_at(asked, "current_node") + strlen("id")) - 1;
	json_t *decisions = json_array();

	each_node (i) {
		bool may_take = names && !lists_node(names, i) && has_room(i, index) &&
				str_same(property(i, "roles", ""), property(current, "roles", ""));

		if (i != current && world_holds_data(i))
			json_array_append_new(decisions,
					      json_pack("{s:o, s:s}", "node_name",
							json_sprintf("n%d", i + 1), "node_decision",
							may_take ? "worse_balance" : "no"));
	}
	return json_pack("{s:o}", "node_allocation_decisions", decisions);
}

/* Takes over the response. */
static char *filter(json_t *response, const char *path)
{
	mem_auto char *whole = json_compact(response);
	const char *patterns = strstr(path, "filter_path=");

	return filter_answer(whole, path, patterns ? patterns + strlen("filter_path=") : NULL);
}

char *layout_patch(const struct request *request)
{
	const char *path = request->path;

	if (!layout)
		return NULL;
	if (str_starts(path, "/_nodes/stats/indices/store?level=shards"))
		return json_compact(describe_nodes(describe_copies));
	if (str_starts(path, "/_nodes/settings,") || str_starts(path, "/_nodes/stats/fs") ||
	    str_starts(path, "/_nodes/stats/indices/store"))
		return filter(describe_nodes(describe_node), path);
	if (str_starts(path, "/_cluster/settings?include_defaults"))
		return filter(json_incref(part("settings")), path);
	if (str_starts(path, "/_cluster/state/metadata?"))
		return filter(json_pack("{s:{s:O}}", "metadata", "indices", part("indices")), path);
	if (str_starts(path, "/_cluster/allocation/explain"))
		return json_compact(explain(request->body));
	return NULL;
}
