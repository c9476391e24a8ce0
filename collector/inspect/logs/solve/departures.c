#include "collector/inspect/logs/solve/solve.h"

/* A removal is committed within this time, even if it has to wait for other publications. */
#define COMMIT_US (120 * US_PER_S)

/* The master logs a removal before it is committed. One that is cut off removes all the others, and
 * can commit none of that. */
enum removal_phase {
	REMOVAL_PROPOSED, /* it counts, because a filtered log may have no more */
	REMOVAL_FAILED,
	REMOVAL_COMMITTED,
};

struct removal {
	const struct past_event *event;
	enum removal_phase phase;
	enum past_detail detail;
	bool is_back;	      /* the node has joined again */
	bool has_commit_line; /* Elasticsearch 8 and 9 write one, without a term */
};
typedef VEC(struct removal) removals;

/* Returns the last removal of the node that the event is about, or NULL if it is back. */
static struct removal *open_removal(const removals *all, const struct past_event *event)
{
	for (size_t i = all->n; i > 0; i--)
		if (all->v[i - 1].event->about == event->about)
			return all->v[i - 1].is_back ? NULL : &all->v[i - 1];
	return NULL;
}

static void on_left(removals *all, const struct past_event *event)
{
	struct removal *last = open_removal(all, event);
	bool is_commit_line = event->term < 0;

	if (is_commit_line && last && !last->has_commit_line &&
	    event->utc_us - last->event->utc_us < COMMIT_US) {
		last->phase = REMOVAL_COMMITTED;
		last->has_commit_line = true;
		return;
	}
	vec_push(all,
		 (struct removal){.event = event,
				  .phase = is_commit_line ? REMOVAL_COMMITTED : REMOVAL_PROPOSED,
				  .detail = event->detail,
				  .has_commit_line = is_commit_line});
}

static void on_removed(removals *all, const struct past_event *event)
{
	struct removal *last = open_removal(all, event);

	if (last && last->event->version == event->version)
		last->phase = REMOVAL_COMMITTED;
}

/* The master could not commit this version, nor any later one. */
static void on_not_committed(removals *all, int64_t version, int64_t at_us)
{
	for (size_t i = all->n; i > 0 && at_us - all->v[i - 1].event->utc_us < COMMIT_US; i--)
		if (all->v[i - 1].phase == REMOVAL_PROPOSED &&
		    all->v[i - 1].event->version >= version)
			all->v[i - 1].phase = REMOVAL_FAILED;
}

static void on_joined(removals *all, const struct past_event *event)
{
	struct removal *last = open_removal(all, event);

	if (!last)
		return;
	last->is_back = true;
	if (last->detail != DETAIL_NONE)
		return;
	/* Only Elasticsearch 8 and 9 say whether it has restarted. A new process has a new id. */
	if (event->detail != DETAIL_NONE)
		last->detail = event->detail;
	else if (event->process && last->event->process)
		last->detail = event->process == last->event->process ? DETAIL_KEPT_RUNNING
								      : DETAIL_RESTARTED;
}

/* Goes through the n events of one node. */
static void follow_master(struct past *past, const struct past_event *events, size_t n)
{
	vec_auto removals all = {0};
	bool is_stopping = false;

	for (const struct past_event *event = events; event < events + n; event++) {
		switch (event->kind) {
		case PAST_STOPPING:
		case PAST_STARTED:
		case PAST_FOUND:
			is_stopping = event->kind == PAST_STOPPING;
			break;
		case PAST_LEFT:
			/* A master that stops closes its connections, and blames the others. */
			if (!is_stopping)
				on_left(&all, event);
			break;
		case PAST_REMOVED:
			on_removed(&all, event);
			break;
		case PAST_JOINED:
			on_joined(&all, event);
			break;
		case PAST_LOST:
			on_not_committed(&all, event->version + 1, event->utc_us);
			break;
		case PAST_FAILED:
			if (event->version >= 0)
				on_not_committed(&all, event->version, event->utc_us);
			break;
		case PAST_WAITING:
			if (event->cause == CAUSE_NO_QUORUM)
				on_not_committed(&all, event->version, event->utc_us);
			break;
		default:
			break;
		}
	}
	vec_for (removal, &all)
		if (removal->phase != REMOVAL_FAILED)
			vec_push(&past->left,
				 (struct past_left){removal->event->about, removal->event->utc_us,
						    removal->event->version, removal->event->cause,
						    removal->detail});
}

void departures_find(struct past *past)
{
	past_each_node(past, follow_master);
}

void departures_drop_old_masters(struct past *past)
{
	size_t n_kept = 0;

	vec_for (election, &past->elections) {
		const struct past_outage *merged = &election->merged;
		struct past_left *left, *earliest = NULL;

		vec_each (left, &past->left) {
			if (!left->node || left->node != merged->old_master)
				continue;
			if (left->at_us < merged->lost_us ||
			    left->at_us > merged->found_us + COMMIT_US)
				continue;
			if (!earliest || left->at_us < earliest->at_us)
				earliest = left;
		}
		if (earliest)
			earliest->node = NULL;
	}
	for (size_t i = 0; i < past->left.n; i++)
		if (past->left.v[i].node)
			past->left.v[n_kept++] = past->left.v[i];
	past->left.n = n_kept;
}
