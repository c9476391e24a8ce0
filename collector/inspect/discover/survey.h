/* survey: finds all nodes of a running cluster by asking one or a few of them. For a user's first
 * contact with a cluster: it changes nothing there and records nothing.
 *
 * Read survey_cluster in survey.c first. It uses these files in this order, and none calls it:
 *
 *   given.c       makes a plan of the user's hosts, with the way to them
 *   members.c     lists the nodes
 *   signs.c       reads what they say of where they run
 *   guess.c       concludes from that: services, containers or pods?
 *   containers.c  looks for their containers, or pods.c for their pods
 *   reach.c       finds a URL at which each node answers from here
 *   unreached.c   says what to do if there is none
 *
 * The verbs also use contact.c, before a survey and after a failure. If the cluster has not let
 * rejoin in, it finds out with security.c what is missing. remedy.c prints the next steps,
 * and login.c tells init how ssh knows the nodes' machines. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SURVEY_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SURVEY_H

#include "collector/driver/driver.h"
#include "collector/inspect/discover/contact.h"
#include "collector/inspect/discover/signs.h"
#include "collector/plan/plan.h"

struct survey {
	char *cluster, *product, *version;
	size_t n_nodes;
	/* By name, each with a URL at which it answers. Of a large cluster, only those to watch. */
	VEC(struct plan_host) hosts;
	plan_settings addresses; /* what the URLs need of cluster.addresses */
	char *server_name;	 /* what they need of cluster.tls.server_name; NULL: nothing */
	bool has_only_endpoint;	 /* no node was reached, so urls has the user's */
	int n_eligible;
	size_t n_given_left_out; /* hosts of the user that a watch goes without */
	struct hosting_signs signs;
	enum hosting hosting;	  /* HOSTING_NONE if the user has listed the nodes */
	char *container;	  /* of each node: "shop-{node}-1"; NULL: not known */
	plan_settings containers; /* those that a plan must name, by their nodes */
	char *no_container; /* why the containers were not found; NULL: they were, or are pods */
	char *no_api;	    /* why Kubernetes did not tell which pods; NULL: it did, or are none */
	char *namespace;    /* of the pods; NULL: not known, or they are in several */
	plan_settings pods; /* the pods that are not called like their nodes */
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

/* Fails in the same cases, but asks nobody if the user has listed the nodes (given_is_list). Also
 * chooses the driver if adhoc has none. */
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
