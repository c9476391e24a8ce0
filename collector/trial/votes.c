#include "collector/trial/trial.h"
#include "collector/zones/layout_ask.h"
#include "collector/zones/zone_loss.h"
#include "schema/sql.h"

/* The names belong to the array. */
static void list_names(const json_t *array, layout_names *ret_names)
{
	for (size_t i = 0; i < json_array_size(array); i++)
		if (json_is_string(json_array_get(array, i)))
			vec_push(ret_names, json_string_value(json_array_get(array, i)));
}

/* Leaves out voters that are no members, because only their ids are known. */
static void list_voters(const struct snapshot *view, layout_names *ret_names)
{
	for (size_t i = 0; i < view->n_voters; i++) {
		const struct snapshot_member *member = snapshot_member_by_id(view, view->voters[i]);

		if (member)
			vec_push(ret_names, member->name);
	}
}

static bool has_vote_moved(const layout_names *before, const layout_names *now)
{
	/* Then nodes are still missing, which the trial reports, and the votes will move again. */
	if (now->n != before->n)
		return false;
	vec_for (name, now)
		if (!vec_has_text(before, *name))
			return true;
	return false;
}

/* Returns the voters before the first recorded fault on this cluster, also that of an earlier run.
 * NULL: this trial is the first. */
static json_t *read_first_voters(struct trial *t)
{
	const struct session *s = t->session;
	json_t *voters = NULL;

	store_for (row, s->store, SQL_FIRST_VOTERS, &t->err,
		   STORE_INT(s->clusters[s->cluster].cluster_id))
		voters = json_loads(store_text(row, 0), 0, NULL);
	return voters;
}

void votes_compare(struct trial *t)
{
	const struct track *track = trial_track(t);
	int master = track_master(track);
	json_auto_t *before_trial = NULL, *before_drill = NULL;
	vec_auto layout_names before = {0}, now = {0};
	struct err ask_err = ERR_INIT;
	struct layout layout = {0};

	if (!t->losses.n || master < 0)
		return;
	before_trial = json_loads(t->losses.v[0].row.voters_before, 0, NULL);
	list_names(before_trial, &before);
	list_voters(track_view(track, master), &now);
	if (!has_vote_moved(&before, &now))
		return;

	before_drill = read_first_voters(t);
	if (before_drill) {
		before.n = 0;
		list_names(before_drill, &before);
	}
	/* Nodes that rejoin has made have no zones but those of the plan. */
	if (!trial_owns_nodes(t) || t->session->plan->zones.nodes.n)
		layout_ask(t->session, master, LAYOUT_VOTES, &layout, &ask_err);
	t->votes.endangers_zone = zone_loss_describe_move(&layout, &before, &now, &t->votes.moved);
	if (ask_err.code)
		str_add(&t->votes.moved, "; rejoin could not check how this affects the zones");
	layout_done(&layout);
}
