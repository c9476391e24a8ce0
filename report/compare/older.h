/* older: keeps what programs have read from earlier versions, which grouped several drills by other
 * rules. No sentence or chart for people depends on it. */
#ifndef REJOIN_REPORT_COMPARE_OLDER_H
#define REJOIN_REPORT_COMPARE_OLDER_H

#include "report/compare/answer.h"

typedef VEC(struct comparisons) comparisons_list;

/* What the JSON and CSV of compare list. Of a merged file, the comparisons of 1.5.0 keep their
 * places. Those of 1.6.0, and those that people see, follow if they differ. */
comparisons_list older_comparisons(const struct recording *recording,
				   const struct answer_question *question,
				   const struct answer *today);

/* The answer in the JSON of summary, whose rows keep the baselines of 1.6.0. */
struct answer older_answer(const struct recording *recording, const struct answer *today);

/* The groups whose labels and factors the sheet Data has, whatever the first table shows. */
struct answer_groups older_groups(const struct recording *recording, const struct answer *today);

/* Returns a model whose arms have the factors that 1.6.0 gave a column in the sheet
 * Data. */
const struct model *older_factors(const struct recording *recording);

#endif
