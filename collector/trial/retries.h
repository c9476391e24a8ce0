/* retries: decides for how long a trial repeats an undo that has failed, and tells the user.
 *
 * The attempts go on for limits.rejoin, and then for limits.gate while the cluster settles. As long
 * as none has got through to a node, they get limits.rejoin once more, because nothing else can
 * bring that node back. */
#ifndef REJOIN_COLLECTOR_TRIAL_RETRIES_H
#define REJOIN_COLLECTOR_TRIAL_RETRIES_H

#include "collector/trial/state.h"

/* Keeps the driver's retries_end_us up to date. Call it after every event. */
void retries_tick(struct trial *trial);

const struct trial_step *retries_first_failed_undo(const struct trial *trial); /* NULL: none */
/* Returns until when the trial must go on for a node that no undo has reached; 0: there is none. */
int64_t retries_needed_until_us(const struct trial *trial);
/* True if the retries have ended and none has worked, so that no node is on its way back. */
bool retries_were_in_vain(const struct trial *trial);

#endif
