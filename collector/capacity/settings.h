/* settings: the allocation settings that the elected master applies. Pure.
 *
 * Unless the cluster stores a value, the one in the master's own file counts. But the "defaults" of
 * /_cluster/settings include the file of whichever node responded, and a load balancer hides which
 * node that was. So they are corrected from the response to /_nodes/settings, `nodes` below. */
#ifndef REJOIN_COLLECTOR_CAPACITY_SETTINGS_H
#define REJOIN_COLLECTOR_CAPACITY_SETTINGS_H

#include "lib/vec.h"
#include <jansson.h>

/* Adds the settings in `tree` to `flat` as texts, such as {"require.box": "hot,warm"}. It takes
 * only those whose names begin with `prefix`, and removes that prefix. */
void settings_flatten(json_t *flat, json_t *tree, const char *prefix);
typedef VEC(char *) settings_items;
/* Returns the items of such a text, without the spaces around them. The caller calls vec_free. */
settings_items settings_split(const char *list);

/* True if the nodes' files differ in an allocation setting, so it matters who is master. */
bool settings_depend_on_master(const json_t *nodes);
/* Gives those settings the master's values in the response to /_cluster/settings. If the master or
 * its file is not known, it removes them instead. Any argument may be NULL. */
void settings_use_master(json_t *settings, const json_t *nodes, const char *master_id);

#endif
