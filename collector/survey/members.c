#include "collector/survey/members.h"
#include "collector/cluster/ask.h"
#include "collector/cluster/mark.h"
#include "collector/cluster/node_api.h"
#include "lib/address.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "lib/systemd.h"
#include "schema/track/snapshot.h"
#include <stdlib.h>
#include <string.h>

#define LIMIT_US (10 * US_PER_S)
#define GROUPS "/_nodes/stats/os?filter_path=nodes.*.name,nodes.*.os.cgroup.cpu.control_group"

/* Returns "" if there is no such text. */
static const char *text_of(const json_t *json, const char *key)
{
	const char *text = json_string_value(json_object_get(json, key));

	return text ? text : "";
}

/* ---- the list -------------------------------------------------------------------------------- */

/* Returns the URL that a node publishes, from "es1/10.0.0.1:9200" or "10.0.0.1:9200". Prefers the
 * host name, since certificates have it. */
static char *published(const json_t *node, const char *scheme)
{
	const char *address = text_of(json_object_get(node, "http"), "publish_address");
	const char *slash = strchr(address, '/'), *port = strrchr(address, ':');

	if (!port)
		return NULL;
	return slash ? mem_printf("%s://%.*s%s", scheme, (int)(slash - address), address, port)
		     : mem_printf("%s://%s", scheme, address);
}

static int add_node(struct survey *to, const json_t *listed, const json_t *node, const char *scheme,
		    struct err *err)
{
	struct plan_host host = {
		.name = mem_strdup(text_of(node, "name")),
		.url = published(node, scheme),
		.master_eligible = snapshot_may_be_master(json_object_get(node, "roles")),
		.process = node_api_process(listed, node),
	};

	to->n_eligible += host.master_eligible;
	vec_push(&to->hosts, host);
	if (host.url)
		return 0;
	return err_set(err, ERR_ENV,
		       "node %s does not report its HTTP address. Managed services hide it: their "
		       "nodes cannot be reached one by one, so rejoin cannot drill them",
		       host.name);
}

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct plan_host *)a)->name, ((const struct plan_host *)b)->name);
}

/* ---- who is missing -------------------------------------------------------------------------- */

/* A node that is down is in no list, but it may still have a vote. */
static int check_voters(const struct reach *r, const char *from, const struct survey *to,
			const json_t *nodes, struct err *err)
{
	mem_auto char *path = node_api_state_path(to->product, to->version);
	json_auto_t *state = ask_json(r->loop, r->http, from, path, LIMIT_US);
	const json_t *votes =
		json_object_get(json_object_get(state, "metadata"), "cluster_coordination");
	const json_t *voters = json_object_get(votes, "last_committed_config");
	size_t i, n = json_array_size(voters), n_missing = 0;
	const json_t *id;

	json_array_foreach (voters, i, id) {
		n_missing += !json_object_get(nodes, json_string_value(id));
	}
	if (!n_missing)
		return 0;
	err_set(err, ERR_ENV, "%zu of %zu voters missing from the cluster", n_missing, n);
	mark_blame(r->loop, r->http, from, err);
	return err->code;
}

/* ---- where they run -------------------------------------------------------------------------- */

/* A StatefulSet calls its pods "elasticsearch-master-0", "-1" and so on. Operators publish that
 * name, and the charts an IP address. */
static bool looks_like_pod(const json_t *node)
{
	const char *name = text_of(node, "name"), *host = text_of(node, "host");
	const char *dash = strrchr(name, '-');

	if (!dash || strcmp(dash, "-0") != 0)
		return false;
	return str_starts(host, name) || address_is_ip(host);
}

/* The control group of the process, if the node knows it. For a service it is
 * "/system.slice/elasticsearch.service", which has the name that systemctl needs. It is "/" in most
 * containers, and for services of a host with control groups v1. */
static const char *group_of(const json_t *stats)
{
	const json_t *cgroup = json_object_get(json_object_get(stats, "os"), "cgroup");

	return text_of(json_object_get(cgroup, "cpu"), "control_group");
}

char *members_pattern(const char *name, const char *node)
{
	const char *at = *node ? strstr(name, node) : NULL;

	return at ? mem_printf("%.*s{node}%s", (int)(at - name), name, at + strlen(node))
		  : mem_strdup(name);
}

/* The service of a node. */
struct placed {
	const char *node;
	char *unit; /* NULL: not known */
};
typedef VEC(struct placed) placed_nodes;

