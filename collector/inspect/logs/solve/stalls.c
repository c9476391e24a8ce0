#include "collector/inspect/logs/solve/solve.h"

/* A publication that begins this soon after the one before was already queued. */
#define QUEUED_US (2 * US_PER_S)
/* With default settings, a silent old master is removed after two publications of 30 s. */
#define REMOVAL_US (100 * US_PER_S)

/* Publications that followed each other without a break. */
struct chain {
	int64_t version; /* of the last */
	int64_t end_us;	 /* until when that one was under way, at least */
};

/* Extends the chain by a publication that was under way from from_us until the event, if it is the
 * chain's last or the very next. Returns false if it is neither. */
static bool extend_chain(struct chain *chain, const struct past_event *event, int64_t from_us)
{
	bool is_next = event->version == chain->version + 1 && from_us <= chain->end_us + QUEUED_US;

	if (event->version != chain->version && !is_next)
		return false;
	chain->version = event->version;
	chain->end_us = event->utc_us;
	return true;
}

/* The master waits for a node, although most voters have the state. Without them it may be cut off,
 * and the others may work. */
static bool is_held_up(const struct past_event *event)
{
	return event->kind == PAST_WAITING && event->cause != CAUSE_NO_QUORUM;
}

/* Returns the next event of the same node under the same master, or NULL. */
static const struct past_event *next_in_term(const struct past *past,
					     const struct past_event *event)
{
	const struct past_event *next = event + 1;

	if (next == past->events.v + past->events.n || next->node != event->node)
		return NULL;
	if (next->kind == PAST_LOST || next->kind == PAST_FOUND)
		return NULL;
	return next->kind == PAST_STOPPING || next->kind == PAST_STARTED ? NULL : next;
}

/* ---- with an election ---- */

/* Only the master logs that it waits. But if the old master did not answer, and is removed with
 * hardly a state in between, it was silent until then and held up each of them. */
static bool ends_silence(const struct past_outage *outage, const struct past_event *removed)
{
	return outage->checks_us > 0 && removed->version <= outage->found->version + 2 &&
	       removed->utc_us < outage->found_us + REMOVAL_US;
}

/* Returns until when the new master was busy with the old one, by the log of this outage. */
static int64_t end_of_takeover_us(const struct past *past, const struct past_outage *outage)
{
	struct chain chain = {outage->found->version, outage->found_us};

	for (const struct past_event *event = next_in_term(past, outage->found); event;
	     event = next_in_term(past, event)) {
		bool is_removal = event->kind == PAST_LEFT || event->kind == PAST_REMOVED;

		if (event->utc_us > chain.end_us + REMOVAL_US)
			break;
		if (is_held_up(event))
			extend_chain(&chain, event, event->utc_us - event->length_us);
		if (!is_removal || event->about != outage->old_master)
			continue;
		extend_chain(&chain, event, event->utc_us);
		if (event->kind == PAST_REMOVED)
			return ends_silence(outage, event) ? event->utc_us : chain.end_us;
	}
	return chain.end_us;
}

/* Takes what one node proves for its election, if that is more than the others do. */
static void add_outage(struct past *past, const struct past_outage *outage)
{
	struct past_stall *longest = &past->elections.v[outage->election].stall;
	struct past_stall stall = {.node = outage->node, .to_us = outage->proven_until_us};
	int64_t length_us = outage->checks_us + proof_least_us(outage);

	if (!outage->proven_until_us)
		return;
	if (outage->found && outage->proven_until_us == outage->found_us) {
		stall.to_us = end_of_takeover_us(past, outage);
		length_us += stall.to_us - outage->found_us;
	}
	stall.from_us = stall.to_us - length_us;
	if (length_us > past_stall_us(longest))
		*longest = stall;
}

/* Whatever else is known, the cluster did not work while it had no master. */
static void cover_time_without_master(struct past_election *election)
{
	int64_t least_us = election->is_open ? election->merged.least_us
					     : election->length_us - election->error_us;

	if (least_us <= past_stall_us(&election->stall))
		return;
	election->stall = (struct past_stall){.node = election->merged.node,
					      .from_us = election->merged.lost_us,
					      .to_us = election->merged.lost_us + least_us};
}

/* ---- without one ---- */

static bool belongs_to_election(const struct past *past, const struct past_stall *stall)
{
	vec_for (election, &past->elections) {
		const struct past_outage *merged = &election->merged;

		if (stall->from_us < election->stall.to_us &&
		    stall->to_us > election->stall.from_us)
			return true;
		/* A master that is about to be replaced may wait while the next one works. */
		if (merged->old_master == stall->node && merged->lost_us > stall->from_us &&
		    merged->lost_us < stall->to_us + REMOVAL_US)
			return true;
	}
	return false;
}

/* Adds the stall that begins with this line. Returns its last line. */
static const struct past_event *add_stall(struct past *past, const struct past_event *first)
{
	struct past_stall stall = {.node = first->node,
				   .waited_for = first->about,
				   .from_us = first->utc_us - first->length_us};
	struct chain chain = {first->version, first->utc_us};
	const struct past_event *last = first;

	for (const struct past_event *event = next_in_term(past, first); event;
	     event = next_in_term(past, event)) {
		if (!is_held_up(event))
			continue;
		if (!extend_chain(&chain, event, event->utc_us - event->length_us))
			break;
		last = event;
	}
	stall.to_us = chain.end_us;
	if (!belongs_to_election(past, &stall))
		vec_push(&past->stalls, stall);
	return last;
}

void stalls_find(struct past *past)
{
	struct past_election *election;

	vec_for (outage, &past->exact_outages)
		if (!outage->is_straggler)
			add_outage(past, outage);
	vec_for (outage, &past->open_outages)
		add_outage(past, outage);
	vec_each (election, &past->elections)
		cover_time_without_master(election);

	for (size_t i = 0; i < past->events.n; i++)
		if (is_held_up(&past->events.v[i]))
			i = (size_t)(add_stall(past, &past->events.v[i]) - past->events.v);
}
