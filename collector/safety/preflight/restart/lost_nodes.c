/* lost_nodes: what would the cluster rebuild if data nodes stayed down? This describes the worst
 * loss in each tier: of any one node, or of the nodes that a plan keeps down.
 * collector/capacity/rebuild.h does the arithmetic. */
#include "collector/capacity/rebuild.h"
#include "collector/cluster/api/response.h"
#include "collector/plan/absence.h"
#include "collector/plan/blast_radius.h"
#include "collector/safety/preflight/capacity_inputs.h"
#include "collector/safety/preflight/restart/checker.h"
#include "collector/zones/layout.h"
#include "lib/format/quantity.h"

struct candidate {
	size_t node;
	struct rebuild rebuild;
	/* These two are set only with a plan. */
	enum absence_key key;
	bool overfills;
};

struct losses {
	struct checker *checker;
	const struct allocation *allocation;
	VEC(struct candidate) candidates;
};

/* ---- which nodes can be down together -------------------------------------------------------- */

static void add_each_node(struct losses *losses)
{
	const struct storage *storage = losses->allocation->storage;

	for (size_t i = 0; i < storage->nodes.n; i++) {
		struct candidate candidate = {
			.node = i, .rebuild = rebuild_estimate_node(losses->allocation, i)};

		vec_push(&losses->candidates, candidate);
	}
}

static const char *zone_of(const struct layout *layout, const struct storage_node *node)
{
	const struct layout_node *placed = layout_node_by_id(layout, node->id);

	return placed ? placed->zone : NULL;
}

static bool may_zone_have_master(const struct layout *layout, const char *zone)
{
	vec_for (node, &layout->nodes)
		if (node->is_electable && str_same(node->zone, zone))
			return true;
	return false;
}

/* The trials of one arm that take the master, or those that do not. */
struct trials {
	const struct plan_arm *arm;
	bool takes_master;
	const struct layout *layout;
	size_t n_down; /* at once, unless the target is a zone */
};

static bool may_be_victim(const struct checker *checker, const struct trials *trials,
			  const struct storage_node *node)
{
	const struct layout_node *placed = layout_node_by_id(trials->layout, node->id);

	if (!placed || !plan_host_named(checker->cluster, node->name))
		return false;
	if (plan_target_is_zone(trials->arm->target) && !placed->zone)
		return false;
	if (trials->arm->node && !str_same(trials->arm->node, node->name))
		return false;
	if (!trials->takes_master)
		return true;
	if (plan_target_is_zone(trials->arm->target))
		return may_zone_have_master(trials->layout, placed->zone);
	if (trials->n_down == 1)
		return placed->is_electable;
	return placed->is_eligible ||
	       blast_radius_may_take_any(trials->arm, checker->cluster->master_eligible);
}

static int largest_first(const void *one, const void *other, void *storage)
{
	const struct storage_node *nodes = ((const struct storage *)storage)->nodes.v;
	const struct storage_node *a = &nodes[*(const size_t *)one],
				  *b = &nodes[*(const size_t *)other];

	if (a->bytes != b->bytes)
		return a->bytes > b->bytes ? -1 : 1;
	return (a > b) - (a < b);
}

/* A node goes down with its zone, or at worst with the largest of its peers. */
static bool joins_loss(const struct allocation *allocation, const struct trials *trials,
		       const struct rebuild_loss *loss, size_t other)
{
	const struct storage_node *nodes = allocation->storage->nodes.v;

	if (other == loss->node)
		return false;
	if (plan_target_is_zone(trials->arm->target))
		return str_same(zone_of(trials->layout, &nodes[other]),
				zone_of(trials->layout, &nodes[loss->node]));
	return loss->down.n < trials->n_down && allocation_is_peer(allocation, loss->node, other);
}

static bool may_overfill(const struct allocation *allocation, const struct rebuild *rebuild)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;

	/* The watermarks do not protect a disk that the master cannot see. */
	if (receivers->virtual_disk_nodes.n)
		return true;
	if (allocation->watermarks != WATERMARKS_DISABLED)
		return false;
	if (rebuild->without_room.n)
		return true;
	/* A disk that is already too full may get copies, even if the estimate chose others. */
	return 100 * receivers->used_bytes > REBUILD_MAX_PERCENT * receivers->total_bytes;
}

