/* ending: says how things stand when the logs end, for the text, the JSON and the recording. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_ENDING_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PRINT_ENDING_H

#include "collector/inspect/logs/past.h"

typedef VEC(char *) ending_sentences;

/* Returns a sentence for each node that is not back, and one about the quorum; none if all are
 * back. They lack the full stop. The caller frees them with vec_free. */
ending_sentences ending_tell(const struct past *past);

#endif
