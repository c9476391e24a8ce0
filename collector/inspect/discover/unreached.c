#include "collector/inspect/discover/impl.h"
#include "collector/inspect/discover/login.h"
#include "collector/inspect/discover/remedy.h"
#include "collector/inspect/discover/security.h"
#include "lib/mem.h"
#include "lib/net/address.h"

char *unreached_describe(const struct plan_host *node, const struct err *why)
{
	return mem_printf("node %s cannot be reached from here (%.*s)", node->name,
			  err_problem_length(why), why->text);
}

int unreached_refuse_managed(const struct contact *contact, struct err *err)
{
	err_set(err, ERR_ENV,
		"this is a managed service behind one endpoint, so its nodes cannot be stopped "
		"from here, or polled individually");
	remedy_append_line(err, "You can still use 'rejoin logs' to find past elections in the "
				"logs that the service provides.");
	remedy_append_line(err, "You can also check whether the cluster is ready to lose a node:");
	remedy_append_check(contact, err);
	return err->code;
}

/* ---- a port of this machine for each node ---------------------------------------------------- */

static const char *pod_of(const struct survey *found, const struct plan_host *node)
{
	const char *pod = plan_map_get(&found->pods, node->name);

	return pod ? pod : node->name;
}

static void add_port_forwards(struct remedy *remedy, const struct reach *r,
			      const struct survey *found)
{
	remedy_begin_pod_forwards(remedy, r->plan->kubernetes.context, found->namespace);
	vec_for (node, &found->hosts)
		remedy_forward_pod(remedy, node->url, pod_of(found, node));
}

/* Each tunnel ends on its node's own machine, so nothing crosses the network outside of it. */
static void add_tunnels(struct remedy *remedy, const struct reach *r, const struct survey *found)
{
	remedy_add_step(remedy, "Open an ssh tunnel to each node:");
	vec_for (node, &found->hosts) {
		const struct plan_host *given =
			plan_host_named(&r->plan->clusters.v[0], node->name);
		mem_auto char *published = address_host(node->url);
		bool has_address = !address_is_ip(published) && node->process.address;

		if (given && address_is_loopback(given->url))
			remedy_add_host(remedy, given->url);
		else
			remedy_add_tunnel(remedy, node->url,
					  login_has_node_name(node) ? node->name : published,
					  has_address ? node->process.address : published);
	}
}

static void append_forwarding(const struct contact *contact, const struct reach *r,
			      const struct survey *found, struct err *err)
{
	struct remedy remedy = {.contact = contact};
	mem_auto char *name = NULL;

	/* Pods share a certificate, and hosts usually do not. */
	if (!security_allows_localhost(&r->plan->access, r->from)) {
		if (found->hosting == HOSTING_PODS)
			name = security_trusted_name(&r->plan->access, r->from);
		if (!name) {
			remedy_append_line(err, "Run rejoin on a machine that can reach every "
						"node, or list a URL for each node with --hosts.");
			return;
		}
		str_addf(&remedy.options, " --server-name %s", name);
	}
	if (found->hosting == HOSTING_PODS)
		add_port_forwards(&remedy, r, found);
	else
		add_tunnels(&remedy, r, found);
	remedy_append(&remedy,
		      "Forward a local port to each node, and list those ports with --hosts.", err);
}

/* ---- a certificate for each node ------------------------------------------------------------- */

/* Has the user given a node's address, and the name of that one node as --server-name? */
static bool is_server_name_of_one_node(const struct contact *contact, const struct reach *r)
{
	const struct plan_cluster *given = &r->plan->clusters.v[0];
	const char *name = contact->access.server_name;
	mem_auto char *host = address_host(r->from);

	if (!name || given->hosts.n != 1 || !str_starts(name, given->hosts.v[0].name))
		return false;
	/* A pod is only at a port of this machine while that port is forwarded. */
	return address_is_loopback(r->from) ? r->hosting != HOSTING_PODS : address_is_ip(host);
}

static int refuse_server_name(const struct contact *contact, const struct reach *r,
			      const struct plan_host *node, struct err *err)
{
	const char *name = contact->access.server_name;
	struct remedy remedy = {.contact = contact, .omits_server_name = true};
	mem_auto char *address = address_host(r->from);

	err_set(err, ERR_ENV,
		"the certificate of node %s is not valid for %s, so each node probably has its own "
		"certificate",
		node->name, name);
	str_addf(&remedy.hosts, "https://%s:%d", name, address_port(r->from));
	if (!reach_same_server(r->from, remedy.hosts.s))
		str_addf(&remedy.options, " --set 'cluster.addresses={%s: \"%s\"}'", name, address);
	remedy_append(&remedy, "Use that name in the URL instead of passing it with --server-name.",
		      err);
	return err->code;
}

/* ---- the cause ------------------------------------------------------------------------------- */

int unreached_refuse(const struct contact *contact, const struct reach *r,
		     const struct survey *found, const struct plan_host *node,
		     const struct err *why, struct err *err)
{
	mem_auto char *what = unreached_describe(node, why);
	const char *address = node->process.address;

	if (why->cause == FAILURE_OTHER_NAME && !r->plan->access.server_name)
		return err_set(err, ERR_ENV,
			       "%s; list the URLs of all nodes with --hosts, using the host names "
			       "in their certificates",
			       what);
	if (why->cause == FAILURE_OTHER_NAME && is_server_name_of_one_node(contact, r))
		return refuse_server_name(contact, r, node, err);
	if (failure_is_of_access(why->cause))
		return err_set(err, ERR_ENV, "node %s: %s", node->name, why->text);
	/* Only the engine knows the ports at which its containers can be reached. */
	if (found->hosting == HOSTING_CONTAINERS && found->engine_failure >= ENGINE_NOT_ASKED)
		return err_set(err, ERR_ENV,
			       "the nodes are containers that rejoin cannot use yet: %s. If they "
			       "are on other hosts, list their URLs with --hosts, because %s",
			       found->no_container, what);
	if (found->hosting == HOSTING_CONTAINERS && !found->no_container)
		return err_set(err, ERR_ENV,
			       "%s; publish each container's HTTP port on this machine, for "
			       "example with 'ports: [\"127.0.0.1:9201:9200\"]' in a Compose file, "
			       "then run this command again",
			       what);
	/* No tunnel leads to an address that only means something on the node's machine. */
	if (found->hosting != HOSTING_PODS && address && address_is_loopback(address))
		return err_set(err, ERR_ENV,
			       "%s; list the URLs of all nodes with --hosts URL,URL,...", what);
	err_set(err, ERR_ENV, "%s", what);
	if (found->hosting == HOSTING_CONTAINERS) {
		mem_auto char *line =
			mem_printf("The nodes are containers, which were not found here: %s.",
				   found->no_container);

		remedy_append_line(err, line);
	}
	/* Not every managed service can be recognized. */
	if (reach_check(r, node->url, &(struct err)ERR_INIT) == 0 && !found->namespace)
		remedy_append_line(err, "If this is a managed service, its nodes cannot be stopped "
					"from here, but 'rejoin check --hosts' works.");
	append_forwarding(contact, r, found, err);
	return err->code;
}
