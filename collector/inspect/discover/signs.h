/* signs: what the nodes say of where they run. That is seldom enough to know, so a survey goes on
 * to ask the container engines, Kubernetes and the hosts. The signs decide only if none of them
 * tells.
 */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SIGNS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SIGNS_H

#include "collector/inspect/discover/reach.h"

/* Each flag is true if it is true of any node. */
struct hosting_signs {
	bool pods; /* by an attribute of their operator, or by their name in Kubernetes' DNS */
	bool maybe_pods; /* called like pods */
	bool containers; /* pods too */
	bool root_group; /* in most containers, but also in services with control groups v1 */
	bool services;	 /* they report a service, or were installed from a package */
	bool unpackaged; /* their build type is neither deb nor rpm */
	bool managed;	 /* they have the attributes of Elastic Cloud */
	char *unit;    /* in which every node runs: "elasticsearch", "es@{node}"; NULL: not known */
	char *package; /* "wazuh-indexer", if they are installed in its folder; NULL: not known */
	char *log_folder; /* of every node: "/var/log/es", "/srv/{node}/logs"; NULL: not known */
};

/* nodes is that member of an answer to /_nodes/http,jvm. Asks the node at the URL `from` for the
 * rest. *ret_signs must be {0}. */
void signs_read(const struct reach *r, const char *from, json_t *nodes,
		struct hosting_signs *ret_signs);
void signs_done(struct hosting_signs *signs);

/* A package installs the server below /usr/share/NAME. Returns that name, or NULL. The caller frees
 * it. */
char *signs_ask_package(const struct reach *r);

/* Returns the value for log_folder. The caller frees it. */
char *signs_ask_log_folder(const struct reach *r);

/* False if all nodes come from packages, and none shows a sign of a container or pod. */
bool signs_allow_pods(const struct hosting_signs *signs);
enum hosting signs_likely_hosting(const struct hosting_signs *signs, const char *product);

/* Is the service called like a product, so that it exists to run a node? service may be NULL. */
bool signs_is_product_service(const char *service);

/* names has a name for each node, such as that of its service. Returns the one text that stands for
 * all of them, "elasticsearch" or "es@{node}", or NULL. The caller frees it. */
char *signs_common_name(const plan_settings *names);

#endif
