#include "collector/zones/same_zones.h"
#include "lib/str.h"
#include "schema/sql.h"

static void add_zones(struct str *text, const plan_texts *zones)
{
	str_add_list(text, (const char *const *)zones->v, zones->n, SIZE_MAX);
}

static int check_cluster(const struct session *s, const struct plan_cluster *cluster,
			 struct err *err)
{
	str_auto struct str now = STR_INIT, before = STR_INIT;
	plan_texts recorded = {0};

	store_for (row, s->store, SQL_RECORDED_ZONES, err, STORE_INT(s->study_id),
		   STORE_TEXT(cluster->label))
		plan_add_zone(&recorded, store_text(row, 0));
	add_zones(&now, &cluster->zones);
	add_zones(&before, &recorded);
	plan_texts_done(&recorded);
	if (err->code || !before.n || str_same(before.s, now.s))
		return err->code;
	return err_set(err, ERR_ENV,
		       "cluster %s: the zones are %s, but the recording has %s; use --db "
		       "to record to another file",
		       cluster->label, str_cut(now.n ? now.s : "not known", 200),
		       str_cut(before.s, 200));
}

int same_zones_check(const struct session *session, struct err *err)
{
	const struct plan *plan = session->plan;

	vec_for (arm, &plan->arms)
		if (arm->target == TARGET_EACH_ZONE &&
		    check_cluster(session, &plan->clusters.v[arm->cluster], err))
			return err->code;
	return 0;
}
