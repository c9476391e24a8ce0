#include "collector/inspect/logs/solve/periods.h"
#include "collector/inspect/logs/solve/solve.h"
#include <stdlib.h>

/* How the period of one node, the witness, tells which nodes hold half of the votes or more. */
enum basis {
	/* The witness has missed no state. A master would have made one, if only to remove it. */
	BASIS_NO_STATE_MISSED,
	/* Its warning lists the voters. */
	BASIS_LISTED_VOTERS,
	/* More than half of the master-eligible members of its last state. Half would not do,
	 * because with an even number, one of them has no vote. */
	BASIS_LAST_MEMBERS,
	/* All master-eligible members of its next state, because they could commit that. */
	BASIS_NEXT_MEMBERS,
	N_BASES
};

/* ---- which nodes count ---- */

static bool is_same_state(const struct past_event *a, const struct past_event *b)
{
	return a && b && a->term == b->term && a->version == b->version;
}

static bool was_master(const struct period *period)
{
	return period->master == period->node;
}

static bool has_missed_no_state(const struct period *period)
{
	const struct past_event *found = period->found;

	/* For a node that kept running, proof.c tells the same. */
	if (!found || !period->was_down || period->term < 0)
		return false;
	/* In a later term it could also win with the state of a winner that was deposed. */
	if (found->master == period->node && found->term == period->term + 1)
		return true;
	return found->term > period->term && found->version == period->version + 1;
}

/* Returns how many nodes must be down or seeking; 0 if the witness does not tell. */
static int count_blocking(const struct period *witness, enum basis basis)
{
	if (basis == BASIS_NO_STATE_MISSED)
		return has_missed_no_state(witness);
	if (basis == BASIS_LISTED_VOTERS)
		return witness->complaint ? witness->complaint->n_blocking : 0;
	if (basis == BASIS_LAST_MEMBERS)
		return witness->n_last_members ? witness->n_last_members / 2 + 1 : 0;
	return witness->n_found_members;
}

static bool has_voter(const struct past_voters *voters, uint32_t node_id)
{
	for (size_t i = 0; node_id && i < voters->n; i++)
		if (voters->ids[i] == node_id)
			return true;
	return false;
}

static bool is_listed_voter(const struct period *period, const struct period *witness)
{
	const struct past_event *list = witness->complaint;

	if (period->complaint && period->complaint->n_blocking)
		return period->complaint->voters == list->voters;
	/* The list is out of date, so the voters may have changed. */
	if (period->version > list->version)
		return false;
	/* The master has a vote, even if no log has its id. */
	if (was_master(period) && period->term >= list->accepted_term)
		return true;
	/* The list was current when the witness lost its master. Later, a master that the witness
	 * could not reach may have given its vote to another node. */
	if (period->term < 0 &&
	    (witness->term < 0 || period->from_us > witness->from_us + PAST_NEAR_US))
		return false;
	return has_voter(list->voters, period->node_id);
}

static bool counts_as_blocking(const struct past *past, const struct period *witness,
			       enum basis basis, const struct period *period)
{
	if (period->state == PERIOD_FOLLOWING)
		return false;
	if (basis == BASIS_NO_STATE_MISSED)
		return period == witness;
	if (basis == BASIS_LISTED_VOTERS)
		return is_listed_voter(period, witness);
	if (basis == BASIS_LAST_MEMBERS && !is_same_state(period->last, witness->last))
		return false;
	if (basis == BASIS_NEXT_MEMBERS && !is_same_state(period->found, witness->found))
		return false;
	return absent_is_eligible(past, period->node);
}

/* ---- the periods around a witness, by its clock ---- */

static int64_t term_before(const struct period *period)
{
	return period->term < 0 && period->complaint ? period->complaint->accepted_term
						     : period->term;
}

static int64_t term_after(const struct period *period)
{
	return period->found ? period->found->term : INT64_MAX;
}

