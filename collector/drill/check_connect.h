/* check_connect: finds out before a drill what would go wrong in it. Asks what run asks at its
 * start (ready.h), and also what run only finds out by doing it: the credentials' rights and the
 * guard's answer. Changes nothing. */
#ifndef REJOIN_COLLECTOR_DRILL_CHECK_CONNECT_H
#define REJOIN_COLLECTOR_DRILL_CHECK_CONNECT_H

#include "collector/safety/preflight/ready.h"

/* Checks every cluster of the plan that exists already. Each finding is a line, good or bad. An
 * error is only what prevents the check itself (ERR_INTERRUPTED, ERR_ENV). Call ready_done in any
 * case. If rejoin did not get through to the nodes, ret_refusal has that finding, too. */
int check_connect(struct plan *plan, ready_lines *ret_lines, struct err *ret_refusal,
		  struct err *err);

#endif
