/* monitor: polls an existing cluster from the start of a run to its end, whenever no trial does. It
 * fails the drill for red health (red_monitor.h), and for a node that drops out and returns
 * (dropouts.h).
 *
 * No step has to ask for that. A step only says what it excuses, so a new one is safe by default.
 * The monitor records what it finds at once, but cuts nothing off: the run asks it before the next
 * change, and never before a restore or an undo.
 *
 * Every function accepts NULL, which is the monitor of a local cluster, of a watch and of heal. */
#ifndef REJOIN_COLLECTOR_CLUSTER_MONITOR_H
#define REJOIN_COLLECTOR_CLUSTER_MONITOR_H

#include "collector/cluster/session.h"

struct monitor;

/* Returns NULL if rejoin makes the nodes, because they serve nobody. */
struct monitor *monitor_new(const struct session *session);
/* Polls this cluster of the plan from now on. Until the next change to it, the monitor only
 * records. The variants of a study are all one cluster. */
void monitor_follow(struct monitor *monitor, int cluster);
/* Stops for good, once red health has its verdict. */
void monitor_end(struct monitor *monitor);
void monitor_free(struct monitor *monitor);

/* ---- the verdict ---- */

/* Returns why the monitor has failed the drill, which is in the recording; NULL: it has not. */
const char *monitor_failure(const struct monitor *monitor);
/* While health is red, waits until it is known whether the plan accepts that. Returns false if a
 * signal has ended such a wait. */
bool monitor_await_verdict(struct monitor *monitor);
/* ERR_ENV if no further change may begin, because the drill has failed, or because no node has told
 * which indices were red. It does not run the loop. */
int monitor_check(struct monitor *monitor, struct err *err);
/* True if monitor_check has returned that error, so that the user learns of it. */
bool monitor_has_refused(const struct monitor *monitor);

/* ---- what the run is doing ---- */

/* It is about to change the cluster. spare is the name of the node that it stops, or NULL. */
void monitor_note_change(struct monitor *monitor, const char *spare);
/* It runs the hook with this key, which may take nodes away until all of them are back. */
void monitor_begin_hook(struct monitor *monitor, const char *key);
void monitor_end_hook(struct monitor *monitor);
/* It pauses between two trials. In a long pause, the monitor polls slowly and only records. */
void monitor_begin_pause(struct monitor *monitor);
void monitor_end_pause(struct monitor *monitor);
/* A trial polls with session->observe. Until its fault, the monitor looks for dropouts in those
 * polls. If the trial has gone wrong, it answers for the nodes that it leaves missing, and for
 * health that it leaves red. */
void monitor_begin_trial(struct monitor *monitor);
void monitor_end_trial(struct monitor *monitor, bool has_fault, bool has_gone_wrong);

#endif
