#include "collector/inspect/forecast/manifest.h"
#include "lib/keep.h"
#include <string.h>

static const char *const count_keys[] = {"replicas", "replicaCount", "count", "nodeCount", NULL};

/* ---- images ---------------------------------------------------------------------------------- */

/* Returns the image that a map names, as one text or as charts split it; NULL if it names none. */
static const char *image_of(const struct tree *map)
{
	const struct tree *image = tree_get(map, "image");

	if (image && image->kind == TREE_TEXT)
		return *image->text ? image->text : NULL;
	if (tree_text(image, "repository"))
		return tree_text(image, "repository");
	return tree_text(image, "name");
}

static enum likeness image_likeness(const struct tree *map)
{
	return image_of(map) ? name_likeness(name_of_image(image_of(map))) : LIKENESS_NONE;
}

/* ---- what is left aside ---------------------------------------------------------------------- */

static bool has_count(const struct tree *map)
{
	for (const char *const *key = count_keys; *key; key++)
		if (tree_text(map, *key))
			return true;
	return false;
}

/* True for a chart's dependency or a pool of nodes that is switched off. The key alone does not
 * tell, because a server's own settings have "enabled" too. */
static bool is_switched_off(const char *key, const struct tree *value)
{
	const char *enabled = tree_text(value, "enabled");
	int64_t is_on;

	if (!*key || !enabled || !setting_parse_switch(enabled, &is_on) || is_on)
		return false;
	return name_likeness(key) == LIKENESS_SERVER || name_role(key) != ROLE_NONE ||
	       has_count(value) || tree_get(value, "roles");
}

bool manifest_is_aside(const char *key, const struct tree *value)
{
	static const char *const keys[] = {"metadata",
					   "status",
					   "labels",
					   "annotations",
					   "selector",
					   "nodeSelector",
					   "affinity",
					   "depends_on",
					   "healthcheck",
					   "readinessProbe",
					   "livenessProbe",
					   "startupProbe",
					   "autoscaling",
					   "volumeClaimTemplates",
					   NULL};
	static const char *const kinds[] = {"Job", "CronJob", "CustomResourceDefinition",
					    "ClusterServiceVersion", NULL};
	const char *kind = tree_text(value, "kind");

	/* Compose ignores keys with x-; their anchors bring them to where they count. */
	if (str_find(keys, key) >= 0 || str_starts(key, "x-"))
		return true;
	if (kind && (str_find(kinds, kind) >= 0 || name_likeness(kind) == LIKENESS_COMPANION))
		return true;
	if (is_switched_off(key, value))
		return true;
	if (image_likeness(value) == LIKENESS_SERVER)
		return false;
	/* The values of a companion's chart may have the server's below them. */
	if (*key && image_likeness(value) == LIKENESS_COMPANION)
		return true;
	return name_likeness(key) == LIKENESS_COMPANION;
}

bool manifest_runs_before(const char *key)
{
	return strcasestr(key, "initContainer") != NULL;
}

bool manifest_is_sidecar(const struct tree *container, const struct position *position)
{
	if (!str_same(position->key, "containers") || image_likeness(container) != LIKENESS_OTHER)
		return false;
	vec_for (other, &position->outer->items)
		if (image_likeness(other->value) == LIKENESS_SERVER)
			return true;
	return false;
}

/* ---- where a scope begins -------------------------------------------------------------------- */

static bool is_resource(const struct tree *map)
{
	return tree_text(map, "kind") && tree_text(map, "apiVersion");
}

static bool is_service(const struct tree *map, const struct position *position)
{
	bool has_source =
		tree_text(map, "image") || tree_get(map, "build") || tree_get(map, "extends");

	if (str_same(position->outer_key, "services") && position->outer->kind == TREE_MAP)
		return has_source || tree_get(map, "environment");
	/* The first version of compose had its services at the top. */
	if (position->outer != position->scope->map || position->scope->kind != SCOPE_DOCUMENT)
		return false;
	return has_source && (tree_get(map, "environment") || tree_get(map, "container_name") ||
			      tree_has(map, "ports", TREE_LIST));
}

static bool is_member(const struct tree *map, const struct position *position)
{
	if (!str_same(position->outer_key, "nodes") || position->outer->kind != TREE_MAP)
		return false;
	return tree_has(map, "settings", TREE_MAP) || tree_get(map, "transport_address") ||
	       (tree_text(map, "name") && tree_has(map, "roles", TREE_LIST));
}

static bool is_play(const struct tree *map)
{
	return tree_get(map, "hosts") && !tree_has(map, "hosts", TREE_MAP) &&
	       (tree_get(map, "roles") || tree_get(map, "tasks") || tree_get(map, "vars"));
}

