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

#include "collector/inspect/logs/solve/clusters.h"

/* Copies the events of all into one past for each cluster, and solves each. all keeps the names, so
 * it must outlive ret_clusters. n_files: all files have smaller numbers. */
void solve_clusters(struct past *all, size_t n_files, struct clusters *ret_clusters);
/* Fills in the results of a past whose events are of one cluster, in any order. */
void solve_past(struct past *past);

#endif
