/* spare_watch: looks after the spares that a study of sizes keeps down during a trial. If something
 * else starts one, the trial does not count. As soon as the trial goes wrong or is interrupted,
 * they are started, so that they do not wait for its own node. */
#ifndef REJOIN_COLLECTOR_TRIAL_SPARE_WATCH_H
#define REJOIN_COLLECTOR_TRIAL_SPARE_WATCH_H

#include "collector/trial/state.h"

void spare_watch_begin(struct trial *trial); /* after observe_begin */
void spare_watch_end(struct trial *trial);

#endif
