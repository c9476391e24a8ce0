/* amounts: asks how much data the cluster holds before the fault, and what it has recovered since
 * (table amount). recoveries.h works out the figures.
 *
 * A trial calls these functions in their order, and only while nothing is being timed. What the
 * cluster does not tell is stored as not recorded, with the reason. */
#ifndef REJOIN_COLLECTOR_TRIAL_AMOUNTS_H
#define REJOIN_COLLECTOR_TRIAL_AMOUNTS_H

#include "collector/trial/state.h"

/* A busy master may take seconds to decide on the next move. */
#define AMOUNTS_QUIET_US (5 * US_PER_S)
#define AMOUNTS_STILL_MOVING                                                                       \
	"shards are still moving after the last trial; continue with --resume, and raise "         \
	"limits.gate to wait longer"

/* The privilege on all indices that a role needs to read the recoveries. */
const char *amounts_privilege(const char *product);

/* The time that this takes does not count towards limits.gate. */
void amounts_read_before(struct trial *trial);
/* If the last trial has ended while its shards were still moving, this waits for them as
 * amounts_await_moves does, or refuses the fault. Returns true if so; the baseline is then stale.
 */
bool amounts_await_earlier_moves(struct trial *trial);
/* Call this when a rebuild has finished, before the restart. The long wait for the moves is then
 * left to way_back.c. */
void amounts_read_rebuild(struct trial *trial);
/* Call this as soon as the victims are back. The cluster then moves copies back to them, which
 * erases the recoveries that had replaced these copies. */
void amounts_read_recoveries(struct trial *trial);
/* For a wait for missing copies that began at begun_us, and whose limit has expired. Reads the
 * recoveries, and returns true if they have received more bytes and the wait may go on. */
bool amounts_read_progress(struct trial *trial, int64_t begun_us);
/* Reads the recoveries until no shard moves any more, for limits.gate. Unless the plan sets that
 * limit, the moves that followed the victims' return get up to an hour while their bytes grow. Call
 * it once trial->after is read. Returns true if it has waited. */
bool amounts_await_moves(struct trial *trial);
/* Call this within the trial's transaction. */
void amounts_record(struct trial *trial);

#endif
