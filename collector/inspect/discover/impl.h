/* impl: the steps of survey.c. survey.h says in which order they run. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_IMPL_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_IMPL_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"
#include "collector/plan/plan.h"

/* ---- members.c ------------------------------------------------------------------------------- */

/* Lists the nodes of a running cluster, and notices if one is missing. */

/* Asks the node at r->from for all nodes. Fills in cluster, product, version, n_eligible,
 * signs and hosts, which are sorted by name and have the URLs that the nodes publish, if any.
 * ret_missing gets ERR_ENV if a node that votes is not in the list. Its text names the drill that
 * may have stopped it. */
int members_list(const struct reach *r, struct survey *found, struct err *ret_missing,
		 struct err *err);

/* ---- containers.c ---------------------------------------------------------------------------- */

/* Asks container engines whether the nodes of a survey are their containers. */

/* Returns true if one of the engines at these addresses has a container for each node, and sets
 * found->engine, found->container and found->containers. Otherwise found->no_container and
 * found->engine_failure say why not. nodes has an element for each node, which gets the URLs of the
 * ports that its container publishes. n_in_use is what engines_list returns. */
bool containers_find(const struct reach *r, const plan_texts *engines, size_t n_in_use,
		     struct survey *found, struct reach_node *nodes);

/* ---- engines.c ------------------------------------------------------------------------------- */

/* Where the user's container engines listen, as the programs docker and podman would find
 * them. Only a survey looks this far. A plan without cluster.docker.host has one default. */

/* Adds the addresses to ask, in that order. Adds none if nothing points to an engine. Returns how
 * many of them those programs would use; the rest are sockets that the current context hides. */
size_t engines_list(plan_texts *ret_addresses);

/* ---- pods.c ---------------------------------------------------------------------------------- */

/* Asks Kubernetes for the pod of each node of a survey. */

/* For both, nodes has an element for each node. */

/* Gives each node that has no pod_name the one that its pod probably has. */
void pods_guess_names(const struct survey *found, struct reach_node *nodes);

/* Sets found->namespace, found->pods and each pod_name, from the pods up to the first failure, and
 * found->no_api if there is one. Returns true if it has found any pod. */
bool pods_find(const struct reach *r, bool writes_plan, struct survey *found,
	       struct reach_node *nodes);

/* ---- unreached.c ----------------------------------------------------------------------------- */

/* Says why a survey cannot reach a node, and the one next step that fits the cause. */

/* Returns "node es2 cannot be reached from here (why)", without advice. The caller frees it. */
char *unreached_describe(const struct plan_host *node, const struct err *why);

/* Both set ERR_ENV and return it. found->hosts must still have the URLs that the nodes publish. */
int unreached_refuse(const struct contact *contact, const struct reach *r,
		     const struct survey *found, const struct plan_host *node,
		     const struct err *why, struct err *err);
int unreached_refuse_managed(const struct contact *contact, struct err *err);

#endif
