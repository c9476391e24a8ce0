/* provisional: stores a failure as soon as it is seen, so that it survives kill -9.
 *
 * A trial goes on for minutes after a failure, and is only recorded when it ends. If rejoin is
 * killed before that, the trial counts as aborted. So the first failure is kept as an incident that
 * fails the drill by itself, until the trial's own rows replace it. */
#ifndef REJOIN_COLLECTOR_TRIAL_PROVISIONAL_H
#define REJOIN_COLLECTOR_TRIAL_PROVISIONAL_H

#include "collector/trial/state.h"

/* Between these two, a timer calls provisional_update. The first may be called for each round. */
void provisional_begin(struct trial *trial);
void provisional_end(struct trial *trial);
/* Stores the incident, or removes it if something else has explained the failure since. */
void provisional_update(struct trial *trial);
/* Call this in the transaction that records the trial, before it adds any incident. */
void provisional_remove(struct trial *trial);

#endif
