/* periods: tells from a node's own log when it followed a master, sought one or was down. Between
 * its periods, its state is unknown: the log had not begun, lacks days, or lacks the line of a
 * crash. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_PERIODS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_PERIODS_H

#include "collector/inspect/logs/past.h"

enum period_state { PERIOD_UNKNOWN, PERIOD_FOLLOWING, PERIOD_SEEKING, PERIOD_DOWN };

/* A node that has lost its master follows none until it logs the next, however often it restarts.
 * So all of that time is one period, whose state is the last that the node had in it. */
struct period {
	const char *node;
	uint32_t node_id; /* as in struct past_voters; 0: no log has it */
	enum period_state state;
	int64_t from_us, to_us;
	bool ends_log;

	/* The master that the node follows, or followed last; NULL and -1 if that is not known. */
	const char *master;
	int64_t term;
	int64_t version; /* the last state of that term that the node is known to have */
	const struct past_event *last;	/* the last change of master or members that it applied */
	const struct past_event *found; /* the line of a master that begins or ends the period */

	/* Only if the node follows no master: */
	const struct past_event *complaint; /* its last that lists voters or a state, or NULL */
	enum past_cause cause;		    /* why it lost its master */
	bool was_down;
	int64_t last_sign_us; /* when it last followed, if it went down without a loss; else 0 */
	/* How many master-eligible members the states of last and found have; 0: not known. */
	int n_last_members, n_found_members;
};
typedef VEC(struct period) periods;

/* Adds the periods of all nodes, sorted by node and time, as the events must be. Leaves out the
 * wait for the first master of a new cluster. Call it after absent_find. */
void periods_find(const struct past *past, periods *ret_periods);

#endif
