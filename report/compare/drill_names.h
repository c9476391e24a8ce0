/* drill_names: tells which variant each drill belongs to, from its study.name. A trailing number
 * can be a counter, as in "before-2", or the variant itself, as in "heap-512".
 *
 * Each list has one name for each of the model's drills. */
#ifndef REJOIN_REPORT_COMPARE_DRILL_NAMES_H
#define REJOIN_REPORT_COMPARE_DRILL_NAMES_H

#include "report/compare/conditions.h"

/* "before" of "before-2" and of "before 2026-01-31T03:00Z". */
factor_names drill_names_stems(const struct model *model);
/* The same, but the names with one stem keep their numbers if two or more recur and make up three
 * quarters of its drills, or if each has its own heap size. A date is never kept. conditions are
 * those of the model's drills. */
factor_names drill_names_variants(const struct model *model, const struct conditions *conditions);

/* Whether drills a and b ran on different clusters. Both their UUIDs and their variants must
 * differ, because a nightly job may create its cluster anew, and one cluster is drilled under many
 * names. All local clusters count as one. variants are those of drill_names_variants. */
bool drill_names_are_of_two_clusters(const struct model *model, const factor_names *variants,
				     size_t a, size_t b);

#endif
