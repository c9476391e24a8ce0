/* return: when the victims were members again, and when the cluster was as redundant as before.
 * query.h says what counts as back, at track_rejoined; counts.c has its own rule for joins. For a
 * change of these rules, see derive.c. */
#ifndef REJOIN_SCHEMA_TRACK_RETURN_H
#define REJOIN_SCHEMA_TRACK_RETURN_H

#include "schema/track/state.h"

/* Remembers voters and health before the first fault. */
void return_remember_whole(struct track *t);

/* Since the fault, call one of these for each view, and for each change of health. at is the time
 * since the node's previous answer. */
void return_note_view(struct track *t, struct track_node *n, struct interval at);
void return_note_same_view(struct track *t, struct track_node *n, struct interval at);
void return_note_health(struct track *t, struct track_node *n, struct interval at);

/* The events of a return. If one was not seen, hi_us is TRACK_NEVER, and lo_us tells until when it
 * had surely not happened. */

/* After the start, the first node showed a master again. There must be survivors. */
struct interval return_master_shown(const struct track *t);
/* The first survivor listed all victims as back. */
struct interval return_first_listed(const struct track *t);
/* Every node did, and named the same master. */
struct interval return_all_rejoined(const struct track *t);
/* The same, and voters and health were as before the fault. */
struct interval return_redundant(const struct track *t);

#endif
