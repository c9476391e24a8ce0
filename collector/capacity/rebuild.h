/* rebuild: what the loss of data nodes would cost. It estimates how full the other disks would get,
 * and the minimum time that the rebuild would take. docs/capacity.md has the definitions.
 *
 * It places each lost copy on a node that the rules allow. The real allocator may choose another,
 * so an estimate never shows that the cluster would turn green. Nothing in this folder does I/O.
 * Begin with rebuild.c:
 *
 *   settings.h       finds the settings of the elected master
 *   watermark.h      reads one disk, and its watermarks
 *   storage.h        reads where the shard copies are, their sizes, and the file systems
 *   filter.h         matches a node against allocation filters
 *   quorum.h         says whether the other nodes could elect a master
 *   allocation.h     reads tiers, zones, delays and rates, and says which nodes may take a copy
 *   limits.h         says whether same_shard.host and total_shards_per_node matter for a loss
 *   rebuild_text.c   puts an estimate into words
 *   overview.h       lists the estimates of all data nodes */
#ifndef REJOIN_COLLECTOR_CAPACITY_REBUILD_H
#define REJOIN_COLLECTOR_CAPACITY_REBUILD_H

#include "collector/capacity/allocation.h"
#include "lib/str.h"

/* Without watermarks, a disk counts as full at the servers' default flood stage. */
#define REBUILD_MAX_PERCENT 95
/* Where the master ignores the size of shards, a fit with a smaller margin can get stuck. */
#define REBUILD_MARGIN_POINTS 5
#define REBUILD_FOREVER INT64_MAX

typedef allocation_nodes rebuild_nodes;

struct rebuild_loss {
	size_t node; /* The estimate covers this node, and those of its peers that are down. */
	rebuild_nodes down; /* all nodes that are down together, including that one */
	int64_t down_us;    /* Copies with a longer allocation delay wait for their node. */
};

/* All nodes that may receive a copy, and their disks afterwards. */
struct rebuild_receivers {
	rebuild_nodes nodes;
	size_t n_disks;
	bool share_disks;	    /* with each other */
	rebuild_nodes disk_sharers; /* other data nodes on these disks, such as the lost one */
	rebuild_nodes virtual_disk_nodes; /* see struct disk */
	double total_bytes, used_bytes;
	/* The space that these nodes need to stay below their limits; 0: the copies fit. */
	double lacking_bytes;
	rebuild_nodes lacking_nodes;
};

struct rebuild_copies {
	size_t n;
	double bytes;
	const char *index; /* of the largest */
};

/* A disk after the rebuild. */
struct rebuild_disk {
	const struct disk *disk; /* NULL: not known */
	size_t node;
	double used_percent; /* It exceeds 100 if the copies are larger than the free space. */
};

/* What cluster.max_shards_per_node means for the remaining nodes. */
struct rebuild_open_shards {
	size_t n;
	double limit;	 /* NAN: not known */
	bool is_reached; /* No index can be created. */
};

/* Why an estimate may be too good. A later cause outweighs an earlier one. */
enum rebuild_doubt {
	DOUBT_NONE,
	DOUBT_VOTERS,
	DOUBT_PENDING_COPIES,
	DOUBT_RULES,
	DOUBT_WATERMARK,
	DOUBT_DISKS,
	DOUBT_SIZES,
};

/* Its texts belong to the allocation. */
struct rebuild {
	rebuild_nodes lost;
	bool is_permanent; /* The nodes do not come back. */
	double held_bytes;
	struct rebuild_copies rebuilt;
	struct rebuild_copies without_room; /* These count as rebuilt too. */
	struct rebuild_copies without_node;
	enum obstacle obstacle; /* for the largest of these */
	bool stays_red;		/* One of them is the only copy of a searchable snapshot. */
	struct rebuild_copies without_source; /* No other copy is left. */
	enum rebuild_doubt doubt;
	const char *pending_index; /* of a lost node or a receiver; see struct allocation_node */

