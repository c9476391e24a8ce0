/* hook_watch: watches the health of a cluster around a hook that may restart its nodes. No trial
 * polls then. It only watches, so it never cuts a hook off. */
#ifndef REJOIN_COLLECTOR_CLUSTER_HOOK_WATCH_H
#define REJOIN_COLLECTOR_CLUSTER_HOOK_WATCH_H

#include "collector/cluster/red_monitor.h"
#include "collector/cluster/session.h"

/* It must not be copied. {} is a watch that has not begun. */
struct hook_watch {
	const struct session *session;
	struct red_monitor red;
};

/* Polls the client's nodes, which are those of this cluster of the plan. */
void hook_watch_begin(struct hook_watch *watch, const struct session *session, int cluster,
		      struct client client);
/* Records the red health, if there was any. If the plan does not accept it, this returns the text
 * of that incident, and the caller fails the drill and frees the text. Otherwise it returns NULL,
 * as it does if the watch has not begun. key names the hook. */
char *hook_watch_end(struct hook_watch *watch, const char *key);

#endif
