/* scan: the one walk that finds settings in a tree, whatever program the file is for.
 *
 * A setting is found wherever the keys that lead to a value end in its name, dotted or nested. A
 * key and its value may also be written as NAME=VALUE, as {name: NAME, value: VALUE}, in a command,
 * or in YAML that stands in a text. manifest.h says to which nodes it belongs. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_SCAN_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_SCAN_H

#include "collector/inspect/forecast/scope.h"

/* Adds the scopes of all documents, each before those inside it. ERR_ENV if a setting depends on a
 * template's condition, or if the tree is too large to be meant. */
int scan_documents(const struct tree *documents, scopes *ret_scopes, struct err *err);

#endif
