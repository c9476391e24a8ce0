/* factor: the factors in which trials can differ (size, fault, target, ...), and their levels as
 * users type and read them. */
#ifndef REJOIN_REPORT_AGGREGATE_FACTOR_H
#define REJOIN_REPORT_AGGREGATE_FACTOR_H

#include "report/model/model.h"

typedef VEC(const char *) factor_names;

/* Reports add this factor if drills of one size have different numbers of nodes. */
#define FACTOR_NODES "nodes (JVMs)"
/* And this one if the drills have different names. */
#define FACTOR_NAME "name"
/* And this one, with the level "study", if a study would share a row with another drill. */
#define FACTOR_KIND "kind"

/* Lists the built-in factors, then all others that some arm has. The names point into the model. */
void factor_known(const struct model *model, factor_names *ret);

/* Returns the factor that a user calls word; "size" is master_eligible. If there is none, returns
 * NULL and sets ERR_USAGE. option begins the message. */
const char *factor_find(factor_names *known, const char *word, const char *option, struct err *err);

bool factor_has(const factor_names *names, const char *name);
/* Appends the name, unless the list already has it. */
void factor_add(factor_names *names, const char *name);
void factor_sort(factor_names *names); /* "n9" comes before "n10". */
/* Whether the factor says what was done to the cluster, and not how that was set up. */
bool factor_is_of_fault(const char *name);
/* Whether it is a setting of the server or the kernel. Only these have a dot in their names. */
bool factor_is_setting(const char *name);
/* Whether its levels are names of drills, which may stand for anything. */
bool factor_names_drills(const char *name);
/* Whether the arms have different levels of this factor. */
bool factor_varies(const struct model *model, const char *name);

/* A level as text: "4", "stop", "256m"; "-" if the arm has none. */
const char *factor_level_text(const json_t *level);

/* Implements --where: keeps only the arms that match the comma-separated factor=level. Several
 * levels of one factor are alternatives, and a level without a factor belongs to the one before it.
 * A backslash escapes a comma, = or backslash. Returns ERR_USAGE if there is no such factor or
 * level, or if no arm matches. ret_text is "master-eligible 3 or 4, fault kill". */
int factor_choose(struct model *model, const char *where, const char **ret_text, struct err *err);

#endif
