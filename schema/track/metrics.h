/* metrics: the times that follow from a track's answers. metric.h lists all metrics; those of
 * probes, watches and logs are added by derive.h. */
#ifndef REJOIN_SCHEMA_TRACK_METRICS_H
#define REJOIN_SCHEMA_TRACK_METRICS_H

#include "schema/track/track.h"
#include "schema/types/metric_value.h"

/* Adds every metric that is known by now, censored ones too. Adds none before the fault, and no
 * re-election if the fault hit another node and the master stayed in office. For a noop trial it
 * adds noise floors: each metric as "shorter than the longest time between two answers" in its
 * phase. The caller frees ret_values with vec_done. */
void track_metrics(const struct track *t, metric_values *ret_values);

#endif
