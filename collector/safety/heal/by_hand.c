#include "collector/safety/heal/by_hand.h"
#include "lib/cli/out.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "lib/vec.h"
#include "schema/sql.h"
#include "schema/store/variants.h"
#include "schema/types/fault.h"
#include <inttypes.h>
#include <pwd.h>
#include <unistd.h>

#define ALL "all"

struct left_step {
	int64_t step_id;
	char *action, *node;
};
typedef VEC(struct left_step) left_steps;

/* ---- what was declared ----------------------------------------------------------------------- */

static bool is_declared(const struct by_hand *declared, const char *name)
{
	for (size_t i = 0; i < declared->nodes.n; i++)
		if (str_same(declared->nodes.v[i], name))
			return true;
	return false;
}

bool by_hand_covers_all(const struct by_hand *declared)
{
	return is_declared(declared, ALL);
}

int by_hand_check(struct store *store, const struct by_hand *declared, struct err *err)
{
	if (declared->note && !declared->nodes.n)
		return err_set(err, ERR_USAGE, "--note requires --done");
	if (declared->note && json_check_text("--note", declared->note, err))
		return err->code;
	for (size_t i = 0; i < declared->nodes.n; i++) {
		const char *name = declared->nodes.v[i];

		if (str_same(name, ALL))
			continue;
		store_for (row, store, SQL_NODES_CALLED, err, STORE_TEXT(name))
			if (!store_int(row, 0))
				err_set(err, ERR_USAGE,
					"--done: expected a node name from this recording or '" ALL
					"', got '%s'",
					name);
	}
	return err->code;
}

/* Returns "root declared at 2026-11-02T09:00:00Z that ...: the host was replaced". */
static char *declaration(const struct by_hand *declared, const char *what)
{
	const struct passwd *account = getpwuid(getuid());
	struct str text = STR_INIT;
	char now[32];

	if (account)
		str_add(&text, account->pw_name);
	else
		str_addf(&text, "uid %ld", (long)getuid());
	str_addf(&text, " declared at %s that %s", clock_utc_text(clock_anchor_read().utc_us, now),
		 what);
	if (declared->note)
		str_addf(&text, ": %s", declared->note);
	return str_take(&text);
}

/* ---- storing --------------------------------------------------------------------------------- */

static int read_steps(struct store *store, int64_t session_id, left_steps *ret_steps,
		      struct err *err)
{
	store_for (row, store, SQL_OPEN_STEPS_OF_SESSION, err, STORE_INT(session_id)) {
		struct left_step step = {
			.step_id = store_int(row, OPEN_STEPS_OF_SESSION_STEP_ID),
			.action = mem_strdup(store_text(row, OPEN_STEPS_OF_SESSION_ACTION)),
			.node = mem_strdup(store_text(row, OPEN_STEPS_OF_SESSION_NAME))};

		vec_push(ret_steps, step);
	}
	return err->code;
}

static void left_steps_done(left_steps *steps)
{
	vec_for (step, steps) {
		free(step->action);
		free(step->node);
	}
	vec_done(steps);
}

/* Stores the incident, and marks the step as undone unless it is NULL: both or neither. */
static int store_by_hand(struct store *store, int64_t session_id, const struct left_step *step,
			 const char *detail, struct err *err)
{
	int64_t study_id = 0;

	store_for (row, store, SQL_STUDY_OF_SESSION, err, STORE_INT(session_id))
		study_id = store_int(row, 0);
	if (err->code || store_begin(store, err))
		return err->code;
	if (step) {
		struct store_undo_step undo = {.step_id = step->step_id, .undone_us = clock_us()};

		store_undo_step(store, &undo, err);
	}
	/* The incident has no trial, since that may be sealed, and no time on the session's clock.
	 */
	if (!err->code)
		store_add_incident(store, study_id, 0, INCIDENT_BY_HAND, 1, detail, TRACK_NEVER,
				   err);
	return store_end_transaction(store, err);
}

/* Whoever has dealt with a stopped node may not know that its hook has not run either. */
static bool is_hook_beside_fault(const left_steps *steps, const struct left_step *step)
{
	if (action_by_name(step->action) != ACTION_AFTER_REJOIN)
		return false;
	vec_for (other, steps)
		if (str_same(other->node, step->node) && !str_same(other->action, step->action) &&
		    action_by_name(other->action) != ACTION_VARY)
			return true;
	return false;
}

/* The step is about the whole cluster, so no name of a node covers it. */
static void leave_in_variant(struct store *store, int64_t session_id, const struct left_step *step,
			     const struct by_hand *declared, struct err *err)
{
	mem_auto char *detail =
		declaration(declared, "the cluster may stay as it is (not restored by rejoin)");
	mem_auto char *left = variants_describe_left(store, session_id, &(struct err)ERR_INIT);

	if (by_hand_covers_all(declared) &&
	    store_by_hand(store, session_id, step, detail, err) == 0)
		out_line("session %" PRId64 ": left the cluster as it is, without restoring it%s%s",
			 session_id, left ? "; " : "", left ? left : "");
}

int by_hand_close_steps(struct store *store, int64_t session_id, const struct by_hand *declared,
			struct err *err)
{
	left_steps steps = {0};

	read_steps(store, session_id, &steps, err);
	for (size_t i = 0; i < steps.n && !err->code; i++) {
		const struct left_step *step = &steps.v[i];
		mem_auto char *what = NULL, *detail = NULL;

		if (action_by_name(step->action) == ACTION_VARY) {
			leave_in_variant(store, session_id, step, declared, err);
			continue;
		}
		if (action_by_name(step->action) == ACTION_EXCLUDE ||
		    is_hook_beside_fault(&steps, step))
			continue;
		if (!by_hand_covers_all(declared) && !is_declared(declared, step->node))
			continue;
		what = mem_printf("the '%s' step on node %s was resolved (not verified by rejoin)",
				  step->action, step->node);
		detail = declaration(declared, what);
		if (store_by_hand(store, session_id, step, detail, err) == 0)
			out_line("session %" PRId64
				 ": node %s: marked the '%s' step as resolved manually",
				 session_id, step->node, step->action);
	}
	left_steps_done(&steps);
	return err->code;
}

int by_hand_record_rest(struct store *store, int64_t session_id, const struct by_hand *declared,
			const char *left, struct err *err)
{
	mem_auto char *what =
		mem_printf("everything that heal could not undo was resolved (%s)", left);
	mem_auto char *detail = declaration(declared, what);

	if (store_by_hand(store, session_id, NULL, detail, err) == 0)
		out_line("session %" PRId64 ": marked as resolved manually, although rejoin could "
			 "not confirm it. Outstanding problems: %s",
			 session_id, left);
	return err->code;
}

int by_hand_record_found(struct store *store, int64_t session_id, int64_t step_id,
			 const char *undo_error, struct err *err)
{
	left_steps steps = {0};
	char now[32];

	read_steps(store, session_id, &steps, err);
	vec_for (step, &steps) {
		mem_auto char *detail = NULL;

		if (step->step_id != step_id || err->code)
			continue;
		detail = mem_printf("heal could not undo the '%s' step on node %s (%s), but found "
				    "the node back in its cluster at %s",
				    step->action, step->node, undo_error,
				    clock_utc_text(clock_anchor_read().utc_us, now));
		store_by_hand(store, session_id, step, detail, err);
	}
	left_steps_done(&steps);
	return err->code;
}
