/* study: stores where a session of a study begins and ends, and keeps the seal in step. The trials
 * in between store themselves. */
#ifndef REJOIN_COLLECTOR_DRILL_STUDY_H
#define REJOIN_COLLECTOR_DRILL_STUDY_H

#include "collector/drill/state.h"

/* Adds the session, and the study with its clusters and arms unless it is resumed. All of it is on
 * disk when this returns, or none. */
int study_begin_session(struct drill *d, const char *command_line, const char *work_dir,
			bool resume, struct err *err);
/* Ends the session and seals the study. code is how the drill ended; reason may be "". */
int study_end_session(struct drill *d, int code, const char *reason, struct err *err);
/* Records that a run was refused before it began. The record goes into the interrupted study of the
 * same plan that the store holds. */
int study_record_refusal(struct drill *d, const char *command_line, const struct err *why,
			 struct err *err);

/* Returns "finished", "interrupted" or "failed" for what drill_run has returned. */
const char *study_ended_by(int code);

#endif
