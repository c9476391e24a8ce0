/* loss: one round of a trial, from the choice of its victims to whether the others survived it.
 * Each is a row of table loss. */
#ifndef REJOIN_COLLECTOR_TRIAL_LOSS_H
#define REJOIN_COLLECTOR_TRIAL_LOSS_H

#include "collector/trial/state.h"

/* Chooses the victims of the next round, adds their steps, and stores these durably. Returns false,
 * and leaves no intent, if no node matches the target or the store cannot be written (ERR_ENV in
 * trial->err). */
bool loss_prepare(struct trial *trial);
void loss_cancel(struct trial *trial); /* the fault was not done after all */
void loss_end(struct trial *trial);    /* after the round was watched */
/* Call this regularly after the fault. It sets have_votes_moved. */
void loss_note_votes(struct trial *trial);
void loss_free_all(struct trial *trial);

#endif
