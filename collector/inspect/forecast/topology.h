/* topology: which groups form a cluster, and how many master-eligible nodes it has. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_TOPOLOGY_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_TOPOLOGY_H

#include "collector/inspect/forecast/group.h"

struct topology {
	groups all;
	/* Set by topology_count: */
	groups masters; /* those whose settings hold for the master-eligible nodes; never empty */
	int64_t n_masters;
	bool is_counted;   /* n_masters is the sum of the groups' own counts */
	const char *basis; /* how it is known: " (lines 3 and 9)"; NULL if it is only assumed */
	bool is_guessed;   /* There may be fewer than n_masters. */
	texts assumptions;
};
typedef VEC(struct topology) topologies;

/* Sorts the groups into clusters, in the order of the file. */
topologies topology_divide(const groups *all);

/* n_given is what the user says; 0: nothing. */
void topology_count(struct topology *topology, int64_t n_given);

/* Returns what tells the cluster from others in its file. */
const char *topology_name(const struct topology *topology);

/* Returns "a", "a and b" or "a, b and c", without repetitions. A long list ends with "and 4 more".
 */
const char *topology_join(const texts *items);
typedef VEC(int) line_numbers;
/* Returns " (line 3)" or " (lines 3 and 9)"; "" if no line is known. */
const char *topology_cite_lines(const line_numbers *lines);

#endif
