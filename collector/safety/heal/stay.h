/* stay: repeats the undos until their nodes are back, and stay. A start that has worked does not
 * show that: the node may fail to join, or a stop that was under way may still end it. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_STAY_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_STAY_H

#include "collector/safety/heal/healer.h"

/* What has become of the node of one step. */
struct stay_verdict {
	/* The worst comes first. */
	enum stay_state {
		STAY_MISSING, /* it is not in its cluster */
		STAY_MAY_END, /* it is, but a stop may still come */
		STAY_BACK,
		STAY_STEADY, /* it has been back for some seconds without a break */
	} state;
	int64_t back_since_us;
	/* Unless the state is STAY_STEADY: */
	struct str why;
	const char *advice; /* NULL: undo the step by hand */
};

/* Waits until the nodes of all steps are steady, but not beyond limits.rejoin or a signal.
 * Meanwhile, it clears the exclusions from voting, and repeats the undos as retry.h decides.
 * verdicts has a zeroed element for each of h->steps, and the caller frees their texts. */
void stay_await_nodes(struct healer *h, struct stay_verdict *verdicts);
/* After that wait: true if the node has been missing for limits.rejoin since an undo reached it. */
bool stay_is_overdue(const struct healer *h, const struct open_step *step,
		     const struct stay_verdict *verdict);

#endif
