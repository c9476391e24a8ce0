#include "collector/inspect/forecast/topology.h"
#include "lib/keep.h"
#include <inttypes.h>
#include <string.h>

enum { ASSUMED_MASTERS = 3, MAX_LISTED = 5 };

/* ---- lists ----------------------------------------------------------------------------------- */

static texts without_repetitions(const texts *items)
{
	texts distinct = {0};

	for (size_t i = 0; i < items->n; i++)
		if (!vec_has_text(&distinct, items->v[i]))
			keep_push(&distinct, items->v[i]);
	return distinct;
}

const char *topology_join(const texts *items)
{
	texts distinct = without_repetitions(items);
	struct str text = STR_INIT;

	str_add(&text, "");
	str_add_list(&text, distinct.v, distinct.n, MAX_LISTED);
	return keep_str(&text);
}

const char *topology_cite_lines(const line_numbers *lines)
{
	texts numbers = {0};

	vec_for (line, lines)
		if (*line)
			keep_push(&numbers, textf("%d", *line));
	if (!numbers.n)
		return "";
	return textf(" (line%s %s)", plural(without_repetitions(&numbers).n),
		     topology_join(&numbers));
}

/* ---- clusters -------------------------------------------------------------------------------- */

/* What a group does not say, it may have from a file that is not at hand. */
static bool may_be_one_cluster(const struct forecast_group *a, const struct forecast_group *b)
{
	if (a->resource != b->resource || a->single_node || b->single_node)
		return false;
	if (a->scope->kind == SCOPE_MEMBER && b->scope->kind == SCOPE_MEMBER)
		return a->scope->parent == b->scope->parent;
	if (a->resource)
		return true;
	if (a->product && b->product && a->product != b->product)
		return false;
	return !a->cluster_name || !b->cluster_name || str_same(a->cluster_name, b->cluster_name);
}

static bool may_join(const struct topology *topology, const struct forecast_group *group)
{
	for (size_t i = 0; i < topology->all.n; i++)
		if (!may_be_one_cluster(topology->all.v[i], group))
			return false;
	return true;
}

topologies topology_divide(const groups *all)
{
	topologies clusters = {0};

	for (size_t i = 0; i < all->n; i++) {
		size_t k = 0;

		while (k < clusters.n && !may_join(&clusters.v[k], all->v[i]))
			k++;
		if (k == clusters.n)
			keep_push(&clusters, (struct topology){0});
		keep_push(&clusters.v[k].all, all->v[i]);
	}
	return clusters;
}

const char *topology_name(const struct topology *topology)
{
	const struct forecast_group *first = topology->all.v[0];
	const struct scope *scope = first->resource ? first->resource : first->scope;
	const char *name = scope->name ? scope->name : scope->key;

	if (first->cluster_name && !first->single_node)
		name = first->cluster_name;
	return textf("%s%s", *name ? name : "the cluster", group_cite_line(scope->line));
}

/* ---- counting -------------------------------------------------------------------------------- */

/* The longest list that a kind of setting has in the cluster. */
struct roll {
	int64_t n;
	const struct fact *fact; /* NULL: no such list can be read */
	bool is_set;		 /* but perhaps to a variable */
	bool has_addresses;	 /* of other machines, as opposed to names of containers */
};

/* A node is often told of itself under several names. */
static bool is_loopback_without_port(const char *host)
{
	return str_same(host, "localhost") || str_same(host, "127.0.0.1") || str_same(host, "::1");
}

static void add_to_roll(struct roll *roll, const struct forecast_group *group,
			const struct fact *fact)
{
	struct resolved value = scope_resolve(group->scope, fact->value);
	texts listed = scope_split_list(value.text), names = without_repetitions(&listed);
	int64_t n_others = 0;

	roll->is_set = true;
	if (value.missing || !names.n)
		return;
	for (size_t i = 0; i < names.n; i++) {
		if (is_loopback_without_port(names.v[i]))
			continue;
		n_others++;
		roll->has_addresses |= strchr(names.v[i], '.') != NULL;
	}
	if (!roll->fact || n_others > roll->n) {
		roll->n = n_others ? n_others : 1;
		roll->fact = fact;
	}
}

static struct roll call_roll(const struct topology *topology, enum setting_kind kind)
{
	struct roll roll = {0};

	for (size_t i = 0; i < topology->all.n; i++) {
		const struct forecast_group *group = topology->all.v[i];

		for (size_t k = 0; k < group->facts.n; k++)
			if (group->facts.v[k]->setting->kind == kind)
				add_to_roll(&roll, group, group->facts.v[k]);
	}
	return roll;
}

static const char *cite_fact(const struct fact *fact)
{
	return textf("%s%s", fact->variable ? fact->variable : fact->setting->name,
		     group_cite_line(fact->line));
}

#define assume(topology, ...) keep_push(&(topology)->assumptions, textf(__VA_ARGS__))