static bool is_part(const struct tree *map, const struct position *position)
{
	if (has_count(map))
		return true;
	if (str_same(position->key, "nodeSets") || str_same(position->key, "nodePools"))
		return true;
	/* What stands beside an operator's pools holds for all of them. */
	if (tree_get(position->outer, "nodePools"))
		return false;
	/* Inside what is known to be a server, its name begins nothing new. */
	for (const struct scope *outer = position->scope; outer; outer = outer->parent)
		if (outer->is_server || outer->image == LIKENESS_SERVER)
			return false;
	return name_likeness(position->key) == LIKENESS_SERVER ||
	       image_likeness(map) == LIKENESS_SERVER;
}

static void describe_resource(struct scope *scope)
{
	static const char *const workloads[] = {"StatefulSet",
						"Deployment",
						"DeploymentConfig",
						"ReplicaSet",
						"ReplicationController",
						"DaemonSet",
						"Pod",
						NULL};
	const char *kind = tree_text(scope->map, "kind");

	scope->name = tree_text(tree_get(scope->map, "metadata"), "name");
	if (str_find(workloads, kind) >= 0) {
		scope->kind = SCOPE_WORKLOAD;
		scope->deployment = DEPLOYMENT_POD;
	} else if (str_same(kind, "ConfigMap") || str_same(kind, "Secret")) {
		scope->kind = SCOPE_CONFIG_MAP;
		scope->deployment = DEPLOYMENT_CONFIG_MAP;
	} else if (name_likeness(kind) == LIKENESS_SERVER) {
		scope->is_server = true;
		scope->is_cluster = true;
		scope->product = name_product(kind);
	}
}

static void describe_part(struct scope *scope)
{
	scope->kind = SCOPE_PART;
	scope->name = tree_text(scope->map, "name");
	if (str_same(scope->key, "nodeSets")) {
		scope->is_server = true;
		scope->deployment = DEPLOYMENT_ECK;
		scope->product = PRODUCT_ELASTICSEARCH;
	} else if (str_same(scope->key, "nodePools")) {
		scope->name = tree_text(scope->map, "component");
		scope->deployment = DEPLOYMENT_OPERATOR;
	} else if (name_likeness(scope->key) == LIKENESS_SERVER) {
		scope->is_named = true;
		scope->product = name_product(scope->key);
	}
}

struct scope *manifest_new_scope(const struct tree *map, const struct position *position)
{
	struct scope scope = {.parent = position->scope,
			      .map = map,
			      .key = position->key,
			      .line = position->line};

	if (position->scope && scope_is_unit(position->scope))
		return NULL;
	if (is_resource(map)) {
		describe_resource(&scope);
	} else if (is_play(map)) {
		scope.kind = SCOPE_PLAY;
	} else if (!position->scope) {
		scope.kind = SCOPE_DOCUMENT;
	} else if (is_member(map, position)) {
		scope.kind = SCOPE_MEMBER;
		scope.is_server = true;
		scope.name = tree_text(map, "name");
	} else if (is_service(map, position)) {
		scope.kind = SCOPE_SERVICE;
		scope.name = position->key;
		scope.is_named = name_likeness(position->key) == LIKENESS_SERVER;
		scope.deployment = tree_has(map, "environment", TREE_MAP) ? DEPLOYMENT_CONTAINER_MAP
									  : DEPLOYMENT_CONTAINER;
	} else if (is_part(map, position)) {
		describe_part(&scope);
	} else {
		return NULL;
	}
	return memcpy(keep_alloc(sizeof scope), &scope, sizeof scope);
}

const struct tree *manifest_extended_service(const struct tree *service,
					     const struct tree *services)
{
	const struct tree *extends = tree_get(service, "extends");
	const char *name = tree_text(extends, "service");

	if (!extends || tree_get(extends, "file"))
		return NULL;
	return tree_get(services, name ? name : extends->text);
}

/* ---- what a key says ------------------------------------------------------------------------- */

/* A key of a map in a scope. */
struct sighting {
	struct scope *scope;
	const struct tree *map;
	const struct tree_item *item;
	bool is_at_top; /* The map is the scope's own. */
};

