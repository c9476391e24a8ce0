#include "collector/cluster/host.h"
#include "collector/drill/drill.h"
#include "collector/drill/resume.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "schema/sql.h"
#include <stdio.h>
#include <string.h>

const char *study_ended_by(int code)
{
	if (code >= 0)
		return "finished";
	return code == ERR_INTERRUPTED ? "interrupted" : "failed";
}

static int add_study(struct drill *d, struct err *err)
{
	struct session *s = &d->session;
	const struct plan *plan = s->plan;
	char *account = host_account();
	struct store_study row = {.name = plan->study_name,
				  .rto_us = plan->record.rto_us,
				  .plan_file = str_base_name(plan->file),
				  .plan_text = plan->text,
				  .plan_json = plan->json,
				  .plan_sha256 = plan->sha256,
				  .seed = plan->seed,
				  .trials_planned = (int64_t)d->schedule.n};

	memcpy(row.texts, plan->record.texts, sizeof row.texts);
	if (!row.texts[STUDY_OPERATOR])
		row.texts[STUDY_OPERATOR] = account;
	store_add_study(s->store, &row, &s->study_id, err);
	free(account);
	for (size_t i = 0; !err->code && i < plan->clusters.n; i++)
		cluster_add(s, (int)i, err);
	for (size_t i = 0; !err->code && i < plan->arms.n; i++) {
		const struct plan_arm *arm = &plan->arms.v[i];
		const struct plan_cluster *cluster = &plan->clusters.v[arm->cluster];
		struct store_arm arm_row = {.study_id = s->study_id,
					    .ordinal = (int64_t)i,
					    .cluster = cluster->label,
					    .master_eligible = cluster->master_eligible,
					    .fault = fault_names[arm->fault],
					    .target = plan_target_names[arm->target],
					    .factors = arm->factors_json};
		store_add_arm(s->store, &arm_row, &s->arm_ids[i], err);
	}
	store_for (found, s->store, SQL_UUID_OF_STUDY, err, STORE_INT(s->study_id))
		str_format(s->study_uuid, sizeof s->study_uuid, "%s", store_text(found, 0));
	return err->code;
}

/* Call this before anything that the head of a resumed study covers is changed. */
static int prepare_new_head(const struct drill *d, struct err *err)
{
	const struct session *s = &d->session;
	struct seal_state state;

	if (seal_read_state(s->store, s->study_id, d->sign_key, &state, err))
		return err->code;
	if (state.has_other_signer && d->sign_key)
		log_warn("the drill was signed with another key; its new audit hash is signed only "
			 "with this one");
	else if (state.has_other_signer)
		log_warn("this run changes the drill's audit hash, so the existing signature will "
			 "not cover it; sign the drill again with 'rejoin sign --key'");
	return seal_keep_head(s->store, s->study_id, err);
}

/* The study keeps its first plan, so only this tells an auditor which limits applied. */
static int record_raised_limits(const struct drill *d, struct err *err)
{
	const struct session *s = &d->session;
	mem_auto char *detail = mem_printf("the resumed drill raised %s", d->raised_limits);

	return store_add_incident(s->store, s->study_id, 0, INCIDENT_LIMITS_RAISED, 1, detail,
				  clock_us(), err);
}

/* Call this within a transaction. */
static int add_session(struct drill *d, const char *command_line, const char *work_dir, bool resume,
		       struct err *err)
{
	struct session *s = &d->session;

	if (resume ? prepare_new_head(d, err) : add_study(d, err))
		return err->code;
	if (d->extends && store_extend_study(s->store, s->study_id, (int64_t)d->schedule.n, err))
		return err->code;
	if (host_add_session(s, command_line, work_dir, s->plan->trials, err))
		return err->code;
	if (d->raised_limits[0] && record_raised_limits(d, err))
		return err->code;
	return resume ? seal_open_again(s->store, s->study_id, err) : 0;
}

int study_begin_session(struct drill *d, const char *command_line, const char *work_dir,
			bool resume, struct err *err)
{
	struct store *store = d->session.store;

	if (store_begin(store, err) || add_session(d, command_line, work_dir, resume, err) ||
	    store_commit_durable(store, err))
		store_rollback(store);
	return err->code;
}

int study_end_session(struct drill *d, int code, const char *reason, struct err *err)
{
	struct session *s = &d->session;

	host_end_session(s, study_ended_by(code), reason, err);
	if (!err->code)
		seal_close(s->store, s->study_id, d->sign_key, d->head, err);
	return err->code;
}

int study_record_refusal(struct drill *d, const char *command_line, const struct err *why,
			 struct err *err)
{
	struct session *s = &d->session;
	struct store_bind study = {.type = STORE_BIND_INT};
	int64_t finished = 0;

	s->arm_ids = mem_alloc(s->plan->arms.n * sizeof *s->arm_ids);
	resume_study(d, err);
	study.i = s->study_id;
	if (!err->code)
		store_query_int(s->store, SQL_STUDY_IS_FINISHED, &study, 1, &finished, err);
	/* A finished study stays as it was closed and signed. */
	if (!err->code && !finished) {
		if (store_begin(s->store, err) || prepare_new_head(d, err) ||
		    host_add_session(s, command_line, NULL, 0, err) ||
		    seal_open_again(s->store, s->study_id, err) ||
		    host_end_session(s, study_ended_by(why->code), why->text, err) ||
		    store_commit_durable(s->store, err))
			store_rollback(s->store);
		else
			seal_close(s->store, s->study_id, d->sign_key, NULL, err);
	}
	free(s->arm_ids);
	return err->code;
}
