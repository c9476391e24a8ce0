#include "collector/inspect/logs/solve/solve.h"
#include <inttypes.h>
#include <string.h>

/* A master takes a node out of the cluster that has not applied its state after this time. */
#define STRAGGLER_US (30 * US_PER_S)

/* ---- nodes that were cut off ---- */

/* Returns who was the master while the node had none, or NULL. */
static const struct past_reign *master_during(const struct past *past,
					      const struct past_outage *outage)
{
	vec_for (reign, &past->reigns)
		if (reign->term >= outage->old_term &&
		    reign->from_us <= outage->lost_us + PAST_NEAR_US &&
		    reign->to_us > outage->lost_us + PAST_NEAR_US &&
		    reign->to_us >= outage->found_us - PAST_NEAR_US)
			return reign;
	return NULL;
}

/* If the log of a node ends without a master, that of the master may show that there was one. */
static void move_cut_off_to_lost_contact(struct past *past)
{
	size_t n = 0;

	for (size_t i = 0; i < past->open_outages.n; i++) {
		struct past_outage *outage = &past->open_outages.v[i];
		const struct past_reign *reign = outage->term < 0 && !outage->is_restart
							 ? master_during(past, outage)
							 : NULL;

		if (!reign) {
			past->open_outages.v[n++] = *outage;
			continue;
		}
		outage->new_master = reign->node;
		outage->term = reign->term;
		outage->proven_until_us = 0;
		vec_push(&past->lost_contact, *outage);
	}
	past->open_outages.n = n;
}

/* ---- which election an outage belongs to ---- */

/* The node's log has both ends, but the cluster may have had a master long before it. */
static bool is_late(const struct past_outage *outage)
{
	return past_is_exact(outage) && outage->proven_until_us != outage->found_us;
}

/* Returns the outage with the bounds that hold for the cluster, instead of the node's own. */
static struct past_outage as_of_cluster(const struct past_outage *outage)
{
	struct past_outage bounds = *outage;

	bounds.least_us = proof_least_us(outage);
	/* It may also have noticed the loss later than the others. */
	if (is_late(outage))
		bounds.most_us = INT64_MAX;
	return bounds;
}

/* Returns true if both tell of the same change of master, as far as they know its terms. */
static bool is_same_change(const struct past_outage *a, const struct past_outage *b)
{
	if (a->lost_us - b->found_us > PAST_GAP_US || b->lost_us - a->found_us > PAST_GAP_US)
		return false;
	if (a->term >= 0 && b->term >= 0)
		return a->term == b->term && a->new_master == b->new_master;
	if (a->term >= 0 && b->old_term >= a->term)
		return false;
	if (a->old_term >= 0 && b->old_term >= 0)
		return a->old_term == b->old_term;
	return a->lost_us <= b->found_us + PAST_NEAR_US && b->lost_us <= a->found_us + PAST_NEAR_US;
}

/* Returns true if the node has already been through this election. It must then be another one, of
 * a cluster that began anew with the same names. */
static bool node_has_been_through(const struct past *past, const struct past_outage *outage,
				  size_t election)
{
	int64_t from_us = past->elections.v[election].merged.lost_us;
	const struct past_outage *before = outage;

	while (before > past->exact_outages.v && (--before)->lost_us >= from_us)
		if (before->election == election && before->node == outage->node)
			return true;
	return false;
}

/* Finds the election that an outage belongs to. It is one of the last, or a new one. */
static void assign_election(struct past *past, struct past_outage *outage)
{
	enum { MOST_BACK = 1000 };
	size_t n = past->elections.n;

	for (size_t i = n; i > 0 && n - i < MOST_BACK; i--) {
		struct past_outage *merged = &past->elections.v[i - 1].merged;

		if (!is_same_change(merged, outage) ||
		    (past_is_exact(outage) && node_has_been_through(past, outage, i - 1)))
			continue;
		if (merged->term < 0) {
			merged->term = outage->term;
			merged->new_master = outage->new_master;
		}
		if (outage->is_by_voters && outage->found_us > merged->found_us)
			merged->found_us = outage->found_us;
		outage->election = i - 1;
		return;
	}
	outage->election = n;
	vec_push(&past->elections, (struct past_election){.merged = as_of_cluster(outage)});
}

/* Goes through both lists in the order of time, and so do the elections. */
static void assign_elections(struct past *past)
{
	struct past_outage *whole = past->exact_outages.v, *open = past->open_outages.v;
	size_t n_whole = past->exact_outages.n, n_open = past->open_outages.n;

	while (n_whole || n_open)
		if (n_whole && (!n_open || whole->lost_us <= open->lost_us)) {
			assign_election(past, whole++);
			n_whole--;
		} else {
			assign_election(past, open++);
			n_open--;
		}
}

