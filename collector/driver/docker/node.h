/* docker_node: the actions that are one request to the engine, and the watch for a container's end.
 */
#ifndef REJOIN_COLLECTOR_DRIVER_DOCKER_NODE_H
#define REJOIN_COLLECTOR_DRIVER_DOCKER_NODE_H

#include "collector/driver/docker/docker.h"

/* How long a stop may take before the engine kills the container, in whole seconds. */
int64_t docker_stop_limit_us(const struct plan *plan);
/* Reports the container's end from now on. The container ran at seen_running_us. */
void docker_node_watch(struct docker_node *node, int64_t seen_running_us);
void docker_node_ignore(struct docker_node *node); /* its end is not reported any more */
/* True if the action is one request. */
bool docker_node_can_request(enum action action);
/* Sends the one request that an action consists of. */
void docker_node_request(struct docker_node *node, enum action action);
/* The container was killed, as the engine's answer says. */
void docker_node_killed(struct docker_node *node, const struct http_answer *answer);
/* Returns what the engine says of the container now; NULL after a failure. Runs the loop.
 * ret_status may be NULL. */
json_t *docker_node_inspect(const struct docker_node *node, long *ret_status, struct err *err);
void docker_node_done(struct docker_node *node);

#endif
