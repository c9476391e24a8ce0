#include "collector/safety/heal/open_session.h"
#include "lib/mem.h"
#include "schema/sql.h"

int open_sessions_read(struct store *store, enum heal_scope scope, open_sessions *ret_sessions,
		       struct err *err)
{
	store_for (row, store, SQL_SESSIONS_TO_HEAL, err, STORE_INT(scope == HEAL_ALL)) {
		struct open_session found = {
			.session_id = store_int(row, SESSIONS_TO_HEAL_SESSION_ID),
			.work_dir = mem_strdup(store_text(row, SESSIONS_TO_HEAL_WORK_DIR)),
			.driver = mem_strdup(store_text(row, SESSIONS_TO_HEAL_DRIVER)),
			.ops = driver_ops_by_name(store_text(row, SESSIONS_TO_HEAL_DRIVER)),
			.plan_json = mem_strdup(store_text(row, SESSIONS_TO_HEAL_PLAN_JSON)),
			.never_ended = store_int(row, SESSIONS_TO_HEAL_IS_OPEN),
			.owes_hook = store_int(row, SESSIONS_TO_HEAL_OWES_HOOK),
			.owes_restore = store_int(row, SESSIONS_TO_HEAL_OWES_RESTORE),
			.is_closed = store_int(row, SESSIONS_TO_HEAL_IS_CLOSED),
			.study_uuid = mem_strdup(store_text(row, SESSIONS_TO_HEAL_UUID))};

		vec_push(ret_sessions, found);
	}
	return err->code;
}

int open_sessions_read_last(struct store *store, open_sessions *ret_sessions, struct err *err)
{
	store_for (row, store, SQL_LAST_SESSIONS, err) {
		struct open_session found = {
			.session_id = store_int(row, LAST_SESSIONS_SESSION_ID),
			.plan_json = mem_strdup(store_text(row, LAST_SESSIONS_PLAN_JSON)),
			.study_uuid = mem_strdup(store_text(row, LAST_SESSIONS_UUID))};

		vec_push(ret_sessions, found);
	}
	return err->code;
}

void open_sessions_done(open_sessions *sessions)
{
	vec_for (s, sessions) {
		free(s->driver);
		free(s->work_dir);
		free(s->plan_json);
		free(s->study_uuid);
	}
	vec_done(sessions);
}
