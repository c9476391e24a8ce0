/* observations: what the cluster did in the trials: its longest times, its elections and its
 * returns. */
#ifndef REJOIN_REPORT_FINDINGS_OBSERVATIONS_H
#define REJOIN_REPORT_FINDINGS_OBSERVATIONS_H

#include "report/findings/writer.h"

/* Adds the longest time without a master, as a finding of the given kind, and the slowest rejoin.
 */
void observations_add_longest(struct finding_writer *w, enum finding_kind kind);
/* Adds nodes that also went away, two masters at once, contested elections and unsteady returns. */
void observations_add_events(struct finding_writer *w);

#endif
