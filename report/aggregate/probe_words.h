/* probe_words: the names and times of probes as people read them, in sentences and in tables. */
#ifndef REJOIN_REPORT_AGGREGATE_PROBE_WORDS_H
#define REJOIN_REPORT_AGGREGATE_PROBE_WORDS_H

#include "report/aggregate/probe_tally.h"

/* The name of a check or an alert, cut to fit into a sentence. */
const char *probe_words_name(const char *name);
/* Why an answer was not good, cut in the same way. NULL stays NULL. */
const char *probe_words_detail(const char *detail);
/* "instance=es1, job=elasticsearch", without the alert's name. labels is a JSON object. */
const char *probe_words_labels(const char *labels);

/* "7 s", "5 to 9 s", "at most 1.2 s" or "at least 12 s". It gives the outer bounds if a middle
 * would mislead, and no more digits than the probe could measure. NULL: the range has no time. */
const char *probe_words_range(const struct probe_range *range);
/* A time that must not be overstated: "179 s" for 179.6. */
const char *probe_words_floor(double seconds);
/* "40 of 180 s", or "180 s" if nothing is left. */
const char *probe_words_share(double part_s, double whole_s);
/* "the failover ended", or what else ends the outage in this recording. */
const char *probe_words_outage_end(const struct model *model);

#endif
