/* advice: what a failed request to a node means, and what the user can do about it. */
#ifndef REJOIN_COLLECTOR_CLUSTER_API_ADVICE_H
#define REJOIN_COLLECTOR_CLUSTER_API_ADVICE_H

#include "collector/cluster/api/ask.h"

/* Sets ERR_ENV to the failure in plain words, with the next step if there is one. http sent the
 * request to the node at base_url. err also gets the cause. Returns err's code. */
int advice_refuse(const struct http *http, const char *base_url, const struct ask_answer *answer,
		  struct err *err);

#endif
