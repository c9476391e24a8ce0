/* signs: what the nodes say of where they run: in pods, in containers, or as services, and as which
 * service. guess.h draws the conclusion. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_SIGNS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_SIGNS_H

#include "collector/inspect/discover/reach.h"

/* Each of the first seven is true if it is true of any node. */
struct hosting_signs {
	bool pods;	       /* a Kubernetes operator says so */
	bool maybe_pods;       /* called like pods */
	bool containers;       /* pods too */
	bool maybe_containers; /* or services of a host with control groups v1 */
	bool services;
	bool packages; /* they were installed from a package */
	bool managed;  /* they have the attributes of Elastic Cloud */
	char *unit;    /* in which every node runs: "elasticsearch", "es@{node}"; NULL: not known */
	bool is_proven; /* that unit is called like the product, or runs nothing but the node */
	char *other;	/* a program that runs there, too; NULL: none is known */
};

/* nodes is that member of an answer to /_nodes/http,jvm. Asks the node at the URL `from` for their
 * control groups, and looks at the processes of those on this machine. *ret_signs must be {0}. */
void signs_read(const struct reach *r, const char *from, json_t *nodes,
		struct hosting_signs *ret_signs);
void signs_done(struct hosting_signs *signs);

/* Returns a name with {node} instead of the node's: "es@{node}" for es@n1, whose node is n1. The
 * caller frees it. */
char *signs_name_pattern(const char *name, const char *node);

#endif