/* Returns what the services of all nodes have in common, or NULL. */
static char *common_unit(const placed_nodes *all, bool with_name)
{
	char *common = NULL;

	vec_for (placed, all) {
		char *one = placed->unit && with_name ? members_pattern(placed->unit, placed->node)
						      : mem_strdup(placed->unit);
		bool differs = !one || (common && strcmp(common, one) != 0);

		free(common);
		common = one;
		if (differs) {
			free(common);
			return NULL;
		}
	}
	return common;
}

/* Returns the service of a node: what this machine knows, or else what the node says. */
static char *unit_of(const json_t *node, const char *group, struct kind *kind)
{
	int64_t pid = json_integer_value(json_object_get(json_object_get(node, "jvm"), "pid"));
	char *unit = NULL, *other = NULL;

	if (pid > 1 && address_is_own(text_of(node, "ip")))
		unit = systemd_service_of("/proc", pid, "java", &other);
	kind->is_proven &= unit && !other;
	if (kind->other)
		free(other);
	else
		kind->other = other;
	return unit ? unit : systemd_service_in(group);
}

static bool is_called_like_product(const char *unit)
{
	return unit && (str_starts(unit, "elasticsearch") || str_starts(unit, "opensearch") ||
			str_starts(unit, "wazuh-indexer"));
}

/* Elasticsearch's images say "build_type": "docker". Others say how their files were packed: "tar"
 * for OpenSearch, "rpm" for Wazuh. But only in a container can a node be process 1. */
static bool is_in_container(const json_t *node, const char *group)
{
	return strcmp(text_of(node, "build_type"), "docker") == 0 ||
	       json_integer_value(json_object_get(json_object_get(node, "jvm"), "pid")) == 1 ||
	       (*group && strcmp(group, "/") != 0 && !strstr(group, ".service") &&
		!str_starts(group, "/user.slice"));
}

static void tell_kind(const struct reach *r, const char *from, json_t *nodes, struct kind *kind)
{
	json_auto_t *stats = ask_json(r->loop, r->http, from, GROUPS, LIMIT_US);
	const json_t *groups = json_object_get(stats, "nodes");
	placed_nodes placed = {0};
	struct placed *one;
	json_t *node;
	const char *id;

	kind->is_proven = true;
	json_object_foreach (nodes, id, node) {
		const char *build = text_of(node, "build_type");
		const char *group = group_of(json_object_get(groups, id));
		bool is_packaged = strcmp(build, "deb") == 0 || strcmp(build, "rpm") == 0;
		bool is_contained = is_in_container(node, group);
		char *unit = is_contained ? NULL : unit_of(node, group, kind);

		vec_push(&placed, (struct placed){text_of(node, "name"), unit});
		kind->pods |= json_object_get(json_object_get(node, "attributes"),
					      "k8s_node_name") != NULL;
		kind->maybe_pods |= looks_like_pod(node);
		kind->containers |= is_contained;
		kind->maybe_containers |= !is_contained && strcmp(group, "/") == 0;
		kind->packages |= !is_contained && is_packaged;
		kind->services |= !is_contained && (is_packaged || unit);
	}
	kind->unit = common_unit(&placed, false);
	if (!kind->unit)
		kind->unit = common_unit(&placed, true);
	kind->is_proven |= is_called_like_product(kind->unit);
	vec_each (one, &placed)
		free(one->unit);
	vec_done(&placed);
}

/* ---- all of it ------------------------------------------------------------------------------- */

int members_list(const struct reach *r, const char *from, struct survey *to,
		 struct err *ret_missing, struct err *err)
{
	const char *scheme = str_starts(from, "https") ? "https" : "http", *id;
	json_auto_t *listed = NULL;
	json_t *nodes, *node;

	if (ask(r->loop, r->http, from, "/_nodes/http,jvm", NULL, LIMIT_US, &listed, err))
		return err->code;
	nodes = json_object_get(listed, "nodes");
	json_object_foreach (nodes, id, node) {
		add_node(to, listed, node, scheme, err);
	}
	to->cluster = mem_strdup(text_of(listed, "cluster_name"));
	if (to->hosts.n) {
		to->version = mem_strdup(to->hosts.v[0].process.version);
		to->product = mem_strdup(to->hosts.v[0].process.product);
	}
	if (!*to->cluster || !to->version)
		err_set(err, ERR_ENV, "%s: the node did not list the nodes of its cluster", from);
	if (!err->code) {
		vec_sort(&to->hosts, by_name);
		for (size_t i = 1; i < to->hosts.n; i++)
			if (strcmp(to->hosts.v[i - 1].name, to->hosts.v[i].name) == 0)
				err_set(err, ERR_ENV,
					"two nodes are called %s; give each node a name of its own",
					to->hosts.v[i].name);
		check_voters(r, from, to, nodes, ret_missing);
		tell_kind(r, from, nodes, &to->signs);
	}
	return err->code;
}
