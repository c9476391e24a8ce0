/* A study's changes to its cluster, in their order: begin, apply, check, restore. */
#include "collector/cluster/claim.h"
#include "collector/variant/impl.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/format/quantity.h"
#include "lib/mem.h"
#include "schema/sql.h"
#include <inttypes.h>
#include <stdio.h>

static const char *label_of(const struct variation *v, int cluster)
{
	return v->session->plan->clusters.v[cluster].label;
}

static bool has_hooks(const struct variation *v)
{
	return v->session->plan->varies == VARIES_BY_HOOK;
}

static bool has_sizes(const struct variation *v)
{
	return v->session->plan->varies == VARIES_SIZE;
}

/* The settings of a size would only differ in how many nodes have them. So its one "setting" is
 * which spares have not reported theirs. */
static int read_profile(const struct variation *v, struct profile *ret_profile, struct err *err)
{
	str_auto struct str stopped = STR_INIT;

	if (profile_read(v->session, v->n_nodes - (int)spares_count_down(v), ret_profile, err) ||
	    !has_sizes(v))
		return err->code;
	json_object_clear(ret_profile->settings);
	vec_for (name, &v->session->plan->spares)
		if (!json_object_get(ret_profile->starts, *name))
			str_addf(&stopped, "%s%s", stopped.n ? ", " : "", *name);
	json_object_set_new(ret_profile->settings, VARIANTS_STOPPED,
			    json_string(stopped.n ? stopped.s : "none"));
	return 0;
}

/* Sets the error, and records the first one of a run. */
static int fail_for_foreign_change(struct variation *v, int64_t trial_id, const char *what,
				   struct err *err)
{
	if (!v->has_noted_foreign_change)
		journal_add_incident(v, trial_id, INCIDENT_FOREIGN_CHANGE, what);
	v->has_noted_foreign_change = true;
	return err_set(err, ERR_ENV, "%s", what);
}

static int refuse_foreign_settings(struct variation *v, int64_t trial_id, struct err *err)
{
	str_auto struct str what = STR_INIT;

	if (dynamic_find_foreign(v, &what, err) || !what.n)
		return err->code;
	return fail_for_foreign_change(v, trial_id, what.s, err);
}

/* Never overwrites what somebody else has set. */
static int change_settings(struct variation *v, enum action action, int cluster, struct err *err)
{
	if (refuse_foreign_settings(v, 0, err) ||
	    journal_begin_step(v, action, cluster, &v->last, err))
		return err->code;
	if (dynamic_apply(v, &v->last, err) == ERR_ENV)
		err_wrap(err, "factors.settings: cannot apply %s", label_of(v, cluster));
	if (journal_end_step(v, &v->last, err))
		return err->code;
	return refuse_foreign_settings(v, 0, err);
}

/* ---- 1. begin -------------------------------------------------------------------------------- */

static struct variation *add_variation(struct session *s)
{
	struct variation *v = mem_alloc(sizeof *v);

	v->session = s;
	if (has_hooks(v))
		v->log = hook_log_path(s->store);
	s->variation = v;
	return v;
}

/* A value that the cluster refuses must not come to light after hours of trials. */
static int try_all_settings(struct variation *v, struct err *err)
{
	struct session *s = v->session;

	if (claim_note_settings(s, err) || hook_ask_guard(v, 0, err))
		return err->code;
	for (int i = 0; i < (int)s->plan->clusters.n && !err->code; i++) {
		if (loop_interrupted(s->loop))
			return err_set(err, ERR_INTERRUPTED, "interrupted");
		change_settings(v, ACTION_TRY, i, err);
	}
	return err->code;
}

int variation_begin(struct session *s, const char *folder, struct err *err)
{
	struct variation *v = add_variation(s);

	v->uuid = mem_strdup(s->clusters[s->plan->variant].uuid);
	v->n_nodes = s->plan->clusters.v[s->plan->variant].n_nodes;
	if (has_hooks(v))
		v->folder = mem_strdup(folder);
	if (variants_read(s->store, s->study_id, &v->variants, err) ||
	    read_profile(v, &v->found, err))
		return err->code;
	if (s->plan->varies != VARIES_SETTINGS)
		return journal_open(v, err);
	if (dynamic_read_found(v, err) || journal_open(v, err))
		return err->code;
	return try_all_settings(v, err);
}