/* Terms tell whether two periods can be of the same outage, whatever the clocks say. */
static bool is_near(const struct period *witness, const struct period *period)
{
	if (period->state == PERIOD_FOLLOWING)
		return period->term >= term_before(witness) && period->term <= term_after(witness);
	return term_before(period) < term_after(witness) &&
	       term_before(witness) < term_after(period);
}

/* Nodes apply the same state at about the same time. One of them can be slow, but a wrong clock
 * shows in every state, so the smallest difference counts. */
static void compare_clocks(const struct period *own, const struct period *other, int64_t *offset_us)
{
	const struct past_event *ours[] = {own->last, own->found};
	const struct past_event *theirs[] = {other->last, other->found};

	for (size_t i = 0; i < 2; i++)
		for (size_t k = 0; k < 2; k++)
			if (is_same_state(ours[i], theirs[k]) &&
			    llabs(theirs[k]->utc_us - ours[i]->utc_us) < llabs(*offset_us))
				*offset_us = theirs[k]->utc_us - ours[i]->utc_us;
}

/* Shifts the n periods of another node to the clock of own, if the two clocks clearly differ. */
static void align_clock(const struct past *past, const periods *own, struct period *others,
			size_t n)
{
	int64_t offset_us = INT64_MAX;

	vec_for (period, own)
		for (size_t i = 0; i < n; i++)
			compare_clocks(period, &others[i], &offset_us);
	if (offset_us == INT64_MAX || llabs(offset_us) <= past_skew_us(past))
		return;
	for (size_t i = 0; i < n; i++) {
		others[i].from_us -= offset_us;
		others[i].to_us -= offset_us;
	}
}

/* Copies the witness and the periods near it, by its clock. The witness comes first. */
static void copy_near(const struct past *past, const periods *all, const struct period *witness,
		      periods *ret_near)
{
	vec_auto periods own = {0};

	vec_push(ret_near, *witness);
	vec_for (period, all)
		if (period != witness && is_near(witness, period))
			vec_push(ret_near, *period);
	vec_for (period, ret_near)
		if (period->node == witness->node)
			vec_push(&own, *period);
	for (size_t first = 1, end = 1; first < ret_near->n; first = end) {
		while (end < ret_near->n && ret_near->v[end].node == ret_near->v[first].node)
			end++;
		align_clock(past, &own, &ret_near->v[first], end - first);
	}
}

/* ---- the rule ---- */

/* This is later than any line, and leaves room for arithmetic. */
#define NO_END_US (INT64_MAX / 2)

/* A time in which enough voters were down or seeking. */
struct block {
	int64_t from_us, to_us;	     /* NO_END_US: all of them stay down */
	const struct period *latest; /* the one that knows the latest master before */
	bool has_master;	     /* one of them was the master */
	bool ends_logs;		     /* it lasts until their logs end */
};

/* A node whose log ends while it is down stays down. */
static int64_t end_us(const struct period *period)
{
	return period->state == PERIOD_DOWN && period->ends_log ? NO_END_US : period->to_us;
}

static int by_latest_end(const void *left, const void *right)
{
	PAST_COMPARE(end_us(right), end_us(left));
	return 0;
}

/* Finds the longest time that n_blocking of the periods share. Returns false if there is none. */
static bool find_block(periods *voters, int n_blocking, struct block *ret_block)
{
	bool is_found = false;

	vec_sort(voters, by_latest_end);
	vec_for (first, voters) {
		struct block block = {
			.from_us = first->from_us, .latest = first, .ends_logs = true};
		int n = 0;

		vec_for (voter, voters) {
			if (voter->from_us > block.from_us)
				continue;
			block.has_master |= was_master(voter);
			if (++n > n_blocking)
				continue;
			block.to_us = end_us(voter);
			block.ends_logs &= voter->ends_log;
			if (term_before(voter) > term_before(block.latest))
				block.latest = voter;
		}
		if (n < n_blocking || block.to_us < block.from_us)
			continue;
		if (!is_found ||
		    block.to_us - block.from_us > ret_block->to_us - ret_block->from_us)
			*ret_block = block;
		is_found = true;
	}
	return is_found;
}

/* Returns the last line of the nodes that have had no master since the same state as the witness.
 */
