#include "collector/capacity/allocation.h"
#include "collector/cluster/api/response.h"
#include "collector/cluster/tuning.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <fnmatch.h>
#include <math.h>
#include <string.h>

#define OF_CLUSTER "cluster.routing.allocation"
#define OF_INDEX "index.routing.allocation"
#define RATE "indices.recovery.max_bytes_per_sec"
#define DEFAULT_RATE "40mb"

const char *const allocation_tier_names[N_TIERS] = {"hot", "warm", "cold", "content"};

/* ---- rules ----------------------------------------------------------------------------------- */

/* Adds the settings below `value` to rules, as in {"require.box": "hot,warm"}. */
static void flatten_rules(json_t *rules, const char *name, json_t *value)
{
	str_auto struct str text = STR_INIT;
	const char *key;
	json_t *below;

	json_object_foreach (value, key, below) {
		mem_auto char *path = mem_printf("%s%s%s", name, *name ? "." : "", key);

		flatten_rules(rules, path, below);
	}
	if (json_is_string(value))
		json_object_set(rules, name, value);
	if (!json_is_array(value))
		return;
	str_add(&text, "");
	for (size_t i = 0; i < json_array_size(value); i++)
		if (json_is_string(json_array_get(value, i)))
			str_addf(&text, "%s%s", i ? "," : "",
				 json_string_value(json_array_get(value, i)));
	json_object_set_new(rules, name, json_string(text.s));
}

/* Returns the attribute that a rule filters on, or NULL if the rule is not a filter. */
static const char *filtered_attribute(const char *rule, const char *value)
{
	if (!*value)
		return NULL;
	if (str_starts(rule, "require.") || str_starts(rule, "include.") ||
	    str_starts(rule, "exclude."))
		return strchr(rule, '.') + 1;
	return NULL;
}

/* The built-in attributes, such as _name, begin with an underscore. */
static bool is_custom_filter(const char *rule, const char *value)
{
	const char *attribute = filtered_attribute(rule, value);

	return attribute && attribute[0] != '_';
}

static bool may_keep_copy_from_peer(const char *rule, const char *value)
{
	if (str_starts(rule, "awareness.force."))
		return *value != '\0';
	if (str_same(rule, "total_shards_per_node"))
		return strtol(value, NULL, 10) > 0;
	if (str_same(rule, "enable"))
		return strcasecmp(value, "all") != 0;
	if (str_same(rule, "same_shard.host"))
		return str_same(value, "true");
	return filtered_attribute(rule, value) && !str_ends(rule, "._tier_preference");
}

static void read_cluster_rules(struct allocation *allocation, const json_t *settings)
{
	json_auto_t *rules = json_object();
	mem_auto char *awareness = NULL;
	const json_t *value;
	const char *rule;
	char *rest;

	flatten_rules(rules, "", json_at(settings, "defaults." OF_CLUSTER));
	flatten_rules(rules, "", json_at(settings, "persistent." OF_CLUSTER));
	flatten_rules(rules, "", json_at(settings, "transient." OF_CLUSTER));
	json_object_foreach (rules, rule, value)
		if (may_keep_copy_from_peer(rule, json_string_value(value)))
			vec_push(&allocation->other_rules, mem_printf(OF_CLUSTER ".%s", rule));
	awareness = mem_strdup(json_text_or_empty(rules, "awareness.attributes"));
	for (char *name = strtok_r(awareness, ", ", &rest); name;
	     name = strtok_r(NULL, ", ", &rest))
		vec_push(&allocation->awareness, mem_strdup(name));
}

/* ---- indices --------------------------------------------------------------------------------- */

/* Elasticsearch can then take the files of any replica from a snapshot. */
static bool has_recovery_repository(struct allocation_responses responses)
{
	json_t *repositories = json_at(responses.metadata, "metadata.repositories"), *repository;
	const char *name;

	if (str_same(response_setting(responses.settings, "indices.recovery.use_snapshots").text,
		     "false"))
		return false;
	json_object_foreach (repositories, name, repository)
		if (str_same(json_text_at(repository, "settings.use_for_peer_recovery"), "true"))
			return true;
	return false;
}

/* Adds the index's filters on custom attributes to ret_filters, as {"RULE=VALUE": [RULE, VALUE]}.
 */
static struct allocation_index read_index(const json_t *metadata, json_t *ret_filters)
{
	const json_t *settings = json_at(metadata, "settings.index"), *value;
	const char *range = json_text_or_empty(settings, "auto_expand_replicas"), *rule;
	const char *store = json_text_at(settings, "store.type");
	struct allocation_index index = {.is_snapshot = str_same(store, "snapshot")};
	json_auto_t *rules = json_object();

	if (!tuning_read_delay(metadata, &index.delay_us))
		index.delay_us = 0; /* The least time holds for any delay then. */
	if (strchr(range, '-'))
		index.least_copies = strtoul(range, NULL, 10) + 1;
	index.is_frozen = str_same(store, "remote_snapshot") ||
			  str_same(json_text_at(settings, "store.snapshot.partial"), "true");
	index.may_use_repository = index.is_snapshot ||
				   str_same(json_text_at(settings, "remote_store.enabled"), "true");

	flatten_rules(rules, "", json_at(settings, "routing.allocation"));
	json_object_foreach (rules, rule, value) {
		const char *text = json_string_value(value);
		mem_auto char *key = mem_printf("%s=%s", rule, text);

		if (is_custom_filter(rule, text))
			json_object_set_new(ret_filters, key, json_pack("[s, s]", rule, text));
		else if (may_keep_copy_from_peer(rule, text))
			vec_push(&index.other_rules, mem_printf(OF_INDEX ".%s", rule));
	}
	return index;
}