int variation_recall(struct session *s, struct err *err)
{
	struct variation *v = add_variation(s);

	if (journal_recall(v, err))
		return err->code;
	return variants_read(s->store, s->study_id, &v->variants, err);
}

bool variation_is_open(struct store *store, int64_t session_id)
{
	struct err err = ERR_INIT;

	store_for (row, store, SQL_VARIATION_TO_RESTORE, &err, STORE_INT(session_id),
		   STORE_TEXT(VARIANTS_AS_FOUND))
		return true;
	return false;
}

void variation_free(struct variation *v)
{
	if (!v)
		return;
	spares_close(v);
	free(v->uuid);
	free(v->folder);
	free(v->log);
	free(v->earlier_log);
	json_decref(v->persistent);
	profile_done(&v->found);
	profile_done(&v->before);
	profile_done(&v->after);
	variants_done(&v->variants);
	free(v);
}

/* ---- 2. apply -------------------------------------------------------------------------------- */

/* Reads the cluster's profile, and makes sure that a change may begin now. The nodes are polled
 * last, because the guard and the reading may be slow. */
static int prepare_change(struct variation *v, int cluster, struct profile *ret_before,
			  struct err *err)
{
	if (has_hooks(v) && hook_await_earlier(v, err))
		return err->code;
	if (presence_await_all(v, err) || read_profile(v, ret_before, err) ||
	    hook_ask_guard(v, cluster, err))
		return err->code;
	if (has_hooks(v) && presence_await_all(v, err))
		return err->code;
	return loop_interrupted(v->session->loop) ? err_set(err, ERR_INTERRUPTED, "interrupted")
						  : 0;
}

static int run_apply_hook(struct variation *v, int cluster, struct err *err)
{
	if (journal_begin_step(v, ACTION_APPLY, cluster, &v->last, err))
		return err->code;
	v->n_applications++;
	if (hook_run(v, &v->last, err))
		err_wrap(err, "cannot apply %s", label_of(v, cluster));
	return journal_end_step(v, &v->last, err);
}

static int resize_cluster(struct variation *v, int cluster, int64_t *downtime_us, struct err *err)
{
	if (journal_begin_step(v, ACTION_APPLY, cluster, &v->last, err))
		return err->code;
	v->last.issued_us = clock_us();
	/* After a signal, the change has neither ended nor failed. */
	if (spares_resize(v, plan_n_stopped(v->session->plan, cluster), downtime_us, err) ==
	    ERR_INTERRUPTED)
		return journal_end_step(v, &v->last, err);
	if (err->code)
		snprintf(v->last.error, sizeof v->last.error, "the size was not reached");
	v->last.done_us = clock_us();
	return journal_end_step(v, &v->last, err);
}

static int change_cluster(struct variation *v, int cluster, int64_t *downtime_us, struct err *err)
{
	if (has_hooks(v))
		return run_apply_hook(v, cluster, err);
	if (has_sizes(v))
		return resize_cluster(v, cluster, downtime_us, err);
	return change_settings(v, ACTION_APPLY, cluster, err);
}

static void add_data_change(const struct profile *before, const struct profile *after,
			    struct str *text)
{
	if (variants_amounts_differ(before->held_bytes, after->held_bytes))
		str_addf(text, "%sdata from %s to %s", text->n ? ", " : "",
			 quantity_size((double)before->held_bytes).s,
			 quantity_size((double)after->held_bytes).s);
}

static double duration_s(const struct application *application)
{
	return (double)(application->done_us - application->issued_us) / US_PER_S;
}

static void print_size(const struct variation *v)
{
	const struct plan *plan = v->session->plan;
	size_t n_stopped = plan_n_stopped(plan, v->last.cluster);
	str_auto struct str names = STR_INIT;

	str_add(&names, n_stopped ? ", without " : "");
	str_add_list(&names, (const char *const *)plan->spares.v, n_stopped, n_stopped);
	log_info("resized to %d master-eligible nodes in %.0f s%s",
		 plan->clusters.v[v->last.cluster].master_eligible, duration_s(&v->last), names.s);
}

