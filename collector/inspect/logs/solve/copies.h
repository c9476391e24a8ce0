/* copies: both engines write each line into CLUSTER.log and CLUSTER_server.json, and people name
 * both. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_COPIES_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_COPIES_H

#include "collector/inspect/logs/past.h"

/* Converts the times that lack a zone to UTC, in each file that has lines in common with one that
 * has a zone. Returns the first file whose zone stays unknown, or COPIES_NO_FILE. */
size_t copies_place_in_time(struct past *past);
#define COPIES_NO_FILE SIZE_MAX

/* Leaves one of each event that several files have, and notes these files in past->copies. The
 * events are then sorted by node and time. */
void copies_drop(struct past *past);

#endif
