/* owners: asks the host of each node which service or container owns the node's process. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_OWNERS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_OWNERS_H

#include "collector/inspect/discover/login.h"

struct owners {
	enum hosting hosting; /* HOSTING_NONE: no host has told */
	/* The service or container of each node for which the host has named a usable one. */
	plan_settings names;
	char *engine;	     /* the command that manages the containers: "sudo -n podman" */
	struct err unknown;  /* why a host did not tell */
	struct err obstacle; /* why stopping an owner would be wrong */
	bool has_session;    /* A node runs outside the control group of its service. */
};

/* Gives up at the first host that does not tell, because each failed login takes time, and several
 * may get the user locked out. *ret_owners must be {0}. */
void owners_ask(const struct survey *found, const struct login *login, struct owners *ret_owners);
void owners_done(struct owners *owners);

/* Returns the name that a package gives its service. */
const char *owners_usual_service(const struct survey *found);

/* Does a container on this machine have a JVM with the pid of each node? Any user can see that,
 * also without access to the engine. */
bool owners_are_containers_here(const struct survey *found);

#endif
