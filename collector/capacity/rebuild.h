/* rebuild: what the loss of data nodes would cost. It estimates how full the other disks would get,
 * and the least time that the rebuild would take. docs/capacity.md has the definitions.
 *
 * This is arithmetic on what the cluster reports, and no model of its allocator. So it never shows
 * that the cluster would turn green. Nothing in this folder does I/O. Begin with rebuild.c:
 *
 *   watermark.h     reads one disk, and its watermarks
 *   storage.h       reads where the shard copies are, their sizes, and the file systems
 *   allocation.h    reads tiers, filters, delays and recovery rates
 *   rebuild_text.c  puts an estimate into words */
#ifndef REJOIN_COLLECTOR_CAPACITY_REBUILD_H
#define REJOIN_COLLECTOR_CAPACITY_REBUILD_H

#include "collector/capacity/allocation.h"
#include "lib/str.h"

/* Without watermarks, a disk counts as full at the servers' default flood stage. */
#define REBUILD_MAX_PERCENT 95
#define REBUILD_FOREVER INT64_MAX

typedef VEC(size_t) rebuild_nodes; /* indexes into storage.nodes */

struct rebuild_loss {
	size_t node; /* The estimate covers this node, and those of its peers that are down. */
	rebuild_nodes down; /* all nodes that are down together, including that one */
	int64_t down_us;    /* Copies with a longer allocation delay wait for their node. */
};

/* The nodes that receive copies, and their disks afterwards. */
struct rebuild_receivers {
	rebuild_nodes nodes;
	const char *attribute; /* of awareness, if they are only the peers in one zone; or NULL */
	double bytes;	       /* that they receive */
	size_t n_disks;
	bool share_disks;
	double total_bytes, used_bytes;
	struct watermark low; /* summed; without watermarks, that of REBUILD_MAX_PERCENT */
	double lacking_bytes; /* below that limit; 0: the copies fit, or the limit is not known */
};

struct rebuild_copies {
	size_t n;
	const char *index; /* of the first */
};

/* Its texts belong to the allocation. */
struct rebuild {
	rebuild_nodes lost;
	double held_bytes;
	struct rebuild_copies rebuilt;
	double bytes;			      /* of these */
	struct rebuild_copies without_node;   /* Every peer already has that shard. */
	struct rebuild_copies without_source; /* No other copy is left. */

	/* The rest is set only if copies are rebuilt. */
	struct rebuild_receivers receivers;
	int64_t shortest_delay_us, longest_delay_us;
	/* The recovery rates of the peers, in bytes per second. Both are NAN if one is not known.
	 */
	double least_rate, most_rate;
	double least_s;		       /* It is valid only if most_rate is finite. */
	double copying_s;	       /* the same without any delay */
	int64_t delay_us;	       /* that least_s includes */
	VEC(const char *) other_rules; /* that may keep copies from the receivers */
};

/* The figures on disks are valid only if every data node has reported its own. */
struct rebuild rebuild_estimate(const struct allocation *allocation,
				const struct rebuild_loss *loss);
void rebuild_done(struct rebuild *rebuild);

/* False if the nodes hold nothing that the cluster would try to rebuild. */
bool rebuild_is_needed(const struct rebuild *rebuild);
/* How full the receivers' disks would be on average. 0 if nothing is rebuilt. */
double rebuild_used_percent(const struct rebuild *rebuild);

/* ---- rebuild_text.c -------------------------------------------------------------------------- */

typedef VEC(char *) rebuild_sentences;
/* Adds the main sentence, and then the details. The caller frees them. */
void rebuild_describe(const struct allocation *allocation, const struct rebuild *rebuild,
		      rebuild_sentences *ret_sentences);
/* Returns only that main sentence. The caller frees it. */
char *rebuild_describe_space(const struct allocation *allocation, const struct rebuild *rebuild);
/* Adds "40mb", or "40mb to 80mb". most_rate must be finite. */
void rebuild_add_rates(const struct rebuild *rebuild, struct str *text);
/* Returns "n1", or "n1 and n2". The caller frees it. */
char *rebuild_name_lost(const struct allocation *allocation, const struct rebuild *rebuild);

#endif
