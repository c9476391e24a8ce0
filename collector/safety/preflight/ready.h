/* ready: may a drill begin on clusters that others run? run asks this before it changes anything,
 * and check --connect shows the answers. Nothing in this folder changes a cluster or needs a store.
 *
 * ready.c has the order of the checks. Read it first. It uses these files, and none calls it:
 *
 *   fitness.c        is the cluster fit now? Its master, health, members and votes
 *   impact.c         what would its users notice of the drill?
 *   own_disk.c       may the disk of each node hang?
 *   control.c        can the driver stop and start each node, and is it the right process?
 *   restart_check.c       would a stopped node come back? A table of checks, repeated before each
 *                    trial. They are in certificates.c, hosting.c, membership.c, seeds.c and
 *                    shards.c, and ask the cluster through checker.c
 *   state_size.c     how many indices, fields and shard copies does it have?
 *   forecast_text.c  what would a failure of the master cost?
 *   blast_radius.c         which nodes the plan's faults can hit, and how many at once
 *   ready_lines.c    the lines in which all checks say what they have found
 *
 * Afterwards, run shows the lines and asks the user with confirm.c. */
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
