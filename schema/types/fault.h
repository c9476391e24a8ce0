/* fault: what a drill can do to a node, and what undoes it. The collector and the reports share it.
 *
 * action_rows has everything there is to know about an action, fault_names and fault_rows what
 * there is to know about a fault. */
#ifndef REJOIN_SCHEMA_TYPES_FAULT_H
#define REJOIN_SCHEMA_TYPES_FAULT_H

#include "schema/types/rows.h"

enum action {
	ACTION_START,
	ACTION_STOP,  /* asks it to end: SIGTERM, docker stop, systemctl stop */
	ACTION_KILL,  /* SIGKILL */
	ACTION_PAUSE, /* SIGSTOP, docker pause: the node is silent, but its connections stay open */
	ACTION_RESUME,
	ACTION_CUT, /* cuts it off from the other nodes; rejoin can still poll it */
	ACTION_MEND,
	/* Its machine is gone: to the others it is silent from one moment to the next, and no
	 * connection is closed. */
	ACTION_VANISH,
	ACTION_FREEZE, /* the file system with its data hangs; the node goes on talking */
	ACTION_THAW,
	/* Drivers never get these: */
	ACTION_NOOP,
	ACTION_EXCLUDE, /* excludes it from voting (handover.h), so that a master hands over */
	ACTION_INCLUDE,
	/* The hooks of a runbook: see collector/trial/runbook.h. */
	ACTION_BEFORE_STOP,
	ACTION_AFTER_REJOIN,
	/* The variants of a study: see collector/variant/variation.h. */
	ACTION_VARY, /* stays open from the first change until the cluster is restored */
	ACTION_TRY,  /* sets a variant's settings, only to see whether the cluster accepts them */
	ACTION_APPLY,
	ACTION_RESTORE,
	N_ACTIONS
};

struct action_row {
	const char *name; /* as in recordings and messages */
	enum step_role role;
	/* What undoes it. The action itself if it undoes another, or if nothing is to be undone. */
	enum action undo;
	const char *by_hand; /* tells people how to undo it themselves */
	const char *left;    /* "es1 was left ...", if it is not undone */
};
extern const struct action_row action_rows[N_ACTIONS];
/* Returns N_ACTIONS if no action has that name. */
enum action action_by_name(const char *name);
/* True for start, resume, mend, thaw, include, after_rejoin and restore. */
bool action_undoes(enum action action);
/* True for cut and freeze, after which a node may go on answering as if nothing had happened. */
bool action_leaves_http(enum action action);

enum fault {
	FAULT_STOP,
	FAULT_KILL,
	FAULT_PAUSE,
	FAULT_PARTITION,
	FAULT_VANISH,
	FAULT_DISK,
	FAULT_HANDOVER, /* exclude the node from voting, then stop it */
	FAULT_NOOP,	/* do nothing, but watch as if something had been done */
	/* From here on, others do something to the nodes: */
	FAULT_WATCHED, /* rejoin polls meanwhile (driver none) */
	N_PLANNED_FAULTS,
	FAULT_LOGGED =
		N_PLANNED_FAULTS, /* read out of the nodes' logs later (collector/inspect/logs) */
	N_FAULTS
};
/* The names in recordings. */
extern const char *const fault_names[N_FAULTS];
/* The same without those that no plan can name. Ends with NULL. */
extern const char *const fault_planned_names[N_PLANNED_FAULTS + 1];
extern const struct fault_row {
	enum action action; /* the first; ACTION_NOOP: no node is touched */
	/* "The master was stopped, then started again." NULL: nothing is to be said. */
	const char *done;
	const char *done_briefly; /* after a node's name in a progress line */
	const char *undone;
} fault_rows[N_FAULTS];
enum fault fault_by_name(const char *name); /* N_FAULTS: one of a later version */
/* Whether others acted on the nodes, so rejoin does not know what was done, and when. */
bool fault_is_of_others(const char *name);
/* Whether the node is only silenced for a while, so that its process lives on. */
bool fault_silences(const char *name);

#endif
