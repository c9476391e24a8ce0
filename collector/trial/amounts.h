/* amounts: asks how much data the cluster holds before the fault, and what it has recovered since
 * (table amount). recoveries.h works out the figures.
 *
 * A trial calls these functions in their order, and only while nothing is being timed. None of them
 * fails a trial: what the cluster does not tell is stored as not recorded, with the reason. */
#ifndef REJOIN_COLLECTOR_TRIAL_AMOUNTS_H
#define REJOIN_COLLECTOR_TRIAL_AMOUNTS_H

#include "collector/trial/state.h"

/* The privilege on all indices that a role needs to read the recoveries. */
const char *amounts_privilege(const char *product);

/* The time that this takes does not count towards limits.gate. */
void amounts_read_before(struct trial *trial);
/* Call this as soon as the victims are back. The cluster then moves copies back to them, which
 * erases the recoveries that had replaced these copies. */
void amounts_read_recoveries(struct trial *trial);
/* Reads the recoveries until no shard moves any more, for at most limits.gate. Call it once
 * trial->after is read. Returns true if it has waited. */
bool amounts_await_moves(struct trial *trial);
/* Call this within the trial's transaction. */
void amounts_record(struct trial *trial);

#endif