static int64_t last_line_us(const periods *near, const struct period *witness)
{
	int64_t last_us = witness->to_us;

	vec_for (period, near)
		if (period->state != PERIOD_FOLLOWING &&
		    is_same_state(period->last, witness->last) && period->to_us > last_us)
			last_us = period->to_us;
	return last_us;
}

/* Makes an outage of the block, without the time in which any log shows a master. That also keeps
 * the bounds true if the voters were changed by hand. Returns false if nothing is left. */
static bool outage_of_block(const periods *near, const struct period *witness, struct block block,
			    struct past_outage *ret_outage)
{
	int64_t old_term = term_before(block.latest), followed_us = 0;
	const struct period *next = NULL;

	if (old_term < 0 && witness->found)
		old_term = witness->found->term - 1;
	vec_for (period, near) {
		if (period->state != PERIOD_FOLLOWING)
			continue;
		if (period->term <= old_term && period->to_us > followed_us)
			followed_us = period->to_us;
		if (period->term > old_term && (!next || period->from_us < next->from_us))
			next = period;
	}
	/* One of them must have come back, in a log that is missing. */
	if (next && block.to_us == NO_END_US)
		return false;
	if (block.to_us == NO_END_US)
		block.to_us = last_line_us(near, witness);
	if (next && next->from_us < block.to_us)
		block.to_us = next->from_us;
	if (followed_us > block.from_us)
		block.from_us = followed_us;
	*ret_outage = (struct past_outage){.node = witness->node,
					   .old_master = block.latest->master,
					   .old_term = block.latest->term,
					   .new_master = next ? next->master : NULL,
					   .term = next ? next->term : -1,
					   .lost_us = followed_us ? followed_us : block.from_us,
					   .found_us = next ? next->from_us : block.to_us,
					   .least_us = block.to_us - block.from_us,
					   .most_us = INT64_MAX,
					   .is_last = block.ends_logs && !next};
	return block.to_us >= block.from_us;
}

/* Notes what an outage that lasts when the logs end means for the quorum. */
static void note_lost_quorum(struct past *past, const struct past_outage *outage, bool names_all)
{
	struct past_quorum *quorum = &past->quorum;

	if (outage->lost_us >= past->until_us ||
	    (!outage->is_last && outage->found_us < past->until_us))
		return;
	quorum->names_all |= names_all;
	quorum->state = QUORUM_LOST;
}

/* Applies the rule on one basis. Returns false if that proves nothing. */
static bool prove_outage(struct past *past, const periods *near, const struct period *witness,
			 enum basis basis, struct past_outage *ret_outage)
{
	int n_blocking = count_blocking(witness, basis);
	/* Two clocks differ, and a master takes a moment to notice that a voter is gone. */
	int64_t error_us = n_blocking == 1 && was_master(witness) ? 0 : past_skew_us(past);
	vec_auto periods voters = {0};
	struct block block = {0};

	if (!n_blocking)
		return false;
	vec_for (period, near)
		if (counts_as_blocking(past, witness, basis, period))
			vec_push(&voters, *period);
	if (!find_block(&voters, n_blocking, &block))
		return false;
	/* Nodes that are retired together give up their votes first, which no log shows. */
	if (basis == BASIS_LAST_MEMBERS && block.ends_logs && !block.has_master)
		return false;
	/* In today's log, a voter that was stopped need not name any master. */
	if (basis == BASIS_LISTED_VOTERS && term_before(block.latest) < 0)
		block.latest = witness;
	if (!outage_of_block(near, witness, block, ret_outage))
		return false;
	note_lost_quorum(past, ret_outage, basis == BASIS_LAST_MEMBERS);
	ret_outage->least_us -= error_us;
	if (witness->last_sign_us && ret_outage->term >= 0)
		ret_outage->most_us = ret_outage->found_us - witness->last_sign_us + error_us;
	return true;
}

/* Returns true if the node's own log has both ends of the outage. */
static bool has_both_ends(const struct period *witness)
{
	if (!was_master(witness) || !witness->was_down || !witness->found)
		return false;
	return has_missed_no_state(witness) || witness->n_last_members == 1;
}

