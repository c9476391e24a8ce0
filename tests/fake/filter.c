#include "tests/fake/filter.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <string.h>

/* Adds to `to` what the first of the patterns matches in `from`. */
static void pick(json_t *to, json_t *from, const char *patterns)
{
	size_t n = strcspn(patterns, ".,");
	const char *key;
	json_t *value;

	json_object_foreach (from, key, value) {
		if (*patterns != '*' && (strncmp(key, patterns, n) != 0 || key[n]))
			continue;
		if (patterns[n] != '.') {
			json_object_set(to, key, value);
			continue;
		}
		if (!json_object_get(to, key))
			json_object_set_new(to, key, json_object());
		pick(json_object_get(to, key), value, patterns + n + 1);
		if (!json_object_size(json_object_get(to, key)))
			json_object_del(to, key);
	}
}

char *filter_answer(const char *whole, const char *url, const char *patterns)
{
	json_auto_t *from = NULL;
	json_t *to;

	if (str_same(url, FILTER_WHO_IS_MASTER) || str_ends(url, "/cluster_manager_node"))
		patterns = "cluster_uuid,master_node,cluster_manager_node";
	if (!patterns)
		return mem_strdup(whole);
	from = json_loads(whole, 0, NULL);
	/* OpenSearch answers with the word that the request uses. */
	if (strstr(url, "/cluster_manager_node")) {
		json_object_set(from, "cluster_manager_node", json_object_get(from, "master_node"));
		json_object_del(from, "master_node");
	}
	to = json_object();
	for (const char *at = patterns; *at; at += strcspn(at, ","), at += *at == ',')
		pick(to, from, at);
	return json_compact(to);
}
