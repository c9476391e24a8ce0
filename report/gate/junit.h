/* junit: writes the results of a gate as JUnit XML. report/README.md describes the format. */
#ifndef REJOIN_REPORT_GATE_JUNIT_H
#define REJOIN_REPORT_GATE_JUNIT_H

#include "report/gate/gate.h"

/* Writes a testcase for each result. An undecided one is a failure, because it must not pass. */
int junit_write(const char *path, const struct recording *recording, const struct gate *gate,
		struct err *err);

/* Writes a single testcase with this error, so that a CI server cannot publish an earlier pass. A
 * file that is not XML stays as it is, because a wrong command line may have named a recording. */
int junit_write_error(const char *path, const char *why, struct err *err);

#endif
