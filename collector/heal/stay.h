/* stay: waits until the nodes of the undone steps are back, and stay. A start that has worked does
 * not show that: the node may fail to join, or a stop that was under way may still end it. */
#ifndef REJOIN_COLLECTOR_HEAL_STAY_H
#define REJOIN_COLLECTOR_HEAL_STAY_H

#include "collector/heal/healer.h"

struct stay_verdict {
	enum stay_state {
		STAY_MISSING, /* a node is not in its cluster */
		STAY_MAY_END, /* all are, but a stop may still come */
		STAY_BACK,
	} state;
	/* Unless the state is STAY_BACK: */
	int node;
	struct str why;
	const char *advice; /* NULL: undo the step by hand */
};

/* Waits until the nodes are members for some seconds without a break, and no stop can end them any
 * more. Repeats the undos while one is missing. Returns false if that does not happen within
 * limits.rejoin, or after a signal. verdict->why then says why. *verdict must be {0}, and the
 * caller frees its text. */
bool stay_await_nodes(struct healer *h, struct stay_verdict *verdict);

#endif
