/* guard_lines: finds a line of hooks.guard whose failure sh -e would ignore.
 *
 * This is no shell parser. It skips what is quoted or nested, and accepts what it cannot follow. */
#ifndef REJOIN_COLLECTOR_PLAN_GUARD_LINES_H
#define REJOIN_COLLECTOR_PLAN_GUARD_LINES_H

#include "collector/plan/plan.h"
#include "lib/err.h"

/* ERR_USAGE if a top-level line before the last one starts with "!" or contains "&&", unless it has
 * "||" or "exit", or the next line reads $?. */
int guard_lines_check(const struct plan *plan, struct err *err);

#endif
