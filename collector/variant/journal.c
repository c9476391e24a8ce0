/* Stores what heal needs to restore the cluster, and each change before it is made.
 * schema/README.md explains the rows, under v_application. */
#include "collector/cluster/user_env.h"
#include "collector/variant/impl.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "schema/seal/seal.h"
#include "schema/sql.h"

/* Call this within a transaction. */
static int add_step(const struct variation *v, enum action action, int cluster, int64_t intent_us,
		    int64_t *ret_step_id, struct err *err)
{
	const struct session *s = v->session;
	const struct store_bind binds[] = {STORE_INT(s->study_id),
					   STORE_TEXT(s->plan->clusters.v[cluster].label)};
	struct store_step row = {.session_id = s->session_id,
				 .action = action_rows[action].name,
				 .role = step_role_names[action_rows[action].role],
				 .undoes_step_id = action == ACTION_RESTORE ? v->vary_step_id : 0,
				 .intent_us = intent_us};

	if (store_query_int(s->store, SQL_VARIANT_NODE, binds, STORE_COUNT(binds), &row.node_id,
			    err))
		return err->code;
	return store_add_step(s->store, &row, ret_step_id, err);
}

/* ---- the whole variation --------------------------------------------------------------------- */

static void add_facts_of_hooks(const struct variation *v, json_t *found)
{
	const struct plan *plan = v->session->plan;
	const char *namespace = plan_found_cluster(plan)->binding.namespace;

	json_set_new(found, "log", json_from_path(v->log));
	if (user_env_needs_pods(plan))
		json_set_new(found, "context",
			     json_build("{s:s*, s:s*}", "name", plan->kubernetes.context,
					"namespace", namespace));
	json_set(found, "starts", v->starts);
	json_set(found, "indices", v->found.indices);
	if (profile_has_index_setting(v->variants.changed))
		json_set(found, "variant_indices", v->indices);
	/* Otherwise health shows every lost copy. */
	if (plan_accepts_yellow(plan))
		json_set_new(found, "copies", copies_pack(v->copies));
}

/* The caller frees the text. */
static char *describe_found(const struct variation *v)
{
	json_t *found = json_build("{s:O, s:O*, s:I}", "settings", v->found.settings, "persistent",
				   v->persistent, "bytes", (json_int_t)v->found.held_bytes);

	if (v->session->plan->hooks.apply)
		add_facts_of_hooks(v, found);
	return json_compact(found);
}

static void recall_facts_of_hooks(struct variation *v, const json_t *found)
{
	struct plan_kubernetes *kubernetes = &v->session->plan->kubernetes;
	const json_t *namespace = json_at(found, "context.namespace");

	v->earlier_log = json_to_path(json_object_get(found, "log"));
	if (!kubernetes->context)
		kubernetes->context = mem_strdup(json_text_at(found, "context.name"));
	/* 1.11.0 has applied its variants in the namespace of the context, and stored null for
	 * none. */
	v->namespace =
		mem_strdup(json_is_null(namespace) ? "default" : json_string_value(namespace));
	v->starts = json_incref(json_object_get(found, "starts"));
	v->found.indices = json_incref(json_object_get(found, "indices"));
	v->indices = json_incref(json_object_get(found, "variant_indices"));
	v->copies = copies_unpack(json_object_get(found, "copies"));
}

int journal_open(struct variation *v, struct err *err)
{
	const struct session *s = v->session;
	mem_auto char *found = describe_found(v);
	const struct store_cluster row = {
		.study_id = s->study_id,
		.label = VARIANTS_AS_FOUND,
		.driver = s->plan->driver,
		.master_eligible = s->plan->clusters.v[s->plan->found_variant].master_eligible,
		.n_nodes = v->n_nodes,
		.settings = found,
		.insecure = s->plan->access.insecure};
	int64_t step_id = 0;

	if (store_begin(s->store, err) == 0 &&
	    seal_interim_require(s->store, s->study_id, err) == 0 &&
	    store_add_cluster(s->store, &row, &v->found_cluster_id, err) == 0 &&
	    add_step(v, ACTION_VARY, s->plan->found_variant, clock_us(), &step_id, err) == 0)
		seal_interim_renew(s->store, s->study_id, err);
	if (store_end_transaction(s->store, err) == 0)
		v->vary_step_id = step_id;
	return err->code;
}

