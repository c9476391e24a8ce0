/* zone_loss: what it means for a cluster if all nodes of a zone fail at once, and the sentences
 * that say so. Pure. check --connect, the refusal before each fault and the notice of a moved vote
 * all ask here, so they cannot disagree.
 *
 * A master stays if more than half of the voters stay, and a node that can be elected. The voters
 * count, not the master-eligible nodes: of four, only three vote. An index stays whole if each of
 * its shards has a started copy outside the zone. A node whose zone is not known counts as outside,
 * and the sentences say so where that matters. */
#ifndef REJOIN_COLLECTOR_ZONES_ZONE_LOSS_H
#define REJOIN_COLLECTOR_ZONES_ZONE_LOSS_H

#include "collector/plan/red_indices.h"
#include "collector/zones/layout.h"

/* Its texts belong to the layout. */
struct zone_loss {
	const char *zone;
	layout_names nodes; /* that are lost */
	bool takes_all;	    /* the cluster has no other node */

	int n_voters, n_voters_left;
	bool has_quorum, keeps_master;
	int n_eligible, n_eligible_lost;
	/* A master stays today, but the zone has enough master-eligible nodes to get the quorum.
	 * The master chooses the voters without a look at zones, each time that one leaves. */
	bool depends_on_votes;

	bool are_copies_known;
	red_indices_names indices; /* that lose all copies of a shard; sorted, hidden ones last */

	/* Nodes of unknown zone. The loss would be worse if they were in this one. */
	layout_names depends_on_nodes;
};

struct zone_loss zone_loss_of(const struct layout *layout, const char *zone);
void zone_loss_done(struct zone_loss *loss);

/* True if a master stays, and no index is known to lose a shard. */
bool zone_loss_is_harmless(const struct zone_loss *loss);
/* Adds "losing zone a is safe: 2 of 3 voters remain, and every shard still has a copy", or what
 * would be lost.
 */
void zone_loss_describe(const struct zone_loss *loss, struct str *text);
/* Adds the sentence for depends_on_votes. */
void zone_loss_describe_votes(const struct zone_loss *loss, struct str *text);
/* Returns true if a drill of this plan must not take the zone, and adds why and what to do. at_risk
 * has the lost indices of all zones that the drill may take, so that one setting accepts them. */
bool zone_loss_prevents_drill(const struct zone_loss *loss, const struct plan *plan,
			      const red_indices_names *at_risk, struct str *ret_why);
/* The same before each fault. Its sentence is short enough to be recorded. */
bool zone_loss_is_refused(const struct zone_loss *loss, const struct plan *plan,
			  struct str *ret_why);

/* Adds which votes have moved since `before`, and what follows for the zones, if any. The layout
 * gets the voters `now`; it has no nodes if the cluster could not be asked. Returns true if the
 * loss of a zone would leave no master now, although one would have stayed before. */
bool zone_loss_describe_move(struct layout *layout, const layout_names *before,
			     const layout_names *now, struct str *text);

#endif
