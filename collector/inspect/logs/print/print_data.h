/* print_data: writes for programs what was found. A field keeps its meaning in all later versions.
 * If there are several clusters, "cluster" is the number of each. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_DATA_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_DATA_H

#include "collector/inspect/logs/read/input.h"
#include "collector/inspect/logs/solve/clusters.h"
#include "lib/str.h"

/* A row for each outage of each node. */
void print_csv(const struct clusters *clusters, struct str *text);
/* Everything, as report/README.md lists it. */
void print_json(const struct input *input, const struct clusters *clusters, struct str *text);

#endif
