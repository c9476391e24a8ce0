#include "collector/preflight/membership.h"
#include "collector/preflight/extent.h"
#include "lib/address.h"
#include <string.h>

enum {
	DEFAULT_TRANSPORT_PORT = 9300,
	N_DEFAULT_SEEDS = 6, /* without seeds, a node tries this many ports of its own range */
};

/* ---- seed hosts ------------------------------------------------------------------------------ */

/* Adds the items of a setting, which is a list or a text with commas. */
static void add_items(const struct inquiry_node *node, const char *path, plan_texts *items)
{
	const json_t *value = inquiry_value(node->info, path);
	const char *text = json_string_value(value);

	for (size_t i = 0; i < json_array_size(value); i++)
		if (json_is_string(json_array_get(value, i)))
			vec_push(items, mem_strdup(json_string_value(json_array_get(value, i))));
	while (text && text[strspn(text, ", ")]) {
		text += strspn(text, ", ");
		vec_push(items, mem_strndup(text, strcspn(text, ",")));
		text += strcspn(text, ",");
	}
}

static bool has_items(const struct inquiry_node *node, const char *path)
{
	plan_texts items = {0};
	size_t n;

	add_items(node, path, &items);
	n = items.n;
	plan_texts_done(&items);
	return n > 0;
}

struct port_range {
	long first, last;
};

/* The ports that a node looks at on its own machine if it has no seeds. The first of them is also
 * that of a seed without a port. */
static struct port_range default_seed_ports(const struct inquiry_node *node)
{
	const char *text = inquiry_text(node->info, "settings.transport.profiles.default.port");
	struct port_range ports = {DEFAULT_TRANSPORT_PORT, DEFAULT_TRANSPORT_PORT + 99};
	char *end;

	if (!text)
		text = inquiry_text(node->info, "settings.transport.port");
	if (!text)
		text = inquiry_text(node->info, "settings.transport.tcp.port");
	if (text) {
		ports.first = strtol(text, &end, 10);
		ports.last = *end == '-' ? strtol(end + 1, NULL, 10) : ports.first;
	}
	if (ports.first < UINT16_MAX && ports.last >= ports.first + N_DEFAULT_SEEDS)
		ports.last = ports.first + N_DEFAULT_SEEDS - 1;
	return ports;
}

static bool has_neighbour(const struct inquiry *inquiry, const struct inquiry_node *node,
			  const struct address_endpoint *own)
{
	struct port_range ports = default_seed_ports(node);

	vec_for (other, &inquiry->nodes) {
		struct address_endpoint at;

		if (other == node ||
		    !address_read_endpoint(inquiry_text(other->info, "transport_address"), &at))
			continue;
		if (str_same(at.host, own->host) && at.port >= ports.first && at.port <= ports.last)
			return true;
	}
	return false;
}

/* A name that only the node can resolve counts as another node's. */
static bool is_own_seed(const struct inquiry_node *node, const struct address_endpoint *own,
			const char *seed)
{
	struct address_endpoint at;

	if (!address_read_endpoint(seed, &at))
		return false;
	if ((at.port ? at.port : default_seed_ports(node).first) != own->port)
		return false;
	if (str_same(at.host, "localhost") || str_same(at.host, "127.0.0.1"))
		return !address_endpoint_is_loopback(own) || str_same(own->host, "127.0.0.1");
	return str_same(at.host, own->host) || str_same(at.host, node->name) ||
	       str_same(at.host, inquiry_text(node->info, "host"));
}

static void check_seeds_of(struct inquiry *inquiry, const struct inquiry_node *node)
{
	plan_texts seeds = {0};
	struct address_endpoint own;
	size_t n_own = 0;

	if (!inquiry_shows_settings(node) ||
	    !address_read_endpoint(inquiry_text(node->info, "transport_address"), &own)) {
		inquiry_report(inquiry, FINDING_UNCHECKED, node, INQUIRY_NOT_TOLD);
		return;
	}
	if (has_items(node, "settings.discovery.seed_providers") ||
	    has_items(node, "settings.discovery.zen.hosts_provider")) {
		inquiry_report(inquiry, FINDING_UNCHECKED, node,
			       "they come from discovery.seed_providers");
		return;
	}
	add_items(node, "settings.discovery.seed_hosts", &seeds);
	add_items(node, "settings.discovery.zen.ping.unicast.hosts", &seeds);
	for (size_t i = 0; i < seeds.n; i++)
		n_own += is_own_seed(node, &own, seeds.v[i]);
	if (!seeds.n && !has_neighbour(inquiry, node, &own))
		inquiry_report(inquiry, FINDING_RISK, node, "discovery.seed_hosts is not set");
	else if (seeds.n && n_own == seeds.n)
		inquiry_report(inquiry, FINDING_RISK, node,
			       "discovery.seed_hosts names only the node itself");
	plan_texts_done(&seeds);
}

static int count_master_eligible(const struct inquiry *inquiry)
{
	int n = 0;

	vec_for (node, &inquiry->nodes)
		n += inquiry_is_master_eligible(node);
	return n;
}

