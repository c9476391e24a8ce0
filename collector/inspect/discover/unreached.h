/* unreached: says why a survey cannot reach a node, and the one next step that fits the cause. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_UNREACHED_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_UNREACHED_H

#include "collector/inspect/discover/reach.h"
#include "collector/inspect/discover/survey.h"

/* Returns "node es2 cannot be reached from here (why)", without advice. The caller frees it. */
char *unreached_describe(const struct plan_host *node, const struct err *why);

/* Both set ERR_ENV and return it. found->hosts must still have the URLs that the nodes publish. */
int unreached_refuse(const struct contact *contact, const struct reach *r,
		     const struct survey *found, const struct plan_host *node,
		     const struct err *why, struct err *err);
int unreached_refuse_managed(const struct contact *contact, struct err *err);

#endif
