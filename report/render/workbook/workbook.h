/* workbook: writes a recording as a spreadsheet. The same recording always gives the same bytes. */
#ifndef REJOIN_REPORT_RENDER_WORKBOOK_WORKBOOK_H
#define REJOIN_REPORT_RENDER_WORKBOOK_WORKBOOK_H

#include "lib/err.h"
#include "report/aggregate/selection.h"
#include "report/out/output.h"

/* Writes a whole file, or leaves what is at path as it was (output_write). trial: the id of the one
 * whose timeline is shown; 0: a median one. */
int workbook_write(struct output to, const struct recording *recording, int64_t trial,
		   struct err *err);
/* Writes every poll, every write and every cluster state. Ignores trial. */
int workbook_write_raw(struct output to, const struct recording *recording, int64_t trial,
		       struct err *err);

#endif
