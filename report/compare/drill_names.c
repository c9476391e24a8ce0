#include "report/compare/drill_names.h"
#include "lib/str.h"
#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#define PUNCTUATION "-_.:/+#( "

/* ---- the parts of a name ---- */

/* Whether character i can be part of a trailing number, date or time. */
static bool is_of_number(const char *name, size_t i)
{
	if (name[i] == 'T' || name[i] == 'Z')
		return i > 0 && isdigit((unsigned char)name[i - 1]);
	return strchr("0123456789)" PUNCTUATION, name[i]) != NULL;
}

static size_t stem_length(const char *name)
{
	size_t n = strlen(name);

	while (n && is_of_number(name, n - 1))
		n--;
	/* The bracket of "shop (idle) 2" belongs to the name. */
	return n && name[n] == ')' ? n + 1 : n;
}

static const char *start_of(const char *name, size_t length)
{
	return length ? textf("%.*s", (int)length, name) : "numbered drills";
}

static bool begins_with_date(const char *text)
{
	static const char *const patterns[] = {
		"20[1-9][0-9][-_./][01][0-9]",			 /* 2026-01 */
		"20[1-9][0-9][-_./][01][0-9][!0-9]*",		 /* 2026-01-31 */
		"20[1-9][0-9]0[1-9][0-3][0-9]*",		 /* 20260131 */
		"20[1-9][0-9]1[0-2][0-3][0-9]*",		 /* 20261231 */
		"[0-3][0-9][-_./][0-3][0-9][-_./]20[1-9][0-9]*", /* 31.01.2026, 01/31/2026 */
	};

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		if (fnmatch(patterns[i], text, 0) == 0)
			return true;
	return false;
}

/* "heap-512" of "heap-512 2026-01-31T03:00Z". */
static const char *without_date(const char *name)
{
	size_t n = stem_length(name);

	while (name[n] && !begins_with_date(name + n))
		n += isdigit((unsigned char)name[n]) ? strspn(name + n, "0123456789") : 1;
	while (n && strchr(PUNCTUATION, name[n - 1]))
		n--;
	return start_of(name, n);
}

factor_names drill_names_stems(const struct model *model)
{
	factor_names stems = {0};

	vec_for (study, &model->studies)
		keep_push(&stems, start_of(study->name, stem_length(study->name)));
	return stems;
}

/* ---- which numbers are variants ---- */

struct named_drill {
	size_t study;
	const char *name; /* without its date */
};
typedef VEC(struct named_drill) named_drills;

static size_t count_name(const named_drills *drills, const char *name)
{
	size_t n = 0;

	vec_for (drill, drills)
		n += str_same(drill->name, name);
	return n;
}

/* A counter recurs too if its drill was repeated, but that is the exception among its drills. */
static bool do_names_recur(const named_drills *drills)
{
	factor_names recurring = {0};
	size_t n_drills = 0;

	vec_for (drill, drills)
		if (count_name(drills, drill->name) > 1) {
			factor_add(&recurring, drill->name);
			n_drills++;
		}
	return recurring.n > 1 && 4 * n_drills >= 3 * drills->n;
}

static bool has_each_name_own_heap(const named_drills *drills, const struct compare_condition *heap)
{
	vec_for (a, drills)
		for (const struct named_drill *b = drills->v; b < a; b++)
			if (!str_same(a->name, b->name) &&
			    !conditions_differ(heap, a->study, b->study))
				return false;
	return true;
}

/* NULL: the drills are not known to differ in their heap size. */
static const struct compare_condition *find_heap(const struct model *model,
						 const struct conditions *conditions)
{
	vec_for (condition, &conditions->all)
		if (condition->kind == CONDITION_HEAP && condition->values.n == model->studies.n)
			return condition;
	return NULL;
}

/* drills are all those with one stem. */
static bool are_numbers_variants(const named_drills *drills, const struct compare_condition *heap)
{
	if (!drills->n || count_name(drills, drills->v[0].name) == drills->n)
		return false;
	return do_names_recur(drills) || (heap && has_each_name_own_heap(drills, heap));
}

factor_names drill_names_variants(const struct model *model, const struct conditions *conditions)
{
	const struct compare_condition *heap = find_heap(model, conditions);
	factor_names stems = drill_names_stems(model), names = drill_names_stems(model), seen = {0};

	vec_for (stem, &stems) {
		vec_auto named_drills drills = {0};

		if (factor_has(&seen, *stem))
			continue;
		keep_push(&seen, *stem);
		for (size_t i = 0; i < stems.n; i++)
			if (str_same(stems.v[i], *stem))
				vec_push(&drills,
					 (struct named_drill){
						 i, without_date(model->studies.v[i].name)});
		if (are_numbers_variants(&drills, heap))
			vec_for (drill, &drills)
				names.v[drill->study] = drill->name;
	}
	return names;
}

/* ---- which drills share a cluster ---- */

/* NULL: the drill stopped before it had a cluster. */
static const struct model_cluster *first_cluster(const struct model *model, size_t study)
{
	vec_for (cluster, &model->clusters)
		if (cluster->study == study)
			return cluster;
	return NULL;
}

static bool has_uuid(const struct model *model, size_t study, const char *uuid)
{
	vec_for (cluster, &model->clusters)
		if (cluster->study == study && str_same(cluster->uuid, uuid))
			return true;
	return false;
}

bool drill_names_are_of_two_clusters(const struct model *model, const factor_names *variants,
				     size_t a, size_t b)
{
	const struct model_cluster *of_a, *of_b;

	if (str_same(variants->v[a], variants->v[b]))
		return false;
	of_a = first_cluster(model, a);
	of_b = first_cluster(model, b);
	if (!of_a || !of_b || !of_a->uuid || !of_b->uuid)
		return false;
	if (str_same(of_a->driver, "local") && str_same(of_b->driver, "local"))
		return false;
	/* A drill of several sizes has a cluster for each, in any order. */
	return !has_uuid(model, b, of_a->uuid);
}
