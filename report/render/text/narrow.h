/* narrow: makes a table with spans narrower, so that it stays one table in a terminal. Other copies
 * of the table are not affected. */
#ifndef REJOIN_REPORT_RENDER_TEXT_NARROW_H
#define REJOIN_REPORT_RENDER_TEXT_NARROW_H

#include "report/sections/section.h"

/* Leaves out an optional column, preferably one with the same value in every row. Returns false if
 * none is left. */
bool narrow_drop_column(struct section_table *table);

/* Gives each time a line below its row. All times must have the same columns, and come last.
 * A table without times stays as it is.
 *
 *	set-ups                  trials  median [s]  worst [s]
 *	3 master-eligible, stop       3
 *	  re-election                          0.55       0.65
 *	  failover                             0.99       1.01
 */
struct section_table narrow_stack_times(const struct section_table *table);

#endif
