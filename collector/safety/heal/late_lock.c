#include "collector/safety/heal/late_lock.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/claim.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/clock.h"
#include "schema/sql.h"
#include <inttypes.h>

/* A recording can have many drills. After this time, no further cluster is asked. */
#define LIMIT_US (5 * US_PER_S)

struct lock_search {
	struct loop *loop;
	struct store *store;
	const struct heal_consent *consent;
	int64_t deadline_us;
};

static bool is_over(const struct lock_search *search)
{
	return loop_interrupted(search->loop) || clock_us() >= search->deadline_us;
}

static bool is_left_to_healing(const struct open_session *last, const open_sessions *healed)
{
	vec_for (session, healed) {
		if (session->session_id == last->session_id)
			return true;
		/* The lock must stay if the healing of an earlier session has failed. */
		if (!session->is_closed && str_same(session->study_uuid, last->study_uuid))
			return true;
	}
	return false;
}

static int search_clusters(const struct lock_search *search, int64_t session_id,
			   const struct plan *plan, struct mark_leftovers *ret_found,
			   struct err *err)
{
	struct http *http = NULL;

	if (http_open(search->loop, &http, err) == 0 && credentials_apply(plan, http, err) == 0) {
		for (int i = 0; i < (int)plan->clusters.n && !is_over(search); i++) {
			struct client client =
				client_of_hosts(search->loop, http, &plan->clusters.v[i].hosts);
			struct err why = ERR_INIT;

			/* All variants are one cluster. */
			if (plan->varies && i != plan->found_variant)
				continue;
			if (claim_release_quickly(client, search->store, session_id, ret_found,
						  &why))
				err_set(err, why.code, "%s", why.text);
		}
	}
	http_close(http);
	return err->code;
}

static int search_session(const struct lock_search *search, const struct open_session *session,
			  struct mark_leftovers *ret_found, struct err *err)
{
	struct plan *plan = NULL;

	/* Anybody can write a plan that sends a password or a file to a host of theirs. */
	if (!search->consent->yes && !consent_trusts_plan(search->store, session))
		return err_set(err, ERR_USAGE,
			       "this recording was made by another user or on another host; add "
			       "--yes if you trust it");
	if (plan_from_json(session->plan_json, &plan, err))
		return err->code;
	access_override(&plan->access, &search->consent->access);
	search_clusters(search, session->session_id, plan, ret_found, err);
	plan_free(plan);
	return err->code;
}

static void print_removal(int64_t session_id, const struct mark_leftovers *found,
			  const struct err *why)
{
	const char *what = found->has_mark ? "the drill's lock" : "the setting " MARK_PROBE_SETTING;

	if (why->code)
		log_warn("session %" PRId64 ": cannot remove %s: %s", session_id, what, why->text);
	else
		out_line("session %" PRId64 ": removed %s", session_id, what);
}

int late_lock_remove_all(struct loop *loop, struct store *store, const open_sessions *healed,
			 const struct heal_consent *consent)
{
	const struct lock_search search = {loop, store, consent, clock_us() + LIMIT_US};
	struct err unsearched = ERR_INIT;
	open_sessions sessions = {0};
	int n_found = 0;

	open_sessions_read_last(store, &sessions, &unsearched);
	vec_for (session, &sessions) {
		struct mark_leftovers found = {0};
		struct err why = ERR_INIT;

		if (is_over(&search) || is_left_to_healing(session, healed))
			continue;
		search_session(&search, session, &found, &why);
		if (found.has_mark || found.has_probe_setting) {
			print_removal(session->session_id, &found, &why);
			n_found++;
		} else if (why.code) {
			err_set(&unsearched, why.code, "%s", why.text);
		}
	}
	if (unsearched.code)
		log_warn("cannot check that the drill's lock is gone: %s", unsearched.text);
	open_sessions_done(&sessions);
	return n_found;
}