/* The label of a setting's value says it all, and what a hook changes is the same in each round. */
static void print_application(const struct variation *v, json_t *changes, bool is_first)
{
	int64_t n_restarted = profile_count_restarts(&v->before, &v->after);
	str_auto struct str line = STR_INIT, changed = STR_INIT;

	str_addf(&line, "applied %s", label_of(v, v->last.cluster));
	if (has_hooks(v))
		str_addf(&line, " in %.0f s", duration_s(&v->last));
	if (n_restarted)
		str_addf(&line, "; %" PRId64 " node%s restarted", n_restarted, plural(n_restarted));
	profile_add_changes(changes, &changed);
	add_data_change(&v->before, &v->after, &changed);
	if (changed.n && is_first && has_hooks(v))
		str_addf(&line, "; changed %s", changed.s);
	log_info("%s", line.s);
}

static void warn_of_alike_variants(const struct variation *v, const struct variant_seen *added)
{
	vec_for (other, &v->variants.seen) {
		if (other == added || !variants_look_alike(&v->variants, other, added))
			continue;
		log_warn("%s and %s look alike: rejoin sees the same settings, heap and amount of "
			 "data; unless they differ in the kernel, disks or network, %s",
			 other->label, added->label,
			 has_hooks(v) ? "check that hooks.apply works" : "this compares nothing");
		return;
	}
}

/* Returns the first setting that an application has changed, and that has another value in these
 * two. NULL: there is none. */
static const char *find_varied_difference(const struct variation *v, const json_t *a,
					  const json_t *b)
{
	const char *name;
	json_t *change;

	json_object_foreach (v->variants.changed, name, change)
		if (!str_same(variants_value(a, name), variants_value(b, name)))
			return name;
	return NULL;
}

/* The trials of a variant are pooled, so it must be the same each time. */
static int note_application(struct variation *v, struct err *err)
{
	const char *label = label_of(v, v->last.cluster), *name;
	json_auto_t *changes = profile_changes(v->before.settings, v->after.settings);
	bool is_first = !variants_find(&v->variants, label);
	const struct variant_seen *first;

	variants_add(&v->variants, label, v->after.settings, changes, v->after.held_bytes);
	first = variants_find(&v->variants, label);
	if (!has_sizes(v))
		print_application(v, changes, is_first);
	else if (json_object_size(changes))
		print_size(v);
	if (is_first)
		warn_of_alike_variants(v, first);
	name = has_hooks(v) ? find_varied_difference(v, first->settings, v->after.settings) : NULL;
	if (!name)
		return 0;
	err_set(err, ERR_ENV,
		"after applying %s, %s is %s, but it was %s in that variant's first turn", label,
		name, profile_value_text(v->after.settings, name),
		profile_value_text(first->settings, name));
	return err_advise(err, "hooks.apply must give a variant the same settings each time, "
			       "whichever variant came before it");
}

int variation_apply(struct variation *v, int cluster, int64_t *downtime_us, struct err *err)
{
	struct session *s = v->session;
	struct profile before = {0};

	log_status("applying %s", label_of(v, cluster));
	v->awaits_trial = false;
	if (prepare_change(v, cluster, &before, err)) {
		profile_done(&before);
		return err->code == ERR_ENV
			       ? err_wrap(err, "%s was not applied", label_of(v, cluster))
			       : err->code;
	}
	profile_done(&v->before);
	profile_done(&v->after);
	v->before = before;
	/* Nothing has polled since the last trial, so this also covers an election before the hook.
	 */
	if (s->last_term)
		v->before.term = s->last_term;
	if (change_cluster(v, cluster, downtime_us, err))
		return err->code;
	s->plan->variant = cluster;
	if (loop_interrupted(s->loop))
		return err_set(err, ERR_INTERRUPTED, "interrupted");
	if (presence_await_all(v, err) || read_profile(v, &v->after, err))
		return err->code == ERR_ENV
			       ? err_wrap(err, "after applying %s", label_of(v, cluster))
			       : err->code;
	/* The application's row has the elections of a hook or a spare. A setting explains none. */
	if (s->plan->varies != VARIES_SETTINGS)
		s->last_term = track_max(v->after.term, 0);
	v->awaits_trial = note_application(v, err) == 0;
	return err->code;
}