	/* These two are set only for a permanent loss. */
	enum quorum quorum; /* A cluster of one node has none to lose. */
	struct rebuild_open_shards open_shards;

	/* The rest is set only if copies are rebuilt. */
	struct rebuild_receivers receivers;
	struct rebuild_disk fullest; /* of all nodes that suit the indices of these copies */
	bool has_small_margin;	     /* on one of these nodes; see REBUILD_MARGIN_POINTS */
	int64_t shortest_delay_us, longest_delay_us;
	/* The recovery rates of the receivers and senders, in bytes per second. Both are NAN if one
	 * is not known. */
	double least_rate, most_rate;
	double least_s;		       /* It is valid only if most_rate is finite. */
	double copying_s;	       /* the same without any delay */
	int64_t delay_us;	       /* that least_s includes */
	VEC(const char *) other_rules; /* that may keep copies from the receivers */
};

struct rebuild rebuild_estimate(const struct allocation *allocation,
				const struct rebuild_loss *loss);
/* The same for the permanent loss of one node. */
struct rebuild rebuild_estimate_node(const struct allocation *allocation, size_t node);
void rebuild_done(struct rebuild *rebuild);

/* False if the nodes hold nothing that the cluster would try to rebuild. */
bool rebuild_is_needed(const struct rebuild *rebuild);

/* The first that applies is the result. */
enum rebuild_result {
	RESULT_DATA_LOSS,
	RESULT_NO_MASTER,
	RESULT_NO_ROOM,
	RESULT_UNKNOWN,
	RESULT_NO_NODE,
	RESULT_FITS
};
/* A set of results has the bits 1 << result. */
typedef unsigned rebuild_results;

/* True if this result applies, even if a worse one does too. It is false of RESULT_FITS. */
bool rebuild_has_result(const struct rebuild *rebuild, enum rebuild_result result);
/* Returns the first result that applies, and is not one of the accepted ones. */
enum rebuild_result rebuild_result(const struct rebuild *rebuild, rebuild_results accepted);
/* True of the results that make 'capacity' exit with 1, and that 'check' marks. */
bool rebuild_is_failure(enum rebuild_result result);
/* Sorts the worst loss first, and of equal ones that of the largest node. */
int rebuild_compare(const struct rebuild *a, const struct rebuild *b, rebuild_results accepted);

/* ---- rebuild_text.c -------------------------------------------------------------------------- */

typedef VEC(char *) rebuild_sentences;
/* Adds the main sentence, and then the details. The caller frees them. */
void rebuild_describe(const struct allocation *allocation, const struct rebuild *rebuild,
		      rebuild_sentences *ret_sentences);
/* Returns only the sentence on the disks, without its consequence. The caller frees it. */
char *rebuild_describe_space(const struct allocation *allocation, const struct rebuild *rebuild);
/* Returns the reason for every result that applies, beginning with the accepted ones, and then the
 * facts that change no result. The caller frees it. */
char *rebuild_describe_reason(const struct allocation *allocation, const struct rebuild *rebuild,
			      rebuild_results accepted);
/* Says which receivers report a virtual disk. There must be one. The caller frees the sentence. */
char *rebuild_describe_virtual_disks(const struct allocation *allocation,
				     const struct rebuild *rebuild);
/* Says that no index could be created. The caller frees the sentence. */
char *rebuild_describe_open_shards(const struct allocation *allocation,
				   const struct rebuild *rebuild);
/* Returns a clause that can follow "because". */
const char *rebuild_describe_obstacle(enum obstacle obstacle);
/* Adds "40mb", or "40mb to 80mb". most_rate must be finite. */
void rebuild_add_rates(const struct rebuild *rebuild, struct str *text);
/* Returns "n1", or "n1 and n2". The caller frees it. */
char *rebuild_name_lost(const struct allocation *allocation, const struct rebuild *rebuild);

#endif
