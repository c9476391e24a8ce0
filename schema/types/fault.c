#include "schema/types/fault.h"
#include <string.h>

#define START_IT "start it manually"

/* clang-format off */
const struct action_row action_rows[N_ACTIONS] = {
	[ACTION_STOP]    = {"stop",    STEP_ENDS,     ACTION_START,   START_IT, "stopped"},
	[ACTION_KILL]    = {"kill",    STEP_ENDS,     ACTION_START,   START_IT, "stopped"},
	[ACTION_PAUSE]   = {"pause",   STEP_SILENCES, ACTION_RESUME,  "resume it manually", "paused"},
	[ACTION_CUT]     = {"cut",     STEP_SILENCES, ACTION_MEND,    "remove the network partition manually", "cut off from the others"},
	[ACTION_VANISH]  = {"vanish",  STEP_ENDS,     ACTION_START,   START_IT, "down"},
	[ACTION_FREEZE]  = {"freeze",  STEP_SILENCES, ACTION_THAW,    "unfreeze its file system manually: fsfreeze -u FOLDER", "without its disk"},
	[ACTION_EXCLUDE] = {"exclude", STEP_VOTE,     ACTION_INCLUDE, "clear it manually with DELETE /_cluster/voting_config_exclusions?wait_for_removal=false", "without a vote"},
	[ACTION_NOOP]    = {"noop",    STEP_NOTHING,  ACTION_NOOP,    NULL, NULL},

	[ACTION_START]   = {"start",   STEP_RETURNS,  ACTION_START,   NULL, NULL},
	[ACTION_RESUME]  = {"resume",  STEP_RETURNS,  ACTION_RESUME,  NULL, NULL},
	[ACTION_MEND]    = {"mend",    STEP_RETURNS,  ACTION_MEND,    NULL, NULL},
	[ACTION_THAW]    = {"thaw",    STEP_RETURNS,  ACTION_THAW,    NULL, NULL},
	[ACTION_INCLUDE] = {"include", STEP_VOTE,     ACTION_INCLUDE, NULL, NULL},

	[ACTION_BEFORE_STOP]  = {"before_stop",  STEP_NOTHING, ACTION_AFTER_REJOIN, NULL, NULL},
	[ACTION_AFTER_REJOIN] = {"after_rejoin", STEP_RETURNS, ACTION_AFTER_REJOIN, NULL, NULL},

	[ACTION_VARY]    = {"vary",    STEP_CHANGES,  ACTION_RESTORE, NULL, NULL},
	[ACTION_TRY]     = {"try",     STEP_NOTHING,  ACTION_RESTORE, NULL, NULL},
	[ACTION_APPLY]   = {"apply",   STEP_NOTHING,  ACTION_RESTORE, NULL, NULL},
	[ACTION_RESTORE] = {"restore", STEP_RETURNS,  ACTION_RESTORE, NULL, NULL},
};

/* One list for fault_names, fault_planned_names and fault_rows. */
#define PLANNED(ROW) \
	ROW(FAULT_STOP,      "stop",      ACTION_STOP,  "stopped", "stopped", "started again") \
	ROW(FAULT_KILL,      "kill",      ACTION_KILL,  "killed", "killed", "started again") \
	ROW(FAULT_PAUSE,     "pause",     ACTION_PAUSE, "paused", "paused", "resumed") \
	ROW(FAULT_PARTITION, "partition", ACTION_CUT,   "cut off", "cut off", "reconnected") \
	ROW(FAULT_VANISH,    "vanish",    ACTION_VANISH, "silenced to simulate a dead machine", "silenced", "started again") \
	ROW(FAULT_DISK,      "disk",      ACTION_FREEZE, "blocked by a frozen disk", "disk frozen", "unblocked") \
	ROW(FAULT_HANDOVER,  "handover",  ACTION_STOP,  "stopped after a handover", "handed over", "started again") \
	ROW(FAULT_NOOP,      "noop",      ACTION_NOOP,  NULL, NULL, NULL) \
	ROW(FAULT_WATCHED,   "watched",   ACTION_NOOP,  NULL, NULL, NULL)
#define FAULTS(ROW) \
	PLANNED(ROW) \
	ROW(FAULT_LOGGED,    "logged",    ACTION_NOOP,  NULL, NULL, NULL)
/* clang-format on */

#define NAME(fault, name, action, done, briefly, undone) [fault] = name,
#define ROW(fault, name, action, done, briefly, undone) [fault] = {action, done, briefly, undone},
const char *const fault_names[N_FAULTS] = {FAULTS(NAME)};
const char *const fault_planned_names[N_PLANNED_FAULTS + 1] = {PLANNED(NAME)};
const struct fault_row fault_rows[N_FAULTS] = {FAULTS(ROW)};

enum fault fault_by_name(const char *name)
{
	enum fault fault = 0;

	while (fault < N_FAULTS && strcmp(fault_names[fault], name) != 0)
		fault++;
	return fault;
}

bool fault_is_of_others(const char *name)
{
	enum fault fault = fault_by_name(name);

	return fault == FAULT_WATCHED || fault == FAULT_LOGGED;
}

bool fault_silences(const char *name)
{
	enum fault fault = fault_by_name(name);

	return fault != N_FAULTS && action_rows[fault_rows[fault].action].role == STEP_SILENCES;
}

enum action action_by_name(const char *name)
{
	enum action action = 0;

	while (action < N_ACTIONS && strcmp(action_rows[action].name, name) != 0)
		action++;
	return action;
}

bool action_undoes(enum action action)
{
	return action_rows[action].undo == action && action != ACTION_NOOP;
}

bool action_leaves_http(enum action action)
{
	return action == ACTION_CUT || action == ACTION_FREEZE;
}
