/* lost_nodes: what would the cluster rebuild if data nodes stayed down? Without a plan, this
 * describes the loss of the largest node in each tier. With a plan that keeps nodes down, it
 * describes the worst such loss in each tier. collector/capacity/rebuild.h does the arithmetic. */
#include "collector/capacity/rebuild.h"
#include "collector/cluster/api/node_api.h"
#include "collector/plan/absence.h"
#include "collector/safety/preflight/blast_radius.h"
#include "collector/safety/preflight/restart/checker.h"
#include "collector/zones/layout.h"
#include "lib/format/quantity.h"

struct candidate {
	struct rebuild_loss loss;
	enum absence_key key;
	/* Candidates are ranked by these, in this order. Without a plan, only the last is set. */
	bool overfills;
	double lacking_bytes, used_percent, held_bytes;
};

struct losses {
	struct checker *checker;
	struct allocation allocation;
	VEC(struct candidate) candidates;
};

/* ---- which nodes can be down together -------------------------------------------------------- */

static void add_each_node(struct losses *losses)
{
	const struct storage *storage = losses->allocation.storage;

	for (size_t i = 0; i < storage->nodes.n; i++) {
		struct candidate candidate = {.loss = {.node = i, .down_us = REBUILD_FOREVER},
					      .held_bytes = storage->nodes.v[i].bytes};

		if (!storage->nodes.v[i].copies.n)
			continue;
		vec_push(&candidate.loss.down, i);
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

static void rank_candidate(const struct allocation *allocation, struct candidate *candidate)
{
	struct rebuild rebuild = rebuild_estimate(allocation, &candidate->loss);

	candidate->lacking_bytes = rebuild.receivers.lacking_bytes;
	candidate->used_percent = rebuild_used_percent(&rebuild);
	candidate->held_bytes = rebuild.held_bytes;
	candidate->overfills = allocation->watermarks == WATERMARKS_DISABLED &&
			       candidate->used_percent > REBUILD_MAX_PERCENT;
	rebuild_done(&rebuild);
}

/* The largest come first. */
static void list_victims(const struct losses *losses, const struct trials *trials,
			 rebuild_nodes *ret_victims)
{
	const struct storage *storage = losses->allocation.storage;

	for (size_t i = 0; i < storage->nodes.n; i++)
		if (may_be_victim(losses->checker, trials, &storage->nodes.v[i]))
			vec_push(ret_victims, i);
	if (ret_victims->n)
		qsort_r(ret_victims->v, ret_victims->n, sizeof(size_t), largest_first,
			(void *)storage);
}

static void add_victims(struct losses *losses, const struct trials *trials)
{
	struct absence absence =
		absence_of(losses->checker->session->plan, trials->arm, trials->takes_master);
	vec_auto rebuild_nodes victims = {0};

	if (absence.down_us)
		list_victims(losses, trials, &victims);
	vec_for (victim, &victims) {
		struct candidate candidate = {.loss = {.node = *victim, .down_us = absence.down_us},
					      .key = absence.key};

		vec_push(&candidate.loss.down, *victim);
		vec_for (other, &victims)
			if (joins_loss(&losses->allocation, trials, &candidate.loss, *other))
				vec_push(&candidate.loss.down, *other);
		rank_candidate(&losses->allocation, &candidate);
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
static void report_lack_of_space(struct losses *losses, const struct candidate *candidate,
				 const struct rebuild *rebuild)
{
	mem_auto char *names = rebuild_name_lost(&losses->allocation, rebuild);
	const char *key = absence_key_name(candidate->key);
	struct checker_finding *finding =
		checker_report(losses->checker, FINDING_RISK, NULL,
			       "%s can keep %s down beyond the allocation delay of %s", key, names,
			       quantity_time(rebuild->shortest_delay_us).s);

	if (candidate->overfills) {
		finding->consequence = "the rebuild would fill up the other nodes' disks";
		finding->remedy = mem_strdup("enable the disk watermarks");
	} else {
		finding->consequence =
			"the rebuild would take the other nodes' disks above the low watermark";
		finding->remedy = mem_printf("free some space, or shorten %s so that the node has "
					     "rejoined within that delay",
					     key);
		finding->only_warns = true;
	}
}

static void report_rebuild(struct losses *losses, const struct candidate *candidate,
			   const struct rebuild *rebuild)
{
	bool lacks_space = rebuild->receivers.lacking_bytes > 0;
	rebuild_sentences sentences = {0};

	rebuild_describe(&losses->allocation, rebuild, &sentences);
	for (size_t i = 0; i < sentences.n; i++) {
		struct checker_finding *finding = checker_report(losses->checker, FINDING_REBUILD,
								 NULL, "%s", sentences.v[i]);

		if (i > 0)
			finding->style = READY_DETAIL;
		else if (lacks_space)
			finding->style = READY_MARKED;
	}
	vec_free(&sentences);
	if (!losses->checker->is_planless && (lacks_space || candidate->overfills))
		report_lack_of_space(losses, candidate, rebuild);
}

static int worst_first(const void *one, const void *other)
{
	const struct candidate *a = one, *b = other;

	if (a->overfills != b->overfills)
		return a->overfills ? -1 : 1;
	if (a->lacking_bytes != b->lacking_bytes)
		return a->lacking_bytes > b->lacking_bytes ? -1 : 1;
	if (a->used_percent != b->used_percent)
		return a->used_percent > b->used_percent ? -1 : 1;
	if (a->held_bytes != b->held_bytes)
		return a->held_bytes > b->held_bytes ? -1 : 1;
	return (a->loss.node > b->loss.node) - (a->loss.node < b->loss.node);
}

/* Filters on an attribute make tiers too, so a node stands only for its mutual peers. */
static void cover_peers(const struct allocation *allocation, size_t node, unsigned *covered_tiers)
{
	for (size_t i = 0; i < allocation->storage->nodes.n; i++)
		if (allocation_is_peer(allocation, node, i) &&
		    allocation_is_peer(allocation, i, node))
			covered_tiers[i] |= allocation->nodes[node].tiers;
}

static void report_each_tier(struct losses *losses)
{
	const struct allocation *allocation = &losses->allocation;
	mem_auto unsigned *covered_tiers =
		mem_alloc(allocation->storage->nodes.n * sizeof *covered_tiers); /* by node */

	vec_sort(&losses->candidates, worst_first);
	vec_for (candidate, &losses->candidates) {
		size_t node = candidate->loss.node;
		struct rebuild rebuild;

		if (!(allocation->nodes[node].tiers & ~covered_tiers[node]))
			continue;
		rebuild = rebuild_estimate(allocation, &candidate->loss);
		if (rebuild_is_needed(&rebuild)) {
			report_rebuild(losses, candidate, &rebuild);
			cover_peers(allocation, node, covered_tiers);
		}
		rebuild_done(&rebuild);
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

/* Returns NULL if there are no shards, or after reporting what the cluster has not told. */
static const struct storage *fetch_complete_storage(struct checker *checker)
{
	static const enum request requests[] = {REQUEST_NODES, REQUEST_SETTINGS, REQUEST_DISKS};
	const struct storage *storage;
	const json_t *infos;

	for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
		const char *why_not = checker_ask(checker, requests[i])->why_not;

		if (why_not) {
			checker_report(checker, FINDING_UNCHECKED, NULL, "%s", why_not);
			return NULL;
		}
	}
	storage = checker_fetch_storage(checker);
	if (!storage->is_complete || !storage->copies.n)
		return NULL;
	infos = json_object_get(checker_ask(checker, REQUEST_NODES)->json, "nodes");
	vec_for (node, &storage->nodes) {
		const json_t *roles = json_object_get(json_object_get(infos, node->id), "roles");
		bool lacks_roles = node->copies.n && !roles;
		bool lacks_disks = allocation_tiers_of(roles) && !node->disks.n;

		if (lacks_roles || lacks_disks) {
			checker_report(checker, FINDING_UNCHECKED, NULL, CHECKER_NOT_REPORTED);
			return NULL;
		}
	}
	return storage;
}

static void check_losses(struct checker *checker, const struct storage *storage,
			 const json_t *metadata)
{
	struct losses losses = {.checker = checker};
	struct candidate *candidate;

	allocation_init(&losses.allocation, storage,
			(struct allocation_responses){
				.nodes = checker_ask(checker, REQUEST_NODES)->json,
				.settings = checker_ask(checker, REQUEST_SETTINGS)->json,
				.metadata = metadata});
	if (checker->is_planless)
		add_each_node(&losses);
	else
		add_losses_of_plan(&losses);
	report_each_tier(&losses);
	vec_each (candidate, &losses.candidates)
		vec_done(&candidate->loss.down);
	vec_done(&losses.candidates);
	allocation_done(&losses.allocation);
}

void lost_nodes_check(struct checker *checker)
{
	const struct plan_process *asked = &checker_node_to_ask(checker)->host->process;
	mem_auto char *path = node_api_rebuild_rules_path(asked->product, asked->version);
	const struct storage *storage;
	struct response metadata;

	if (!may_data_node_stay_down(checker))
		return;
	/* Before each stop, only a refusal matters. */
	if (checker->moment.is_in_drill &&
	    watermark_mode(checker_ask(checker, REQUEST_SETTINGS)->json) != WATERMARKS_DISABLED)
		return;
	storage = fetch_complete_storage(checker);
	if (!storage)
		return;
	metadata = checker_ask_once(checker, path, NULL);
	if (metadata.json)
		check_losses(checker, storage, metadata.json);
	else
		checker_report(checker, FINDING_UNCHECKED, NULL, "%s", metadata.why_not);
	response_done(&metadata);
}
