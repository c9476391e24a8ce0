/* compare_strata: decides which factors are compared and which make strata, and names groups and
 * strata. */
#ifndef REJOIN_REPORT_COMPARE_COMPARE_STRATA_H
#define REJOIN_REPORT_COMPARE_COMPARE_STRATA_H

#include "report/compare/compare.h"

/* Compares the factors in by: comma-separated, "size" stands for master_eligible, and names that
 * the grouping does not have are ignored. NULL means size, or the first other factor that varies if
 * all groups have one size. model and grouping must outlive it. */
void compare_init(struct comparisons *comparisons, const struct model *model,
		  const struct grouping *grouping, const char *by);

/* Whether two groups have the same levels of the compared factors. */
bool compare_has_same_levels(const struct comparisons *comparisons, size_t a, size_t b);
/* Whether the groups differ only in their number of master-eligible nodes. */
bool compare_is_of_sizes(const struct comparisons *comparisons);

/* The compared levels of a group that vary: "3", "stop", "elasticsearch, 8.19.0". */
const char *compare_label(const struct comparisons *comparisons, size_t group);
const char *compare_label_for_programs(const struct comparisons *comparisons, size_t group);
/* The same in a sentence, which compare_noun completes: "3", "indices 50". */
const char *compare_name(const struct comparisons *comparisons, size_t group);
/* " master-eligible nodes" if the labels are numbers of them, " of the fault" if they are its
 * lengths, else "". */
const char *compare_noun(const struct comparisons *comparisons);
/* The levels of the stratum that vary: "stop, heap 1g"; "" if there is only one stratum. */
const char *compare_stratum(const struct comparisons *comparisons,
			    const struct comparison *comparison);
/* The same for the stratum of a group. */
const char *compare_stratum_of(const struct comparisons *comparisons, size_t place);
/* The names of the compared factors: "master_eligible", "file, product". */
const char *compare_factors(const struct comparisons *comparisons);

#endif
