/* place: where in each kind of file a setting takes effect. scan.c finds a setting wherever it
 * stands, but only some keys of a chart, a pod or a service reach the server or its kernel. */
#include "collector/inspect/forecast/scope.h"
#include "lib/str.h"
#include <string.h>

/* A file inside the file may be a template, which cannot be parsed as YAML. */
#define IN_TEXT (FORM_KEY_IN_TEXT | FORM_COMMAND)
#define IN_COMMAND (FORM_COMMAND | FORM_ASSIGNMENT)
#define IN_MAP (FORM_KEY | FORM_KEY_IN_TEXT)

/* The places from which settings reach the server. A deployment without a row is not known well
 * enough to rule out any. */
static const struct place {
	enum deployment deployment;
	unsigned forms;
	const char *keys; /* the last of those that lead to the setting */
} places[] = {
	{DEPLOYMENT_CONTAINER, IN_MAP | FORM_ASSIGNMENT, "environment."},
	{DEPLOYMENT_CONTAINER, IN_COMMAND, "command."},
	{DEPLOYMENT_CONTAINER, IN_COMMAND, "entrypoint."},
	{DEPLOYMENT_CONTAINER, IN_TEXT, "content."}, /* of a config */
	{DEPLOYMENT_POD, FORM_NAME_AND_VALUE, "containers.env."},
	{DEPLOYMENT_POD, IN_COMMAND, "containers.command."},
	{DEPLOYMENT_POD, IN_COMMAND, "containers.args."},
	{DEPLOYMENT_CHART, FORM_NAME_AND_VALUE, "extraEnvs."},
	{DEPLOYMENT_CHART, IN_TEXT, "esConfig.elasticsearch.yml."},
	{DEPLOYMENT_CHART, IN_TEXT | FORM_KEY, "config.opensearch.yml."},
	{DEPLOYMENT_ECK, IN_MAP, "nodeSets.config."},
	{DEPLOYMENT_ECK, FORM_NAME_AND_VALUE, "containers.env."},
	{DEPLOYMENT_OPERATOR, IN_MAP, "general.additionalConfig."},
	{DEPLOYMENT_OPERATOR, IN_MAP, "nodePools.additionalConfig."},
	{DEPLOYMENT_OPERATOR, FORM_NAME_AND_VALUE, "nodePools.env."},
	{DEPLOYMENT_OTHER_OPERATOR, FORM_NAME_AND_VALUE, "env."},
	{DEPLOYMENT_OTHER_OPERATOR, IN_TEXT, "elasticsearch.yml."},
	{DEPLOYMENT_OTHER_OPERATOR, IN_TEXT, "opensearch.yml."},
	{DEPLOYMENT_OTHER_OPERATOR, IN_MAP, "general.additionalConfig."},
};

static bool stands_below(const struct fact *fact, const char *keys)
{
	size_t n_before;

	if (!str_ends(fact->keys, keys))
		return false;
	n_before = strlen(fact->keys) - strlen(keys);
	return n_before == 0 || fact->keys[n_before - 1] == '.';
}

/* ---- kinds of deployment --------------------------------------------------------------------- */

/* Elastic's and OpenSearch's charts have no pools, and call their count "replicas". */
static enum deployment chart_by_count(const struct scope *nodes)
{
	bool is_pool = nodes->kind == SCOPE_PART && name_role(nodes->key) != ROLE_NONE;

	if (is_pool || !tree_get(nodes->map, "replicas"))
		return DEPLOYMENT_OTHER_CHART;
	return DEPLOYMENT_CHART;
}

static enum deployment deployment_by_keys(const struct scope *nodes)
{
	if (nodes->deployment)
		return nodes->deployment;
	if (nodes->count && nodes->kind != SCOPE_MEMBER)
		return chart_by_count(nodes);
	return nodes->parent ? deployment_by_keys(nodes->parent) : DEPLOYMENT_UNKNOWN;
}

/* A resource that installs a chart has the values further down than its spec. */
static bool is_of_operator(const struct scope *nodes)
{
	if (str_same(nodes->key, "spec") && tree_text(nodes->parent->map, "apiVersion"))
		return true;
	for (const struct scope *scope = nodes; scope; scope = scope->parent)
		if (scope->is_cluster)
			return true;
	return false;
}

enum deployment place_deployment(const struct scope *nodes)
{
	enum deployment deployment = deployment_by_keys(nodes);

	/* An operator's resource may have the same keys as a chart's values. */
	if (deployment == DEPLOYMENT_UNKNOWN || deployment == DEPLOYMENT_CHART ||
	    deployment == DEPLOYMENT_OTHER_CHART)
		return is_of_operator(nodes) ? DEPLOYMENT_OTHER_OPERATOR : deployment;
	return deployment;
}

/* ---- environments ---------------------------------------------------------------------------- */

enum image_variables place_image_variables(const struct scope *nodes)
{
	enum deployment deployment = place_deployment(nodes);

