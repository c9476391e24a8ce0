#include "report/compare/compare_strata.h"
#include "report/model/study_variants.h"
#include "report/out/phrase.h"
#include <string.h>

static bool same_level(const struct grouping *grouping, size_t a, size_t b, size_t factor)
{
	return group_has_same_level(&grouping->groups.v[a], &grouping->groups.v[b],
				    grouping->names.v[factor]);
}

bool compare_has_same_levels(const struct comparisons *c, size_t a, size_t b)
{
	for (size_t i = 0; i < c->grouping->names.n; i++)
		if (c->is_compared[i] && !same_level(c->grouping, a, b, i))
			return false;
	return true;
}

static bool is_same_stratum(const struct comparisons *c, size_t a, size_t b)
{
	for (size_t i = 0; i < c->grouping->names.n; i++)
		if (!c->is_compared[i] && !same_level(c->grouping, a, b, i))
			return false;
	return true;
}

static bool has_several_levels(const struct grouping *grouping, size_t factor)
{
	for (size_t g = 1; g < grouping->groups.n; g++)
		if (!same_level(grouping, 0, g, factor))
			return true;
	return false;
}

/* Whether each level of the factor occurs with only one compared level. */
static bool is_nested(const struct comparisons *c, size_t factor)
{
	const struct grouping *grouping = c->grouping;

	for (size_t a = 0; a < grouping->groups.n; a++)
		for (size_t b = a + 1; b < grouping->groups.n; b++)
			if (same_level(grouping, a, b, factor) && !compare_has_same_levels(c, a, b))
				return false;
	return true;
}

static size_t factor_named(const struct grouping *grouping, const char *name)
{
	size_t i = 0;

	if (strcmp(name, "size") == 0)
		name = "master_eligible";
	while (i < grouping->names.n && strcmp(grouping->names.v[i], name) != 0)
		i++;
	return i;
}

static void mark_compared(struct comparisons *c, const char *by)
{
	mem_auto char *list = mem_strdup(by);
	char *rest = list, *word;

	while ((word = strsep(&rest, ","))) {
		size_t i = factor_named(c->grouping, word);

		if (i < c->grouping->names.n)
			c->is_compared[i] = true;
	}
}

/* Prefers size and variants to all others, and study only if nothing else varies. */
static size_t default_factor(const struct comparisons *c)
{
	const struct grouping *grouping = c->grouping;
	size_t size = factor_named(grouping, "size"), study = factor_named(grouping, "study");

	if (size < grouping->names.n && c->varies[size])
		return size;
	for (size_t i = 0; i < grouping->names.n; i++)
		if (c->varies[i] && grouping_names_variants(grouping, grouping->names.v[i]))
			return i;
	for (size_t i = 0; i < grouping->names.n; i++)
		if (c->varies[i] && i != study)
			return i;
	return study < grouping->names.n ? study : size;
}

/* Variants are compared as wholes, whichever of their settings differ. */
static void mark_settings_of_variants(struct comparisons *c)
{
	const struct grouping *grouping = c->grouping;

	if (!grouping->variants ||
	    !c->is_compared[factor_named(grouping, grouping->variants->factor)])
		return;
	for (size_t i = 0; i < grouping->names.n; i++)
		c->is_compared[i] |= grouping_has_in_variant(grouping, grouping->names.v[i]);
}

/* Adds nested factors to the compared ones, because their effects cannot be told apart. */
static void join_nested(struct comparisons *c)
{
	size_t n = c->grouping->names.n;
	bool any = false;

	for (size_t i = 0; i < n; i++)
		any |= c->is_compared[i] && c->varies[i];
	if (!any)
		return;
	for (size_t i = 0; i < n; i++)
		c->is_joined[i] = !c->is_compared[i] && c->varies[i] && is_nested(c, i);
	for (size_t i = 0; i < n; i++)
		c->is_compared[i] |= c->is_joined[i];
}

