/* solve: turns the events of log files into elections. Begin with solve_clusters.
 *
 * `rejoin logs` reads, solves and prints, as run_logs in logs.c shows. past.h has what these three
 * hand on to each other. No file calls back into one that calls it.
 *
 * Reading, from bytes to events:
 *   input.c       opens files, folders and archives
 *   scan.c        chooses the few lines of a file that are worth reading, with words.c
 *   entries.c     reads them; collector/nodelog knows the layouts and the changes of master
 *   signs.c       knows all other messages, with slice.c
 *   members.c     the part of that which lists nodes
 *   fatal.c       the part in which a server exits with an error
 *   scan_state.c  what these know of the file
 *
 * Solving, from events to elections. It is pure, and its memory grows with the events only:
 *   solve.c       the steps in their order; read it first
 *   copies.c      drops lines that several files have
 *   clusters.c    tells which files are of the same cluster
 *   outages.c     follows each node through its log, and finds when it had no master
 *   restarts.c    the part of that in which the node goes down and comes back
 *   node_state.c  what these two know of the node
 *   departures.c  finds which other nodes left the cluster
 *   absent.c      finds which nodes are not back when the logs end
 *   periods.c     tells when each node followed a master, sought one or was down
 *   voters.c      finds from that when too few voters were left for a master
 *   problems.c    finds full disks, expired certificates and the like
 *   elections.c   joins the outages of all nodes into elections
 *   stalls.c      finds how long the cluster did not work
 *   proof.c       tells what the outage of one node proves of the cluster
 *   missing.c     warns of what the logs lack
 *
 * Printing:
 *   print_text.c   for people
 *   print_data.c   JSON and CSV
 *   ending.c       the sentences about nodes that are not back
 *   record.c       a recording, for --db
 *   print_lines.c  events as log lines again, for --anonymize and --db */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_SOLVE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_SOLVE_H

#include "collector/inspect/logs/solve/clusters.h"

/* Copies the events of all into one past for each cluster, and solves each. all keeps the names, so
 * it must outlive ret_clusters. n_files: all files have smaller numbers. */
void solve_clusters(struct past *all, size_t n_files, struct clusters *ret_clusters);
/* Fills in the results of a past whose events are of one cluster, in any order. */
void solve_past(struct past *past);

#endif
