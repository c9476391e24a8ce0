#include "collector/safety/preflight/state_size.h"
#include "collector/cluster/api/ask.h"
#include "collector/plan/blast_radius.h"
#include "lib/clock.h"
#include <string.h>

#define LIMIT_US (10 * US_PER_S)
#define HEALTH_PATH                                                                                \
	"/_cluster/health?filter_path=number_of_data_nodes,active_primary_shards,active_shards"
#define STATS_PATH                                                                                 \
	"/_cluster/stats?filter_path=indices.count,indices.mappings.field_types.count,"            \
	"indices.mappings.total_deduplicated_field_count"

/* Returns STATE_UNKNOWN for a value that makes no sense. */
static int64_t count_at(const json_t *object, const char *key)
{
	const json_t *value = json_object_get(object, key);
	json_int_t n = json_integer_value(value);

	return json_is_integer(value) && n >= 0 && n <= INT32_MAX ? n : STATE_UNKNOWN;
}

static void read_health(const json_t *health, struct state_size *size)
{
	int64_t n_copies = count_at(health, "active_shards");
	int64_t n_primaries = count_at(health, "active_primary_shards");
	int64_t n_data_nodes = count_at(health, "number_of_data_nodes");

	if (n_primaries == STATE_UNKNOWN || n_copies < n_primaries || n_data_nodes < 1)
		return;
	size->n_primaries = n_primaries;
	size->n_replicas = n_copies - n_primaries;
	size->n_data_nodes = n_data_nodes;
}

/* A server that stores equal mappings only once also counts their fields once. */
static int64_t count_fields(const json_t *mappings)
{
	const json_t *types = json_object_get(mappings, "field_types");
	int64_t n_fields = count_at(mappings, "total_deduplicated_field_count");

	if (n_fields != STATE_UNKNOWN)
		return n_fields;
	/* The filter also removes an empty list, so this cannot be told from no fields. */
	n_fields = 0;
	for (size_t i = 0; i < json_array_size(types); i++) {
		int64_t n = count_at(json_array_get(types, i), "count");

		if (n == STATE_UNKNOWN)
			return STATE_UNKNOWN;
		n_fields += n;
	}
	return n_fields;
}

static void read_stats(const json_t *stats, struct state_size *size)
{
	const json_t *indices = json_object_get(stats, "indices");

	size->n_indices = count_at(indices, "count");
	if (size->n_indices != STATE_UNKNOWN)
		size->n_fields = count_fields(json_object_get(indices, "mappings"));
}

/* A dedicated master comes back without shards. */
static bool may_hit_data_node(const struct plan *plan, int index)
{
	const struct plan_cluster *cluster = &plan->clusters.v[index];

	vec_for (arm, &plan->arms)
		if (blast_radius_arm_hits(arm, index) &&
		    blast_radius_may_take_any(arm, cluster->master_eligible))
			return true;
	/* The names of all data roles begin alike. */
	vec_for (host, &cluster->hosts)
		if (host->master_eligible && host->process.roles &&
		    strstr(host->process.roles, "\"data"))
			return true;
	return false;
}

static void set_recovery(struct plan_cluster *cluster, const struct state_size *size)
{
	struct state_recovery recovery = state_cost_recovery(size);

	cluster->recovery = (struct plan_recovery){.n_copies = recovery.n_copies,
						   .us = recovery.us,
						   .is_extrapolated = recovery.is_extrapolated};
}

struct state_size state_size_ask(const struct session *session)
{
	struct plan_cluster *cluster = &session->plan->clusters.v[session->cluster];
	const char *url = cluster->hosts.v[0].url;
	struct state_size size = STATE_SIZE_UNKNOWN;
	json_auto_t *health = ask_json(session->loop, session->http, url, HEALTH_PATH, LIMIT_US);
	json_auto_t *stats = NULL;

	read_health(health, &size);
	if (size.n_primaries == STATE_UNKNOWN)
		return size;
	if (may_hit_data_node(session->plan, session->cluster))
		set_recovery(cluster, &size);
	/* The statistics visit every shard. Spare a large cluster that, since they could not change
	 * its forecast. */
	if (state_size_is_beyond_study(&size))
		return size;
	stats = ask_json(session->loop, session->http, url, STATS_PATH, LIMIT_US);
	read_stats(stats, &size);
	return size;
}

void state_size_apply_factors(struct plan *plan)
{
	struct plan_cluster *cluster;

	vec_each (cluster, &plan->clusters) {
		struct state_size size = {.n_indices = cluster->n_indices,
					  .n_fields = cluster->n_indices * cluster->n_fields,
					  .n_primaries = cluster->n_indices,
					  .n_replicas = cluster->n_indices * cluster->n_replicas,
					  .n_data_nodes = cluster->n_nodes};

		if (cluster->n_indices)
			set_recovery(cluster, &size);
	}
}