static void add_outage(struct past *past, const periods *all, const struct period *witness)
{
	vec_auto periods near = {0};
	struct past_outage best = {0}, outage;

	copy_near(past, all, witness, &near);
	for (enum basis basis = 0; basis < N_BASES; basis++)
		if (prove_outage(past, &near, near.v, basis, &outage) &&
		    outage.least_us > best.least_us)
			best = outage;
	if (best.least_us <= 0)
		return;
	if (has_both_ends(witness)) {
		best.lost_us = witness->last_sign_us ? witness->last_sign_us : witness->from_us;
		best.found_us = witness->to_us;
		best.least_us = witness->to_us - witness->from_us;
		best.most_us = best.found_us - best.lost_us;
	}
	best.is_restart = best.is_by_voters = true;
	best.proven_until_us = best.found_us;
	best.cause = witness->cause;
	best.old_version = best.n_checks = -1;
	vec_push(past_is_exact(&best) ? &past->exact_outages : &past->open_outages, best);
}

/* ---- the quorum when the logs end ---- */

/* Looks at the nodes that are in this state when their logs end. Returns until when the last of
 * them followed a master, or since when the last of them has sought one; 0 if there are none. */
static int64_t final_state_us(const struct past *past, const periods *all, enum period_state state)
{
	int64_t latest_us = 0;

	vec_for (period, all) {
		int64_t at_us = state == PERIOD_SEEKING ? period->from_us : period->to_us;

		if (period->state != state || period->from_us >= past->until_us)
			continue;
		if ((period->ends_log || period->to_us >= past->until_us) && at_us > latest_us)
			latest_us = at_us;
	}
	return latest_us;
}

/* It takes a quorum to commit a state. */
static bool has_applied_state_since(const struct past *past, int64_t since_us)
{
	vec_for (event, &past->events)
		if (past_is_applied(event) && event->utc_us >= since_us &&
		    event->utc_us < past->until_us)
			return true;
	return false;
}

/* Returns what the logs show to be left, unless the rule proves that the quorum is lost. */
static enum past_quorum_state quorum_left(const struct past *past, const periods *all)
{
	const struct past_quorum *quorum = &past->quorum;
	int64_t followed_us = final_state_us(past, all, PERIOD_FOLLOWING), last_loss_us = 0;
	bool may_lack_master = final_state_us(past, all, PERIOD_SEEKING) > followed_us;
	bool has_unknown_role = false;

	vec_for (absence, &past->absent) {
		has_unknown_role |= absence->role == ROLE_UNKNOWN;
		if (absence->role != ROLE_NOT_ELIGIBLE && absence->since_us > last_loss_us)
			last_loss_us = absence->since_us;
	}
	if (quorum->n_left == quorum->n_eligible)
		return has_unknown_role || may_lack_master ? QUORUM_UNKNOWN : QUORUM_UNAFFECTED;
	/* There may be others, which the logs do not name. */
	if (!quorum->n_left)
		return QUORUM_UNKNOWN;
	if (followed_us && !may_lack_master && has_applied_state_since(past, last_loss_us))
		return quorum->n_left < 3 ? QUORUM_NO_SPARE : QUORUM_HOLDS;
	/* Nodes that left long ago have no vote any more, so a minority may still be a quorum. */
	return 2 * quorum->n_left <= quorum->n_eligible ? QUORUM_MINORITY : QUORUM_UNKNOWN;
}

void voters_find(struct past *past)
{
	vec_auto periods all = {0};

	periods_find(past, &all);
	past->quorum.state = quorum_left(past, &all);
	/* An ordinary election needs no rule, because its winner has both ends of it. */
	vec_for (period, &all)
		if (period->state != PERIOD_FOLLOWING && (period->was_down || period->complaint))
			add_outage(past, &all, period);
	if (past->quorum.names_all && !past->quorum.n_left && past->quorum.n_eligible > 1)
		past->quorum.state = QUORUM_NONE_LEFT;
}
