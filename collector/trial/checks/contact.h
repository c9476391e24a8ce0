/* contact: notices when a rebuild drill reaches no node at all.
 *
 * Over hours, a VPN or a tunnel may well drop. A frozen cluster looks just the same, so each such
 * gap is reported, and fails nothing. During the rebuild it leaves the trial inconclusive, because
 * nobody watches the cluster while it lacks a node. Afterwards, contact gets limits.gate to return.
 *
 * Other drills have no gaps. In their few seconds, the fault is the likely cause of any silence. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_CONTACT_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_CONTACT_H

#include "collector/trial/state.h"

/* Call this regularly from the fault on. is_any_node_lost: a survivor has been silent for so long
 * that any other drill would fail. */
void contact_look(struct trial *trial, bool is_any_node_lost);
/* Leaves the trial inconclusive, because a gap has hidden something that it must see. */
void contact_give_up(struct trial *trial, const char *when);
/* Reports a gap that outlasts the trial, and keeps any gap from failing a requirement on writes. */
void contact_end(struct trial *trial);

/* ---- questions: they change nothing ---- */

/* True if this is a rebuild drill, and the last poll of every node has failed. */
bool contact_is_lost(const struct trial *trial);
/* True if the failed polls of this node may be the beginning, the middle or the end of a gap. */
bool contact_may_explain_silence(const struct trial *trial, int node);
/* The same for requests that failed between these two instants. */
bool contact_may_explain_failure(const struct trial *trial, int64_t first_us, int64_t last_us);

#endif