/* The copies are sorted by index. */
static void read_indices(struct allocation *allocation, struct allocation_responses responses)
{
	const struct storage *storage = allocation->storage;
	const json_t *indices = json_at(responses.metadata, "metadata.indices");
	bool has_repository = has_recovery_repository(responses);
	json_auto_t *filters = json_object();
	const char *name = NULL;

	allocation->index_of_copy = mem_alloc(storage->copies.n * sizeof(size_t));
	vec_for (copy, &storage->copies) {
		if (!str_same(copy->index, name)) {
			struct allocation_index index;

			name = copy->index;
			json_object_clear(filters);
			index = read_index(json_object_get(indices, name), filters);
			index.may_use_repository |= has_repository;
			vec_push(&allocation->indices, index);
		}
		allocation->index_of_copy[copy - storage->copies.v] = allocation->indices.n - 1;
		json_object_update(allocation->nodes[copy->node].filters, filters);
	}
}

const struct allocation_index *allocation_index_of(const struct allocation *allocation,
						   const struct storage_copy *copy)
{
	return &allocation->indices
			.v[allocation->index_of_copy[copy - allocation->storage->copies.v]];
}

/* ---- nodes ----------------------------------------------------------------------------------- */

unsigned allocation_tiers_of(const json_t *roles)
{
	unsigned tiers = 0;

	if (json_has_text(roles, "data"))
		return ALL_TIERS;
	for (int tier = 0; tier < N_TIERS; tier++) {
		mem_auto char *role = mem_printf("data_%s", allocation_tier_names[tier]);

		if (json_has_text(roles, role))
			tiers |= 1U << tier;
	}
	return tiers;
}

/* Returns NULL if it is not known. The defaults of the cluster's settings are only those of the
 * node that was asked. */
static const char *find_rate(const json_t *info, unsigned tiers, const json_t *cluster_settings)
{
	struct setting_in_force rate = response_setting(cluster_settings, RATE);
	const json_t *own = json_object_get(info, "settings");

	if (rate.text && !str_same(rate.level, "defaults"))
		return rate.text;
	if (json_text_at(own, RATE))
		return json_text_at(own, RATE);
	/* A managed service may hide the nodes' settings. */
	if (!json_text_at(own, "cluster.name"))
		return NULL;
	/* These defaults depend on the node's memory, and on its bandwidth. */
	if (tiers == 1U << TIER_COLD || json_at(own, "node.bandwidth.recovery"))
		return NULL;
	return DEFAULT_RATE;
}

static struct allocation_node read_node(const json_t *info, const json_t *cluster_settings)
{
	struct allocation_node node = {.tiers = allocation_tiers_of(json_object_get(info, "roles")),
				       .attributes = json_object_get(info, "attributes"),
				       .filters = json_object(),
				       .rate_bytes_per_s = NAN};
	const char *rate = find_rate(info, node.tiers, cluster_settings);

	if (rate)
		node.rate_bytes_per_s = response_bytes(rate) > 0 ? response_bytes(rate) : INFINITY;
	return node;
}

const char *allocation_attribute(const struct allocation *allocation, size_t node, const char *name)
{
	return json_string_value(json_object_get(allocation->nodes[node].attributes, name));
}

static bool passes_filter(const char *rule, const char *patterns, const char *value)
{
	mem_auto char *list = mem_strdup(patterns);
	size_t n_patterns = 0, n_matches = 0;
	char *rest;

	for (char *each = strtok_r(list, ", ", &rest); each; each = strtok_r(NULL, ", ", &rest)) {
		n_patterns++;
		if (value && fnmatch(each, value, FNM_NOESCAPE) == 0)
			n_matches++;
	}
	if (str_starts(rule, "require."))
		return n_matches == n_patterns;
	return str_starts(rule, "include.") ? n_matches > 0 : n_matches == 0;
}

bool allocation_is_peer(const struct allocation *allocation, size_t node, size_t other)
{
	const json_t *filter;
	const char *key;

	if (!(allocation->nodes[node].tiers & allocation->nodes[other].tiers))
		return false;
	json_object_foreach (allocation->nodes[node].filters, key, filter) {
		const char *rule = json_string_value(json_array_get(filter, 0));
		const char *patterns = json_string_value(json_array_get(filter, 1));
		const char *attribute = filtered_attribute(rule, patterns);
		const char *value = allocation_attribute(allocation, other, attribute);

		/* An index that is moving to the next tier must not leave its node without peers.
		 */
		if (str_same(value, allocation_attribute(allocation, node, attribute)))
			continue;
		if (!passes_filter(rule, patterns, value))
			return false;
	}
	return true;
}

/* ---- the cluster ----------------------------------------------------------------------------- */

void allocation_init(struct allocation *allocation, const struct storage *storage,
		     struct allocation_responses responses)
{
	const json_t *infos = json_object_get(responses.nodes, "nodes");

	*allocation = (struct allocation){.storage = storage,
					  .watermarks = watermark_mode(responses.settings)};
	allocation->nodes = mem_alloc(storage->nodes.n * sizeof *allocation->nodes);
	for (size_t i = 0; i < storage->nodes.n; i++)
		allocation->nodes[i] = read_node(json_object_get(infos, storage->nodes.v[i].id),
						 responses.settings);
	read_indices(allocation, responses);
	read_cluster_rules(allocation, responses.settings);
}

void allocation_done(struct allocation *allocation)
{
	struct allocation_index *index;

	for (size_t i = 0; i < allocation->storage->nodes.n; i++)
		json_decref(allocation->nodes[i].filters);
	free(allocation->nodes);
	vec_each (index, &allocation->indices)
		vec_free(&index->other_rules);
	vec_done(&allocation->indices);
	free(allocation->index_of_copy);
	vec_free(&allocation->awareness);
	vec_free(&allocation->other_rules);
}
