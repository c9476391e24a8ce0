#include "collector/inspect/logs/problems.h"
#include "collector/inspect/logs/solve/solve.h"
#include "lib/str.h"
#include <stdlib.h>
#include <string.h>

/* When something happened. */
struct moment {
	int64_t utc_us;	 /* 0: never */
	int64_t version; /* of the cluster state; -1: not known */
};

/* A node that the logs name. */
struct node {
	const char *name;
	enum past_role role;
	int64_t role_us;	     /* when that was said */
	struct moment present;	     /* the last sign that it was in the cluster */
	struct moment applied;	     /* the last change of members that it applied itself */
	struct past_absence absence; /* since then; how is ABSENT_NOT if there is none */
};
typedef VEC(struct node) nodes;

static struct moment moment_of(const struct past_event *event)
{
	return (struct moment){event->utc_us, event->version};
}

static bool is_later(const struct past *past, struct moment a, struct moment b)
{
	bool is_near = llabs(a.utc_us - b.utc_us) <= past_skew_us(past);

	/* The clocks of two nodes may differ, but versions only rise. */
	if (is_near && a.version >= 0 && b.version >= 0)
		return a.version > b.version;
	return a.utc_us >= b.utc_us;
}

/* ---- which nodes there are ---- */

static int by_name(const void *left, const void *right)
{
	const struct node *a = left, *b = right;

	PAST_COMPARE((uintptr_t)a->name, (uintptr_t)b->name);
	return 0;
}

/* Adds the node if it is new. The pointer holds until the next call. */
static struct node *node_named(nodes *all, const char *name)
{
	struct node added = {.name = name}, *node = NULL;

	if (all->n)
		node = bsearch(&added, all->v, all->n, sizeof added, by_name);
	if (node)
		return node;
	vec_push(all, added);
	for (node = &all->v[all->n - 1]; node > all->v && by_name(node - 1, &added) > 0; node--)
		node[0] = node[-1];
	*node = added;
	return node;
}

static void note_role(struct node *node, enum past_role role, int64_t at_us)
{
	if (at_us < node->role_us)
		return;
	node->role = role;
	node->role_us = at_us;
}

static void note_presence(const struct past *past, struct node *node,
			  const struct past_event *event)
{
	if (is_later(past, moment_of(event), node->present))
		node->present = moment_of(event);
}

/* Notes the nodes that an event names, their roles, and whether it shows them in the cluster. */
static void note_nodes(const struct past *past, const struct past_event *event, nodes *all)
{
	struct node *node = node_named(all, event->node);

	if (event->kind == PAST_FOUND)
		note_presence(past, node, event);
	if (event->kind == PAST_LEFT || event->kind == PAST_JOINED)
		note_role(node, ROLE_ELIGIBLE, event->utc_us);
	if (event->kind == PAST_REMOVED || event->kind == PAST_ADDED)
		node->applied = moment_of(event);
	if (event->master) {
		node = node_named(all, event->master);
		note_role(node, ROLE_ELIGIBLE, event->utc_us);
		note_presence(past, node, event);
	}
	if (!event->about)
		return;
	node = node_named(all, event->about);
	if (event->kind == PAST_ROLE)
		note_role(node, event->role, event->utc_us);
	else if (event->kind == PAST_LOST)
		note_role(node, ROLE_ELIGIBLE, event->utc_us);
	else if (event->kind == PAST_JOINED || event->kind == PAST_ADDED)
		note_presence(past, node, event);
}

/* ---- exits that were none ---- */

static bool is_start(const struct past_event *event)
{
	return event->kind == PAST_STARTED || event->problem == PROBLEM_FAILED_START;
}

/* The launcher also complains of the exit code after a stop. */
static bool follows_stop(const struct past *past, const struct past_event *exit)
{
	for (const struct past_event *e = exit; e > past->events.v && e[-1].node == exit->node;
	     e--) {
		if (e[-1].kind == PAST_STOPPING)
			return exit->utc_us - e[-1].utc_us <= PAST_EXIT_US;
		if (is_start(&e[-1]))
			break;
	}
	return false;
}

static bool is_in_sparse_log(const struct past *past, const struct past_event *event)
{
	vec_for (stretch, &past->stretches)
		if (stretch->node == event->node && stretch->file == event->file &&
		    stretch->is_sparse)
			return true;
	return false;
}

/* The line may be of another program that writes to the same journal. */
static bool is_outlived(const struct past *past, const struct past_event *exit)
{
	const struct past_event *end = past->events.v + past->events.n;

	/* A log with only warnings does not show the start after a crash. */
	if (is_in_sparse_log(past, exit))
		return false;
	for (const struct past_event *e = exit + 1; e < end && e->node == exit->node; e++)
		if (is_start(e))
			return false;
	return past_last_line_us(past, exit->node, exit->utc_us) > exit->utc_us + PAST_EXIT_US;
}

void absent_drop_false_exits(struct past *past)
{
	size_t n_kept = 0;

	/* Moving events down only repeats some of those that follows_stop has passed already. */
	vec_for (event, &past->events) {
		bool is_from_console = event->problem == PROBLEM_FATAL_ERROR && event->lacks_time;

		if (!is_from_console || !(follows_stop(past, event) || is_outlived(past, event)))
			past->events.v[n_kept++] = *event;
	}
	past->events.n = n_kept;
}

/* ---- which of them are gone ---- */

/* The first sign counts. */
static void note_absence(struct past_absence *absence, enum past_absence_kind how, int64_t at_us)
{
	if (absence->how && absence->since_us <= at_us)
		return;
	absence->how = how;
	absence->since_us = at_us;
}

