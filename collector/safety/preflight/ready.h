/* ready: decides whether a drill may begin on an existing cluster. run calls it before it changes
 * anything, and check --connect prints its results. Nothing in this folder changes a cluster or
 * needs a store.
 *
 * Begin with ready.c, which runs the checks in order. It uses these files, and none of them calls
 * back into it:
 *
 *   fitness.c        checks the cluster's master, health, members and voting configuration
 *   settings_check.c checks the names of factors.settings
 *   spares_check.c   chooses the spares of cluster.resize, and checks the smaller sizes
 *   data_check.c     checks the node of the target data; see data_choice.h
 *   impact.c         determines how the drill would affect the cluster's users
 *   own_disk.c       checks that each node's disk can be frozen safely
 *   control.c        checks that the driver can stop and start the right process for each node
 *   restart_check.c  checks that a stopped node would come back; see restart/restart_check.h
 *   state_size.c     counts the indices, fields and shard copies
 *   forecast_text.c  describes the downtime that a master failure would cause
 *   blast_radius.c   determines which nodes the faults can hit, and how many at once
 *   ready_lines.c    collects the result lines of all checks
 *
 * capacity_inputs.c asks the cluster for the inputs of the capacity estimate, also for that verb.
 *
 * Afterwards, run prints these lines and asks the user for confirmation with confirm.c. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_READY_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_READY_H

#include "collector/cluster/session.h"
#include "collector/safety/preflight/ready_lines.h"

/* Checks every cluster of the plan that exists already. Each finding is a line, good or bad. While
 * the only obstacles are READY_NOT_YET, asks again for patience_us. For shards that are starting,
 * it waits for limits.gate.
 *
 * session needs plan, loop, http and driver, with no cluster open. The nodes must have been asked
 * for their names (identify_clusters). It ignores the mark of session->study_uuid. */
void ready_check(const struct session *session, int64_t patience_us, ready_lines *lines);
/* Returns ERR_ENV with the first obstacle, if there is one. */
int ready_refuse(const ready_lines *lines, struct err *err);

#endif
