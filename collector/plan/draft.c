/* Stores the values of a draft with their places in the plan, and answers questions about it. */
#include "collector/plan/impl.h"
#include "lib/mem.h"
#include <assert.h>

static struct plan_key_place *find_place(const struct plan_draft *draft, const char *path)
{
	struct plan_key_place *place;

	vec_each (place, &draft->places)
		if (str_same(place->path, path))
			return place;
	return NULL;
}

void plan_set_place(struct plan_draft *draft, const char *path, const struct plan_node *value)
{
	struct plan_key_place *place = find_place(draft, path);

	if (place)
		place->value = value;
	else
		vec_push(&draft->places, (struct plan_key_place){mem_strdup(path), value});
}

const struct plan_node *plan_where(const struct plan_draft *draft, const char *path)
{
	const struct plan_key_place *place = find_place(draft, path);

	assert(place || str_starts(path, "probe.") || plan_key_find(path));
	return place ? place->value : NULL;
}

const struct plan_node *plan_place(const struct plan_draft *draft, const char *path,
				   const char *otherwise)
{
	const struct plan_node *at = plan_where(draft, path);

	if (!at)
		at = plan_where(draft, otherwise);
	return at ? at : draft->root;
}

int plan_read_key(const struct plan_node *value, const struct plan_key *key, void *to,
		  struct plan_draft *draft, struct err *err)
{
	const struct plan_node *before = plan_where(draft, key->path);

	/* A plan may have a key both in its section and with dots. Then --set counts, which has no
	 * line, and may stand before or after the other. */
	if (before && value->key_line && !before->key_line)
		return 0;
	if (before && value->key_line)
		return plan_fail_key(value, key->path, err, "duplicate key; already set on line %d",
				     before->key_line);
	if (before && key->type->done)
		key->type->done(to);
	plan_set_place(draft, key->path, value);
	return key->type->read(value, key, to, err);
}

const struct plan_size *plan_size_of(const struct plan_draft *draft, int64_t masters)
{
	for (size_t i = 0; i < draft->sizes.n; i++)
		if (draft->sizes.v[i].masters == masters)
			return &draft->sizes.v[i];
	return draft->plan.varies == VARIES_SIZE ? &draft->sizes.v[0] : NULL;
}

int plan_nodes_at_size(const struct plan_draft *draft, int64_t masters)
{
	const struct plan_size *size = plan_size_of(draft, masters);

	return (int)(size ? (int64_t)size->hosts.n - (size->masters - masters) : draft->n_nodes);
}

const plan_levels *plan_lengths(const struct plan_draft *draft, enum fault fault)
{
	static const plan_levels none;

	if (action_rows[fault_rows[fault].action].role != STEP_SILENCES)
		return &none;
	return &draft->lengths;
}

size_t plan_n_combinations(const struct plan_draft *draft)
{
	size_t n = draft->indices.n;

	if (draft->variants.names.n)
		n *= draft->variants.names.n;
	if (draft->fields.n)
		n *= draft->fields.n;
	if (draft->replicas.n)
		n *= draft->replicas.n;
	for (size_t i = 0; i < draft->sweep.n && n <= PLAN_MAX_CLUSTERS; i++)
		n *= draft->sweep.v[i].values.n;
	return n;
}
