/* contact: notices when rejoin reaches no node at all, although the fault has spared some.
 *
 * A VPN or a tunnel may well drop. A frozen cluster looks just the same, so each such gap is
 * reported, and fails nothing by itself. The trial goes on, and contact gets limits.gate to return.
 * If the gap hides what the trial must measure, the trial is given up, and the fault is undone.
 *
 * A local cluster has no gaps, because no network lies between it and rejoin. anomaly.c still fails
 * a trial in which a survivor proves to have gone down. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_CONTACT_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_CONTACT_H

#include "collector/trial/state.h"

/* Follows what rejoin says of a gap that has not ended. */
#define CONTACT_MAY_BE_DOWN "the cluster may be down"

/* Call this regularly from the fault on. is_any_node_lost: a survivor has been silent for so long
 * that the trial would fail if other nodes responded. */
void contact_look(struct trial *trial, bool is_any_node_lost);
/* Leaves the trial inconclusive, because a gap has hidden something that it must see. */
void contact_give_up(struct trial *trial, const char *when);
/* Reports a gap that outlasts the trial, and gives the trial up if a gap may hide an outage. */
void contact_end(struct trial *trial);
/* Gives the trial up if a gap leaves open whether one of these times meets its limit. */
void contact_judge_times(struct trial *trial, const metric_values *times);

/* ---- questions: they change nothing ---- */

/* True if the last poll of every node has failed, and that may be a gap. */
bool contact_is_lost(const struct trial *trial);
/* True if that has lasted too long for nodes that are only slow. */
bool contact_is_in_gap(const struct trial *trial);
/* True if contact is lost, or a gap has only just ended, so that the polls may be outdated. */
bool contact_is_in_doubt(const struct trial *trial);
/* True if the failed polls of this node may be the beginning, the middle or the end of a gap. */
bool contact_may_explain_silence(const struct trial *trial, int node);
/* The same for requests that failed between these two instants. */
bool contact_may_explain_failure(const struct trial *trial, int64_t first_us, int64_t last_us);

#endif
