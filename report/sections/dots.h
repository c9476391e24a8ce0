/* dots: gives a table of set-ups its chart, with a dot for each trial. */
#ifndef REJOIN_REPORT_SECTIONS_DOTS_H
#define REJOIN_REPORT_SECTIONS_DOTS_H

#include "report/sections/sections.h"

/* What charts and headings call a metric: "Failover time". */
const char *dots_title(enum metric metric);

/* Each row of the table must begin with a set-up of the report's recording (section_group). main is
 * the column whose numbers matter most. */
void dots_add(struct section_table *table, const struct report *report, enum metric metric,
	      size_t main);

#endif
