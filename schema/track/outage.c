/* outage: the times since the fault in which the whole cluster had no master. An outage begins when
 * a survivor answers but no node that answers names a master. It lasts until one does. */
#include "schema/track/state.h"

const struct track_node *outage_node_with_master(const struct track *t)
{
	track_each_node (n, t)
		if (node_answers(n) && node_names_master(n))
			return n;
	return NULL;
}

bool outage_is_open(const struct track *t)
{
	return t->outages.n && !interval_was_seen(t->outages.v[t->outages.n - 1].found);
}

/* Returns the survivor that was last to lose its master, of those that answer; NULL: none
 * answers. */
static const struct track_node *last_to_lose_master(const struct track *t)
{
	const struct track_node *last = NULL;

	track_each_survivor (n, t) {
		if (!node_answers(n))
			continue;
		if (!last || n->master_since.hi_us > last->master_since.hi_us)
			last = n;
	}
	return last;
}

static void begin_outage(struct track *t, const struct track_node *witness, struct interval at)
{
	/* The witness may have lost its master before the node that has just answered. */
	at.lo_us = track_first(at.lo_us, witness->master_since.lo_us);
	vec_push(&t->outages, (struct master_gap){at, interval_not_until(at.hi_us)});
}

/* Notes until when the open outage has surely lasted. A node that shows no master may have got one
 * right after its last answer. */
static void extend_outage(struct track *t, int64_t at_most_us)
{
	struct interval *found = &t->outages.v[t->outages.n - 1].found;

	track_each_node (n, t)
		if (node_answers(n) && !node_names_master(n))
			at_most_us = track_min(at_most_us, n->view_sent_us);
	found->lo_us = track_max(found->lo_us, at_most_us);
}

static void end_outage(struct track *t, struct interval at)
{
	extend_outage(t, at.lo_us);
	t->outages.v[t->outages.n - 1].found.hi_us = at.hi_us;
}

void outage_note_poll(struct track *t, struct interval at)
{
	const struct track_node *witness;

	if (outage_node_with_master(t)) {
		if (outage_is_open(t))
			end_outage(t, at);
		return;
	}
	witness = last_to_lose_master(t);
	/* If no survivor answers, nothing is known. */
	if (!witness)
		return;
	if (outage_is_open(t))
		extend_outage(t, at.hi_us);
	else
		begin_outage(t, witness, at);
}

/* Returns by when a node had shown a master of a later term; TRACK_NEVER: none has. */
static int64_t later_term_shown_us(const struct track *t)
{
	track_each_change (c, t)
		if (c->to->master_id && c->to->term > t->old_master_view->term)
			return c->at.hi_us;
	return TRACK_NEVER;
}

/* The undo ends a fault. But after a failed command, a signal or an anomaly, it may come before the
 * election that the fault causes. */
static int64_t fault_over_us(const struct track *t)
{
	int64_t start_us = t->steps.start_issued_us, elected_us;

	if (t->version < SINCE_ELECTION_AFTER_UNDO || !t->old_master_view || !track_has_start(t))
		return start_us;
	/* A master that was only silenced can stay in office. */
	if (t->steps.stay_alive && !t->steps.fault_failed)
		return start_us;
	elected_us = later_term_shown_us(t);
	return elected_us == TRACK_NEVER ? TRACK_NEVER : track_max(elected_us, start_us);
}

/* Returns from when on the fault's own metrics no longer cover an outage; TRACK_NEVER: they cover
 * all. */
static int64_t recovered_us(const struct track *t, int64_t usable_us)
{
	int old_master = track_master_of(t, t->first_old_master_view);

	/* Each round of a cascade may cause an outage, and the last one is meant to. */
	if (t->n_rounds > 1)
		return fault_over_us(t);
	if (usable_us != TRACK_NEVER)
		return usable_us;
	/* A fault on other nodes should cause no outage at all, unless they must elect a master. */
	if (old_master >= 0 && !t->nodes[old_master].is_victim && !track_is_quorum_cut_off(t))
		return t->steps.fault_issued_us;
	return fault_over_us(t);
}

void outage_find_later(const struct track *t, int64_t usable_us, master_gaps *ret_outages)
{
	int64_t from_us = recovered_us(t, usable_us);

	if (from_us == TRACK_NEVER || !t->n_victims)
		return;
	vec_for (outage, &t->outages)
		if (outage->lost.hi_us > from_us)
			vec_push(ret_outages, *outage);
}