int journal_update(const struct variation *v, struct err *err)
{
	const struct session *s = v->session;
	mem_auto char *found = NULL;

	if (v->session->is_heal)
		return 0;
	found = describe_found(v);
	if (store_begin(s->store, err) == 0 &&
	    seal_interim_require(s->store, s->study_id, err) == 0 &&
	    store_set_cluster_settings(s->store, v->found_cluster_id, found, err) == 0)
		seal_interim_renew(s->store, s->study_id, err);
	return store_end_transaction(s->store, err);
}

json_t *journal_read_earlier(const struct variation *v, struct err *err)
{
	const struct session *s = v->session;

	store_for (row, s->store, SQL_LAST_FOUND, err, STORE_INT(s->study_id),
		   STORE_TEXT(VARIANTS_AS_FOUND))
		return json_loads(store_long_text(row, 0), 0, NULL);
	return NULL;
}

int journal_recall(struct variation *v, struct err *err)
{
	struct session *s = v->session;

	store_for (row, s->store, SQL_VARIATION_TO_RESTORE, err, STORE_INT(s->session_id),
		   STORE_TEXT(VARIANTS_AS_FOUND)) {
		const char *text = store_long_text(row, VARIATION_TO_RESTORE_FOUND);
		json_auto_t *found = text ? json_loads(text, 0, NULL) : NULL;

		s->study_id = store_int(row, VARIATION_TO_RESTORE_STUDY_ID);
		v->vary_step_id = store_int(row, VARIATION_TO_RESTORE_STEP_ID);
		v->uuid = mem_strdup(store_text(row, VARIATION_TO_RESTORE_UUID));
		v->n_nodes = (int)store_int(row, VARIATION_TO_RESTORE_N_NODES);
		v->found.settings = json_incref(json_object_get(found, "settings"));
		v->found.held_bytes = json_integer_value(json_object_get(found, "bytes"));
		v->persistent = json_incref(json_object_get(found, "persistent"));
		if (s->plan->hooks.apply) {
			v->folder = mem_strdup(store_text(row, VARIATION_TO_RESTORE_WORK_DIR));
			recall_facts_of_hooks(v, found);
		}
		if (!s->plan->varies || !v->uuid || !v->found.settings ||
		    (s->plan->hooks.apply && !v->folder))
			return err_set(err, ERR_ENV,
				       "the recording lacks how the cluster was found");
		return cluster_recall_hosts(plan_found_cluster(s->plan), s->store,
					    store_int(row, VARIATION_TO_RESTORE_CLUSTER_ID), err);
	}
	return err->code;
}

int journal_undo_step(const struct variation *v, int64_t step_id, struct err *err)
{
	const struct store_undo_step row = {.step_id = step_id, .undone_us = clock_us()};
	struct store *store = v->session->store;

	if (store_begin(store, err) == 0)
		store_undo_step(store, &row, err);
	return store_end_transaction(store, err);
}

/* ---- one change ------------------------------------------------------------------------------ */

/* Nothing may have run the loop since the last check. spare is the node to stop, or NULL. */
static int announce_change(const struct variation *v, const char *spare, struct err *err)
{
	if (loop_wait(v->session->loop, NULL, NULL, clock_us(), true) == LOOP_INTERRUPTED)
		return err_set(err, ERR_INTERRUPTED, "interrupted");
	if (monitor_check(v->session->monitor, err) == 0)
		monitor_note_change(v->session->monitor, spare);
	return err->code;
}

int journal_begin_step(const struct variation *v, enum action action, int cluster,
		       struct application *ret_application, struct err *err)
{
	struct store *store = v->session->store;
	int64_t step_id = 0;

