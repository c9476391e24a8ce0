#include "collector/inspect/forecast/advice.h"
#include "lib/keep.h"
#include <inttypes.h>

/* data/studies/failures has the trials behind these values. */
static const struct model_keep_alive advised = {.idle_s = 2, .interval_s = 2, .n_probes = 5};

/* How a setting is written. The operators and Kubernetes insist on texts, so these have quotes. */
enum notation { AS_YAML, AS_QUOTED_YAML, AS_LIST_ITEM, AS_NAME_AND_VALUE };

/* Of two keys with the same name, Helm drops the first. */
#define AMONG_EXTRA_ENVS ", which restarts the pods; if extraEnvs already exists, add to that list"

static const struct {
	const char *place; /* NULL: the server's own file */
	enum notation notation;
	bool is_environment;
	const char *key; /* under which the lines stand, if the file may lack it */
} deployments[] = {
	[DEPLOYMENT_UNKNOWN] = {NULL, AS_YAML, false, NULL},
	[DEPLOYMENT_CONFIG_MAP] =
		{"the configuration file in the ConfigMap, then restart the pods one by one",
		 AS_YAML, false, NULL},
	[DEPLOYMENT_CONTAINER] =
		{"the environment of every node's container, then recreate them one by one",
		 AS_LIST_ITEM, true, NULL},
	[DEPLOYMENT_CONTAINER_MAP] =
		{"the environment of every node's container, then recreate them one by one",
		 AS_QUOTED_YAML, true, NULL},
	[DEPLOYMENT_POD] = {"the env section of each pod's server container, via the StatefulSet, "
			    "chart or operator",
			    AS_NAME_AND_VALUE, true, NULL},
	[DEPLOYMENT_CHART] = {"the chart's values" AMONG_EXTRA_ENVS, AS_NAME_AND_VALUE, true,
			      "extraEnvs"},
	[DEPLOYMENT_OTHER_CHART] = {"the chart's values, which restarts the pods; this key is for "
				    "the Bitnami chart, and other charts may use a different one",
				    AS_YAML, false, "extraConfig"},
	[DEPLOYMENT_ECK] = {"the config of every nodeSet, which restarts the pods", AS_YAML, false,
			    NULL},
	[DEPLOYMENT_OPERATOR] = {"general.additionalConfig, which restarts the pods",
				 AS_QUOTED_YAML, false, NULL},
	[DEPLOYMENT_OTHER_OPERATOR] =
		{"the servers' configuration file, as the operator's manual describes", AS_YAML,
		 false, NULL},
};

static const char *place_of(const struct scope *nodes, enum deployment deployment,
			    enum product product)
{
	static const char *const files[] = {
		[PRODUCT_UNKNOWN] = "elasticsearch.yml or opensearch.yml",
		[PRODUCT_ELASTICSEARCH] = "elasticsearch.yml",
		[PRODUCT_OPENSEARCH] = "opensearch.yml",
	};

	/* The values of a chart may stand inside those of another. */
	if (deployment == DEPLOYMENT_CHART && *nodes->key)
		return textf("the chart's values, under %s (line %d)" AMONG_EXTRA_ENVS, nodes->key,
			     nodes->line);
	if (deployments[deployment].place)
		return deployments[deployment].place;
	return textf("%s on every node, then restart them one by one", files[product]);
}

static void add_line(struct forecast_advice *advice, enum deployment deployment, const char *name,
		     const char *value)
{
	enum notation notation = deployments[deployment].notation;
	const char *line;

	if (notation == AS_YAML)
		line = textf("%s: %s", name, value);
	else if (notation == AS_QUOTED_YAML)
		line = textf("%s: \"%s\"", name, value);
	else if (notation == AS_LIST_ITEM)
		line = textf("- %s=%s", name, value);
	else
		line = textf("- {name: %s, value: \"%s\"}", name, value);
	keep_push(&advice->settings, textf("%s to %s", name, value));
	keep_push(&advice->lines, textf("%s%s", deployments[deployment].key ? "  " : "", line));
}

/* What at least one node lacks. */
struct lacks {
	bool keep_alive, idle, interval, probes, quiet;
};

/* Changes the settings as the advice would. A value that is shorter already stays. */
static void follow_advice(struct model_settings *values, struct lacks *lacks)
{
	struct model_keep_alive used = model_keep_alive_of(values);

	lacks->keep_alive |= !values->keeps_alive;
	lacks->quiet |= values->ping_us > 0;
	values->keeps_alive = 1;
	values->ping_us = -1;
	if (used.idle_s > advised.idle_s) {
		lacks->idle = true;
		values->keep_alive.idle_s = advised.idle_s;
	}
	if (used.interval_s > advised.interval_s) {
		lacks->interval = true;
		values->keep_alive.interval_s = advised.interval_s;
	}
	if (used.n_probes > advised.n_probes) {
		lacks->probes = true;
		values->keep_alive.n_probes = advised.n_probes;
	}
}

bool advice_find(const struct forecast_cluster *cluster, const struct scope *nodes,
		 enum deployment deployment, enum product product,
		 struct forecast_advice *ret_advice)
{
	struct forecast_cluster better = {.is_recent_elasticsearch =
						  cluster->is_recent_elasticsearch};
	struct lacks lacks = {0};

	vec_for (group, &cluster->groups) {
		keep_push(&better.groups, *group);
		follow_advice(&better.groups.v[better.groups.n - 1].settings, &lacks);
	}
	*ret_advice = (struct forecast_advice){.downtime = model_downtime(&better, MODEL_SILENCE)};
	/* A restart of every node is not worth less than a third. */
	if (ret_advice->downtime.most_us > model_downtime(cluster, MODEL_SILENCE).most_us / 3 * 2)
		return false;
	if (deployments[deployment].is_environment &&
	    place_image_variables(nodes) == VARIABLES_IGNORED)
		deployment = DEPLOYMENT_UNKNOWN;
	ret_advice->is_for_environment = deployments[deployment].is_environment;
	ret_advice->is_for_own_file = !deployments[deployment].place;
	ret_advice->place = place_of(nodes, deployment, product);
	if (deployments[deployment].key)
		keep_push(&ret_advice->lines, textf("%s:", deployments[deployment].key));
	if (lacks.keep_alive)
		add_line(ret_advice, deployment, "transport.tcp.keep_alive", "true");
	if (lacks.idle)
		add_line(ret_advice, deployment, "transport.tcp.keep_idle",
			 textf("%" PRId64, advised.idle_s));
	if (lacks.interval)
		add_line(ret_advice, deployment, "transport.tcp.keep_interval",
			 textf("%" PRId64, advised.interval_s));
	if (lacks.probes)
		add_line(ret_advice, deployment, "transport.tcp.keep_count",
			 textf("%" PRId64, advised.n_probes));
	if (lacks.quiet)
		add_line(ret_advice, deployment, "transport.ping_schedule", "-1");
	return true;
}
