#include "collector/safety/heal/heal.h"
#include "collector/safety/heal/late_lock.h"
#include "collector/safety/heal/owed_hooks.h"
#include "collector/safety/heal/owed_restore.h"
#include "collector/safety/heal/undo.h"
#include "collector/variant/variation.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/clock.h"
#include "lib/str.h"
#include "schema/seal/seal.h"
#include "schema/sql.h"
#include "schema/store/check.h"
#include "schema/types/interval.h"
#include <inttypes.h>
#include <string.h>

/* Marks all steps of the session as undone. If it never ended, it ends now, and its trials are
 * aborted. */
static int close_session(struct store *store, const struct open_session *s, struct err *err)
{
	if (store_begin(store, err))
		return err->code;
	if (s->never_ended)
		store_abort_session(store, s->session_id, clock_us(), err);
	else
		store_undo_session(store, s->session_id, clock_us(), err);
	return store_end_transaction(store, err);
}

/* Only in a study with hooks is work_dir the folder in which it ran. */
static void advise_on_folder(const struct open_session *s, const struct plan *plan, struct err *err)
{
	bool knows_folder = plan->hooks.apply && s->work_dir;

	if (plan_access_misses_relative_file(&plan->access))
		err_advise(err, "the plan has a relative path, so run heal in %s",
			   knows_folder ? s->work_dir : "the folder in which the drill ran");
}

/* Removes the session's own nodes, or undoes its steps on others. */
static int undo_session(struct loop *loop, struct store *store, const struct open_session *s,
			const struct heal_consent *consent, struct undo_result *ret_result,
			struct err *err)
{
	const char *dir = s->work_dir;
	struct plan *plan = NULL;
	int n = 0;

	if (!s->ops)
		return err_set(err, ERR_UNHEALED, "unknown driver %s; restart its nodes manually",
			       s->driver);
	if (s->ops->owns_nodes) {
		if (!dir || s->ops->sweep(loop, dir, &n, err) == 0)
			out_line("session %" PRId64 ": terminated %d process%s and removed %s",
				 s->session_id, n, n == 1 ? "" : "es", dir ? dir : "nothing");
		return err->code;
	}
	if (plan_from_json(s->plan_json, &plan, err))
		return err->code;
	access_override(&plan->access, &consent->access);
	plan->limit.rejoin_us = track_max(plan->limit.rejoin_us, consent->rejoin_limit_us);
	undo_session_steps(loop, store, s->session_id, s->study_uuid, plan, ret_result, err);
	if (ret_result->lacks_credentials && !access_has_credentials(&consent->access) &&
	    !access_has_tls(&consent->access))
		advise_on_folder(s, plan, err);
	if (ret_result->had_only_mark && s->is_closed)
		out_line("session %" PRId64 ": removed the drill's lock and test indices",
			 s->session_id);
	else if (ret_result->had_only_mark)
		out_line("session %" PRId64 ": %sremoved the drill's lock", s->session_id,
			 consent->by_hand.nodes.n ? "" : "no node was left down; ");
	plan_free(plan);
	return err->code;
}

/* Fails with what undo_session has left and how to get out of that, unless the operator has
 * declared all of it dealt with. */
static int undo_session_or_record_by_hand(struct loop *loop, struct store *store,
					  const struct open_session *s,
					  const struct heal_consent *consent,
					  struct err *ret_foreign, struct err *err)
{
	struct undo_result result = {0};
	str_auto struct str path = STR_INIT;
	struct err left = ERR_INIT;

	str_add_quoted(&path, store_path(store), strlen(store_path(store)));
	undo_session(loop, store, s, consent, &result, &left);
	/* With an unknown driver, the user has not confirmed any command, so no hook may run. */
	if (s->ops && s->owes_hook)
		owed_hooks_run(loop, store, s, consent, &result.done_options, &left);
	if (s->owes_restore && result.lacks_credentials)
		owed_restore_give_up(store, s, &left);
	else if (s->ops && s->owes_restore)
		owed_restore_run(loop, store, s, consent, ret_foreign, &left);
	if (!left.code)
		return 0;
	/* --done all covers any error, so that even a damaged recording has a way out. */
	if (by_hand_covers_all(&consent->by_hand) && !loop_interrupted(loop))
		by_hand_record_rest(store, s->session_id, &consent->by_hand, left.text, err);
	else if (s->owes_restore && !result.done_options.n &&
		 variation_may_be_open(store, s->session_id))
		err_set(err, left.code, "%s; " VARIATION_WAYS_OUT, str_cut(left.text, 1500));
	else if (left.code != ERR_UNHEALED || loop_interrupted(loop))
		err_set(err, left.code, "%s", left.text);
	else
		/* The text is cut, so that the way out fits into the error. */
		err_set(err, ERR_UNHEALED,
			"%s; if another heal cannot confirm your fix, record it with: rejoin "
			"heal %s%s",
			str_cut(left.text, 880), path.s,
			result.done_options.n ? result.done_options.s : " --done all");
	str_done(&result.done_options);
	return err->code;
}

/* Removes a mark or an index that a closed session has left. This is not recorded, so the hash in
 * somebody's ticket still holds. */
static int clear_up_after(struct loop *loop, struct store *store, const struct open_session *s,
			  const struct heal_consent *consent, struct err *err)
{
	struct err left = ERR_INIT;

	if (undo_session(loop, store, s, consent, &(struct undo_result){0}, &left) == 0)
		return 0;
	if (!by_hand_covers_all(&consent->by_hand) || loop_interrupted(loop))
		return err_set(err, left.code, "%s", left.text);
	log_warn("session %lld: %s", (long long)s->session_id, left.text);
	return 0;
}

