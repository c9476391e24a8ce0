/* survey: discovers all nodes of a running cluster from the addresses of one or a few. It serves a
 * user's first contact with a cluster, so it changes nothing and records nothing.
 *
 * Begin with survey_cluster in survey.c. It uses these files in this order, and none of them calls
 * back into it:
 *
 *   given.c       builds a plan from the hosts and connection options that the user gave
 *   members.c     lists the nodes
 *   signs.c       collects what the nodes report about their environment
 *   containers.c  asks the engines of engines.c for their containers
 *   pods.c        asks Kubernetes for their pods
 *   reach.c       finds a URL at which each node is reachable from this machine
 *   unreached.c   tells the user what to do about unreachable nodes
 *
 * The verbs also call contact.c, before a survey and after a failure. If the cluster rejected the
 * connection, security.c finds out which certificate or credentials are missing, service_pods.c
 * which ports must be forwarded, and remedy.c prints the next steps. If neither an engine nor
 * Kubernetes has the nodes, init goes on to ask their hosts (owners.c), through login.c. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SURVEY_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SURVEY_H

#include "collector/driver/driver.h"
#include "collector/inspect/discover/contact.h"
#include "collector/inspect/discover/signs.h"
#include "collector/plan/plan.h"
#include "lib/clock.h"

/* How long to wait for an engine or a Kubernetes that may have nothing to do with the nodes. */
#define SURVEY_ASK_LIMIT_US (5 * US_PER_S)

/* Why no engine can stop the nodes. A later cause outweighs an earlier one. */
enum engine_failure {
	ENGINE_NO_FAILURE,
	ENGINE_LACKS_NODES,    /* also if there is no engine */
	ENGINE_NOT_ASKED,      /* It may have them, but does not respond or denies access. */
	ENGINE_CANNOT_RESTART, /* It has them, but they would not survive a stop. */
};

struct survey {
	char *cluster, *product, *version;
	char *uuid; /* of the cluster; NULL: it did not tell */
	size_t n_nodes;
	/* By name, each with a URL at which it answers. Of a large cluster, only those to watch. */
	VEC(struct plan_host) hosts;
	plan_settings addresses; /* what the URLs need of cluster.addresses */
	char *server_name;	 /* what they need of cluster.tls.server_name; NULL: nothing */
	bool has_only_endpoint;	 /* no node was reached, so urls has the user's */
	int n_eligible;
	struct hosting_signs signs;
	enum hosting hosting;	 /* HOSTING_NONE if the user has listed the nodes */
	bool is_hosting_assumed; /* from the signs, because nobody has told */
	char *engine;		 /* the address of the one that has the containers; NULL: none */
	enum engine_failure engine_failure;
	char *container;	  /* of each node: "shop-{node}-1"; NULL: not known */
	plan_settings containers; /* those that a plan must name, by their nodes */
	char *no_container; /* why the containers were not found; NULL: they were, or no engine was
			       asked */
	char *no_api; /* why Kubernetes did not tell which pods; NULL: it did, or was not asked */
	char *namespace;	/* of the pods; NULL: not known, or they are in several */
	plan_settings pods;	/* the pods that are not called like their nodes */
	bool has_pod_addresses; /* a URL leads to an address that its pod loses when it restarts */
	char *urls;		/* of all hosts, as for --hosts; adhoc points to it */
};

/* There is one function for each verb. Each asks the hosts of adhoc. All but the first also put the
 * nodes and the number of master-eligible ones into adhoc, which then points into *ret_found. Call
 * survey_done after a failure too. */

/* ERR_ENV, with advice, if a node of the cluster cannot be reached from here, or if one that votes
 * is missing. ERR_USAGE if the cluster has too few master-eligible nodes to survive the loss of its
 * master, unless adhoc asks for something else than that. */
int survey_for_init(const struct contact *contact, const struct adhoc *adhoc,
		    struct survey *ret_found, struct err *err);

/* Fails in the same cases. Also chooses the driver if adhoc has none. */
int survey_for_run(const struct contact *contact, struct adhoc *adhoc, struct survey *ret_found,
		   struct err *err);

/* The cluster may be in the middle of an outage. Leaves out nodes that do not respond, also from a
 * list of hosts, and says so. ERR_ENV if none responds. */
int survey_for_watch(const struct contact *contact, struct adhoc *adhoc, struct survey *ret_found,
		     struct err *err);

/* Leaves out the nodes that cannot be reached from here, and says so. If that is all of them, as
 * in a managed service, it keeps the user's host. ERR_ENV if one of the user's
 * hosts does not respond. */
int survey_for_check(const struct contact *contact, struct adhoc *adhoc, struct survey *ret_found,
		     struct err *err);

void survey_done(struct survey *survey);

#endif