void compare_init(struct comparisons *c, const struct model *model, const struct grouping *grouping,
		  const char *by)
{
	size_t n = grouping->names.n;

	*c = (struct comparisons){
		.model = model,
		.grouping = grouping,
		.is_compared = keep_alloc(n + 1),
		.is_joined = keep_alloc(n + 1),
		.varies = keep_alloc(n + 1),
		.strata = keep_alloc((grouping->groups.n + 1) * sizeof *c->strata),
	};
	for (size_t i = 0; i < n; i++)
		c->varies[i] = has_several_levels(grouping, i);
	if (by)
		mark_compared(c, by);
	else if (default_factor(c) < n)
		c->is_compared[default_factor(c)] = true;
	mark_settings_of_variants(c);
	join_nested(c);
	for (size_t g = 0; g < grouping->groups.n; g++)
		while (!is_same_stratum(c, c->strata[g], g))
			c->strata[g]++;
}

/* Returns a flag for each factor that varies, and that is compared or else makes the strata. */
static const bool *varying_factors(const struct comparisons *c, bool are_compared)
{
	bool *which = keep_alloc(c->grouping->names.n + 1);

	for (size_t i = 0; i < c->grouping->names.n; i++)
		which[i] = c->varies[i] && c->is_compared[i] == are_compared;
	return which;
}

/* left_out may be NULL. */
static const char *recorded_levels(const struct comparisons *c, size_t group, const char *left_out)
{
	const struct grouping *grouping = c->grouping;
	str_auto struct str text = STR_INIT;

	for (size_t i = 0; i < grouping->names.n; i++)
		if (c->is_compared[i] && c->varies[i] &&
		    !str_same(grouping->names.v[i], left_out)) {
			phrase_comma(&text);
			str_add(&text, group_level_text(grouping, &grouping->groups.v[group], i));
		}
	if (!text.n && left_out)
		return recorded_levels(c, group, NULL);
	return text.n ? keep_copy(text.s) : "all";
}

const char *compare_label_for_programs(const struct comparisons *c, size_t group)
{
	return recorded_levels(c, group, c->grouping->not_for_programs);
}

/* With --by, the compared factors can be ones that labels leave out. */
static const char *compared_levels(const struct comparisons *c, size_t group,
				   group_level_writer *text_of)
{
	const char *levels = group_levels(c->grouping, &c->grouping->groups.v[group],
					  varying_factors(c, true), text_of);

	return *levels ? levels : recorded_levels(c, group, NULL);
}

const char *compare_label(const struct comparisons *c, size_t group)
{
	return compared_levels(c, group, group_level_name);
}

const char *compare_name(const struct comparisons *c, size_t group)
{
	return compared_levels(c, group, *compare_noun(c) ? group_level_name : group_level_label);
}

const char *compare_stratum(const struct comparisons *c, const struct comparison *comparison)
{
	return compare_stratum_of(c, comparison->groups.v[0].place);
}

const char *compare_stratum_of(const struct comparisons *c, size_t place)
{
	return group_levels(c->grouping, &c->grouping->groups.v[place], varying_factors(c, false),
			    group_level_label);
}

const char *compare_factors(const struct comparisons *c)
{
	const struct grouping *grouping = c->grouping;
	struct str text = STR_INIT;

	for (size_t i = 0; i < grouping->names.n; i++)
		if (c->is_compared[i]) {
			phrase_comma(&text);
			str_add(&text, grouping->names.v[i]);
		}
	return keep_str(&text);
}

/* Returns the name of the compared factor that varies; NULL: none does, or several do. */
static const char *only_compared_factor(const struct comparisons *c)
{
	const char *name = NULL;

	for (size_t i = 0; i < c->grouping->names.n; i++) {
		if (!c->is_compared[i] || !c->varies[i])
			continue;
		if (name)
			return NULL;
		name = c->grouping->names.v[i];
	}
	return name;
}

bool compare_is_of_sizes(const struct comparisons *c)
{
	return str_same(only_compared_factor(c), "master_eligible");
}

const char *compare_noun(const struct comparisons *c)
{
	if (compare_is_of_sizes(c) && !c->grouping->counts_data_nodes)
		return " master-eligible nodes";
	if (str_same(only_compared_factor(c), "for"))
		return " of the fault";
	return "";
}