/* Filters on an attribute make tiers too, so a node stands only for its mutual peers. */
static bool are_mutual_peers(const struct allocation *allocation, size_t a, size_t b)
{
	return allocation_is_peer(allocation, a, b) && allocation_is_peer(allocation, b, a);
}

/* Similar nodes in one zone stand for the same loss, which is costly to estimate again. */
static bool repeats_zone_loss(const struct allocation *allocation, const struct trials *trials,
			      const rebuild_nodes *victims, const size_t *victim)
{
	const struct rebuild_loss loss = {.node = *victim};

	if (!plan_target_is_zone(trials->arm->target))
		return false;
	for (const size_t *earlier = victims->v; earlier < victim; earlier++)
		if (allocation->nodes[*earlier].tiers == allocation->nodes[*victim].tiers &&
		    are_mutual_peers(allocation, *earlier, *victim) &&
		    joins_loss(allocation, trials, &loss, *earlier))
			return true;
	return false;
}

/* The largest come first. */
static void list_victims(const struct losses *losses, const struct trials *trials,
			 rebuild_nodes *ret_victims)
{
	const struct storage *storage = losses->allocation->storage;

	for (size_t i = 0; i < storage->nodes.n; i++)
		if (may_be_victim(losses->checker, trials, &storage->nodes.v[i]))
			vec_push(ret_victims, i);
	if (ret_victims->n)
		qsort_r(ret_victims->v, ret_victims->n, sizeof(size_t), largest_first,
			(void *)storage);
}

/* Estimates the loss of this victim, together with those of the others that go down with it. */
static struct rebuild estimate_victim(const struct allocation *allocation,
				      const struct trials *trials, const rebuild_nodes *victims,
				      size_t victim, int64_t down_us)
{
	struct rebuild_loss loss = {.node = victim, .down_us = down_us};
	struct rebuild rebuild;

	vec_push(&loss.down, victim);
	vec_for (other, victims)
		if (joins_loss(allocation, trials, &loss, *other))
			vec_push(&loss.down, *other);
	rebuild = rebuild_estimate(allocation, &loss);
	vec_done(&loss.down);
	return rebuild;
}

static void add_victims(struct losses *losses, const struct trials *trials)
{
	struct absence absence =
		absence_of(losses->checker->session->plan, trials->arm, trials->takes_master);
	vec_auto rebuild_nodes victims = {0};

	if (absence.down_us)
		list_victims(losses, trials, &victims);
	vec_for (victim, &victims) {
		struct candidate candidate = {.node = *victim, .key = absence.key};

		if (repeats_zone_loss(losses->allocation, trials, &victims, victim))
			continue;
		candidate.rebuild = estimate_victim(losses->allocation, trials, &victims, *victim,
						    absence.down_us);
		candidate.overfills = may_overfill(losses->allocation, &candidate.rebuild);
		vec_push(&losses->candidates, candidate);
	}
}

static void add_losses_of_plan(struct losses *losses)
{
	struct checker *checker = losses->checker;
	const struct plan *plan = checker->session->plan;
	/* The nodes' descriptions have the same names, roles and attributes as a cluster state. */
	struct layout_responses responses = {
		.state = json_incref(checker_ask(checker, REQUEST_NODES)->json),
		.settings = json_incref(checker_ask(checker, REQUEST_SETTINGS)->json)};
	struct layout layout;

	layout_init(&layout, plan, responses);
	vec_for (arm, &plan->arms) {
		int n_down = blast_radius_count_down(arm, checker->cluster->master_eligible);
		struct trials trials = {.arm = arm, .layout = &layout, .n_down = (size_t)n_down};

		if (arm->cluster != checker->session->cluster)
			continue;
		add_victims(losses, &trials);
		trials.takes_master = true;
		add_victims(losses, &trials);
	}
	layout_done(&layout);
}

/* ---- the findings ---------------------------------------------------------------------------- */

