/* At first, each file is a group of its own. Files are of one cluster if they have the same line,
 * or name the same process. The same node id is proof, too, unless the terms contradict: disks may
 * have been cloned. What is left is one cluster, unless its groups know a node by different ids,
 * or name no common master at the same time. */
#include "collector/inspect/logs/solve/clusters.h"
#include <stdlib.h>

struct pair {
	size_t a, b;
};

struct groups {
	size_t *leader; /* by file: another file of its group, or itself */
	size_t n;
	VEC(struct pair) apart; /* files that cannot be of the same cluster */
};

static size_t group_of(struct groups *groups, size_t file)
{
	while (groups->leader[file] != file) {
		/* This shortens the way for the next search. */
		groups->leader[file] = groups->leader[groups->leader[file]];
		file = groups->leader[file];
	}
	return file;
}

static void join_groups(struct groups *groups, size_t a, size_t b)
{
	a = group_of(groups, a);
	b = group_of(groups, b);
	if (a < b)
		groups->leader[b] = a;
	else
		groups->leader[a] = b;
}

static bool are_apart(struct groups *groups, size_t a, size_t b)
{
	a = group_of(groups, a);
	b = group_of(groups, b);
	vec_for (pair, &groups->apart) {
		size_t first = group_of(groups, pair->a), second = group_of(groups, pair->b);

		if ((first == a && second == b) || (first == b && second == a))
			return true;
	}
	return false;
}

/* Notes that two files are of different clusters, unless something has shown the opposite. */
static void part_groups(struct groups *groups, size_t a, size_t b)
{
	if (group_of(groups, a) != group_of(groups, b) && !are_apart(groups, a, b))
		vec_push(&groups->apart, (struct pair){a, b});
}

/* ---- ids ---- */

static int by_process(const void *left, const void *right)
{
	const struct past_id *a = left, *b = right;

	return a->process < b->process ? -1 : a->process > b->process;
}

static int by_id(const void *left, const void *right)
{
	const struct past_id *a = left, *b = right;

	return a->id < b->id ? -1 : a->id > b->id;
}

static int by_name(const void *left, const void *right)
{
	const struct past_id *a = left, *b = right;

	if (a->name != b->name)
		return (uintptr_t)a->name < (uintptr_t)b->name ? -1 : 1;
	return a->file < b->file ? -1 : a->file > b->file;
}

static void join_by_ids(struct groups *groups, struct past *past)
{
	vec_sort(&past->ids, by_process);
	for (size_t i = 1; i < past->ids.n; i++) {
		struct past_id *id = &past->ids.v[i];

		if (id->process && id->process == id[-1].process)
			join_groups(groups, id->file, id[-1].file);
	}
	vec_sort(&past->ids, by_id);
	for (size_t i = 1; i < past->ids.n; i++) {
		struct past_id *id = &past->ids.v[i];

		if (id->id == id[-1].id && !are_apart(groups, id->file, id[-1].file))
			join_groups(groups, id->file, id[-1].file);
	}
}

/* Groups that know a node of the same name, but have no id in common, are of different clusters. */
static void part_by_names(struct groups *groups, struct past *past)
{
	vec_sort(&past->ids, by_name);
	for (size_t i = 1; i < past->ids.n; i++) {
		struct past_id *id = &past->ids.v[i];

		for (size_t k = i; k > 0 && past->ids.v[k - 1].name == id->name; k--)
			part_groups(groups, id->file, past->ids.v[k - 1].file);
	}
}

/* ---- times ---- */

/* Logs of the same time name the same masters, unless they are of different clusters. */
static void part_by_times(struct groups *groups, const struct past *past)
{
	struct past_stretch *spans = mem_resize(NULL, groups->n + 1, sizeof *spans);

	for (size_t i = 0; i < groups->n; i++)
		spans[i] = (struct past_stretch){.from_us = INT64_MAX};
	vec_for (id, &past->ids)
		spans[id->file].node = id->name;
	vec_for (stretch, &past->stretches) {
		struct past_stretch *span = &spans[stretch->file];

		span->from_us = stretch->from_us < span->from_us ? stretch->from_us : span->from_us;
		span->to_us = stretch->to_us > span->to_us ? stretch->to_us : span->to_us;
	}
	for (size_t i = 0; i < groups->n; i++)
		for (size_t k = 0; k < i && spans[i].node; k++)
			if (spans[k].node && spans[i].from_us < spans[k].to_us &&
			    spans[k].from_us < spans[i].to_us)
				part_groups(groups, i, k);
	free(spans);
}

