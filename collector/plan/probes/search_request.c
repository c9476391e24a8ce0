#include "collector/plan/probes/search_request.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "lib/utf8.h"
#include <string.h>

/* ---- the index ---- */

/* Date math rounds with a slash and a unit: <logs-{now/d}>. */
static bool is_rounding(const char *name, const char *slash)
{
	if (name[0] != '<' || !str_ends(name, ">"))
		return false;
	return slash[1] && strchr("yMwdhHms", slash[1]) && slash[2] && strchr("{}+-", slash[2]);
}

static int check_name(const char *name, struct err *err)
{
	if (!*name)
		return err_set(err, ERR_USAGE, "expected a comma-separated list of index names");
	/* POST /_scripts/_search would store a script, and other APIs do the like. */
	if ((name[0] == '_' && strcmp(name, "_all") != 0) || !name[strspn(name, ".")])
		return err_set(err, ERR_USAGE, "expected the name of an index, got '%s'",
			       str_cut(name, 80));
	/* The name is escaped, but a proxy may undo that: shop/_doc/_search is a document. */
	for (const char *c = name; *c; c++) {
		if (*c == '/' && is_rounding(name, c))
			continue;
		if ((unsigned char)*c <= ' ' || strchr("/\\?#\"", *c))
			return err_set(err, ERR_USAGE,
				       "the name of an index cannot contain '%c', got '%s'", *c,
				       str_cut(name, 80));
	}
	return 0;
}

int search_request_check_index(const char *index, struct err *err)
{
	mem_auto char *names = mem_strdup(index);

	for (char *rest = names; rest && !err->code;)
		check_name(strsep(&rest, ","), err);
	return err->code;
}

char *search_request_path(const char *index)
{
	struct str path = STR_INIT;

	str_add(&path, "/");
	str_add_escaped(&path, index, ",*");
	str_add(&path, "/_search");
	return str_take(&path);
}

/* ---- the query ---- */

/* These keys of a body only read. A list of the others would be outdated by the next version. */
/* clang-format off */
static const char *const reading_keys[] = {
	"_source", "aggregations", "aggs", "collapse", "docvalue_fields", "explain", "fields", "from",
	"highlight", "indices_boost", "knn", "min_score", "post_filter", "profile", "query", "rank",
	"rescore", "retriever", "runtime_mappings", "script_fields", "search_after",
	"seq_no_primary_term", "size", "sort", "stats", "stored_fields", "suggest", "terminate_after",
	"timeout", "track_scores", "track_total_hits", "version", NULL};
/* clang-format on */

/* These keep contexts open, or run processors and plugins that may write. */
static const char *const stateful_keys[] = {
	"ext", "pit", "scroll", "scroll_id", "search_pipeline", "slice", NULL};

/* A query by itself has one key, its type. */
static bool is_bare_query(json_t *object)
{
	const char *key = json_object_iter_key(json_object_iter(object));

	if (json_object_size(object) != 1 || !json_is_object(json_object_get(object, key)))
		return false;
	return str_find(reading_keys, key) < 0 && str_find(stateful_keys, key) < 0;
}

static int check_body(json_t *body, struct err *err)
{
	const char *key;
	json_t *value;

	json_object_foreach (body, key, value) {
		if (str_find(stateful_keys, key) >= 0)
			return err_set(err, ERR_USAGE,
				       "'%s' is not allowed, because a probe must only read and "
				       "leave nothing open; remove it",
				       key);
		if (str_find(reading_keys, key) < 0)
			return err_unknown(err, "search key", key, reading_keys,
					   "; expected a key such as query, aggs, size or sort");
	}
	return 0;
}

static json_t *read_body(const char *query, struct err *err)
{
	const char *first = query + strspn(query, " \t\r\n");
	json_error_t error;
	json_t *body;

	if (*first != '{') {
		body = json_build("{s:{s:{s:s}}}", "query", "query_string", "query", query);
		if (!utf8_is_valid(query) || !*first || *first == '[')
			err_set(err, ERR_USAGE,
				"expected a JSON object, or a query such as title:shoe");
		return body;
	}
	body = json_loads(query, JSON_REJECT_DUPLICATES, &error);
	if (!body) {
		err_set(err, ERR_USAGE, "not valid JSON: %s", error.text);
		return NULL;
	}
	if (is_bare_query(body))
		return json_build("{s:o}", "query", body);
	check_body(body, err);
	return body;
}

int search_request_body(const char *query, char **ret_body, struct err *err)
{
	json_auto_t *body = read_body(query ? query : "{\"match_all\":{}}", err);

	/* The order of keys stays, because it matters in sort. */
	*ret_body = err->code ? NULL : json_dumps(body, JSON_COMPACT);
	return err->code;
}
