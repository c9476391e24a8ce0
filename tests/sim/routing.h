/* routing: shard copies that move. In a cluster with the property "rebuilds", this replaces the
 * fixed indices of shards.c.
 *
 *   layout.c           keeps what a script or a seed describes, and derives the rules below from it
 *   routing.c          allocates, recovers and rebalances the copies, as a master does
 *   routing_answers.c  shows them in the nodes' responses, and creates the probes' indices */
#ifndef REJOIN_TESTS_SIM_ROUTING_H
#define REJOIN_TESTS_SIM_ROUTING_H

#include <stdint.h>

enum { MAX_ROUTED_NODES = 32, MAX_INDICES = 64, MAX_SHARDS = 2048, MAX_RECOVERIES = 512 };

typedef uint32_t node_set;
#define NODE_BIT(i) (1U << (i))

struct routed_index {
	char name[80]; /* empty: this place is free */
	double shard_bytes;
	int64_t delay_us;
	int least_copies, most_copies; /* They differ with auto_expand_replicas. */
	int most_per_node;	       /* 0: there is no limit */
	node_set in_tier, in_filter;
};

struct shard {
	int index, number;
	int primary; /* It is valid while a copy is started. */
	int n_missing;
	node_set started, receiving;
	node_set stale;	 /* These nodes have left with a copy. */
	int64_t left_us; /* the last of them */
	bool has_failed; /* since EVENT_COPY_LOST */
	/* The last recovery to each node. */
	int begun_ms[MAX_ROUTED_NODES]; /* 0: the copy was created there */
	node_set copied;		/* The others have reused their files. */
};

struct recovery {
	int shard, node;
	int moves_from; /* NO_NODE: the copy was unassigned */
	double bytes, done_bytes, bytes_per_us;
	int64_t begun_us;
};

struct routed_node {
	double total_bytes, other_bytes;
	char roles[80];	 /* as JSON; empty: it has the usual ones */
	int life;	 /* of the member that the master knows; 0: none */
	int n_owed;	 /* copies that it has lost, and that rebalancing will replace */
	int64_t move_us; /* The next move to it begins no sooner. */
};

struct routing {
	struct routed_index indices[MAX_INDICES];
	struct shard shards[MAX_SHARDS];
	struct recovery recoveries[MAX_RECOVERIES];
	struct routed_node nodes[MAX_ROUTED_NODES];
	int n_shards, n_recoveries, n_events;
	int64_t ticked_us;
	bool is_detour_next;
	int n_rollovers; /* of EVENT_APPLICATION */

	/* The cluster's settings. */
	double bytes_per_s;
	double low_share, high_share, flood_share;
	bool has_watermarks, may_allocate, may_rebalance;
};

#define each_routed_shard(shard)                                                                   \
	for (struct shard *shard = sim->routing.shards;                                            \
	     shard < sim->routing.shards + sim->routing.n_shards; shard++)
#define each_recovery(recovery)                                                                    \
	for (struct recovery *recovery = sim->routing.recoveries;                                  \
	     recovery < sim->routing.recoveries + sim->routing.n_recoveries; recovery++)

struct request;
struct str;
struct view;

/* ---- routing.c ---- */

struct routed_index *routing_find_index(const char *name); /* NULL: there is none */
struct routed_index *routing_add_index(const char *name);
/* With the primary NO_NODE, the master chooses the nodes. */
void routing_add_shard(const struct routed_index *index, int number, int primary, node_set nodes);
void routing_delete_index(const char *name);
/* The master applies the members of this state, and adds the health of the shards to it. */
void routing_tick(struct view *state);

const struct routed_index *routing_index_of(const struct shard *shard);
/* Returns the decider that keeps a copy from this node; NULL: none does. */
const char *routing_decider(const struct shard *shard, int node);
bool routing_has_node_for(const struct shard *shard);
bool routing_is_delayed(const struct shard *shard);
const struct recovery *routing_recovery_to(const struct shard *shard, int node); /* or NULL */
double routing_done_bytes(const struct recovery *recovery);
double routing_held_bytes(int node);
double routing_reserved_bytes(int node); /* that its recoveries still lack */
double routing_due_share(int node);	 /* of its disk, once they have ended */

/* ---- routing_answers.c ---- */

/* Returns false if the request is not about shards. The status is 0 while it waits. */
bool routing_respond(const struct request *request, struct str *ret_body, int *ret_status);
void routing_add_table(const struct request *request, struct str *body);
/* Adds a line to the transcript for each shard of the indices whose names begin like this. */
void routing_show_copies(char *prefix);

#endif
