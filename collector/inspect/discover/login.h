/* login: by which name does ssh log in to the machine of a node? The user's configuration and known
 * hosts tell that. This connects to no machine, since failed logins may get the user locked out. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_LOGIN_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_LOGIN_H

#include "collector/plan/plan.h"

enum login_by {
	LOGIN_BY_NODE,	  /* its name, which may be an alias in ~/.ssh/config */
	LOGIN_BY_HOST,	  /* {host}: that of its URL, or what cluster.addresses has for it */
	LOGIN_BY_ADDRESS, /* its IP address, although its URL has a name */
};

/* Chooses one way for all n nodes. addresses is cluster.addresses. */
enum login_by login_choose(const struct plan_host *nodes, size_t n, const plan_settings *addresses);

/* Would "ssh NAME", with the name of the node, connect to the node's machine? */
bool login_has_node_name(const struct plan_host *node);

#endif