static void record_image(const struct sighting *seen)
{
	struct scope *scope = seen->scope;
	const char *image = image_of(seen->map), *version;
	const struct tree *tag = tree_get(seen->item->value, "tag");

	/* Only a workload has its containers further down. */
	if (!seen->is_at_top && scope->kind != SCOPE_WORKLOAD)
		return;
	if (!image || image_likeness(seen->map) <= scope->image)
		return;
	scope->image = image_likeness(seen->map);
	scope->image_variables = name_variables_of_image(image, tag ? tag->text : NULL);
	scope->command = tree_get(seen->map, "entrypoint");
	if (!scope->command)
		scope->command = tree_get(seen->map, "command");
	if (scope->image < LIKENESS_SIMILAR)
		return;
	if (name_product(name_of_image(image)))
		scope->product = name_product(name_of_image(image));
	version = name_version_of_image(image, tag ? tag->text : NULL);
	if (version && scope->product)
		scope->version = tree_new_text(seen->map, seen->item->line, version);
}

static void record_count(const struct sighting *seen)
{
	if (*seen->item->value->text)
		seen->scope->count = seen->item->value;
}

static void record_roles(const struct sighting *seen)
{
	const struct tree *roles = seen->item->value;
	bool has_role = false;

	if (seen->scope->kind == SCOPE_PLAY)
		return;
	vec_for (item, &roles->items)
		has_role |= name_role(item->key ? item->key : item->value->text) != ROLE_NONE;
	/* A node without roles only coordinates. */
	if (has_role || (roles->kind == TREE_LIST && !roles->items.n) || *roles->text)
		seen->scope->roles = roles;
	if (has_role && seen->scope->count)
		seen->scope->is_server = true;
}

static void record_version(const struct sighting *seen)
{
	if (*seen->item->value->text)
		seen->scope->version = seen->item->value;
}

/* The key says whose version it is. */
static void record_named_version(const struct sighting *seen)
{
	record_version(seen);
	seen->scope->is_server = true;
	seen->scope->product =
		str_starts(seen->item->key, "o") ? PRODUCT_OPENSEARCH : PRODUCT_ELASTICSEARCH;
}

/* If this scope describes servers, they come from Elastic's or OpenSearch's chart. */
static void record_chart_place(const struct sighting *seen)
{
	/* Charts with pools have such keys too. */
	if (!seen->scope->deployment && !tree_has(seen->map, "master", TREE_MAP))
		seen->scope->deployment = DEPLOYMENT_CHART;
}

static void record_chart_files(const struct sighting *seen)
{
	if (tree_get(seen->item->value, "opensearch.yml"))
		record_chart_place(seen);
}

/* Only Bitnami's charts of the servers have this key. */
static void record_other_chart_key(const struct sighting *seen)
{
	seen->scope->is_server = true;
	seen->scope->deployment = DEPLOYMENT_OTHER_CHART;
	if (!seen->scope->image)
		seen->scope->image_variables = VARIABLES_IGNORED;
}

/* Only Elastic's and OpenSearch's charts have this key. */
static void record_chart_key(const struct sighting *seen)
{
	seen->scope->is_server = true;
	if (!seen->scope->deployment)
		seen->scope->deployment = DEPLOYMENT_CHART;
	if (str_starts(seen->item->key, "es"))
		seen->scope->product = PRODUCT_ELASTICSEARCH;
	else if (str_starts(seen->item->key, "opensearch"))
		seen->scope->product = PRODUCT_OPENSEARCH;
}

static void record_single_node(const struct sighting *seen)
{
	struct fact fact = {.setting = setting_at_end_of("discovery.type"),
			    .value = tree_new_text(seen->map, seen->item->line, "single-node"),
			    .line = seen->item->line,
			    .level = LEVEL_PLAIN,
			    .form = FORM_KEY,
			    .scope = seen->scope,
			    .keys = "",
			    .variable = seen->item->key};

	record_chart_key(seen);
	if (str_same(seen->item->value->text, "true"))
		keep_push(&seen->scope->facts, fact);
}

static void record_chart_name(const struct sighting *seen)
{
	const char *chart = str_base_name(seen->item->value->text);

	if (name_likeness(chart) != LIKENESS_SERVER)
		return;
	seen->scope->is_named = true;
	seen->scope->product = name_product(chart);
}

static void record_master_key(const struct sighting *seen)
{
	if (tree_has(seen->map, "master", TREE_MAP) && tree_has(seen->map, "data", TREE_MAP))
		seen->scope->has_master_and_data = true;
}

static void record_build_type(const struct sighting *seen)
{
	if (seen->scope->kind == SCOPE_MEMBER && str_same(seen->item->value->text, "docker"))
		seen->scope->deployment = DEPLOYMENT_CONTAINER;
}

static void record_config_map(const struct sighting *seen)
{
	struct tree_item reference = {tree_text(seen->item->value, "name"), seen->item->line,
				      seen->map};

	if (reference.key)
		keep_push(&seen->scope->config_maps, reference);
}

static void add_other_file(const struct sighting *seen, const char *path, int line)
{
	if (path && *path)
		keep_push(&seen->scope->other_files, (struct tree_item){path, line, NULL});
}

