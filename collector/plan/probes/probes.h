/* probes: reads the keys under probe.search, probe.alerts and probe.checks into plan.probes.
 *
 * plan_keys has only one row for each of these three sections. The keys inside them are in
 * plan_probe_keys, because a plan can have any number of checks, and because their defaults apply
 * only to probes that the plan enables. */
#ifndef REJOIN_COLLECTOR_PLAN_PROBES_PROBES_H
#define REJOIN_COLLECTOR_PLAN_PROBES_PROBES_H

#include "collector/plan/impl.h"

/* The offsets are in struct plan_probe. In the path of a check, NAME stands for its name. auth and
 * tls have no rows here: they take the keys of cluster.auth and cluster.tls. The last row has no
 * path. */
extern const struct plan_key plan_probe_keys[];

/* The types of the three rows of plan_keys. They do not read; plan_probes_read does. */
extern const struct plan_type plan_type_search, plan_type_alerts, plan_type_checks;

/* True for the three paths and all below them. */
bool plan_probes_has_path(const char *path);
/* Reads the value at such a path, whether it is a section or a single key. */
int plan_probes_read(const struct plan_node *value, const char *path, struct plan_draft *draft,
		     struct err *err);
/* A part of plan_check: fills in the defaults, and refuses keys that do not go together. */
int plan_probes_check(struct plan_draft *draft, struct err *err);

#endif
