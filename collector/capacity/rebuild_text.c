#include "collector/capacity/rebuild.h"
#include "lib/format/quantity.h"
#include "lib/str.h"
#include <math.h>

#define BYTES_PER_MIB (1024.0 * 1024)
enum { MAX_NAMES = 4 }; /* in a sentence */

/* ---- the nodes ------------------------------------------------------------------------------- */

static void add_names(struct str *text, const struct allocation *allocation,
		      const rebuild_nodes *nodes)
{
	vec_auto VEC(const char *) names = {0};

	vec_for (node, nodes)
		vec_push(&names, allocation->storage->nodes.v[*node].name);
	str_add_list(text, names.v, names.n, MAX_NAMES);
}

char *rebuild_name_lost(const struct allocation *allocation, const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	add_names(&text, allocation, &rebuild->lost);
	return str_take(&text);
}

/* Returns the bits of the tier by which the receivers are called, and its name in ret_name. */
static unsigned find_common_tier(const struct allocation *allocation, const struct rebuild *rebuild,
				 const char **ret_name)
{
	unsigned common = allocation->nodes[rebuild->lost.v[0]].tiers;

	vec_for (node, &rebuild->receivers.nodes)
		common &= allocation->nodes[*node].tiers;
	for (int tier = 0; common != ALL_TIERS && tier < N_TIERS; tier++) {
		if (common & 1U << tier) {
			*ret_name = allocation_tier_names[tier];
			return 1U << tier;
		}
	}
	*ret_name = "data";
	return ALL_TIERS;
}

/* Adds "the other 2 hot nodes". If the receivers are only some of these, it says which. */
static void add_receivers(struct str *text, const struct allocation *allocation,
			  const struct rebuild *rebuild)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;
	size_t n = receivers->nodes.n, n_in_tier = 0;
	const char *tier_name;
	unsigned tiers = find_common_tier(allocation, rebuild, &tier_name);

	for (size_t i = 0; i < allocation->storage->nodes.n; i++)
		if (allocation->nodes[i].tiers & tiers)
			n_in_tier++;
	if (n == 1)
		str_addf(text, "the other %s node", tier_name);
	else
		str_addf(text, "the other %zu %s nodes", n, tier_name);
	if (receivers->attribute) {
		str_addf(text, " in %s %s", receivers->attribute,
			 allocation_attribute(allocation, receivers->nodes.v[0],
					      receivers->attribute));
	} else if (n + rebuild->lost.n < n_in_tier) {
		str_add(text, " that can take these shards (");
		add_names(text, allocation, &receivers->nodes);
		str_add(text, ")");
	}
}

/* ---- the main sentence ----------------------------------------------------------------------- */

static void add_low_watermark(struct str *text, const struct rebuild_receivers *receivers)
{
	if (receivers->low.fixed_size)
		str_addf(text, "%s free", receivers->low.fixed_size);
	else
		str_addf(text, "%.3g%%",
			 100 * (1 - receivers->low.free_bytes / receivers->total_bytes));
}

static void add_disks(struct str *text, const struct allocation *allocation,
		      const struct rebuild *rebuild)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;
	bool has_watermark =
		allocation->watermarks == WATERMARKS_ENABLED && receivers->low.free_bytes >= 0;

	if (receivers->lacking_bytes > 0) {
		str_addf(text, " %s %s ", receivers->nodes.n == 1 ? "lacks" : "lack",
			 quantity_size_rounded_up(receivers->lacking_bytes).s);
		str_add(text, has_watermark ? "below the low watermark (" : "to stay below ");
		add_low_watermark(text, receivers);
		str_add(text, has_watermark ? ")" : " disk usage");
		return;
	}
	str_addf(text, " would be %.0f%% full%s", rebuild_used_percent(rebuild),
		 receivers->n_disks > 1 ? " on average" : "");
	if (has_watermark) {
		str_add(text, " (low watermark: ");
		add_low_watermark(text, receivers);
		str_add(text, ")");
	}
}

