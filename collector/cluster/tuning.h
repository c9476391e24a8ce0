/* tuning: the settings that people tune besides those of elections. Pure. See also
 * schema/types/setting_names.h. */
#ifndef REJOIN_COLLECTOR_CLUSTER_TUNING_H
#define REJOIN_COLLECTOR_CLUSTER_TUNING_H

#include <jansson.h>
#include <stdint.h>

/* True if the forecast depends on this setting, or if it is one of recovery or allocation. Filters
 * that name nodes or addresses are left out, because operators change them all the time. */
bool tuning_has_setting(const char *name);

/* Since OpenSearch 3.8, this is the default of SETTING_DELAY. The next two functions take its value
 * as cluster_delay, which is NULL if the cluster has no such setting. */
#define TUNING_CLUSTER_DELAY "cluster.routing.allocation.unassigned.node_left.delayed_timeout"

/* Reads SETTING_DELAY, or its default, from an index's metadata. Returns false if it is invalid. */
bool tuning_read_delay(const json_t *index, const char *cluster_delay, int64_t *ret_us);
/* Takes the response to node_api_delays_path. Returns the distinct values of SETTING_DELAY in the
 * users' open indices, the shortest first: "0ms, 1m". Without such an index, that is the default.
 * NULL: the response does not tell. The caller frees the text. *ret_is_set becomes true if an index
 * has a value of its own. */
char *tuning_list_delays(const json_t *state, const char *cluster_delay, bool *ret_is_set);

#endif
