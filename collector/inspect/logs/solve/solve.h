/* solve: reconstructs elections from the events in log files. Begin with solve_clusters.
 *
 * `rejoin logs` has three stages, which run_logs in logs.c calls in order. They pass their data on
 * in the structs of past.h. No file calls back into its caller.
 *
 * Reading turns bytes into events:
 *   input.c       opens files, directories and archives, with source.c
 *   scan.c        selects the few lines that are worth parsing, with words.c
 *   entries.c     parses them; collector/nodelog knows the formats and the master changes
 *   signs.c       recognizes all other messages, with slice.c
 *   members.c     handles the messages that list nodes
 *   fatal.c       handles the messages of a server that exits with an error
 *   scan_state.c  holds the state of the file that is being read
 *
 * Solving turns events into elections. It does no I/O, and its memory depends only on the events:
 *   solve.c       runs the steps in order; read it first
 *   copies.c      drops lines that appear in several files
 *   clusters.c    determines which files belong to the same cluster
 *   outages.c     finds the periods in which each node had no master
 *   restarts.c    handles the periods in which a node restarts
 *   node_state.c  holds the state of a node for the previous two files
 *   departures.c  finds which other nodes left the cluster
 *   absent.c      finds the nodes that have not returned by the end of the logs
 *   periods.c     determines when each node had a master, was looking for one, or was down
 *   voters.c      derives when too few voters were left for a quorum
 *   problems.c    finds full disks, expired certificates and similar causes
 *   elections.c   combines the outages of all nodes into elections
 *   stalls.c      computes the cluster's downtime
 *   proof.c       decides what one node's outage proves about the whole cluster
 *   winners.c     withdraws that proof if the node has missed a master
 *   missing.c     warns about gaps in the logs
 *
 * Printing shows the results:
 *   print_text.c   prints text for people
 *   print_data.c   prints JSON and CSV
 *   ending.c       writes the sentences about nodes that have not returned
 *   record.c       writes a recording, for --db
 *   print_lines.c  turns events back into log lines, for --anonymize and --db */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_SOLVE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_SOLVE_H

#include "collector/inspect/logs/past.h"
#include "collector/inspect/logs/solve/clusters.h"
#include "collector/inspect/logs/solve/node_state.h"

/* Copies the events of all into one past for each cluster, and solves each. all keeps the names, so
 * it must outlive ret_clusters. n_files: all files have smaller numbers. */
void solve_clusters(struct past *all, size_t n_files, struct clusters *ret_clusters);
/* Fills in the results of a past whose events are of one cluster, in any order. */
void solve_past(struct past *past);

/* ---- outages.c ------------------------------------------------------------------------------- */

/* Follows each node through its log, and finds when it had no master.
 *
 * The node's own clock times an outage: from the state without a master that it applies to the next
 * one with a master. No node is compared with another here; elections.h does that. */

/* Adds outages, lost contacts, slow joins, deposed winners, troubles and reigns to past. Its events
 * must be sorted by node and time. */
void outages_find(struct past *past);

/* ---- restarts.c ------------------------------------------------------------------------------ */

/* A node goes down and comes back.
 *
 * A node that is down does not wait for a master, so its outage has an open end. But if it was the
 * master itself, the cluster has none until the next one is elected. A new process that seeks a
 * master is only joining, unless its own log shows that there was none. voters.h tells whether
 * the cluster had a master while the node was down. */

/* The node is being stopped, or a new process begins. */
void restarts_on_stop(struct node_state *state, const struct past_event *event);
void restarts_on_start(struct node_state *state, const struct past_event *event);
/* The process was killed or has crashed, at this event or some time after it. */
void restarts_on_death(struct node_state *state, const struct past_event *event,
		       enum past_trouble_kind death);
/* The node says that it was never in a cluster. So it has started, even if its log lacks when. */
void restarts_on_new_node(struct node_state *state, const struct past_event *event);
/* The log ends. Notes it if the node has died and was not started again. */
void restarts_on_end_of_log(struct node_state *state);
/* The new process was only waiting to be let in. found: the master that did so, or NULL. It is
 * NODE_STARTED afterwards. */
void restarts_end_joining(struct node_state *state, const struct past_event *found);
/* The node has found a master after it was down. Adds its outage, if it had one. Returns true
 * if that outage ends with this master; false if there is none, or if its end stays open. */
bool restarts_on_master_found(struct node_state *state, const struct past_event *found);

/* ---- departures.c ---------------------------------------------------------------------------- */

