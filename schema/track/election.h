/* election: how the survivors lost the old master and agreed on a new one, in the current round. */
#ifndef REJOIN_SCHEMA_TRACK_ELECTION_H
#define REJOIN_SCHEMA_TRACK_ELECTION_H

#include "schema/track/state.h"

/* Forgets the previous round, and takes the master that the survivors name as the old one. */
void election_begin_round(struct track *t);
/* Call this when a node's view has changed since the fault. */
void election_note_view(struct track *t, struct track_node *n, struct interval at);

/* Returns the agreement that holds now; NULL: none. */
const struct agreement *election_current_agreement(const struct track *t);
/* Returns the last agreement before the start; NULL: none. */
const struct agreement *election_final_agreement(const struct track *t);

/* Tells whether the trial has a re-election to measure. */
bool election_is_measured(const struct track *t);

/* The events of an election, in their order. If one was not seen, hi_us is TRACK_NEVER, and lo_us
 * tells until when it had surely not happened. */

/* The first survivor no longer showed the old master. Unlike the others, this also counts after
 * the start. */
struct interval election_detected(const struct track *t);
/* The first survivor showed a new master, even one that no other node saw. */
struct interval election_any_master_shown(const struct track *t);
/* The first survivor showed the master that all then agreed on. */
struct interval election_winner_shown(const struct track *t);
/* All survivors first showed the same new master. */
struct interval election_agreed(const struct track *t);
/* All survivors showed the master that was in office at the start. */
struct interval election_lasting_agreed(const struct track *t);

#endif