/* Notes what an event says of its own node, which has not been in the cluster since. */
static void note_own_absence(struct past_absence *absence, const struct past_event *event)
{
	enum past_absence_kind how;

	if (event->kind == PAST_STOPPING)
		how = ABSENT_STOPPED;
	else if (event->kind == PAST_KILLED)
		how = ABSENT_KILLED;
	else if (event->problem == PROBLEM_FATAL_ERROR)
		how = ABSENT_CRASHED;
	else if (event->problem == PROBLEM_FAILED_START)
		how = ABSENT_FAILED_START;
	else if (event->kind == PAST_STARTED)
		how = ABSENT_STARTED;
	else if (event->kind == PAST_WITHOUT && event->accepted_term == 0)
		how = ABSENT_NEVER_JOINED;
	else
		return;

	if (!absence->how)
		absence->lacks_time = how == ABSENT_KILLED || event->lacks_time;
	note_absence(absence, how, event->utc_us);
	if (how == ABSENT_STARTED)
		absence->started_us = event->utc_us;
	else if (how != ABSENT_NEVER_JOINED)
		absence->started_us = 0;
	if (how != ABSENT_FAILED_START)
		return;
	absence->n_failed_starts++;
	if (absence->how == ABSENT_STARTED)
		absence->how = ABSENT_FAILED_START;
}

/* Returns true if the process that failed may have been a second one, beside a node that runs.
 * failure is the last start or failed start in the node's log. */
static bool may_run_on(const struct past *past, const struct node *node,
		       const struct past_event *failure)
{
	if (failure->problem != PROBLEM_FAILED_START || node->absence.how != ABSENT_FAILED_START)
		return false;
	/* It was in the cluster, no line shows its end, and something holds its lock. */
	if (node->present.utc_us && failure->error && str_starts(failure->error, PROBLEM_NO_LOCK))
		return true;
	return past_last_line_us(past, failure->node, failure->utc_us) >
	       failure->utc_us + PAST_EXIT_US;
}

/* Returns true if a log shows the node in the cluster after this event of its own. version is that
 * of the last state that it had applied by then. */
static bool is_shown_back(const struct node *node, const struct past_event *event, int64_t version)
{
	/* A clock that is ahead makes an earlier state look like a later one. */
	if (node->present.version >= 0 && node->present.version <= version)
		return false;
	return event->utc_us < node->present.utc_us;
}

/* Goes through the n events of one node. */
static void follow_own_log(const struct past *past, const struct past_event *events, size_t n,
			   struct node *node)
{
	const struct past_event *last_start = events;
	int64_t version = -1;

	for (const struct past_event *event = events; event < events + n; event++) {
		if (is_start(event))
			last_start = event;
		if (event->utc_us >= past->until_us)
			continue;
		if (past_is_applied(event))
			version = event->version;
		if (event->kind == PAST_FOUND)
			node->absence = (struct past_absence){0};
		else if (!is_shown_back(node, event, version))
			note_own_absence(&node->absence, event);
	}
	if (may_run_on(past, node, last_start))
		node->absence = (struct past_absence){0};
}

static void follow_own_logs(const struct past *past, nodes *all)
{
	for (size_t first = 0, n; first < past->events.n; first += n) {
		const struct past_event *events = &past->events.v[first];

		n = past_count_events_of_node(past, first);
		follow_own_log(past, events, n, node_named(all, events->node));
	}
}

static void note_removal(const struct past *past, struct node *node, struct moment removal)
{
	if (removal.utc_us >= past->until_us)
		return;
	/* The lines of its return may be in a file that is missing. */
	if (is_later(past, removal, node->present) && is_later(past, removal, node->applied))
		note_absence(&node->absence, ABSENT_LEFT, removal.utc_us);
}

static void follow_removals(const struct past *past, nodes *all)
{
	vec_for (left, &past->left)
		note_removal(past, node_named(all, left->node),
			     (struct moment){left->at_us, left->version});
	vec_for (event, &past->events)
		if (event->kind == PAST_REMOVED)
			note_removal(past, node_named(all, event->about), moment_of(event));
}

/* ---- all of it ---- */

static int by_latest(const void *left, const void *right)
{
	const struct past_absence *a = left, *b = right;

	PAST_COMPARE(b->since_us, a->since_us);
	return strcmp(a->node, b->node);
}

void absent_find(struct past *past)
{
	vec_auto nodes all = {0};

	vec_for (event, &past->events)
		if (event->utc_us < past->until_us)
			note_nodes(past, event, &all);
	follow_own_logs(past, &all);
	follow_removals(past, &all);

	vec_for (node, &all) {
		struct past_absence absence = node->absence;

		if (node->role == ROLE_ELIGIBLE)
			vec_push(&past->eligible, node->name);
		if (!absence.how) {
			past->quorum.n_left += node->role == ROLE_ELIGIBLE;
			continue;
		}
		absence.node = node->name;
		absence.role = node->role;
		vec_push(&past->absent, absence);
	}
	vec_sort(&past->absent, by_latest);
	past->quorum.n_eligible = (int)past->eligible.n;
}

bool absent_is_eligible(const struct past *past, const char *node)
{
	vec_for (name, &past->eligible)
		if (*name == node)
			return true;
	return false;
}

const struct past_absence *absent_node(const struct past *past, const char *node)
{
	vec_for (absence, &past->absent)
		if (absence->node == node)
			return absence;
	return NULL;
}
