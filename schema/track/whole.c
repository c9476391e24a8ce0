#include "lib/str.h"
#include "schema/track/state.h"
#include "schema/track/track.h"
#include <stdio.h>

static bool is_in_plan(const struct track *t, const char *name)
{
	track_each_node (n, t)
		if (strcmp(n->name, name) == 0)
			return true;
	return false;
}

/* Returns the name of a member that is not in the plan; NULL: there is none. */
static const char *find_stranger(const struct track *t, const struct snapshot *view)
{
	for (size_t i = 0; i < view->n_members; i++)
		if (!is_in_plan(t, view->members[i].name))
			return view->members[i].name;
	return NULL;
}

static bool lists_every_node(const struct track *t, const struct snapshot *view)
{
	track_each_node (n, t)
		if (!snapshot_member_by_name(view, n->name))
			return false;
	return true;
}

/* Adds to why what is wrong with a node's view, also compared with the first node's. */
static void add_view_problem(const struct track *t, const struct snapshot *view, size_t n_voters,
			     struct str *why)
{
	const struct snapshot *first = t->nodes[0].view;
	bool lists_all = lists_every_node(t, view);
	/* The gate asks after every answer, and the search takes long in a large cluster. */
	bool may_list_stranger = n_voters && (!lists_all || view->n_members != t->n_nodes);
	const char *stranger = may_list_stranger ? find_stranger(t, view) : NULL;

	if (stranger)
		str_addf(why, "lists %s, which is not in the plan", stranger);
	else if (!view->master_id)
		str_add(why, "has no master");
	else if (!lists_all)
		str_add(why, "does not list every node");
	else if (n_voters && view->n_voters != n_voters)
		str_addf(why, "reports %zu voter%s instead of %zu", view->n_voters,
			 plural(view->n_voters), n_voters);
	else if (snapshot_live_voters(view) != view->n_voters)
		str_add(why, "lists a voter that has left the cluster");
	else if (!track_same_office(view, first))
		str_add(why, "reports a different master or term");
	else if (!snapshot_same_members(view, first))
		str_add(why, "lists different node processes");
	else if (!snapshot_same_voters(view, first))
		str_add(why, "shows a different voting configuration");
}

/* NULL: there is none. */
static const char *health_problem(enum health health, enum health least_health)
{
	if (health == HEALTH_NONE)
		return "does not report the cluster's health";
	if (health >= least_health)
		return NULL;
	if (health == HEALTH_RED)
		return "reports that health is red";
	return "reports that health is yellow: some shards are unassigned";
}

/* Returns the first node that shows a problem, and adds that to `problem`; NULL: none does. */
static const struct track_node *find_problem(const struct track *t, size_t n_voters,
					     enum health least_health, struct str *problem)
{
	const struct snapshot *checked = NULL;

	track_each_node (n, t) {
		if (!node_answers(n)) {
			str_add(problem, "does not respond");
			return n;
		}
	}
	track_each_node (n, t) {
		const char *unhealthy = health_problem(n->health, least_health);

		/* Nodes mostly share one view, which need not be checked again. */
		if (!checked || n->view != checked)
			add_view_problem(t, n->view, n_voters, problem);
		checked = n->view;
		if (!problem->n && unhealthy)
			str_add(problem, unhealthy);
		if (problem->n)
			return n;
	}
	return NULL;
}

bool track_is_whole(const struct track *t, size_t n_voters, enum health least_health, char *why,
		    size_t size)
{
	str_auto struct str problem = STR_INIT;
	const struct track_node *n = find_problem(t, n_voters, least_health, &problem);

	if (n)
		str_format(why, size, "%s %s", n->name, problem.s);
	else if (size)
		why[0] = '\0';
	return !n;
}