/* Sums the counts of the master-eligible groups. Returns false if one of them has none. */
static bool sum_counts(struct topology *topology)
{
	line_numbers lines = {0};
	bool has_all = true;

	for (size_t i = 0; i < topology->masters.n; i++) {
		const struct forecast_group *group = topology->masters.v[i];

		has_all &= group->n_nodes != GROUP_UNCOUNTED;
		topology->n_masters += group->n_nodes == GROUP_UNCOUNTED ? 1 : group->n_nodes;
		keep_push(&lines, group->count_line);
	}
	if (has_all)
		topology->basis = topology_cite_lines(&lines);
	return has_all;
}

/* True if the lists name more nodes than the file has, and these seem to run elsewhere. People keep
 * a compose file on each machine, and save the answer of one node. */
static bool is_part_of_cluster(const struct topology *topology, const struct roll *initial,
			       const struct roll *seeds)
{
	int64_t n_nodes = (int64_t)topology->all.n;
	const struct scope *first = topology->all.v[0]->scope;

	for (size_t i = 0; i < topology->all.n; i++)
		if (topology->all.v[i]->scope->count)
			return false;
	if (initial->n <= n_nodes && (seeds->n <= n_nodes || seeds->n < ASSUMED_MASTERS))
		return false;
	if (first->kind == SCOPE_MEMBER)
		return n_nodes == 1;
	return n_nodes == 1 || seeds->has_addresses;
}

/* For a file that does not count the nodes. topology->n_masters is the least that there are. */
static void count_by_lists(struct topology *topology, const struct roll *initial,
			   const struct roll *seeds)
{
	/* A cluster may begin with one node, and then the seeds know better. */
	const struct roll *roll =
		initial->n < ASSUMED_MASTERS && seeds->n >= ASSUMED_MASTERS ? seeds : initial;

	if (!roll->fact || roll->n < topology->n_masters) {
		topology->basis = NULL;
		topology->is_guessed = true;
		if (topology->n_masters < ASSUMED_MASTERS)
			topology->n_masters = ASSUMED_MASTERS;
		return;
	}
	topology->n_masters = roll->n;
	topology->basis = textf(", according to %s", cite_fact(roll->fact));
	if (roll == seeds) {
		topology->is_guessed = true;
		assume(topology, "each seed host is a master-eligible node");
	} else if (roll->n < ASSUMED_MASTERS) {
		assume(topology, "no master-eligible nodes were added after the cluster was "
				 "formed; if any were, pass the total with --master-eligible");
	}
}

/* Says what speaks against the file's own count. */
static void doubt_count(struct topology *topology, const struct roll *initial,
			const struct roll *seeds)
{
	const struct scope *first = topology->all.v[0]->scope;
	bool has_discovery = seeds->is_set || call_roll(topology, SETTING_DISCOVERY).is_set;

	if (first->kind == SCOPE_MEMBER)
		return;
	if (initial->fact && initial->n > topology->n_masters)
		assume(topology,
		       "the file includes all master-eligible nodes, although %s lists %" PRId64,
		       cite_fact(initial->fact), initial->n);
	if (topology->n_masters > 1 && scope_is_unit(first) && !has_discovery) {
		topology->is_guessed = true;
		assume(topology, "the nodes can discover each other, although the file does not "
				 "set discovery.seed_hosts");
	}
	/* So far, the groups have only assumed what decides their counts and roles. */
	for (size_t i = 0; i < topology->masters.n; i++)
		topology->is_guessed |= topology->masters.v[i]->assumptions.n > 0;
}

void topology_count(struct topology *topology, int64_t n_given)
{
	struct roll initial = call_roll(topology, SETTING_INITIAL_MASTERS);
	struct roll seeds = call_roll(topology, SETTING_SEEDS);
	const struct fact *single_node = topology->all.v[0]->single_node;

	for (size_t i = 0; i < topology->all.n; i++)
		if (topology->all.v[i]->is_master_eligible)
			keep_push(&topology->masters, topology->all.v[i]);
	topology->is_counted = topology->masters.n && sum_counts(topology) &&
			       !is_part_of_cluster(topology, &initial, &seeds);
	if (!topology->masters.n) {
		topology->masters = topology->all;
		assume(topology, "the master-eligible nodes have the same settings as the nodes in "
				 "this file, which are not master-eligible; to be sure, pass a "
				 "master-eligible node's file instead");
	}
	if (single_node) {
		topology->is_counted = false;
		topology->n_masters = 1;
		topology->basis = textf(", because %s makes this a single-node cluster",
					cite_fact(single_node));
	} else if (n_given) {
		topology->is_counted = topology->is_counted && n_given == topology->n_masters;
		topology->n_masters = n_given;
		topology->basis = ", according to --master-eligible";
	} else if (topology->is_counted) {
		doubt_count(topology, &initial, &seeds);
	} else {
		count_by_lists(topology, &initial, &seeds);
	}
	if (!topology->is_counted && topology->n_masters >= ASSUMED_MASTERS &&
	    topology->masters.v[0]->is_master_eligible)
		assume(topology, "all master-eligible nodes have these settings");
}
