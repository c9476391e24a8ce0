/* answer_rows: groups the trials of an answer into its rows.
 *
 * Drills share a row only if they have the same name, set-up and recorded settings. If that does
 * not tell them apart, nobody has said that they are alike, so each gets its own rows. */
#ifndef REJOIN_REPORT_COMPARE_ANSWER_ROWS_H
#define REJOIN_REPORT_COMPARE_ANSWER_ROWS_H

#include "report/compare/answer.h"

struct row_choice {
	const struct model *model; /* the recording's, or a copy whose arms have more factors */
	struct grouping *grouping;
	const char *by;		/* the factors to compare first; NULL: as compare_init chooses */
	bool is_of_repetitions; /* as in struct answer */
};

/* conditions are those of the recording's drills. ERR_USAGE: the question has an unknown factor. */
struct row_choice answer_rows_choose(const struct recording *recording,
				     const struct answer_question *question,
				     const struct conditions *conditions, struct err *err);

#endif
