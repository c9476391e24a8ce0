#include "collector/safety/heal/owed_restore.h"
#include "collector/cluster/api/credentials.h"
#include "collector/cluster/claim.h"
#include "collector/cluster/locate.h"
#include "collector/variant/variation.h"
#include "lib/cli/out.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <inttypes.h>
#include <stdio.h>

static int restore_cluster(struct session *s, const struct open_session *session,
			   const struct heal_consent *consent, const char *why_no_hook,
			   struct err *ret_foreign, struct err *err)
{
	if (plan_from_json(session->plan_json, &s->plan, err))
		return err->code;
	access_override(&s->plan->access, &consent->access);
	if (http_open(s->loop, &s->http, err) || credentials_apply(s->plan, s->http, err) ||
	    variation_recall(s, err))
		return err->code;
	locate_nodes(s->plan, s->loop, s->http);
	return variation_restore(s->variation, why_no_hook, ret_foreign, err);
}

static void add_to_left(const char *text, struct err *err)
{
	mem_auto char *before = mem_strdup(err->text);

	*err = (struct err)ERR_INIT;
	err_set(err, ERR_UNHEALED, "%s%s%s", str_cut(before, 500), before[0] ? "; " : "", text);
}

void owed_restore_give_up(struct store *store, const struct open_session *session, struct err *err)
{
	mem_auto char *unrestored = variation_describe_unrestored(store, session->session_id);

	add_to_left(unrestored, err);
}

int owed_restore_run(struct loop *loop, struct store *store, const struct open_session *session,
		     const struct heal_consent *consent, struct err *ret_foreign, struct err *err)
{
	struct session s = {
		.loop = loop, .store = store, .session_id = session->session_id, .is_heal = true};
	struct err own = ERR_INIT;

	if (!variation_may_be_open(store, session->session_id))
		return err->code;
	str_format(s.study_uuid, sizeof s.study_uuid, "%s", session->study_uuid);
	if (restore_cluster(&s, session, consent, err->code ? VARIATION_FAULT_LEFT : NULL,
			    ret_foreign, &own)) {
		mem_auto char *unrestored = variation_describe_unrestored(store, s.session_id);

		err_wrap(&own, "%s", unrestored);
	} else if (claim_release_held(&s, &own) == 0) {
		out_line("session %" PRId64 ": removed the drill's lock", session->session_id);
	}
	if (own.code)
		add_to_left(own.text, err);
	variation_free(s.variation);
	http_close(s.http);
	plan_free(s.plan);
	return err->code;
}
