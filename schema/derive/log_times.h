/* log_times: the results of a trial that was read out of logs. The logs tell which master each node
 * applied, and when. Nobody knows when the old master failed, so the time counts from when a node
 * had none. */
#ifndef REJOIN_SCHEMA_DERIVE_LOG_TIMES_H
#define REJOIN_SCHEMA_DERIVE_LOG_TIMES_H

#include "schema/derive/derive.h"

/* Sets has_fault, the changes, the masters before and after, the counts and the one metric. */
void log_times_read(const struct trial_rows *rows, struct derived *to);

#endif
