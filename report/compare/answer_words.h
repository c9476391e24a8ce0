/* answer_words: puts the answer into the sentences that stand above and below its rows. */
#ifndef REJOIN_REPORT_COMPARE_ANSWER_WORDS_H
#define REJOIN_REPORT_COMPARE_ANSWER_WORDS_H

#include "report/compare/answer.h"

/* What a planner should know, in one or two sentences: "5 master-eligible nodes survive two losses
 * at once, 3 and 4 only one. With 5, the cluster typically works again 0.23 s later than with 3."
 * NULL: there are no rows. */
const char *answer_advice(const struct answer *answer);

/* How the rows were compared, for a note below them: "The tests count 10 turns of each set-up,
 * ...", or what a comparison needs. NULL: no row has a pair. */
const char *answer_method(const struct answer *answer);

#endif
