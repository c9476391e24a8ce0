#include "collector/capacity/filter.h"
#include "collector/capacity/settings.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <fnmatch.h>
#include <string.h>

const char *filter_attribute(const char *rule, const char *patterns)
{
	if (!*patterns || str_ends(rule, "._tier_preference"))
		return NULL;
	if (str_starts(rule, "require.") || str_starts(rule, "include.") ||
	    str_starts(rule, "exclude."))
		return strchr(rule, '.') + 1;
	return NULL;
}

bool filter_is_custom(const char *rule, const char *patterns)
{
	const char *attribute = filter_attribute(rule, patterns);

	/* The servers take "name" for "_name". */
	return attribute && attribute[0] != '_' && !str_same(attribute, "name");
}

/* Returns NULL if it is not known. */
static const char *find_built_in(const char *attribute, const char *id, const json_t *info)
{
	if (str_same(attribute, "_id"))
		return id;
	if (str_same(attribute, "_name") || str_same(attribute, "name"))
		return json_text_at(info, "name");
	if (str_same(attribute, "_host"))
		return json_text_at(info, "host");
	return str_ends(attribute, "_ip") ? json_text_at(info, "ip") : NULL;
}

static bool admits_value(const char *rule, const char *patterns, const char *value)
{
	settings_items items = settings_split(patterns);
	size_t n_patterns = items.n, n_matches = 0;

	vec_for (pattern, &items)
		if (value && fnmatch(*pattern, value, FNM_NOESCAPE) == 0)
			n_matches++;
	vec_free(&items);
	if (str_starts(rule, "require."))
		return n_matches == n_patterns;
	return str_starts(rule, "include.") ? n_matches > 0 : n_matches == 0;
}

bool filter_admits(const char *rule, const char *patterns, const char *id, const json_t *info)
{
	const char *attribute = filter_attribute(rule, patterns), *value;

	if (filter_is_custom(rule, patterns)) {
		const json_t *own = json_object_get(json_object_get(info, "attributes"), attribute);

		return admits_value(rule, patterns, json_string_value(own));
	}
	/* _host also matches a node's IP address. */
	if (str_same(rule, "exclude._host") &&
	    !admits_value(rule, patterns, json_text_at(info, "ip")))
		return false;
	value = find_built_in(attribute, id, info);
	return value && admits_value(rule, patterns, value);
}

/* A node must pass every "require" and "exclude", but only one "include". */
bool filter_customs_admit(json_t *rules, const json_t *info)
{
	bool has_include = false, is_included = false;
	const json_t *value;
	const char *rule;

	json_object_foreach (rules, rule, value) {
		const char *patterns = json_string_value(value);
		bool passes;

		if (!filter_attribute(rule, patterns))
			continue;
		passes = !filter_is_custom(rule, patterns) ||
			 filter_admits(rule, patterns, NULL, info);
		if (str_starts(rule, "include.")) {
			has_include = true;
			is_included |= passes;
		} else if (!passes) {
			return false;
		}
	}
	return is_included || !has_include;
}