static void add_cause(struct past_election *election, const struct past_outage *outage)
{
	if (outage->cause > election->merged.cause) {
		election->merged.cause = outage->cause;
		election->merged.n_checks = outage->n_checks;
		election->merged.detail = outage->detail;
	}
}

/* ---- its length ---- */

/* The cluster has a master once the first node has found it. The others follow at once, unless they
 * were cut off. */
static void mark_stragglers(struct past *past)
{
	int64_t *shortest_us = mem_resize(NULL, past->elections.n + 1, sizeof *shortest_us);
	struct past_outage *outage;

	for (size_t i = 0; i < past->elections.n; i++)
		shortest_us[i] = INT64_MAX;
	vec_for (whole, &past->exact_outages)
		if (!is_late(whole) && whole->least_us < shortest_us[whole->election])
			shortest_us[whole->election] = whole->least_us;
	vec_each (outage, &past->exact_outages) {
		if (is_late(outage))
			outage->is_straggler = true;
		/* The winner applies its own state last, and may wait for a silent node first. */
		else if (outage->node != outage->new_master)
			outage->is_straggler =
				outage->least_us - shortest_us[outage->election] > STRAGGLER_US;
	}
	free(shortest_us);
}

static void add_exact_outage(struct past *past, const struct past_outage *outage)
{
	struct past_election *election = &past->elections.v[outage->election];
	int64_t start_us;

	if (outage->is_straggler)
		return;
	if (!election->n_nodes++)
		election->merged = *outage;
	start_us = past->clock_error_us < 0 ? outage->lost_us : election->merged.lost_us;
	if (outage->found_us - start_us > election->length_us)
		election->length_us = outage->found_us - start_us;
	if (past->clock_error_us >= 0 && election->n_nodes > 1)
		election->error_us = 2 * past->clock_error_us;
	add_cause(election, outage);
}

/* Adds an outage that has an open end, or is late. If another log proves both ends, that counts. */
static void add_open_outage(struct past *past, const struct past_outage *outage)
{
	struct past_election *election = &past->elections.v[outage->election];
	struct past_outage *merged = &election->merged;
	const struct past_outage bounds = as_of_cluster(outage);
	bool has_both_ends = election->n_nodes && !election->is_open;

	/* A node that was away has lost its master for a reason of its own. */
	if (!has_both_ends || !is_late(outage))
		add_cause(election, outage);
	if (has_both_ends)
		return;
	election->is_open = true;
	election->n_nodes++;
	if (outage->found_us > merged->found_us)
		merged->found_us = outage->found_us;
	if (outage->least_us > election->node_least_us) {
		election->node_least_us = outage->least_us;
		merged->node = outage->node;
	}
	if (bounds.least_us > merged->least_us)
		merged->least_us = bounds.least_us;
	if (bounds.most_us < merged->most_us && bounds.most_us >= merged->least_us)
		merged->most_us = bounds.most_us;
	/* A node that went down only knows the earliest time at which the master was lost. */
	if (merged->is_restart && outage->lost_us > merged->lost_us) {
		merged->lost_us = outage->lost_us;
		merged->is_restart = outage->is_restart;
	}
	merged->is_last &= outage->is_last;
}

/* Adds what the voters prove together. That also tells best when the outage began and ended. */
static void add_outage_by_voters(struct past *past, const struct past_outage *outage)
{
	struct past_election *election = &past->elections.v[outage->election];
	struct past_outage *merged = &election->merged;

	if (election->n_nodes && !election->is_open)
		return;
	election->is_open = true;
	election->n_nodes += !election->n_nodes;
	/* If this outage began the election, the length is already its own, but a restarted node
	 * may have moved the start since. */
	if (outage->least_us >= merged->least_us) {
		merged->least_us = outage->least_us;
		merged->lost_us = outage->lost_us;
		merged->found_us = outage->found_us;
		merged->is_last = outage->is_last;
		merged->is_by_voters = true;
	}
	if (merged->old_term < outage->old_term) {
		merged->old_term = outage->old_term;
		merged->old_master = outage->old_master;
	}
	if (merged->most_us < merged->least_us)
		merged->most_us = INT64_MAX;
	if (outage->most_us < merged->most_us && outage->most_us >= merged->least_us)
		merged->most_us = outage->most_us;
}

/* ---- what else is known of it ---- */

/* Returns true if it happened to the old master, and when it lost its office. If its log does not
 * say in which term, the time decides. */
