/* logged: the results of a trial that was read out of logs. The logs tell which master each node
 * applied, and when. Nobody knows when the old master failed, so the time counts from when a node
 * had none. */
#ifndef REJOIN_SCHEMA_TRACK_LOGGED_H
#define REJOIN_SCHEMA_TRACK_LOGGED_H

#include "schema/track/derive.h"

/* Sets has_fault, the changes, the masters before and after, the counts and the one metric. */
void logged_read(const struct trial_rows *rows, struct derived *to);

#endif
