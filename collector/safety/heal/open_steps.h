/* open_steps: reads from the recording what a session has left to undo in one cluster. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_OPEN_STEPS_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_OPEN_STEPS_H

#include "collector/safety/heal/healer.h"

/* Fills h->steps for h->cluster, whose row is cluster_id. The plan's hosts get their recorded names
 * and roles, and the time at which the drill acted on them. ERR_ENV for a step that this version
 * or the plan does not know. Call open_steps_done after a failure too. */
int open_steps_read(struct healer *h, int64_t cluster_id, struct err *err);
void open_steps_done(struct healer *h);

#endif
