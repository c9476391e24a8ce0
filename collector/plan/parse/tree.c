#include "collector/plan/impl.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "lib/utf8.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct plan_node *plan_node_new(enum plan_node_kind kind, const char *origin, int line, int col)
{
	struct plan_node *node = mem_alloc(sizeof *node);

	node->kind = kind;
	node->origin = origin;
	node->line = node->key_line = line;
	node->col = node->key_col = col;
	return node;
}

void plan_node_free(struct plan_node *node)
{
	if (!node)
		return;
	for (size_t i = 0; i < node->items.n; i++)
		plan_node_free(node->items.v[i]);
	vec_done(&node->items);
	free(node->key);
	free(node->text);
	free(node);
}

struct plan_node *plan_node_child(const struct plan_node *map, const char *key)
{
	if (!map || map->kind != NODE_MAP)
		return NULL;
	for (size_t i = 0; i < map->items.n; i++)
		if (strcmp(map->items.v[i]->key, key) == 0)
			return map->items.v[i];
	return NULL;
}

const struct plan_node *plan_node_item(const struct plan_node *value, size_t i)
{
	return value->kind == NODE_LIST ? value->items.v[i] : value;
}

int plan_fail(const struct plan_node *at, const char *path, struct err *err, const char *fmt, ...)
{
	const char *colon = path[0] ? ": " : "";
	char what[512];
	va_list ap;

	va_start(ap, fmt);
	str_vformat(what, sizeof what, fmt, ap);
	va_end(ap);
	if (!err->code)
		err->omits_usage = at->line != 0;
	if (at->line)
		return err_set(err, ERR_USAGE, "%s:%d:%d: %s%s%s", at->origin, at->line, at->col,
			       str_cut(path, 200), colon, what);
	return err_set(err, ERR_USAGE, "%s: %s%s%s", str_cut(at->origin, 200), str_cut(path, 200),
		       colon, what);
}

int plan_repeated(const struct plan_node *map, size_t i, const char *path, struct err *err)
{
	const struct plan_node *first = plan_node_child(map, map->items.v[i]->key);

	if (first == map->items.v[i])
		return 0;
	if (!first->key_line)
		return plan_fail_key(map->items.v[i], path, err, "duplicate key");
	return plan_fail_key(map->items.v[i], path, err, "duplicate key; already set on line %d",
			     first->key_line);
}

const char *plan_node_shown(const struct plan_node *node, char buf[PLAN_SHOWN_SIZE])
{
	size_t n;

	if (node->kind != NODE_TEXT)
		return node->kind == NODE_LIST ? "a list" : "a map";
	if (!node->text[0])
		return "nothing";
	n = strlen(node->text);
	if (n + sizeof "''" > PLAN_SHOWN_SIZE)
		n = utf8_fitting(node->text, PLAN_SHOWN_SIZE - sizeof "'...'");
	str_format(buf, PLAN_SHOWN_SIZE, "'%.*s%s'", (int)n, node->text,
		   node->text[n] ? "..." : "");
	return buf;
}

int plan_unexpected(const struct plan_node *value, const char *path, const char *expected,
		    struct err *err)
{
	char buf[PLAN_SHOWN_SIZE];

	return plan_fail(value, path, err, "expected %s, got %s", expected,
			 plan_node_shown(value, buf));
}

int plan_check_text(const struct plan_node *value, const char *path, const char *expected,
		    struct err *err)
{
	if (value->kind != NODE_TEXT || (value->plain && !value->text[0]))
		return plan_unexpected(value, path, expected, err);
	if (strlen(value->text) > PLAN_MAX_TEXT)
		return plan_fail(value, path, err, "too long; the limit is %d bytes",
				 PLAN_MAX_TEXT);
	return 0;
}

static struct plan_node *from_json(const char *origin, json_t *json)
{
	struct plan_node *node = plan_node_new(NODE_TEXT, origin, 0, 0);
	const char *key;
	json_t *value;
	size_t i;

	if (json_is_object(json)) {
		node->kind = NODE_MAP;
		json_object_foreach (json, key, value) {
			vec_push(&node->items, from_json(origin, value));
			node->items.v[node->items.n - 1]->key = mem_strdup(key);
		}
	} else if (json_is_array(json)) {
		node->kind = NODE_LIST;
		json_array_foreach (json, i, value)
			vec_push(&node->items, from_json(origin, value));
	} else {
		node->plain = !json_is_string(json);
		node->text = node->plain ? json_compact(json_incref(json))
					 : mem_strdup(json_string_value(json));
	}
	return node;
}

int plan_tree_from_json(const char *origin, const char *json, struct plan_node **ret_root,
			struct err *err)
{
	json_error_t why;
	json_auto_t *root = json_loads(json, JSON_REJECT_DUPLICATES, &why);

	*ret_root = NULL;
	if (!root)
		return err_set(err, ERR_USAGE, "%s: not valid JSON: %s", origin, why.text);
	*ret_root = from_json(origin, root);
	return 0;
}
