/* The operations of a study of sizes (cluster.resize). spares.c stops and starts its nodes. */
#include "collector/variant/impl.h"
#include "collector/variant/spare_list.h"
#include "lib/cli/log.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <stdio.h>

/* Each stop of a spare waits once more, with the checks before a stop. */
static int sizes_prepare(struct variation *v, int cluster, struct profile *ret_before,
			 struct err *err)
{
	const struct obstacle_wait wait = {
		.precedes_change = true, .cluster = cluster, .ret_before = ret_before};

	return obstacles_await(v, &wait, err);
}

static int sizes_apply(struct variation *v, struct err *err)
{
	v->last.issued_us = clock_us();
	/* After a signal, the change has neither ended nor failed. */
	if (spares_resize(v, plan_n_stopped(v->session->plan, v->last.cluster), err) ==
	    ERR_INTERRUPTED)
		return err->code;
	if (err->code)
		str_format(v->last.error, sizeof v->last.error, "the size was not reached");
	v->last.done_us = clock_us();
	return err->code;
}

/* The settings of a size would only differ in how many nodes have them. So its one "setting" is
 * which spares have not reported theirs. */
static void sizes_reduce_profile(const struct variation *v, struct profile *profile)
{
	str_auto struct str stopped = STR_INIT;

	json_object_clear(profile->settings);
	vec_for (name, &v->session->plan->spares)
		if (!json_object_get(profile->starts, *name))
			str_addf(&stopped, "%s%s", stopped.n ? ", " : "", *name);
	json_set_new(profile->settings, VARIANTS_STOPPED,
		     json_from_text(stopped.n ? stopped.s : "none"));
}

static int sizes_confirm(struct variation *v, json_t *changes, bool is_first_turn, struct err *err)
{
	const struct plan *plan = v->session->plan;
	size_t n_stopped = plan_n_stopped(plan, v->last.cluster);
	str_auto struct str names = STR_INIT;

	if (!json_object_size(changes))
		return 0;
	str_add(&names, n_stopped ? ", without " : "");
	str_add_list(&names, (const char *const *)plan->spares.v, n_stopped, n_stopped);
	log_info("resized to %d master-eligible nodes in %.0f s%s",
		 plan->clusters.v[v->last.cluster].master_eligible, application_seconds(&v->last),
		 names.s);
	return 0;
}

static int sizes_find_foreign_change(const struct variation *v, struct str *ret_what,
				     struct err *err)
{
	struct err foreign = ERR_INIT;

	if (spares_find_foreign_start(v, NULL, &foreign))
		str_add(ret_what, foreign.text);
	return 0;
}

/* Unlike a hook, this is right whatever state the cluster is in. */
static int sizes_restore(struct variation *v, const char *why_no_hook, struct str *ret_foreign,
			 struct err *err)
{
	size_t n_down = spares_count_down(v);
	struct application application;

	/* heal has started the spares together with the other nodes, so it only knows whether any
	 * of these is left. */
	if (v->session->is_heal && why_no_hook)
		return err_set(err, ERR_ENV, "%s", why_no_hook);
	if (v->session->is_heal)
		return presence_check_uuid(v, NULL, NULL, err);
	if (!v->spares)
		return 0;
	spares_begin_starts(v);
	journal_begin_restore(v, &application);
	application.issued_us = clock_us();
	if (spares_await_all(v, err))
		str_format(application.error, sizeof application.error,
			   "a spare did not come back");
	application.done_us = clock_us();
	journal_end_restore(v, &application);
	if (!err->code && n_down)
		log_info("the spare%s back in the cluster", n_down > 1 ? "s are" : " is");
	return err->code;
}

const struct variation_ops sizes_ops = {
	.begin = journal_open,
	.prepare = sizes_prepare,
	.apply = sizes_apply,
	.explains_elections = true,
	.reduce_profile = sizes_reduce_profile,
	.confirm = sizes_confirm,
	.find_foreign_change = sizes_find_foreign_change,
	.restore = sizes_restore,
};
