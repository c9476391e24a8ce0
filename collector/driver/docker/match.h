/* docker_match: which container a node lives in, from what both say. Pure.
 *
 * A container does not count if anything contradicts it. Of the others, the best signs decide. Two
 * containers with signs of equal weight both remain, and are refused. */
#ifndef REJOIN_COLLECTOR_DRIVER_DOCKER_MATCH_H
#define REJOIN_COLLECTOR_DRIVER_DOCKER_MATCH_H

#include "collector/driver/docker/container.h"
#include "collector/plan/plan.h"
#include "lib/str.h"

/* What speaks for a container. The last two outweigh the others. */
enum docker_sign {
	/* The container, its host name or its compose service is called like the node, or the node
	 * was started with that name. */
	SIGN_NAME = 1,
	SIGN_PORT = 2,	  /* it publishes the port that the node's URL leads to */
	SIGN_ADDRESS = 4, /* it has the address that the running node publishes */
	/* It runs like the node, or went down after the drill had acted on a node that no longer
	 * answers. Says nothing by itself. */
	SIGN_STATE = 8,
};

/* A node, and where its engine is. */
struct docker_sought {
	const struct plan_host *host;
	const char *engine_url; /* "http://localhost" for a socket */
};

/* Returns the port of the node's URL if the URL leads to the engine's machine, else -1. */
int docker_match_port(const struct docker_sought *sought);

/* Returns the signs that speak for the container, whether anything contradicts it or not. */
unsigned docker_match_signs(const struct docker_sought *sought,
			    const struct docker_container *container);

/* True if the container cannot be the node's. Adds the reason to ret_why: "has node.name=n2". For a
 * container that the user has named, only what is certain counts. */
bool docker_match_contradicts(const struct docker_sought *sought,
			      const struct docker_container *container, bool is_named_by_user,
			      struct str *ret_why);

/* Finds the node's container among n. Returns NULL if there is none. If another is as likely,
 * ret_rival points to it, else it is NULL. */
const struct docker_container *docker_match(const struct docker_sought *sought,
					    const struct docker_container *containers, size_t n,
					    const struct docker_container **ret_rival);

/* Adds how the container is known to be the running node's: "container es1 has the node's address".
 * Adds nothing if that is only likely. containers are all that the engine has. */
void docker_match_prove(const struct docker_sought *sought, const struct docker_container *found,
			const struct docker_container *containers, size_t n, struct str *ret_proof);

#endif
