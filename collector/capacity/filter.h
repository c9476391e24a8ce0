/* filter: matches nodes against allocation filters. Pure.
 *
 * A rule is the name of a setting below "routing.allocation.", such as "require.box". Its value
 * lists patterns, with commas. `info` is a node's part of the response to /_nodes. */
#ifndef REJOIN_COLLECTOR_CAPACITY_FILTER_H
#define REJOIN_COLLECTOR_CAPACITY_FILTER_H

#include <jansson.h>

/* Returns the attribute that a rule filters on, or NULL if the rule is not a filter. */
const char *filter_attribute(const char *rule, const char *patterns);
/* True for a filter on one of the user's attributes, rather than a built-in one such as _name. */
bool filter_is_custom(const char *rule, const char *patterns);
/* False if the filter rejects the node, or if the node does not report enough to tell. */
bool filter_admits(const char *rule, const char *patterns, const char *id, const json_t *info);
/* True unless the custom filters among these flat rules keep copies from the node. */
bool filter_customs_admit(json_t *rules, const json_t *info);

#endif