	*ret_application = (struct application){.action = action,
						.cluster = cluster,
						.intent_us = clock_us(),
						.issued_us = TRACK_NEVER,
						.done_us = TRACK_NEVER};
	if (action != ACTION_RESTORE && announce_change(v, NULL, err))
		return err->code;
	if (store_begin(store, err) == 0)
		add_step(v, action, cluster, ret_application->intent_us, &step_id, err);
	if (store_end_transaction(store, err) == 0)
		ret_application->step_id = step_id;
	return err->code;
}

int journal_begin_stop(const struct variation *v, int node, struct store_end_step *ret_stop,
		       struct err *err)
{
	const struct session *s = v->session;
	const struct store_step row = {.session_id = s->session_id,
				       .node_id =
					       s->clusters[s->plan->found_variant].node_ids.v[node],
				       .action = action_rows[ACTION_STOP].name,
				       .role = step_role_names[action_rows[ACTION_STOP].role],
				       .intent_us = clock_us()};
	/* From now on, heal knows that the node may end. */
	struct store_begin_step begun = {.gone_lo_us = row.intent_us};

	if (announce_change(v, plan_found_cluster(s->plan)->hosts.v[node].name, err))
		return err->code;
	if (store_begin(s->store, err) == 0 &&
	    store_add_step(s->store, &row, &begun.step_id, err) == 0)
		store_begin_step(s->store, &begun, err);
	if (store_end_transaction(s->store, err) == 0)
		*ret_stop = (struct store_end_step){.step_id = begun.step_id,
						    .issued_us = TRACK_NEVER,
						    .done_us = TRACK_NEVER,
						    .gone_lo_us = begun.gone_lo_us,
						    .gone_hi_us = TRACK_NEVER,
						    .undone_us = TRACK_NEVER};
	return err->code;
}

int journal_store_end(const struct variation *v, const struct store_end_step *row, struct err *err)
{
	struct store *store = v->session->store;
	struct err own = ERR_INIT; /* The step must also be stored if it has failed. */

	if (store_begin(store, &own) == 0)
		store_end_step(store, row, &own);
	if (store_end_transaction(store, &own))
		err_set(err, own.code, "%s", own.text);
	return err->code;
}

int journal_end_step(const struct variation *v, const struct application *application,
		     struct err *err)
{
	const struct store_end_step row = {.step_id = application->step_id,
					   .issued_us = application->issued_us,
					   .done_us = application->done_us,
					   .gone_lo_us = TRACK_NEVER,
					   .gone_hi_us = TRACK_NEVER,
					   .undone_us = TRACK_NEVER,
					   .error = application->error[0] ? application->error
									  : NULL};

	return journal_store_end(v, &row, err);
}

void journal_begin_restore(const struct variation *v, struct application *ret_application)
{
	journal_begin_step(v, ACTION_RESTORE, v->session->plan->found_variant, ret_application,
			   &(struct err)ERR_INIT);
}

void journal_end_restore(const struct variation *v, const struct application *application)
{
	if (application->step_id)
		journal_end_step(v, application, &(struct err)ERR_INIT);
}

/* ---- incidents ------------------------------------------------------------------------------- */

void journal_fail_study(struct variation *v, enum incident kind, const char *detail)
{
	if (!v->has_failed)
		cluster_add_incident(v->session, 0, kind, detail);
	v->has_failed = true;
}

int journal_fail_unplanned(struct variation *v, const char *detail, struct err *err)
{
	bool is_restoring = !v->left;

	if (is_restoring && !v->has_failed)
		log_warn("%s", detail);
	journal_fail_study(v, INCIDENT_UNPLANNED, detail);
	if (is_restoring)
		return err->code;
	return err->code ? err_wrap(err, "%s", detail) : err_set(err, ERR_ENV, "%s", detail);
}

int journal_fail_for_foreign_change(struct variation *v, int64_t trial_id, const char *what,
				    struct err *err)
{
	if (!v->has_noted_foreign_change)
		cluster_add_incident(v->session, trial_id, INCIDENT_FOREIGN_CHANGE, what);
	v->has_noted_foreign_change = true;
	return err_set(err, ERR_ENV, "%s", what);
}