static void record_env_file(const struct sighting *seen)
{
	add_other_file(seen, seen->item->value->text, seen->item->line);
	vec_for (item, &seen->item->value->items)
		add_other_file(seen,
			       item->value->kind == TREE_MAP ? tree_text(item->value, "path")
							     : item->value->text,
			       item->line);
}

static void record_extends(const struct sighting *seen)
{
	add_other_file(seen, tree_text(seen->item->value, "file"), seen->item->line);
}

static bool holds_configuration(const char *target)
{
	static const char *const endings[] = {"/elasticsearch.yml", "/opensearch.yml",
					      "search/config", "search/config/", NULL};

	for (const char *const *ending = endings; target && *ending; ending++)
		if (str_ends(target, *ending))
			return true;
	return false;
}

/* A mount is "source:target:mode", or a map. */
static void record_mounts(const struct sighting *seen)
{
	vec_for (item, &seen->item->value->items) {
		const char *source = item->value->text, *colon = strstr(source, ":/");

		if (holds_configuration(tree_text(item->value, "target")))
			add_other_file(seen, tree_text(item->value, "source"), item->line);
		else if (colon &&
			 holds_configuration(keep(mem_strndup(colon + 1, strcspn(colon + 1, ":")))))
			add_other_file(seen, keep(mem_strndup(source, (size_t)(colon - source))),
				       item->line);
	}
}

/* The configurations of the servers' companions have path.data, node.name and http.port too. */
static bool is_foreign_key(const char *key)
{
	static const char *const beginnings[] = {
		"output",	    "pipeline",	   "api.",
		"server.",	    "path.config", "elasticsearch.",
		"opensearch.hosts", "filebeat",	   "metricbeat",
		"heartbeat",	    NULL};

	for (const char *const *beginning = beginnings; *beginning; beginning++)
		if (str_starts(key, *beginning) && !str_ends(key, ".yml"))
			return true;
	return false;
}

#define ANYWHERE NULL

/* The rows are applied in their order. */
static const struct manifest_key {
	const char *path; /* from the scope to the map that has the key */
	const char *key;
	void (*record)(const struct sighting *seen);
} manifest_keys[] = {
	{"", "replicas", record_count},
	{"", "replicaCount", record_count},
	{"", "count", record_count},
	{"", "nodeCount", record_count},
	{"", "scale", record_count},
	{"deploy.", "replicas", record_count},
	{"spec.", "replicas", record_count},
	{"", "roles", record_roles},
	{"", "master", record_master_key},
	{"", "singleNode", record_single_node},

	{"", "appVersion", record_version},
	{"", "version", record_version},
	{"spec.", "version", record_version},
	{"general.", "version", record_version},
	{"spec.general.", "version", record_version},
	{"", "imageTag", record_version},
	{ANYWHERE, "es_version", record_named_version},
	{ANYWHERE, "elasticsearch_version", record_named_version},
	{ANYWHERE, "opensearch_version", record_named_version},
	{ANYWHERE, "image", record_image},
	{"", "build_type", record_build_type},

	{"", "esConfig", record_chart_key},
	{"", "esJavaOpts", record_chart_key},
	{"", "opensearchJavaOpts", record_chart_key},
	{"", "opensearchHome", record_chart_key},
	{"", "nodeGroup", record_chart_key},
	{"", "masterService", record_chart_key},
	{"", "minimumMasterNodes", record_chart_key},
	{"", "clusterHealthCheckParams", record_chart_key},
	{"", "masterOnly", record_other_chart_key},
	{ANYWHERE, "esConfig", record_chart_place},
	{"", "extraEnvs", record_chart_place},
	{"", "config", record_chart_files},
	{ANYWHERE, "chart", record_chart_name},

	{ANYWHERE, "configMap", record_config_map},
	{ANYWHERE, "configMapRef", record_config_map},
	{ANYWHERE, "configMapKeyRef", record_config_map},
	{"", "env_file", record_env_file},
	{"", "extends", record_extends},
	{"", "volumes", record_mounts},
	{"", "configs", record_mounts},
};

void manifest_record(struct scope *scope, const char *path, const struct tree *map)
{
	vec_for (item, &map->items)
		scope->is_foreign |= !*path && is_foreign_key(item->key);
	for (size_t i = 0; i < sizeof manifest_keys / sizeof *manifest_keys; i++) {
		if (manifest_keys[i].path && !str_same(manifest_keys[i].path, path))
			continue;
		vec_for (item, &map->items)
			if (str_same(item->key, manifest_keys[i].key))
				manifest_keys[i].record(
					&(struct sighting){scope, map, item, !*path});
	}
}
