/* uptime: is the process that answers for a node the one from before a fault, or a new one? Its
 * uptime tells that without comparing the clocks of two machines. Pure. */
#ifndef REJOIN_COLLECTOR_CLUSTER_API_UPTIME_H
#define REJOIN_COLLECTOR_CLUSTER_API_UPTIME_H

#include "schema/track/track.h"
#include <jansson.h>

/* For a request to /_nodes/stats/jvm. */
#define UPTIME_FILTER "filter_path=nodes.*.name,nodes.*.jvm.uptime_in_millis"

struct uptime_verdict {
	enum {
		PROCESS_UNKNOWN, /* the node does not tell, or it started too close to the fault */
		PROCESS_OLD,
		PROCESS_NEW,
	} process;
	struct interval started; /* unless it is unknown */
};

/* node is one node's part of the answer, and may be NULL. asked is when the request was under way.
 * All times are those of clock_us. */
struct uptime_verdict uptime_judge(const json_t *node, struct interval asked, int64_t fault_us);

#endif