int variation_record(struct variation *v, int64_t trial_id, struct err *err)
{
	mem_auto char *changes = NULL, *settings = NULL;

	if (!v || !v->awaits_trial)
		return 0;
	v->awaits_trial = false;
	changes = json_compact(profile_changes(v->before.settings, v->after.settings));
	settings = json_compact(json_incref(v->after.settings));
	return store_add_application(
		v->session->store,
		&(struct store_application){.trial_id = trial_id,
					    .intent_us = v->last.intent_us,
					    .changes = changes,
					    .settings = settings,
					    .restarted =
						    profile_count_restarts(&v->before, &v->after),
					    .term_before = v->before.term,
					    .term_after = v->after.term,
					    .bytes_before = v->before.held_bytes,
					    .bytes_after = v->after.held_bytes},
		err);
}

/* ---- 3. check -------------------------------------------------------------------------------- */

/* The trial's own restart may also undo a variant, if a node does not keep what the hook has set.
 */
static int refuse_changed_profile(struct variation *v, int64_t trial_id, struct err *err)
{
	struct profile now = {0};
	mem_auto char *what = NULL;
	const char *name;

	if (!json_object_size(v->variants.changed) || read_profile(v, &now, err))
		return err->code;
	name = find_varied_difference(v, v->after.settings, now.settings);
	if (name) {
		what = mem_printf("%s is no longer in force, because %s changed from %s to %s",
				  label_of(v, v->last.cluster), name,
				  profile_value_text(v->after.settings, name),
				  profile_value_text(now.settings, name));
		fail_for_foreign_change(v, trial_id, what, err);
	}
	profile_done(&now);
	return err->code;
}

static int refuse_started_spares(struct variation *v, int64_t trial_id, struct err *err)
{
	struct err foreign = ERR_INIT;

	if (spares_find_foreign_start(v, NULL, &foreign))
		fail_for_foreign_change(v, trial_id, foreign.text, err);
	return err->code;
}

int variation_check_view(const struct variation *v, const struct snapshot *view, struct err *err)
{
	return spares_find_foreign_start(v, view, err);
}

int variation_check(struct variation *v, int64_t trial_id, struct err *err)
{
	bool was_deferring;

	if (!v)
		return 0;
	was_deferring = loop_defer_signals(v->session->loop, true);
	if (has_hooks(v))
		refuse_changed_profile(v, trial_id, err);
	else if (has_sizes(v))
		refuse_started_spares(v, trial_id, err);
	else
		refuse_foreign_settings(v, trial_id, err);
	loop_defer_signals(v->session->loop, was_deferring);
	return err->code;
}

/* ---- 4. restore ------------------------------------------------------------------------------ */

/* A full disk must not keep the cluster from being restored. Closing the step reports it. */
static void begin_restore_step(const struct variation *v, struct application *ret_application)
{
	journal_begin_step(v, ACTION_RESTORE, v->session->plan->found_variant, ret_application,
			   &(struct err)ERR_INIT);
}

static void end_restore_step(const struct variation *v, const struct application *application)
{
	if (application->step_id)
		journal_end_step(v, application, &(struct err)ERR_INIT);
}

static int restore_settings(struct variation *v, struct err *ret_foreign, struct err *err)
{
	str_auto struct str foreign = STR_INIT;
	struct application application;

	begin_restore_step(v, &application);
	dynamic_restore(v, &application, err);
	end_restore_step(v, &application);
	if (err->code || dynamic_find_unrestored(v, &foreign, err))
		return err->code;
	if (!foreign.n) {
		log_info("restored the original settings");
		return 0;
	}
	fail_for_foreign_change(v, 0, foreign.s, ret_foreign);
	err_advise(ret_foreign, "rejoin left that as it is, and restored any other settings");
	return 0;
}

