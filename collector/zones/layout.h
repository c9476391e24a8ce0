/* layout: records the zone of each node, the voting configuration, and where the shard copies are.
 *
 * Begin with zone_loss.h, which predicts from a layout what happens if a zone fails. This module
 * builds a layout from a cluster's responses, which layout_ask.h fetches. Only layout_ask.h and
 * same_zones.h, which serves --resume, do I/O. Zones in this folder are failure domains; for time
 * zones, see lib/format/timezone.h. */
#ifndef REJOIN_COLLECTOR_ZONES_LAYOUT_H
#define REJOIN_COLLECTOR_ZONES_LAYOUT_H

#include "collector/plan/plan.h"
#include "lib/str.h"
#include <jansson.h>

/* Its texts belong to the layout's responses, or to the plan. */
struct layout_node {
	const char *id, *name;
	const char *zone; /* NULL: not known */
	bool is_master;
	bool is_eligible;  /* it may be given a vote */
	bool is_electable; /* it is master-eligible, and not voting-only */
	bool is_voter;
};

/* What a cluster has said. Any but state may be NULL. */
struct layout_responses {
	json_t *state;	  /* its nodes with their attributes, its master and its voters */
	json_t *roles;	  /* of /_nodes, for servers whose cluster state has no roles */
	json_t *settings; /* those of allocation awareness */
	json_t *routing;  /* NULL: where the shard copies are is not known */
};

/* All zero: it has no nodes. */
struct layout {
	struct layout_responses responses; /* owned */
	VEC(struct layout_node) nodes;	   /* sorted by name */
	plan_texts zones;		   /* sorted; empty if no node's zone is known */
	int n_voters;			   /* also those that have left the cluster */
	char *why_no_zones;		   /* with the remedy; NULL if there are zones */
	json_t *index_by_id;		   /* node id -> index into nodes */
};

typedef VEC(const char *) layout_names;

/* Takes over the responses. The plan must outlive the layout. */
void layout_init(struct layout *layout, const struct plan *plan, struct layout_responses responses);
void layout_done(struct layout *layout);

/* These return NULL if there is no such node. */
const struct layout_node *layout_node_by_id(const struct layout *layout, const char *id);
const struct layout_node *layout_node_by_name(const struct layout *layout, const char *name);
const struct layout_node *layout_master(const struct layout *layout);

/* Gives the votes to these nodes instead, to see what a loss would have meant with them. */
void layout_set_voters(struct layout *layout, const layout_names *voters);

/* Predicts the layout after the first n_stopped of the plan's spares have gone. If an even number
 * of master-eligible nodes is left, which of them gets no vote is a guess. */
void layout_stop_spares(struct layout *layout, const struct plan *plan, size_t n_stopped);

/* Adds the names as a list that is short enough for a sentence. */
void layout_add_names(struct str *text, const layout_names *names);

#endif