/* Finds in the master's log which other nodes left the cluster, and whether they had
 * restarted when they came back. */

/* Fills in past->left. The events must be sorted by node and time. */
void departures_find(struct past *past);
/* A master that was replaced leaves, too. Drops it, because its election tells that. */
void departures_drop_old_masters(struct past *past);

/* ---- absent.c -------------------------------------------------------------------------------- */

/* Finds the nodes that are not back when the logs end.
 *
 * A node is absent if something shows that it went down or left, and nothing later shows it in the
 * cluster. Its own log and those of the others both count. A log that merely ends shows nothing. */

/* Fills in past->absent, past->eligible and the numbers of past->quorum, as of past->until_us. The
 * events must be sorted by node and time, and past->left must still have the old masters. */
void absent_find(struct past *past);
/* Returns NULL if the node is not absent. */
const struct past_absence *absent_node(const struct past *past, const char *node);
/* Returns true if a log shows that the node is master-eligible. */
bool absent_is_eligible(const struct past *past, const char *node);

/* Drops the console's reports of an exit if the node was being stopped, or went on without a start.
 * Call it first; the events must be sorted by node and time. */
void absent_drop_false_exits(struct past *past);

/* ---- voters.c -------------------------------------------------------------------------------- */

/* The one rule for when the cluster had no master. Each voter is down, seeking, following
 * or unknown, and there is no master while half or more are down or seeking.
 *
 * No log says all the time who the voters are. So the rule is applied to each set of nodes that is
 * known to hold half of the votes or more; see enum basis in voters.c. */

/* Adds the outages that the rule proves, and sets past->quorum.state. Call it after absent_find. */
void voters_find(struct past *past);

/* ---- elections.c ----------------------------------------------------------------------------- */

/* Joins the outages of all nodes into elections.
 *
 * Terms tell what belongs together. Times of different nodes only make a length if the error of
 * their clocks is allowed for. */

/* Fills in past->elections, and warns of those that had not ended. The outages must be sorted by
 * time. */
void elections_find(struct past *past);

/* ---- stalls.c -------------------------------------------------------------------------------- */

/* Finds how long the cluster did not work, which is when it accepted no change.
 *
 * That can be much longer than it had no master. Before an election, the nodes wait for checks that
 * time out. After it, each publication of the new master waits for the silent node, until that is
 * removed. No log has the fault itself, or says when a change would have been accepted, so each
 * result is a lower bound. Each is timed by one node's clock. */

/* Sets the stall of each election, and adds to past->stalls those without an election. */
void stalls_find(struct past *past);

/* ---- proof.c --------------------------------------------------------------------------------- */

/* Tells what the outage of a node proves of the cluster.
 *
 * A node that starts, is cut off or is dropped has no master, while the others may have one. Its
 * log reads the same as if there were none. Only two things in it tell these cases apart:
 *
 *   - The node wins an election. A node that has missed a committed state cannot, unless a deposed
 *     winner has just sent it that state. winners.h withdraws the proof in that case.
 *   - The next state that it applies follows its last. A master would have made more, if only to
 *     remove this node.
 *
 * voters.h looks at the logs of all nodes together, and at the time in which they were down. */

/* Returns true if the cluster had no master for as long as this node, which has now found one. */
bool proof_covers_outage(const struct past_outage *outage, const struct past_event *found);
/* Returns for how long the cluster had no master, at least, as far as this node's log proves. */
int64_t proof_least_us(const struct past_outage *outage);

/* ---- winners.c ------------------------------------------------------------------------------- */

/* Finds the nodes that won an election although they had missed a master.
 *
 * A winner sends its state to the others before it is in office. If it is then deposed, any of them
 * can win with that state, however long it was away. Its time without a master is no outage of the
 * cluster. */

/* Withdraws the proof from the outages of such nodes. If another log shows the missed master, only
 * the end of the outage counts toward an election, and the whole moves to past->missed_master. Call
 * it after outages_find. */
void winners_check(struct past *past);
/* Lists those of past->missed_master among the exact outages again, for the nodes' own rows. They
 * belong to no election, so call it last. */
void winners_restore_outages(struct past *past);

/* ---- missing.c ------------------------------------------------------------------------------- */

/* Warns of elections that cannot be in the logs, because terms, days or levels are
 * missing. */

/* Notes that a node's term rose, and that its log has no election for it. */
void missing_add_jump(struct past *past, struct past_jump jump);
/* Adds the warnings. Call it once the outages of all nodes are known. */
void missing_warn(struct past *past);

#endif
