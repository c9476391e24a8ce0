/* alert_match: which alerts count (probe.alerts.match); pure.
 *
 * An item is the name of an alert, or label matchers as amtool takes them: severity=critical,
 * job=~"elastic.*", or several in one, {team="search", env!="test"}. An alert counts if it has one
 * of the names, and all the matchers hold. Without names, any name will do.
 *
 * As in Prometheus, a missing label is an empty one, and a regular expression must match the whole
 * value. Expressions are POSIX's extended ones, with \d, \s, \w, (?:...) and a leading (?i). */
#ifndef REJOIN_COLLECTOR_PLAN_PROBES_ALERT_MATCH_H
#define REJOIN_COLLECTOR_PLAN_PROBES_ALERT_MATCH_H

#include "lib/err.h"
#include <stddef.h>

#define ALERT_NAME_LABEL "alertname"

struct alert_label {
	const char *name, *value;
};

struct alert_match;

/* ERR_USAGE, with one line that quotes the item, if one is malformed or no alert could ever count.
 * *ret_match is NULL then. */
int alert_match_new(char *const *items, size_t n, struct alert_match **ret_match, struct err *err);
void alert_match_free(struct alert_match *match); /* NULL is fine */

bool alert_match_holds(const struct alert_match *match, const struct alert_label *labels, size_t n);

#endif
