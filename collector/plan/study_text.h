/* study_text: tells the user beforehand what a study will change in their cluster. */
#ifndef REJOIN_COLLECTOR_PLAN_STUDY_TEXT_H
#define REJOIN_COLLECTOR_PLAN_STUDY_TEXT_H

#include "collector/plan/plan.h"

/* Adds sentences, which the caller frees. A plan without variants has none. */
void study_text_describe(const struct plan *plan, plan_texts *ret_sentences);
/* Returns a warning if the variants get too few turns for a significance test; otherwise NULL. The
 * caller frees it. */
char *study_text_of_few_turns(const struct plan *plan);

#endif
