/* proposal: parts of the commands that reports propose, ready to be typed into a shell. */
#ifndef REJOIN_REPORT_FINDINGS_PROPOSAL_H
#define REJOIN_REPORT_FINDINGS_PROPOSAL_H

#include "report/aggregate/selection.h"

/* Returns the recording's path, quoted; of several files, all their paths. */
const char *proposal_path(const struct recording *recording);
/* The same for a command that takes only the file of this study. */
const char *proposal_file(const struct recording *recording, size_t study);
/* True of a single drill that --resume refuses, because an old version began it. */
bool proposal_is_too_old(const struct model *model);
/* Returns the command that goes on with a study in this file, wherever it was recorded. n_trials:
 * how many trials of each set-up it has then; 0: as many as are planned. */
const char *proposal_resume(const struct recording *recording, size_t study, size_t n_trials);
/* Returns the command that writes a workbook of only this study. */
const char *proposal_workbook(const struct recording *recording, size_t study);
/* Returns the command that writes a page with this trial's timeline; 0: with the default one. */
const char *proposal_page(const struct recording *recording, int64_t trial);
/* Returns the command that accepts the first study without a decision. There must be one. */
const char *proposal_sign(const struct recording *recording);

#endif
