/* by_hand: records faults that somebody else than heal has dealt with. Each becomes an incident, so
 * that the reports show it. What is stored here is on disk when the function returns. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_BY_HAND_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_BY_HAND_H

#include "lib/cli/opt.h"
#include "schema/store/store.h"

/* What an operator declares on the command line. */
struct by_hand {
	struct opt_list nodes; /* --done: names of nodes, or "all" */
	const char *note;      /* --note; NULL: none */
};

/* ERR_USAGE if the recording has no node of a declared name, or if there is only a note. */
int by_hand_check(struct store *store, const struct by_hand *declared, struct err *err);
bool by_hand_covers_all(const struct by_hand *declared);

/* Marks the open steps on the declared nodes as undone, and says so on stdout. An exclusion from
 * voting stays open, since it is a setting of the cluster that heal can still clear. So does
 * hooks.after_rejoin, unless it is the only open step of its node. Only "all" closes the step
 * 'vary'. */
int by_hand_close_steps(struct store *store, int64_t session_id, const struct by_hand *declared,
			struct err *err);
/* For "all": records that heal has left this to the operator. */
int by_hand_record_rest(struct store *store, int64_t session_id, const struct by_hand *declared,
			const char *left, struct err *err);
/* Marks a step as undone that heal could not undo, but whose fault it has found gone. */
int by_hand_record_found(struct store *store, int64_t session_id, int64_t step_id,
			 const char *undo_error, struct err *err);

#endif
