/* silence: when a victim stopped answering polls, and when it answered again. It tells this from
 * the victim's own answers; what the other nodes say of it is in return.h. */
#ifndef REJOIN_SCHEMA_TRACK_SILENCE_H
#define REJOIN_SCHEMA_TRACK_SILENCE_H

#include "schema/track/state.h"

/* Call this for every poll of a victim since the fault, before the node is updated. */
void silence_note_poll(const struct track *t, struct track_node *victim,
		       const struct state_poll *poll);

/* Returns when the return of the victims begins: with rejoin's start, or with their end if they
 * came back by themselves. hi_us TRACK_NEVER: it has not begun. */
struct interval silence_return_begins(const struct track *t);

/* Return when the last victim stopped answering, and when the last one answered again. hi_us
 * TRACK_NEVER: one of them did not. */
struct interval silence_all_refused(const struct track *t);
struct interval silence_all_booted(const struct track *t);

/* Tells whether a victim ended or stopped answering. */
bool silence_any_was_away(const struct track *t);
/* Tells whether a victim that came back by itself did so before its old process was known to have
 * ended. Then nobody knows from when its return counts. */
bool silence_any_was_back_early(const struct track *t);

#endif
