/* record: keeps past elections in a recording, which the reports then read like that of a drill.
 *
 * Each election is a trial of the fault "logged". It has no polls, but the lines about masters of
 * each node that lived through it, written anew (print_line). Its times are derived from these
 * lines (schema/track/derive.c). */
#ifndef REJOIN_COLLECTOR_LOGS_RECORD_H
#define REJOIN_COLLECTOR_LOGS_RECORD_H

#include "collector/logs/clusters.h"
#include "lib/err.h"

/* Writes a new file with a study for each cluster. argc and argv are the command line. */
int record_past(const struct clusters *clusters, const char *db, int argc, char **argv,
		struct err *err);

#endif
