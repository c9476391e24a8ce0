/* recorded: the times that reports for people leave out, for programs that have always had them.
 *
 * A node that was only silenced does not boot, and after a short fault it may never have left. Its
 * boot and rejoin are still recorded: they count from when it was let go until it was seen again.
 */
#ifndef REJOIN_REPORT_AGGREGATE_RECORDED_H
#define REJOIN_REPORT_AGGREGATE_RECORDED_H

#include "report/aggregate/selection.h"

/* Returns the recording with these times, and with the same groups in the same order. That is the
 * recording itself if it has no such times; otherwise a copy that must not be closed. */
const struct recording *recorded_in_full(const struct recording *recording);

/* Whether programs get a metric without asking for it. full is the result of recorded_in_full. */
bool recorded_has(const struct recording *full, enum metric metric);

#endif
