/* docker_container: what an engine says of one container. Pure. */
#ifndef REJOIN_COLLECTOR_DRIVER_DOCKER_CONTAINER_H
#define REJOIN_COLLECTOR_DRIVER_DOCKER_CONTAINER_H

#include "collector/plan/plan.h"
#include "lib/vec.h"
#include <jansson.h>
#include <stdint.h>

/* A port of the engine's machine that leads into the container. */
struct docker_port {
	int number;
	char *address; /* the only address that it is open at; "" or "0.0.0.0": all of them */
};

struct docker_mount {
	char *folder;
	bool is_tmpfs;
};

/* What replaces a container that ends, such as a swarm. rejoin must not start the old one. */
struct docker_supervisor {
	const char *name;
	const char *way; /* how to drill its nodes, as the end of a sentence */
};

struct docker_container {
	char *id, *name;
	char *hostname;	      /* NULL if it uses the machine's */
	char *service;	      /* of the compose file; NULL: none */
	char *project;	      /* the compose project; NULL: none */
	char *node_name;      /* that its environment or command sets; NULL: none */
	char *cluster_name;   /* the same */
	char *network_of;     /* id of the container whose network it uses; NULL: its own */
	plan_texts addresses; /* empty while it is stopped, or uses the machine's */
	VEC(struct docker_port) ports; /* published, even while it is stopped */
	VEC(struct docker_mount) mounts;
	const struct docker_supervisor *supervisor; /* NULL: none */
	bool running;				    /* also while paused or stopping */
	bool is_stopping;			    /* Only Podman tells. */
	bool paused;
	bool tty;	  /* its log has no frames; see docker_unframe */
	bool auto_remove; /* the engine removes it when it ends */
	bool is_enrolled; /* it has RISK_ENROLLMENT_VARIABLE */
	enum {
		DOCKER_NO_HEALTH_CHECK,
		DOCKER_STARTING,
		DOCKER_RETRYING, /* Its check has failed since the start, but has retries left. */
		DOCKER_HEALTHY,
		DOCKER_UNHEALTHY
	} health;
	int64_t health_check_us; /* the longest time between two results of that check */
	int64_t stop_timeout_us; /* its own, as from stop_grace_period; 0: it has none */
	/* Why it cannot be taken off its networks and back: "uses the network of its machine".
	 * NULL: it can. */
	const char *cannot_vanish;
	int64_t started_utc_us, ended_utc_us; /* by the engine's clock; 0: never */
	int64_t asked_us;		      /* all this is from this time or a little later */
	/* Set by the search: nothing but its address shows whose it is, and it loses that when it
	 * stops. */
	bool loses_signs;
	/* Set by the search in heal: a drill took it off these networks, and may not have connected
	 * it again. JSON of docker_networks_read; NULL: none. */
	char *left_networks;
};

/* Reads the answer to GET /containers/ID/json. The id is empty if it is no such answer. */
void docker_container_read(const json_t *json, struct docker_container *ret_container);
/* Gives a container the addresses and ports of the one whose network it uses. */
void docker_container_share_network(struct docker_container *container,
				    const struct docker_container *owner);
void docker_container_done(struct docker_container *container);
/* True if the folder is in a tmpfs, which a stop empties. All else outlives it, even without a
 * volume, since rejoin never removes a container. */
bool docker_container_loses_folder(const struct docker_container *container, const char *folder);
/* Returns the networks that the container is connected to, from the same answer. It is a list of
 * {"Name": ..., "EndpointConfig": ...}, with what connects it again in the same way. */
json_t *docker_networks_read(const json_t *json);

/* While a container lacks its networks, a volume of this name lists them in this label. */
#define DOCKER_NOTE_PREFIX "rejoin-vanish-" /* the container's id follows */
#define DOCKER_NOTE_LABEL "rejoin.networks"

#endif
