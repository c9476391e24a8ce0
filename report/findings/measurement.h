/* measurement: what a reader must know about how the times were taken, and how exact they are. */
#ifndef REJOIN_REPORT_FINDINGS_MEASUREMENT_H
#define REJOIN_REPORT_FINDINGS_MEASUREMENT_H

#include "report/findings/writer.h"

/* Adds what took time that is not the cluster's, such as a collector that stood still. */
void measurement_add_delays(struct finding_writer *w);
/* Adds pooling, incidents, unchecked certificates, from when the times count, how many trials are
 * missing, and the error from polling. */
void measurement_add_notes(struct finding_writer *w);

#endif