/* With --yes, nobody sees the figures, so a lack of space is also a finding of its own. */
static void report_lack_of_space(struct losses *losses, const struct candidate *candidate)
{
	const struct rebuild *rebuild = &candidate->rebuild;
	mem_auto char *names = rebuild_name_lost(losses->allocation, rebuild);
	const char *key = absence_key_name(candidate->key);
	struct checker_finding *finding =
		checker_report(losses->checker, FINDING_RISK, NULL,
			       "%s can keep %s down beyond the allocation delay of %s", key, names,
			       quantity_time(rebuild->shortest_delay_us).s);

	if (rebuild->receivers.virtual_disk_nodes.n) {
		finding->consequence = "the rebuild can fill up a disk that a node with the role "
				       "warm does not report";
		finding->remedy = mem_printf("shorten %s", key);
	} else if (candidate->overfills) {
		finding->consequence = "the rebuild can fill up the other nodes' disks";
		finding->remedy = mem_strdup("enable the disk watermarks");
	} else {
		finding->consequence =
			"the rebuild can take the other nodes' disks above the low watermark";
		finding->remedy = mem_printf("free some space, or shorten %s so that the node has "
					     "rejoined within that delay",
					     key);
		finding->only_warns = true;
	}
}

/* A plan brings its nodes back, so it loses no data. */
static rebuild_results results_to_ignore(const struct rebuild *rebuild)
{
	return rebuild->is_permanent ? 0 : 1U << RESULT_DATA_LOSS;
}

static void report_rebuild(struct losses *losses, const struct candidate *candidate)
{
	const struct rebuild *rebuild = &candidate->rebuild;
	enum rebuild_result result = rebuild_result(rebuild, results_to_ignore(rebuild));
	rebuild_sentences sentences = {0};

	rebuild_describe(losses->allocation, rebuild, &sentences);
	for (size_t i = 0; i < sentences.n; i++) {
		struct checker_finding *finding = checker_report(losses->checker, FINDING_REBUILD,
								 NULL, "%s", sentences.v[i]);

		if (i > 0)
			finding->style = READY_DETAIL;
		else if (rebuild_is_failure(result))
			finding->style = READY_MARKED;
	}
	vec_free(&sentences);
	if (!losses->checker->is_planless && (result == RESULT_NO_ROOM || candidate->overfills))
		report_lack_of_space(losses, candidate);
}

static int worst_first(const void *one, const void *other)
{
	const struct candidate *a = one, *b = other;

	if (a->overfills != b->overfills)
		return a->overfills ? -1 : 1;
	return rebuild_compare(&a->rebuild, &b->rebuild, results_to_ignore(&a->rebuild));
}

static void cover_peers(const struct allocation *allocation, size_t node, unsigned *covered_tiers)
{
	for (size_t i = 0; i < allocation->storage->nodes.n; i++)
		if (are_mutual_peers(allocation, node, i))
			covered_tiers[i] |= allocation->nodes[node].tiers;
}

static bool has_consequence(const struct rebuild *rebuild)
{
	return rebuild_is_needed(rebuild) || quorum_is_lost(rebuild->quorum) ||
	       rebuild->open_shards.is_reached;
}

static void report_each_tier(struct losses *losses)
{
	const struct allocation *allocation = losses->allocation;
	mem_auto unsigned *covered_tiers =
		mem_alloc(allocation->storage->nodes.n * sizeof *covered_tiers); /* by node */

	vec_sort(&losses->candidates, worst_first);
	vec_for (candidate, &losses->candidates) {
		size_t node = candidate->node;

		if (!(allocation->nodes[node].tiers & ~covered_tiers[node]))
			continue;
		if (has_consequence(&candidate->rebuild)) {
			report_rebuild(losses, candidate);
			cover_peers(allocation, node, covered_tiers);
		}
	}
}

/* ---- the check ------------------------------------------------------------------------------- */