/* A healing may fail after it has undone the last step. The next one then finds the session only by
 * this incident. */
static void remember_leftovers(struct store *store, const struct open_session *s)
{
	struct err ignored = ERR_INIT; /* The error of the healing names what is left. */

	store_begin(store, &ignored);
	store_for (row, store, SQL_SESSION_IF_CLOSED, &ignored, STORE_INT(s->session_id))
		store_add_incident(store, store_int(row, SESSION_IF_CLOSED_STUDY_ID), 0,
				   INCIDENT_MARK_LEFT, 1,
				   "heal restored the nodes, but could not finish removing the "
				   "drill's lock and test indices",
				   store_int(row, SESSION_IF_CLOSED_END_MONO_US), &ignored);
	store_end_transaction(store, &ignored);
}

static int heal_session(struct loop *loop, struct store *store, const struct open_session *s,
			const struct heal_consent *consent, struct err *err)
{
	struct err foreign = ERR_INIT;
	bool was_signed = false;

	if (s->ops && consent_get(loop, store, s, consent, err))
		return err->code;
	if (s->is_closed)
		return clear_up_after(loop, store, s, consent, err);
	/* Healing changes rows that the seal of the session's study covers. */
	if (store_begin(store, err) ||
	    seal_open_session_again(store, s->session_id, &was_signed, err) ||
	    store_commit(store, err)) {
		store_rollback(store);
		return err->code;
	}
	if (was_signed)
		log_warn("healing changes the drill's audit hash, so the existing signature will "
			 "not cover it; sign it again with 'rejoin sign --key'");
	if (by_hand_close_steps(store, s->session_id, &consent->by_hand, err))
		return err->code;
	if (undo_session_or_record_by_hand(loop, store, s, consent, &foreign, err)) {
		remember_leftovers(store, s);
		return err->code;
	}
	if (close_session(store, s, err) == 0 && foreign.code)
		*err = foreign;
	return err->code;
}

/* Goes on if a session cannot be healed, so that the nodes of the others do not stay down. err gets
 * the errors of all. */
static void heal_each(struct loop *loop, struct store *store, const open_sessions *sessions,
		      const struct heal_consent *consent, struct err *err)
{
	const struct open_session *s;
	str_auto struct str texts = STR_INIT;
	int code = 0;
	vec_each (s, sessions) {
		struct err one = ERR_INIT;
		if (loop_interrupted(loop))
			err_set(&one, ERR_UNHEALED, "skipped, because heal was interrupted");
		else
			heal_session(loop, store, s, consent, &one);
		if (!one.code)
			continue;
		str_addf(&texts, "%ssession %lld: %s", texts.n ? "; " : "",
			 (long long)s->session_id, one.text);
		/* a node that is down is worse than a file that cannot be written */
		if (!code || one.code == ERR_UNHEALED)
			code = one.code;
	}
	if (code)
		err_set(err, code, "%s", texts.s);
}

/* Seals what a killed collector left unsealed, and the trials that were just aborted. This also
 * closes the seals that were opened for a healing that failed, whose error comes first. */
static void seal_after_healing(struct store *store, int n_sessions, struct err *err)
{
	struct err seal_err = ERR_INIT;

	if (seal_close_all(store, &seal_err))
		err_set(err, seal_err.code, "%s%s",
			n_sessions ? "all nodes are restored, but the recording was not sealed: "
				   : "",
			seal_err.text);
}

bool heal_may_be_needed(const char *path)
{
	struct err err = ERR_INIT;
	struct store *store = NULL;
	bool has_session = false;

	if (store_open(path, STORE_EXAMINE, &store, &err) == 0)
		store_for (row, store, SQL_SESSIONS_TO_HEAL, &err, STORE_INT(false))
			has_session = true;
	store_close(store, &err);
	return has_session || err.code;
}

int heal_sessions(struct loop *loop, struct store *store, enum heal_scope scope,
		  const struct heal_consent *consent, int *ret_n_sessions, struct err *err)
{
	open_sessions sessions = {0};

	open_sessions_read(store, scope, &sessions, err);
	*ret_n_sessions = (int)sessions.n;
	/* The user must not be shown something else than is then done. */
	if (!err->code && sessions.n)
		store_check_undo(store, err);
	if (!err->code) {
		/* A trigger that somebody has added could refuse or alter what heal writes. */
		store_enable_triggers(store, false);
		heal_each(loop, store, &sessions, consent, err);
		store_enable_triggers(store, true);
		seal_after_healing(store, *ret_n_sessions, err);
		if (scope == HEAL_ALL)
			*ret_n_sessions += late_lock_remove_all(loop, store, &sessions, consent);
	}
	open_sessions_done(&sessions);
	return err->code;
}

void heal_print_new_hashes(struct store *store, const char *known_head)
{
	struct err ignored = ERR_INIT; /* verify prints the hashes, too. */

	store_for (row, store, SQL_SEAL_HEADS, &ignored) {
		const char *head = store_text(row, SEAL_HEADS_HEAD);

		if (seal_has_new_head(store, store_int(row, SEAL_HEADS_STUDY_ID)) &&
		    !str_same(head, known_head))
			log_info("sealed; drill %s has a new audit hash: %s",
				 store_text(row, SEAL_HEADS_NAME), head);
	}
}