char *rebuild_describe_space(const struct allocation *allocation, const struct rebuild *rebuild)
{
	struct quantity held = quantity_size(rebuild->held_bytes);
	struct quantity rebuilt = quantity_size(rebuild->bytes);
	struct str text = STR_INIT;

	add_names(&text, allocation, &rebuild->lost);
	str_addf(&text, " %s %s", rebuild->lost.n == 1 ? "holds" : "hold", held.s);
	if (!rebuild->rebuilt.n) {
		if (rebuild->without_node.n)
			str_add(&text, "; no node is left for a rebuild");
		return str_take(&text);
	}
	if (!str_same(held.s, rebuilt.s))
		str_addf(&text, ", with %s to rebuild", rebuilt.s);
	str_add(&text, "; ");
	add_receivers(&text, allocation, rebuild);
	add_disks(&text, allocation, rebuild);
	return str_take(&text);
}

/* ---- details --------------------------------------------------------------------------------- */

/* As the setting is written, where mb means MiB. */
static void add_rate(struct str *text, double bytes_per_s)
{
	if (bytes_per_s < BYTES_PER_MIB)
		str_addf(text, "%.4gkb", bytes_per_s / 1024);
	else
		str_addf(text, "%.6gmb", bytes_per_s / BYTES_PER_MIB);
}

void rebuild_add_rates(const struct rebuild *rebuild, struct str *text)
{
	add_rate(text, rebuild->least_rate);
	if (rebuild->most_rate > rebuild->least_rate) {
		str_add(text, " to ");
		add_rate(text, rebuild->most_rate);
	}
}

static char *describe_time(const struct rebuild *rebuild)
{
	struct str text = STR_INIT;

	if (!isfinite(rebuild->most_rate))
		return mem_printf("the time cannot be estimated, because the recovery rate is %s",
				  isnan(rebuild->most_rate) ? "not known" : "unlimited");
	str_addf(&text, "rebuilding takes at least %s",
		 quantity_time_rounded_down(rebuild->least_s).s);
	if (rebuild->delay_us)
		str_addf(&text, ", including a delay of %s", quantity_time(rebuild->delay_us).s);
	str_add(&text, " (recovery rate: ");
	rebuild_add_rates(rebuild, &text);
	str_add(&text, ")");
	return str_take(&text);
}

static char *describe_stuck(struct rebuild_copies copies, const char *cause)
{
	if (copies.n == 1)
		return mem_printf("a shard copy of index %s cannot be rebuilt, because %s",
				  copies.index, cause);
	return mem_printf(
		"%zu shard copies cannot be rebuilt (for example in index %s), because %s",
		copies.n, copies.index, cause);
}

static void add_sentence(rebuild_sentences *sentences, char *text)
{
	vec_push(sentences, text);
}

static void add_details(const struct allocation *allocation, const struct rebuild *rebuild,
			rebuild_sentences *sentences)
{
	const struct rebuild_receivers *receivers = &rebuild->receivers;
	str_auto struct str rules = STR_INIT;

	if (receivers->share_disks && receivers->n_disks == 1)
		add_sentence(
			sentences,
			mem_printf("these nodes appear to share one disk, which would get all %s",
				   quantity_size(receivers->bytes).s));
	else if (receivers->share_disks)
		add_sentence(sentences, mem_printf("these nodes appear to share %zu disks",
						   receivers->n_disks));
	if (allocation->watermarks == WATERMARKS_DISABLED)
		add_sentence(
			sentences,
			mem_strdup("the watermarks are disabled, so nothing protects the disks"));
	/* A rebuild that does not fit has no end to time. */
	if (receivers->lacking_bytes <= 0)
		add_sentence(sentences, describe_time(rebuild));
	str_add_list(&rules, rebuild->other_rules.v, rebuild->other_rules.n, MAX_NAMES);
	if (rules.n)
		add_sentence(
			sentences,
			mem_printf("these figures hold at best, because they ignore %s", rules.s));
	if (rebuild->without_node.n)
		add_sentence(sentences, describe_stuck(rebuild->without_node,
						       "every suitable node already has a copy"));
}

void rebuild_describe(const struct allocation *allocation, const struct rebuild *rebuild,
		      rebuild_sentences *ret_sentences)
{
	add_sentence(ret_sentences, rebuild_describe_space(allocation, rebuild));
	if (rebuild->rebuilt.n)
		add_details(allocation, rebuild, ret_sentences);
	if (rebuild->without_source.n)
		add_sentence(ret_sentences, describe_stuck(rebuild->without_source,
							   "no other node has a replica"));
}
