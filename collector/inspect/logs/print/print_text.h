/* print_text: writes for people what was found: of each cluster the answer, what is missing, and a
 * table of the elections. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_TEXT_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_PRINT_TEXT_H

#include "collector/inspect/logs/read/input.h"
#include "collector/inspect/logs/solve/clusters.h"
#include "lib/str.h"

void print_text(const struct input *input, const struct clusters *clusters, struct str *text);
void print_markdown(const struct input *input, const struct clusters *clusters, struct str *text);

#endif
