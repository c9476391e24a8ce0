/* model: how long a cluster accepts no changes after its master has failed, worked out from the
 * settings of its master-eligible nodes. Pure. docs/tune.md explains the steps, and
 * tests/bench/README.md says how well they fit. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_MODEL_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_MODEL_H

#include "lib/vec.h"
#include <stdint.h>

enum model_loss {
	MODEL_STOP,    /* the process ends, and its machine closes the connections */
	MODEL_SILENCE, /* the machine dies or its network fails, so no packet comes back */
	MODEL_HANG,    /* the process hangs; its kernel still answers */
	MODEL_DISK,    /* the disk hangs, and the cluster replaces such a master */
	N_MODEL_LOSSES
};

/* One node checks another all the time. */
struct model_checks {
	int64_t interval_us; /* from an answer, or a timeout, to the next check */
	int64_t timeout_us;
	int64_t n_tries; /* how many must fail in a row */
};

/* How the kernel probes an idle connection. */
struct model_keep_alive {
	int64_t idle_s, interval_s, n_probes;
};

/* Each member is an int64_t, so that one table can fill them all. */
struct model_settings {
	struct model_checks leader;   /* how this node checks the master */
	struct model_checks follower; /* how it checks the others once it is master */
	int64_t publish_timeout_us;
	int64_t lag_timeout_us;	  /* a node that misses a publication is removed after this */
	int64_t election_wait_us; /* the longest random wait before its first election */
	int64_t checks_disk;	  /* 0 or 1 */
	int64_t disk_interval_us; /* from one check of the disk to the next */
	int64_t disk_timeout_us;  /* a check that takes longer has failed */
	int64_t keeps_alive;	  /* 0 or 1 */
	struct model_keep_alive keep_alive; /* the server's; below 1, the kernel's value holds */
	struct model_keep_alive kernel_keep_alive;
	int64_t ping_us;   /* between the server's own pings; below 1, it sends none */
	int64_t n_retries; /* net.ipv4.tcp_retries2 */
};

/* Master-eligible nodes with the same settings. */
struct model_group {
	struct model_settings settings;
	int64_t n_nodes;
	bool only_votes; /* these never stay master */
};

struct forecast_cluster {
	VEC(struct model_group) groups;
	/* Elasticsearch 8 or later, which publishes once more before it acknowledges a change. */
	bool is_recent_elasticsearch;
};

struct model_range {
	int64_t least_us, most_us;
};

/* True if a quorum outlives the master, and one of its nodes can become master. */
bool model_has_successor(const struct forecast_cluster *cluster);

/* Returns the time from the loss until the cluster accepts changes again, whichever node was master
 * and whichever takes over. The cluster must have a successor. */
struct model_range model_downtime(const struct forecast_cluster *cluster, enum model_loss loss);

/* Returns the keep-alives that the kernel applies to the node's connections, if it keeps them
 * alive. */
struct model_keep_alive model_keep_alive_of(const struct model_settings *settings);

/* True if keep-alives tell the node of a dead machine sooner than its checks or retries would. */
bool model_relies_on_keep_alives(const struct model_settings *settings);

#endif
