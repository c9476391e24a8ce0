#include "collector/inspect/logs/solve/proof.h"

/* ---- one node ---- */

/* The old master may have begun one more state, which it could not commit. */
enum { MOST_VERSIONS_AHEAD = 2 };

/* A node that misses an election needs longer than this to come back. */
#define QUICK_US (10 * US_PER_S)

static bool follows_last_applied(const struct past_outage *outage, const struct past_event *found)
{
	int64_t n_versions = found->version - outage->old_version;

	if (outage->old_version < 0)
		return false;
	if (n_versions <= MOST_VERSIONS_AHEAD)
		return true;
	/* Each deposed winner can use up a version, and uses up a term. */
	return found->utc_us - outage->lost_us < QUICK_US &&
	       n_versions <= found->term - outage->old_term + 1;
}

static bool follows_last_accepted(const struct past_outage *outage, const struct past_event *found)
{
	const struct past_event *complaint = outage->complaint;

	/* In the same term, this master was in office before the node complained. */
	if (!complaint || complaint->accepted_term <= 0 || complaint->accepted_term >= found->term)
		return false;
	return found->version - complaint->version <= 1;
}

bool proof_covers_outage(const struct past_outage *outage, const struct past_event *found)
{
	if (found->master == outage->node)
		return true;
	/* A master has answered it, so there was one. */
	if (outage->detail == DETAIL_REMOVED)
		return false;
	return follows_last_applied(outage, found) || follows_last_accepted(outage, found);
}

int64_t proof_least_us(const struct past_outage *outage)
{
	int64_t proven_us = outage->proven_until_us - outage->lost_us;

	if (!outage->proven_until_us || proven_us < 0)
		return 0;
	return proven_us < outage->least_us ? proven_us : outage->least_us;
}

/* ---- several voters ---- */

/* A time in which a voter followed no master. */
struct absence {
	const char *node;
	int64_t from_us, to_us;
};
typedef VEC(struct absence) absences;

static int by_latest_end(const void *left, const void *right)
{
	const struct absence *a = left, *b = right;

	PAST_COMPARE(b->to_us, a->to_us);
	return 0;
}

/* Adds the absences of an election. Returns how many voters must be absent to block it; 0 if no log
 * says so. */
static int find_absences(const struct past *past, size_t election, absences *ret_absences)
{
	int n_blocking = 0;

	vec_for (outage, &past->open_outages) {
		int own = outage->complaint ? outage->complaint->n_blocking : 0;
		bool master_went_down = outage->is_restart && outage->old_master == outage->node;

		if (outage->election != election || (!own && !master_went_down))
			continue;
		vec_push(ret_absences,
			 (struct absence){outage->node, outage->lost_us,
					  outage->stays_down ? INT64_MAX : outage->found_us});
		if (own > n_blocking)
			n_blocking = own;
	}
	return n_blocking;
}

/* Returns for how long n_blocking nodes were absent from the beginning of first on. all is sorted
 * by_latest_end. */
static int64_t overlap_us(const struct past *past, const absences *all, const struct absence *first,
			  int n_blocking)
{
	int n = 0;

	vec_for (absence, all) {
		if (absence->from_us > first->from_us || ++n < n_blocking)
			continue;
		/* Only nodes that are down are left, and no log says for how long. */
		if (absence->to_us == INT64_MAX)
			return 0;
		if (absence->node == first->node)
			return absence->to_us - first->from_us;
		return absence->to_us - first->from_us - past_skew_us(past);
	}
	return 0;
}

int64_t proof_least_by_voters_us(const struct past *past, size_t election)
{
	vec_auto absences all = {0};
	int n_blocking = find_absences(past, election, &all);
	int64_t longest_us = 0;

	if (!n_blocking)
		return 0;
	vec_sort(&all, by_latest_end);
	vec_for (first, &all) {
		int64_t length_us = overlap_us(past, &all, first, n_blocking);

		if (length_us > longest_us)
			longest_us = length_us;
	}
	return longest_us;
}
