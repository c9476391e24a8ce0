/* medians: states the medians of the compared rows side by side, and names no winner. The rows are
 * in the order in which they first ran, so the order of the files does not matter. */
#ifndef REJOIN_REPORT_FINDINGS_MEDIANS_H
#define REJOIN_REPORT_FINDINGS_MEDIANS_H

#include "report/compare/compare.h"

/* "Median failover: 94.1 s before, 12.3 s after (one drill each)." NULL: no two rows have it.
 * If only is not NULL, the sentence names just the rows of that pair. */
const char *medians_of_time(const struct comparisons *of, enum metric metric,
			    const struct compare_pair *only);
/* "Median data copied per trial: none before, 64.0 MB after." NULL: all rows copied about the
 * same. */
const char *medians_of_copying(const struct comparisons *of);
/* "The lost node held 5.0 GB with "small", 50 GB with "large"." NULL: no two rows have a size. */
const char *medians_of_node_size(const struct comparisons *of);

#endif