/* What the recording says about the hooks that the session has begun. */
struct hook_history {
	bool has_any;
	bool is_last_unseen; /* No trial followed it, so its changes are not stored. */
	json_t *last_seen;   /* the settings after the last one that a trial followed; or NULL */
};

static int read_hook_history(const struct session *s, struct hook_history *ret_history,
			     struct err *err)
{
	store_for (row, s->store, SQL_APPLICATIONS_OF_SESSION, err, STORE_INT(s->session_id)) {
		ret_history->has_any = true;
		if (!store_is_null(row, 0)) {
			ret_history->last_seen = json_loads(store_long_text(row, 0), 0, NULL);
			break;
		}
		ret_history->is_last_unseen = true;
	}
	return err->code;
}

/* The hook has failed or was interrupted, so only the cluster's present state shows what it has
 * changed. heal does not know the state just before the hook, and since the one that it knows,
 * anybody may have changed a dynamic setting. */
static void note_unseen_changes(struct variation *v, const struct hook_history *history,
				const struct profile *now)
{
	json_t *known = history->last_seen ? history->last_seen : v->found.settings;
	json_auto_t *changes =
		profile_changes(v->before.settings ? v->before.settings : known, now->settings);
	const char *name;
	json_t *change;

	if (!v->variants.changed)
		v->variants.changed = json_object();
	json_object_foreach (changes, name, change)
		if (v->before.settings || !json_object_get(now->dynamic, name))
			json_object_set(v->variants.changed, name, change);
}

/* The shell's exit code alone proves nothing, because a later command of a script can cause it. */
static bool has_first_hook_not_started(const struct variation *v)
{
	struct err ignored = ERR_INIT;
	json_auto_t *changes = NULL;
	struct profile now = {0};
	bool is_unchanged;

	if (v->n_applications != 1 || !v->last.has_not_started)
		return false;
	if (v->last.issued_us == TRACK_NEVER)
		return true;
	if (presence_await_all(v, &ignored) || read_profile(v, &now, &ignored))
		return false;
	changes = profile_changes(v->before.settings, now.settings);
	is_unchanged = !json_object_size(changes) && !profile_count_restarts(&v->before, &now) &&
		       !variants_amounts_differ(v->before.held_bytes, now.held_bytes);
	profile_done(&now);
	return is_unchanged;
}

/* Returns the first setting that a hook has changed, and that is neither as it was found nor as in
 * the first variant. NULL: there is none. */
static const char *find_unrestored(const struct variation *v, const json_t *settings)
{
	const struct variant_seen *baseline = variants_find(&v->variants, label_of(v, 0));
	const char *name;
	json_t *change;

	/* The first variant has just been applied for the first time, so nothing says otherwise. */
	if (!baseline && !v->session->plan->hooks.restore)
		return NULL;
	json_object_foreach (v->variants.changed, name, change) {
		const char *value = variants_value(settings, name);

		if (str_same(value, variants_value(v->found.settings, name)))
			continue;
		if (!baseline || !str_same(value, variants_value(baseline->settings, name)))
			return name;
	}
	return NULL;
}

static int judge_restored(const struct variation *v, const struct application *application,
			  const struct profile *now, struct err *err)
{
	json_auto_t *changes = profile_changes(v->found.settings, now->settings);
	const char *name = find_unrestored(v, now->settings);
	str_auto struct str changed = STR_INIT;
	mem_auto char *detail = NULL;

	if (name)
		return err_set(err, ERR_ENV, "%s succeeded, but %s is %s, and was %s at the start",
			       hook_key(v->session->plan, ACTION_RESTORE), name,
			       profile_value_text(now->settings, name),
			       profile_value_text(v->found.settings, name));
	profile_add_changes(changes, &changed);
	add_data_change(&v->found, now, &changed);
	if (!changed.n) {
		log_info("restored the cluster in %.0f s; rejoin sees no difference from the start",
			 duration_s(application));
		return 0;
	}
	detail = mem_printf("changed since the run began: %s", changed.s);
	log_info("restored the cluster in %.0f s; %s", duration_s(application), detail);
	/* An application that keeps writing changes the amount of data, too. */
	if (json_object_size(changes))
		journal_add_incident(v, 0, INCIDENT_NOT_AS_FOUND, detail);
	return 0;
}

