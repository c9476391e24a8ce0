#include "collector/inspect/logs/solve/solve.h"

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
