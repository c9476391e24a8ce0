/* advice: what would shorten the loss of the master's machine, as lines to paste. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_ADVICE_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_ADVICE_H

#include "collector/inspect/forecast/scope.h"

struct forecast_advice {
	struct model_range downtime; /* of MODEL_SILENCE, once it is followed */
	texts lines;		     /* only what some node lacks */
	texts settings;		     /* the same in words: "transport.tcp.keep_idle to 2" */
	const char *place;	     /* "elasticsearch.yml on every node, then restart them ..." */
	bool is_for_own_file;	     /* The server reads that file, so a restart is enough. */
	bool is_for_environment;     /* The lines are environment variables. */
};

/* Returns false if the cluster would gain little. It must have a successor. nodes is the scope of
 * some of its master-eligible nodes. */
bool advice_find(const struct forecast_cluster *cluster, const struct scope *nodes,
		 enum deployment deployment, enum product product,
		 struct forecast_advice *ret_advice);

#endif