/* SIGKILL may follow SIGTERM, and the guard wants no more changes. */
static int check_hook_is_wanted(const struct variation *v, const char *why_no_hook, struct err *err)
{
	if (v->is_hook_left_running)
		return err_set(err, ERR_ENV, "no other hook may run beside it");
	if (why_no_hook)
		return err_set(err, ERR_ENV, "%s", why_no_hook);
	if (v->has_guard_refused)
		return err_set(err, ERR_ENV, VARIATION_GUARD_FAILED);
	if (loop_was_terminated(v->session->loop))
		return err_set(err, ERR_ENV, "no hook may begin after SIGTERM");
	return 0;
}

static int run_restore_hook(struct variation *v, struct profile *ret_after, struct err *err)
{
	bool was_deferring = loop_defer_signals(v->session->loop, true);
	struct application application;

	log_info("restoring the cluster with %s", hook_key(v->session->plan, ACTION_RESTORE));
	begin_restore_step(v, &application);
	hook_run(v, &application, err);
	end_restore_step(v, &application);
	if (!err->code && presence_await_all(v, err) == 0 && read_profile(v, ret_after, err) == 0)
		judge_restored(v, &application, ret_after, err);
	loop_defer_signals(v->session->loop, was_deferring);
	return err->code;
}

static int restore_by_hook(struct variation *v, const char *why_no_hook, struct err *err)
{
	struct hook_history history = {0};
	struct profile now = {0};

	if (read_hook_history(v->session, &history, err) || !history.has_any)
		goto out;
	if (has_first_hook_not_started(v)) {
		log_info("the hook did not start and rejoin sees no change, so there is nothing to "
			 "restore");
		goto out;
	}
	/* SIGTERM may also come while the cluster is awaited. */
	if (check_hook_is_wanted(v, why_no_hook, err) || prepare_change(v, 0, &now, err) ||
	    check_hook_is_wanted(v, why_no_hook, err))
		goto out;
	if (history.is_last_unseen)
		note_unseen_changes(v, &history, &now);
	run_restore_hook(v, &now, err);
out:
	json_decref(history.last_seen);
	profile_done(&now);
	return err->code;
}

void variation_start_spares(const struct variation *v)
{
	spares_begin_starts(v);
}

int variation_await_spares(struct variation *v, struct err *err)
{
	struct session *s = v->session;
	bool was_deferring = loop_defer_signals(s->loop, true);

	if (spares_resize(v, 0, NULL, err) == 0)
		s->plan->variant = s->plan->found_variant;
	loop_defer_signals(s->loop, was_deferring);
	return err->code;
}

/* Unlike a hook, this is right whatever state the cluster is in. heal has started the spares
 * together with the other nodes, so it only knows whether any of these is left. */
static int restore_size(struct variation *v, const char *why_no_hook, struct err *err)
{
	size_t n_down = spares_count_down(v);
	struct application application;

	if (!v->session->is_held && why_no_hook)
		return err_set(err, ERR_ENV, "%s", why_no_hook);
	if (!v->spares)
		return 0;
	spares_begin_starts(v);
	begin_restore_step(v, &application);
	application.issued_us = clock_us();
	if (variation_await_spares(v, err))
		snprintf(application.error, sizeof application.error, "a spare did not come back");
	application.done_us = clock_us();
	end_restore_step(v, &application);
	if (!err->code && n_down)
		log_info("the spare%s back in the cluster", n_down > 1 ? "s are" : " is");
	return err->code;
}

int variation_restore(struct variation *v, const char *why_no_hook, struct err *ret_foreign,
		      struct err *err)
{
	if (!v || !v->vary_step_id)
		return 0;
	log_status("restoring the cluster");
	if (has_hooks(v))
		restore_by_hook(v, why_no_hook, err);
	else if (has_sizes(v))
		restore_size(v, why_no_hook, err);
	else
		restore_settings(v, ret_foreign, err);
	if (err->code)
		return err->code;
	if (journal_undo_step(v, v->vary_step_id, err))
		return err_wrap(err, "it was restored, but that could not be recorded");
	return 0;
}
