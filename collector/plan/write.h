/* write: the part of write.c that other files of this folder need. plan.h declares plan_write. */
#ifndef REJOIN_COLLECTOR_PLAN_WRITE_H
#define REJOIN_COLLECTOR_PLAN_WRITE_H

#include "lib/str.h"

/* Adds a text as a YAML value: in quotes if is_quoted, or if it would mean something else without.
 */
void plan_add_text(struct str *out, const char *text, bool is_quoted);

#endif