void membership_check_seeds(struct inquiry *inquiry)
{
	bool has_one_master = count_master_eligible(inquiry) == 1;

	vec_for (node, &inquiry->nodes) {
		/* The only master-eligible node elects itself, and the others find it. */
		if (!has_one_master || !inquiry_is_master_eligible(node))
			check_seeds_of(inquiry, node);
	}
}

void membership_check_bootstrap(struct inquiry *inquiry)
{
	static const char *const paths[] = {"settings.cluster.initial_master_nodes",
					    "settings.cluster.initial_cluster_manager_nodes"};

	vec_for (node, &inquiry->nodes)
		for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
			if (inquiry_is_master_eligible(node) && has_items(node, paths[i]))
				inquiry_report(inquiry, FINDING_ADVICE, node,
					       "%s is still set, so nodes with empty data folders "
					       "could form a second cluster; remove it",
					       paths[i] + strlen("settings."));
}

/* ---- versions -------------------------------------------------------------------------------- */

/* Compares the first n_parts numbers of two versions, as strcmp does. */
static int compare_versions(const char *a, const char *b, int n_parts)
{
	for (int i = 0; i < n_parts; i++) {
		char *a_end, *b_end;
		long a_part = strtol(a, &a_end, 10), b_part = strtol(b, &b_end, 10);

		if (a_part != b_part)
			return a_part < b_part ? -1 : 1;
		a = a_end + strspn(a_end, ".");
		b = b_end + strspn(b_end, ".");
	}
	return 0;
}

/* A master lets in no node that is older than all members. OpenSearch compares only the major
 * version. */
static bool may_be_shut_out(const struct inquiry *inquiry, const char *version)
{
	int n_parts = inquiry_is_opensearch(inquiry) ? 1 : 3, n_newer = 0, n_others = 0;
	bool takes_zones = extent_takes_zones(inquiry->session->plan, inquiry->session->cluster);

	/* This runs for each of maybe thousands of nodes, so it ends as early as it can. */
	vec_for (other, &inquiry->nodes) {
		const char *its_version = inquiry_text(other->info, "version");

		if (its_version && compare_versions(its_version, version, n_parts) > 0)
			n_newer++;
		else
			n_others++;
		/* Upgrades go zone by zone, so one zone may well have all the older nodes. */
		if (takes_zones && n_newer > 0)
			return true;
		/* One that is not newer stays up. */
		if (!takes_zones && n_others > inquiry->n_down)
			return false;
	}
	return n_newer > 0;
}

void membership_check_versions(struct inquiry *inquiry)
{
	const char *newest = NULL;

	vec_for (node, &inquiry->nodes) {
		const char *version = inquiry_text(node->info, "version");

		if (version && (!newest || compare_versions(version, newest, 3) > 0))
			newest = version;
	}
	vec_for (node, &inquiry->nodes) {
		const char *version = inquiry_text(node->info, "version");

		if (!version || !newest)
			inquiry_report(inquiry, FINDING_UNCHECKED, node, INQUIRY_NOT_TOLD);
		else if (compare_versions(version, newest, 3) < 0 &&
			 may_be_shut_out(inquiry, version))
			inquiry_report(inquiry, FINDING_RISK, node,
				       "version %s is older than the %s of the other nodes",
				       version, newest);
		else if (compare_versions(version, newest, 3) < 0)
			inquiry_report(
				inquiry, FINDING_WARNING, node,
				"version %s is older than the %s of other nodes, so replicas "
				"may not be allocated there again; finish the upgrade",
				version, newest);
	}
	if (!inquiry->findings.n)
		inquiry_report(inquiry, FINDING_FINE, NULL, "all nodes have version %s", newest);
}

/* ---- the next master ------------------------------------------------------------------------- */

static bool is_electable(const struct inquiry_node *node)
{
	return inquiry_is_master_eligible(node) && !inquiry_has_role(node, "voting_only");
}

void membership_check_successor(struct inquiry *inquiry)
{
	int n_electable = 0;

	vec_for (node, &inquiry->nodes)
		n_electable += is_electable(node);
	/* Without voting-only nodes, the count of voters has said it all. */
	if (n_electable == count_master_eligible(inquiry))
		return;
	if (n_electable > inquiry->n_down)
		return; /* one of them stays up */
	if (extent_master_hit(inquiry->session->plan, inquiry->session->cluster) ==
	    MASTER_NEVER_HIT)
		return;
	vec_for (node, &inquiry->nodes)
		if (is_electable(node))
			inquiry_report(inquiry, FINDING_RISK, node,
				       "all other master-eligible nodes are voting-only");
}

void membership_check_read_only(struct inquiry *inquiry)
{
	/* The ids of the blocks, which are the same in both products. */
	static const struct {
		const char *id, *setting;
	} blocks[] = {{"6", "cluster.blocks.read_only"},
		      {"13", "cluster.blocks.read_only_allow_delete"}};
	const json_t *global =
		inquiry_value(inquiry_ask(inquiry, REQUEST_BLOCKS)->json, "blocks.global");

	for (size_t i = 0; i < sizeof blocks / sizeof *blocks; i++)
		if (json_object_get(global, blocks[i].id))
			inquiry_report(inquiry, FINDING_RISK, NULL, "the cluster is read-only (%s)",
				       blocks[i].setting);
}
