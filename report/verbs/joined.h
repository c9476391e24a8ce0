/* joined: opens several recordings as one, so that a report of them is that of their merged file.
 */
#ifndef REJOIN_REPORT_VERBS_JOINED_H
#define REJOIN_REPORT_VERBS_JOINED_H

#include "report/aggregate/selection.h"

/* Like recording_open, for one file or more. Several are merged in TMPDIR, where nothing stays. The
 * seal that reports speak of is that of each file. paths must outlive ret. */
int joined_open(const struct opt_args *paths, const struct selection *selection,
		struct recording *ret, struct err *err);

#endif
