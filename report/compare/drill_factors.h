/* drill_factors: finds in what the drills of a recording differ, so that reports can name their
 * rows after it, and join the drills that are alike. */
#ifndef REJOIN_REPORT_COMPARE_DRILL_FACTORS_H
#define REJOIN_REPORT_COMPARE_DRILL_FACTORS_H

#include "report/compare/conditions.h"

/* Gives pooled new arms, which also have these factors wherever the drills differ in them:
 * settings, "documents", and, unless do_plans_vary, the number of nodes, what the plan sets, and
 * "name". do_plans_vary: the arms already differ in something, such as size, fault or version.
 * Returns the new factors with commas between them; NULL: there are none. */
const char *drill_factors_add(struct model *pooled, const struct conditions *conditions,
			      bool do_plans_vary);
/* The same with only the settings. */
void drill_factors_add_settings(struct model *pooled, const struct conditions *conditions);

#endif