/* ---- terms ---- */

/* The term of a cluster never falls. So if that of a node does from one file to another, these are
 * two nodes. */
static void part_by_terms(struct groups *groups, const struct past *past)
{
	const int64_t disorder_us = 60 * US_PER_S;
	const struct past_event *before = NULL;

	vec_for (event, &past->events) {
		if (event->term < 0)
			continue;
		if (before && before->node == event->node && before->file != event->file &&
		    before->term > event->term && event->utc_us - before->utc_us > disorder_us &&
		    !are_apart(groups, before->file, event->file))
			vec_push(&groups->apart, (struct pair){before->file, event->file});
		before = event;
	}
}

/* ---- all of it ---- */

static void join_the_rest(struct groups *groups)
{
	for (size_t file = 1; file < groups->n; file++)
		for (size_t other = 0; other < file && group_of(groups, file) == file; other++)
			if (group_of(groups, other) == other && !are_apart(groups, file, other))
				join_groups(groups, file, other);
}

/* Adds what is of this group to a past of its own. ret_file is the first with events. */
static void copy_group(struct groups *groups, size_t group, const struct past *all, struct past *to,
		       size_t *ret_file)
{
	to->since_us = all->since_us;
	to->until_us = all->until_us;
	to->clock_error_us = all->clock_error_us;
	to->hides_names = all->hides_names;
	to->lacks_zone = all->lacks_zone;
	*ret_file = SIZE_MAX;
	vec_for (event, &all->events)
		if (group_of(groups, event->file) == group) {
			*ret_file = event->file < *ret_file ? event->file : *ret_file;
			vec_push(&to->events, *event);
		}
	vec_for (stretch, &all->stretches)
		if (group_of(groups, stretch->file) == group)
			vec_push(&to->stretches, *stretch);
}

void clusters_split(struct past *all, size_t n_files, struct clusters *ret_clusters)
{
	struct groups groups = {.leader = mem_resize(NULL, n_files + 1, sizeof(size_t)),
				.n = n_files};

	for (size_t i = 0; i <= n_files; i++)
		groups.leader[i] = i;
	vec_for (copy, &all->copies)
		join_groups(&groups, copy->file, copy->other);
	part_by_terms(&groups, all);
	join_by_ids(&groups, all);
	part_by_names(&groups, all);
	part_by_times(&groups, all);
	join_the_rest(&groups);
	*ret_clusters = (struct clusters){0};
	for (size_t file = 0; file < n_files || !ret_clusters->n; file++) {
		if (group_of(&groups, file) != file)
			continue;
		ret_clusters->v =
			mem_resize(ret_clusters->v, ret_clusters->n + 1, sizeof *ret_clusters->v);
		ret_clusters->files = mem_resize(ret_clusters->files, ret_clusters->n + 1,
						 sizeof *ret_clusters->files);
		ret_clusters->v[ret_clusters->n] = (struct past){0};
		copy_group(&groups, file, all, &ret_clusters->v[ret_clusters->n],
			   &ret_clusters->files[ret_clusters->n]);
		ret_clusters->n++;
	}
	for (size_t i = 0; i < all->warnings.n; i++) /* they name their file */
		vec_push(&ret_clusters->v[0].warnings, all->warnings.v[i]);
	all->warnings.n = 0;
	vec_done(&groups.apart);
	free(groups.leader);
}

void clusters_done(struct clusters *clusters)
{
	for (size_t i = 0; i < clusters->n; i++)
		past_done(&clusters->v[i]);
	free(clusters->v);
	free(clusters->files);
}
