/* capacity_inputs: asks a cluster for all that collector/capacity/ needs, and reads the responses.
 * The verb capacity, the checks and the target data all get their inputs here. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CAPACITY_INPUTS_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_CAPACITY_INPUTS_H

#include "collector/capacity/allocation.h"
#include "lib/clock.h"
#include "lib/net/http.h"
#include "lib/net/loop.h"

/* For the indices' settings, a node unpacks every mapping, which takes seconds per 1,000 indices.
 */
#define CAPACITY_INPUTS_LIMIT_US (60 * US_PER_S)

enum capacity_input {
	INPUT_STATE,
	INPUT_NODES,
	INPUT_METADATA,
	INPUT_SETTINGS,
	INPUT_DISKS,
	INPUT_SHARDS,
	INPUT_ROUTING,
	N_INPUTS
};

/* The node that is asked. */
struct capacity_source {
	const char *product, *version;
	struct loop *loop;
	struct http *http;
	const char *url;
	/* A caller with its own responses or time limits sets this instead of the last three. It
	 * returns a new reference, or NULL after setting err. */
	json_t *(*ask)(void *arg, enum capacity_input input, const char *path, struct err *err);
	void *arg;
};

enum capacity_scope {
	CAPACITY_NODES_ONLY, /* the nodes, their votes and their copies, but no rules or disks */
	CAPACITY_ESTIMATE,   /* everything, but the settings, disks and sizes may be missing */
	CAPACITY_DRILL,	     /* the same, but the settings are needed */
};

/* It must not be moved, because the allocation points to the storage. */
struct capacity_inputs {
	json_t *state, *nodes, *routing;
	json_t *metadata, *settings, *disks; /* These may be NULL; see enum capacity_scope. */
	struct storage storage;		     /* If it is not complete, each copy has 0 bytes. */
	struct allocation allocation;
	char *product, *version; /* of the source */
	VEC(char *) gaps;	 /* Each sentence says why an input is missing. */
};

/* ERR_ENV if a needed response is missing or if the cluster has no master, or ERR_INTERRUPTED. Call
 * capacity_inputs_done in any case. */
int capacity_inputs_ask(const struct capacity_source *source, enum capacity_scope scope,
			struct capacity_inputs *ret_inputs, struct err *err);
void capacity_inputs_done(struct capacity_inputs *inputs);

/* Returns the arguments for another allocation_init. */
struct allocation_responses capacity_inputs_responses(const struct capacity_inputs *inputs);
/* GETs any path from the source's URL, and returns a new reference. After an error, it does nothing
 * and returns NULL. */
json_t *capacity_inputs_ask_path(const struct capacity_source *source, const char *path,
				 struct err *err);

#endif
