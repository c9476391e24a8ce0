#include "collector/capacity/quorum.h"
#include "collector/cluster/api/response.h"
#include "collector/plan/plan.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include "schema/track/snapshot.h"

enum { MIN_TOLERANT_VOTERS = 3 }; /* Fewer voters tolerate no failure. */

struct survivors {
	int n_voters, n_eligible, n_electable;
};

/* OpenSearch has no roles in its cluster state. */
static const json_t *roles_of(const json_t *nodes, const char *id)
{
	return json_object_get(json_object_get(json_object_get(nodes, "nodes"), id), "roles");
}

/* A voter that has already left stays in the voting configuration, so this counts the members. */
static struct survivors count_survivors(const json_t *state, const json_t *nodes,
					const char *lost_id)
{
	struct survivors survivors = {0};
	const json_t *member;
	const char *id;

	json_object_foreach (json_object_get(state, "nodes"), id, member) {
		const json_t *roles = roles_of(nodes, id);
		bool is_voter = json_has_text(response_voter_ids(state), id);

		if (str_same(id, lost_id))
			continue;
		survivors.n_voters += is_voter;
		if (!is_voter && !snapshot_may_be_master(roles))
			continue;
		survivors.n_eligible++;
		survivors.n_electable += !json_has_text(roles, "voting_only");
	}
	return survivors;
}

enum quorum quorum_without(const json_t *state, const json_t *nodes, const char *lost_id)
{
	const json_t *voters = response_voter_ids(state);
	int n_voters = (int)json_array_size(voters);
	struct survivors survivors = count_survivors(state, nodes, lost_id);

	if (json_has_text(voters, lost_id) && survivors.n_voters < plan_quorum(n_voters))
		return QUORUM_NEEDS_VOTE;
	if (!snapshot_may_be_master(roles_of(nodes, lost_id)))
		return QUORUM_KEPT;
	if (!survivors.n_electable)
		return QUORUM_NO_CANDIDATE;
	if (!n_voters && survivors.n_eligible + 1 < MIN_TOLERANT_VOTERS)
		return QUORUM_UNKNOWN;
	return QUORUM_KEPT;
}

bool quorum_is_lost(enum quorum quorum)
{
	return quorum == QUORUM_NEEDS_VOTE || quorum == QUORUM_NO_CANDIDATE;
}
