/* relevant: selects the lines of a node's log that may go into a recording.
 *
 * A log also has users' queries, documents and names, so a line is left out unless it is known to
 * concern the node's start, stop or failure, the cluster's coordination, or shard allocation. An
 * entry is judged by its logger. It keeps the classes and frames of its exceptions, but their
 * messages only if they explain a start, a stop, an election or a refused join. The JVM and the
 * launcher use no logger, so their lines are recognized by their wording. */
#ifndef REJOIN_COLLECTOR_NODELOG_RELEVANT_H
#define REJOIN_COLLECTOR_NODELOG_RELEVANT_H

#include "lib/str.h"

/* Removes all other lines from a log in the layout of lines.h. If such a line shows a symptom, the
 * words of that symptom remain. So the result has the same events and symptoms as the whole log. */
void relevant_select(struct str *log);

#endif