	for (const struct scope *scope = nodes; scope; scope = scope->parent)
		if (scope->image || scope->image_variables)
			return scope->image_variables;
	/* These run the official image by default, and a server reports it as its build type. */
	if (deployment == DEPLOYMENT_CHART || deployment == DEPLOYMENT_ECK ||
	    deployment == DEPLOYMENT_OPERATOR || nodes->kind == SCOPE_MEMBER)
		return VARIABLES_PASSED;
	return VARIABLES_UNKNOWN;
}

static bool is_at_top_of_config_map(const struct fact *fact)
{
	return fact->scope->kind == SCOPE_CONFIG_MAP &&
	       (str_same(fact->keys, "data.") || str_same(fact->keys, "stringData."));
}

bool place_is_environment(const struct fact *fact)
{
	static const char *const keys[] = {"environment.", "env.",	    "extraEnv.",
					   "extraEnvs.",   "extraEnvVars.", NULL};

	for (const char *const *key = keys; *key; key++)
		if (stands_below(fact, *key))
			return true;
	return is_at_top_of_config_map(fact);
}

/* ---- places ---------------------------------------------------------------------------------- */

/* Returns true if a setting such as cluster.name stands below the same keys. */
static bool has_other_settings(const struct scope *scope, const char *keys)
{
	vec_for (fact, &scope->facts)
		if (!setting_is_modeled(fact->setting) && !fact->variable &&
		    str_same(fact->keys, keys))
			return true;
	return false;
}

/* A file may be mounted under another name, so what else it sets counts, too. */
static bool is_in_file_of_server(const struct fact *fact)
{
	if (stands_below(fact, "elasticsearch.yml.") || stands_below(fact, "opensearch.yml."))
		return true;
	return fact->form == FORM_KEY_IN_TEXT && has_other_settings(fact->scope, fact->keys);
}

/* A ConfigMap that is mounted makes a file of each key, so only envFrom passes its keys on. */
static bool is_environment(const struct scope *config_map, const struct scope *nodes)
{
	bool is_referred_to = false;

	vec_for (reference, &nodes->config_maps) {
		if (!str_same(reference->key, config_map->name))
			continue;
		if (tree_get(reference->value, "configMapRef"))
			return true;
		is_referred_to = true;
	}
	if (is_referred_to)
		return false;
	vec_for (fact, &config_map->facts)
		if (is_in_file_of_server(fact))
			return false;
	return true;
}

static bool is_read_from_config_map(const struct scope *nodes, const struct fact *fact)
{
	if (is_at_top_of_config_map(fact))
		return is_environment(fact->scope, nodes);
	return is_in_file_of_server(fact) || str_ends(fact->keys, ".sh.");
}

/* Returns the places' verdict, or true if the deployment has none. */
static bool is_in_place(enum deployment deployment, const struct fact *fact)
{
	bool has_places = false;

	for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
		if (places[i].deployment != deployment)
			continue;
		if ((places[i].forms & fact->form) && stands_below(fact, places[i].keys))
			return true;
		has_places = true;
	}
	return !has_places;
}

static bool reaches_server(const struct scope *nodes, const struct fact *fact)
{
	enum deployment deployment = place_deployment(nodes);

	if (fact->scope->kind == SCOPE_CONFIG_MAP)
		return is_read_from_config_map(nodes, fact);
	/* This is the server's own file, in which other keys would be part of the name. */
	if (deployment == DEPLOYMENT_UNKNOWN && has_other_settings(fact->scope, ""))
		return !*fact->keys;
	/* Values for OpenSearch's chart need no other key, and its config holds files. */
	if (deployment == DEPLOYMENT_UNKNOWN && str_same(fact->keys, "config."))
		return has_other_settings(fact->scope, fact->keys);
	/* A chart does not see the values of the chart around it. */
	if (deployment == DEPLOYMENT_CHART && fact->scope != nodes)
		return false;
	return is_in_place(
		deployment == DEPLOYMENT_CONTAINER_MAP ? DEPLOYMENT_CONTAINER : deployment, fact);
}

/* Only a command or a key such as sysctls or Ansible's sysctl sets the kernel. */
static bool reaches_kernel(const struct scope *nodes, const struct fact *fact)
{
	if (is_in_file_of_server(fact))
		return false;
	if (fact->form == FORM_COMMAND || strcasestr(fact->keys, "sysctl"))
		return true;
	if (stands_below(fact, "command.") || stands_below(fact, "entrypoint.") ||
	    stands_below(fact, "args."))
		return true;
	/* Ansible's variables may have any name. */
	return place_deployment(nodes) == DEPLOYMENT_UNKNOWN &&
	       !has_other_settings(fact->scope, fact->keys);
}

bool place_takes_effect(const struct scope *nodes, const struct fact *fact)
{
	if (fact->form == FORM_ANSWER)
		return true;
	if (fact->setting->kind == SETTING_KERNEL)
		return reaches_kernel(nodes, fact);
	/* Such an image still has variables of its own, for example for the roles. */
	if (place_is_environment(fact) && place_image_variables(nodes) == VARIABLES_IGNORED)
		return fact->variable && !setting_is_modeled(fact->setting);
	if (!setting_is_modeled(fact->setting))
		return true;
	return reaches_server(nodes, fact);
}
