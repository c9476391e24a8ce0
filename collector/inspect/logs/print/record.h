/* record: keeps past elections in a recording, which the reports then read like that of a drill.
 *
 * Each election is a trial of the fault "logged". It has no polls, but the lines about masters of
 * each node that lived through it, written anew (print_line). Its times are derived from these
 * lines (schema/derive/derive.c). */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_RECORD_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_RECORD_H

#include "collector/inspect/logs/solve/clusters.h"
#include "lib/err.h"

/* Writes a new file with a study for each cluster. argc and argv are the command line. */
int record_past(const struct clusters *clusters, const char *db, int argc, char **argv,
		struct err *err);

#endif
