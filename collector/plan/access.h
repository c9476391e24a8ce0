/* access: puts the options for TLS and credentials into a plan.
 *
 * Credentials among the options replace all of cluster.auth, and a client certificate replaces both
 * cluster.tls.cert and cluster.tls.key. The options must have passed access_check. */
#ifndef REJOIN_COLLECTOR_PLAN_ACCESS_H
#define REJOIN_COLLECTOR_PLAN_ACCESS_H

#include "collector/plan/plan.h"
#include "lib/cli/access.h"
#include "lib/str.h"

/* Adds to ret_sets what the options mean, as values of --set. In this way they become a part of the
 * plan that init writes or run records. ERR_USAGE if a value cannot stand in a plan. */
int access_make_sets(const struct access_options *options, plan_texts *ret_sets, struct err *err);

/* Returns the names of the given options. Messages use them, since the user has not seen the keys.
 */
struct http_options access_name_options(const struct access_options *options);

/* Adds the options that reach the cluster as the plan does, each after a space. */
void access_add_options(const struct plan_access *access, struct str *ret_text);

/* Makes a plan that was read from a recording use the options. Its json stays as it was recorded.
 */
void access_override(struct plan_access *access, const struct access_options *options);

/* True if the plan names a user, an API key or a token. */
bool plan_access_has_credentials(const struct plan_access *access);
/* The same, or it has a client certificate. */
bool plan_access_has_role(const struct plan_access *access);
/* True if it names a file by a relative path that does not exist in the current folder. */
bool plan_access_misses_relative_file(const struct plan_access *plan_access);

#endif
