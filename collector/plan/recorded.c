/* Compares a plan with that of a recording. */
#include "collector/plan/impl.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <string.h>

/* Removes what is at the dotted path, and each section that this leaves empty. */
static void drop(json_t *map, const char *path)
{
	const char *dot = strchr(path, '.');
	mem_auto char *name = mem_strndup(path, strcspn(path, "."));
	json_t *section = json_object_get(map, name);

	if (dot)
		drop(section, dot + 1);
	if (!dot || (section && !json_object_size(section)))
		json_object_del(map, name);
}

json_t *plan_comparable(const struct plan *plan, const char *json)
{
	json_t *root = json_loads(json, 0, NULL);

	drop(root, "trials");
	/* The other hooks are part of what is measured. Also, heal takes those that it runs from
	 * the recorded plan, with their variables. It asks the guard before it restores a cluster.
	 */
	drop(root, "hooks.before_trial");
	drop(root, "hooks.after_trial");
	drop(root, "hooks.at_end");
	if (!plan->hooks.apply)
		drop(root, "hooks.guard");
	if (!plan->hooks.after_rejoin && !plan->hooks.apply)
		drop(root, "hooks.env");
	vec_for (i, &plan->defaulted)
		drop(root, plan_keys[*i].path);
	return root;
}

static int64_t limit_us(const struct plan *plan, const char *path)
{
	int64_t us;

	memcpy(&us, (const char *)plan + plan_key_find(path)->offset, sizeof us);
	return us;
}

void plan_raise_limits(const struct plan *plan, const struct plan *recorded, json_t *was,
		       struct str *ret_raised)
{
	/* The other limits say for how long a trial observes, so they are part of the study. */
	static const char *const paths[] = {
		"limits.start",	  "limits.gate",  "limits.reelection",	 "limits.rejoin",
		"limits.rebuild", "limits.apply", "limits.max_downtime", NULL};
	json_auto_t *is = json_loads(plan->json, 0, NULL);

	for (const char *const *path = paths; *path; path++) {
		const char *before = json_text_at(was, *path);

		if (!before || limit_us(plan, *path) <= limit_us(recorded, *path))
			continue;
		str_addf(ret_raised, "%s%s from %s to %s", ret_raised->n ? ", " : "", *path, before,
			 json_text_at(is, *path));
		plan_json_put(was, *path, json_incref(json_at(is, *path)));
	}
}

void plan_adopt(struct plan *plan, const struct plan *recorded)
{
	vec_for (i, &plan->defaulted) {
		const struct plan_key *key = &plan_keys[*i];
		size_t n = key->type == &plan_type_bool ? sizeof(bool) : sizeof(int64_t);

		memcpy((char *)plan + key->offset, (const char *)recorded + key->offset, n);
	}
}