static bool explains_loss(const struct past_trouble *trouble, const struct past_outage *outage)
{
	const int64_t near_us = 60 * US_PER_S;

	if (trouble->node != outage->old_master)
		return false;
	if (trouble->term >= 0 && trouble->kind >= TROUBLE_CRASHED)
		return trouble->term == outage->old_term;
	return trouble->from_us < outage->lost_us + near_us &&
	       trouble->to_us > outage->lost_us - near_us;
}

static void find_trouble(const struct past *past, struct past_election *election)
{
	struct past_trouble *worst = &election->trouble;

	vec_for (trouble, &past->troubles) {
		int64_t length_us = trouble->to_us - trouble->from_us;

		/* A node that is stopped closes its connections, so no check fails. */
		if (!explains_loss(trouble, &election->merged) ||
		    (trouble->kind == TROUBLE_STOPPED && election->merged.cause == CAUSE_CHECKS))
			continue;
		if (trouble->kind > worst->kind ||
		    (trouble->kind == worst->kind && length_us > worst->to_us - worst->from_us))
			*worst = *trouble;
	}
}

/* Counts the winners that were deposed within the election. They are sorted by time, and *first is
 * where to begin; the next election needs none before it. */
static int count_deposed(const struct past *past, const struct past_election *election,
			 size_t *first)
{
	const int64_t hour_us = 3600 * US_PER_S;
	int64_t from_us = election->merged.lost_us - hour_us;
	int64_t to_us = election->merged.found_us + hour_us;
	int64_t last_term = election->merged.term < 0 ? INT64_MAX : election->merged.term;
	int n = 0;

	while (*first < past->deposed.n && past->deposed.v[*first].at_us < from_us)
		++*first;
	for (size_t i = *first; i < past->deposed.n && past->deposed.v[i].at_us <= to_us; i++)
		n += past->deposed.v[i].term > election->merged.old_term &&
		     past->deposed.v[i].term < last_term;
	return n;
}

/* ---- all of them ---- */

static void warn_of_open_outage(struct past *past, const struct past_outage *outage)
{
	const struct past_election *election = &past->elections.v[outage->election];
	bool is_straggler =
		!election->is_open && outage->least_us > election->length_us + STRAGGLER_US;
	const char *others = "";
	char from[32];

	if (is_straggler)
		others = "; the other nodes had a master";
	else if (!election->merged.least_us)
		others = "; these logs do not show whether the other nodes had one";
	if (outage->term >= 0 || (election->is_open && outage->node != election->merged.node))
		return;
	clock_second_text(outage->lost_us, from);
	if (outage->is_last && !outage->least_us && election->is_open)
		past_warn(past, "%s had no master when its log ended, at %s", outage->node, from);
	else if (outage->is_last && (election->is_open || is_straggler))
		past_warn(past,
			  "%s had no master from %s to the end of its log (at least %.1f s)%s",
			  outage->node, from, past_seconds_down(outage->least_us), others);
	else if (election->is_open && election->merged.term < 0)
		past_warn(past, "%s %s at %s, and its log does not name the next master",
			  outage->node,
			  outage->is_restart ? "was the master and went down" : "had no master",
			  from);
}

static void warn_of_open_ends(struct past *past)
{
	const struct past_outage *last = NULL;
	char from[32];

	vec_for (election, &past->elections)
		if (election->merged.is_by_voters && election->merged.is_last)
			last = &election->merged;
	vec_for (outage, &past->open_outages) {
		/* The warning below covers these. */
		if (last &&
		    (outage->is_last || &past->elections.v[outage->election].merged == last))
			continue;
		if (!outage->is_by_voters)
			warn_of_open_outage(past, outage);
	}
	if (last)
		past_warn(past,
			  "The cluster had no master from %s to the end of these logs (at least "
			  "%.1f s)",
			  clock_second_text(last->lost_us, from),
			  past_seconds_down(last->least_us));
}

void elections_find(struct past *past)
{
	struct past_election *election;
	size_t first_deposed = 0;

	move_cut_off_to_lost_contact(past);
	assign_elections(past);
	mark_stragglers(past);
	vec_for (outage, &past->exact_outages)
		add_exact_outage(past, outage);
	vec_for (outage, &past->open_outages)
		if (!outage->is_by_voters)
			add_open_outage(past, outage);
	vec_for (outage, &past->exact_outages)
		if (is_late(outage))
			add_open_outage(past, outage);
	vec_for (outage, &past->open_outages)
		if (outage->is_by_voters)
			add_outage_by_voters(past, outage);
	vec_each (election, &past->elections) {
		find_trouble(past, election);
		election->n_deposed = count_deposed(past, election, &first_deposed);
	}
	warn_of_open_ends(past);
}