static bool may_data_node_stay_down(const struct checker *checker)
{
	size_t n_data_nodes = 0;
	bool is_any_hit = false;

	vec_for (node, &checker->nodes) {
		if (!shards_may_hold_replicas(node))
			continue;
		n_data_nodes++;
		is_any_hit |= node->may_be_hit;
	}
	if (n_data_nodes < 2 || !is_any_hit)
		return false;
	return checker->is_planless ||
	       absence_longest_us(checker->session->plan, checker->session->cluster) > 0;
}

static bool has_unprotected_disk(struct checker *checker)
{
	if (watermark_mode(checker_ask(checker, REQUEST_SETTINGS)->json) == WATERMARKS_DISABLED)
		return true;
	vec_for (node, &checker->nodes)
		if (shards_may_hold_replicas(node) && shards_disk_of(checker, node).is_virtual)
			return true;
	return false;
}

/* False if there are no shards, or after reporting what the cluster has not told. */
static bool has_complete_storage(struct checker *checker)
{
	static const enum request requests[] = {REQUEST_NODES, REQUEST_SETTINGS, REQUEST_DISKS};
	const struct storage *storage;
	const json_t *infos;

	for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
		const char *why_not = checker_ask(checker, requests[i])->why_not;

		if (why_not) {
			checker_report(checker, FINDING_UNCHECKED, NULL, "%s", why_not);
			return false;
		}
	}
	storage = checker_fetch_storage(checker);
	if (!storage->is_complete || !storage->copies.n)
		return false;
	infos = json_object_get(checker_ask(checker, REQUEST_NODES)->json, "nodes");
	vec_for (node, &storage->nodes) {
		const json_t *roles = json_object_get(json_object_get(infos, node->id), "roles");
		bool lacks_roles = node->copies.n && !roles;
		bool lacks_disks = allocation_tiers_of(roles) && !storage_has_reported_disks(node);

		if (lacks_roles || lacks_disks) {
			checker_report(checker, FINDING_UNCHECKED, NULL, CHECKER_NOT_REPORTED);
			return false;
		}
	}
	return true;
}

/* The other checks share most of these responses, and all requests keep their time limit. */
static json_t *ask_for_input(void *checker, enum capacity_input input, const char *path,
			     struct err *err)
{
	static const enum request shared[N_INPUTS] = {[INPUT_NODES] = REQUEST_NODES,
						      [INPUT_SETTINGS] = REQUEST_SETTINGS,
						      [INPUT_DISKS] = REQUEST_DISKS,
						      [INPUT_SHARDS] = REQUEST_SHARD_SIZES};
	struct response own = {0};
	const struct response *response = &own;
	json_t *json;

	if (shared[input] == REQUEST_NONE)
		own = checker_ask_once(checker, path, NULL);
	else
		response = checker_ask(checker, shared[input]);
	if (response->why_not)
		err_set(err, ERR_ENV, "%s", response->why_not);
	json = json_incref(response->json);
	response_done(&own);
	return json;
}

static void check_losses(struct checker *checker, const struct allocation *allocation)
{
	struct losses losses = {.checker = checker, .allocation = allocation};
	struct candidate *candidate;

	if (checker->is_planless)
		add_each_node(&losses);
	else
		add_losses_of_plan(&losses);
	report_each_tier(&losses);
	vec_each (candidate, &losses.candidates)
		rebuild_done(&candidate->rebuild);
	vec_done(&losses.candidates);
}

void lost_nodes_check(struct checker *checker)
{
	const struct plan_process *asked = &checker_node_to_ask(checker)->host->process;
	const struct capacity_source source = {.product = asked->product,
					       .version = asked->version,
					       .ask = ask_for_input,
					       .arg = checker};
	struct capacity_inputs inputs;
	struct err err = ERR_INIT;

	if (!may_data_node_stay_down(checker))
		return;
	/* Before each stop, only a refusal matters. */
	if (checker->moment.is_in_drill && !has_unprotected_disk(checker))
		return;
	if (!has_complete_storage(checker))
		return;
	if (capacity_inputs_ask(&source, CAPACITY_ESTIMATE, &inputs, &err))
		checker_report(checker, FINDING_UNCHECKED, NULL, "%s", err.text);
	else
		check_losses(checker, &inputs.allocation);
	capacity_inputs_done(&inputs);
}
