/* clusters: tells which logs are of the same cluster. Many clusters have nodes of the same names,
 * such as node-1 to node-3. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_CLUSTERS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_CLUSTERS_H

#include "collector/inspect/logs/past.h"

struct clusters {
	struct past *v; /* in the order of their first files */
	size_t *files;	/* the first file of each that tells of masters */
	size_t n;	/* 1 at least */
};

/* Copies the events of all into one past for each cluster. Call copies_drop first. all keeps the
 * names, so it must outlive ret_clusters. n_files: all files have smaller numbers. */
void clusters_split(struct past *all, size_t n_files, struct clusters *ret_clusters);
void clusters_done(struct clusters *clusters);

#endif
