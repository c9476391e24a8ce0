/* Reads YAML from libyaml's events. libyaml's own document loader would resolve aliases. */
#include "collector/plan/impl.h"
#include "collector/plan/parse/read.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "schema/types/limits.h"
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

struct reader {
	yaml_parser_t yaml;
	yaml_event_t event;
	const char *origin;
	const char *text;
	size_t n;
	/* The text is the value of a --set. It may be empty, and errors do not show its lines. */
	bool is_set;
	struct err *err;
};

/* Returns a node that only has the place of the mark, for errors. */
static struct plan_node place_of(const struct reader *r, const yaml_mark_t *mark)
{
	struct plan_node at = {.origin = r->origin};

	if (!r->is_set) {
		at.line = (int)mark->line + 1;
		at.col = (int)mark->column + 1;
	}
	return at;
}

static int fail_mark(struct reader *r, const yaml_mark_t *mark, const char *what)
{
	struct plan_node at = place_of(r, mark);

	return plan_fail(&at, "", r->err, "%s", what);
}

static int fail(struct reader *r, const char *what)
{
	return fail_mark(r, &r->event.start_mark, what);
}

/* libyaml checks the encoding before it counts lines, so count them here. */
static int fail_offset(struct reader *r, size_t offset, const char *what)
{
	yaml_mark_t mark = {0};

	for (size_t i = 0; i < offset && i < r->n; i++) {
		if (r->text[i] == '\n') {
			mark.line++;
			mark.column = 0;
		} else if (((unsigned char)r->text[i] & 0xc0) != 0x80) {
			mark.column++;
		}
	}
	return fail_mark(r, &mark, what);
}

#define NO_BREAK_SPACE "\xc2\xa0"

/* Editors show tabs and no-break spaces like spaces. If there is one in these lines, it is the
 * cause of the error. Returns 0 if there is none. */
static int fail_unseen(struct reader *r, size_t first_line, size_t last_line)
{
	bool indents = true;
	size_t line = 0;

	for (size_t i = 0; i < r->n && line <= last_line; i++) {
		if (line >= first_line && indents && r->text[i] == '\t')
			return fail_offset(r, i, "found a tab; YAML must be indented with spaces");
		if (line >= first_line && i + 1 < r->n && !memcmp(r->text + i, NO_BREAK_SPACE, 2))
			return fail_offset(
				r, i,
				"found a non-breaking space; replace it with a regular space");
		indents = r->text[i] == '\n' || (indents && r->text[i] == ' ');
		line += r->text[i] == '\n';
	}
	return 0;
}

/* An index pattern such as *-old is far more likely than an alias. */
#define NO_ALIAS                                                                                   \
	"YAML reads a leading * as an alias, which a plan cannot have; put a pattern in double "   \
	"quotes, which a shell passes on only inside single quotes, or write out the value"

static int fail_yaml(struct reader *r)
{
	const yaml_parser_t *y = &r->yaml;
	char what[300];

	if (y->error == YAML_READER_ERROR) {
		str_format(what, sizeof what, "not valid UTF-8: %s", y->problem);
		return fail_offset(r, y->problem_offset, what);
	}
	if (y->error == YAML_MEMORY_ERROR)
		return err_set(r->err, ERR_ENV, "%s: out of memory", r->origin);
	if (fail_unseen(r, y->context ? y->context_mark.line : y->problem_mark.line,
			y->problem_mark.line))
		return r->err->code;
	if (str_same(y->context, "while scanning an alias"))
		return fail_mark(r, &y->context_mark, NO_ALIAS);
	str_format(what, sizeof what, "not valid YAML: %s%s%s", y->context ? y->context : "",
		   y->context ? ", " : "", y->problem ? y->problem : "unknown error");
	return fail_mark(r, &y->problem_mark, what);
}

static int next(struct reader *r)
{
	yaml_event_delete(&r->event);
	return yaml_parser_parse(&r->yaml, &r->event) ? 0 : fail_yaml(r);
}

/* Refuses YAML features that a plan may not use. Only for events that begin a key or a value. */
static int check_event(struct reader *r)
{
	const yaml_event_t *e = &r->event;

	if (e->type == YAML_ALIAS_EVENT)
		return fail(r, NO_ALIAS);
	/* The events of lists and maps have anchor and tag in the same place. */
	if (e->data.scalar.anchor)
		return fail(r, "anchors (&name) are not allowed in a plan; write out the value");
	if (e->data.scalar.tag)
		return fail(r, "tags (!name) are not allowed in a plan; write only the value, or "
			       "put it in quotes if the '!' is a part of it");
	if (e->type == YAML_SCALAR_EVENT &&
	    strlen((const char *)e->data.scalar.value) != e->data.scalar.length)
		return fail(r, "NUL characters are not allowed in a plan");
	return 0;
}

static struct plan_node *new_node(const struct reader *r, enum plan_node_kind kind)
{
	struct plan_node at = place_of(r, &r->event.start_mark);

	return plan_node_new(kind, r->origin, at.line, at.col);
}

static int read_items(struct reader *r, int depth, struct plan_node *parent);

/* Reads the value that begins with the present event. */
static int read_value(struct reader *r, int depth, struct plan_node **ret_node)
{
	const yaml_event_t *e = &r->event;
	size_t begin = e->start_mark.index;
	struct plan_node *node;

	if (check_event(r))
		return r->err->code;
	if (depth >= PLAN_MAX_DEPTH) {
		mem_auto char *problem =
			mem_printf("nested too deeply; the limit is %d levels", PLAN_MAX_DEPTH);

		return fail(r, problem);
	}
	if (e->type == YAML_SCALAR_EVENT) {
		node = new_node(r, NODE_TEXT);
		node->text = mem_strdup((const char *)e->data.scalar.value);
		node->plain = e->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
	} else {
		node = new_node(r, e->type == YAML_SEQUENCE_START_EVENT ? NODE_LIST : NODE_MAP);
		read_items(r, depth + 1, node);
	}
	node->begin = begin;
	node->end = e->end_mark.index;
	if (r->err->code)
		plan_node_free(node);
	else
		*ret_node = node;
	return r->err->code;
}

/* Reads a key, which is the present event, and its value. */
static int read_pair(struct reader *r, int depth, struct plan_node **ret_item)
{
	struct plan_node at = place_of(r, &r->event.start_mark);

	if (check_event(r))
		return r->err->code;
	if (r->event.type != YAML_SCALAR_EVENT)
		return fail(r, "a key must be a name, not a list or a map");
	if (strstr((const char *)r->event.data.scalar.value, NO_BREAK_SPACE))
		return fail(r,
			    "found a non-breaking space in a key; replace it with a regular space");
	at.key = mem_strdup((const char *)r->event.data.scalar.value);
	if (next(r) || read_value(r, depth, ret_item)) {
		free(at.key);
		return r->err->code;
	}
	(*ret_item)->key = at.key;
	(*ret_item)->key_line = at.line;
	(*ret_item)->key_col = at.col;
	return 0;
}

/* Reads the items of a list or map up to its end. */
static int read_items(struct reader *r, int depth, struct plan_node *parent)
{
	/* Only cluster.sizes.N.hosts is a list that lies so deep. */
	enum { DEPTH_OF_HOSTS = 5 };
	bool are_hosts = parent->kind == NODE_LIST && depth == DEPTH_OF_HOSTS;
	size_t max_items = are_hosts ? LIMIT_NODES : PLAN_MAX_ITEMS;

	for (;;) {
		struct plan_node *item = NULL;

		if (next(r) || r->event.type == YAML_SEQUENCE_END_EVENT ||
		    r->event.type == YAML_MAPPING_END_EVENT ||
		    (parent->kind == NODE_MAP ? read_pair(r, depth, &item)
					      : read_value(r, depth, &item)))
			return r->err->code;
		vec_push(&parent->items, item);
		if (parent->items.n > max_items)
			return plan_fail_key(parent->items.v[parent->items.n - 1], "", r->err,
					     "too many entries; the limit is %zu", max_items);
	}
}

static int read_document(struct reader *r, struct plan_node **ret_root)
{
	do
		if (next(r))
			return r->err->code;
	while (r->event.type == YAML_STREAM_START_EVENT ||
	       r->event.type == YAML_DOCUMENT_START_EVENT);
	if (r->event.type != YAML_STREAM_END_EVENT) {
		read_value(r, 0, ret_root);
	} else if (r->is_set) { /* it is empty or has only comments */
		*ret_root = new_node(r, NODE_TEXT);
		(*ret_root)->text = mem_strdup("");
		(*ret_root)->plain = true;
	} else if (str_same(str_base_name(r->origin), "elasticsearch.yml") ||
		   str_same(str_base_name(r->origin), "opensearch.yml")) {
		/* As it is shipped, such a file has only comments. */
		fail(r, PLAN_IS_CONFIGURATION);
	} else {
		fail(r, "the plan is empty");
	}
	while (!r->err->code && r->event.type != YAML_STREAM_END_EVENT)
		if (next(r) == 0 && r->event.type == YAML_DOCUMENT_START_EVENT)
			fail(r, "only one YAML document is allowed in a plan");
	return r->err->code;
}

int plan_tree_parse(const char *origin, const char *text, size_t n, bool is_set,
		    struct plan_node **ret_root, struct err *err)
{
	struct reader r = {.origin = origin, .text = text, .n = n, .is_set = is_set, .err = err};
	const char *nul = n ? memchr(text, '\0', n) : NULL;

	*ret_root = NULL;
	if (nul)
		return fail_offset(&r, (size_t)(nul - text),
				   "NUL byte found; a plan must be UTF-8 text");
	if (n >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0) {
		r.text = text += 3; /* skip the byte order mark that some editors write */
		r.n = n -= 3;
	}
	if (!yaml_parser_initialize(&r.yaml))
		return err_set(err, ERR_ENV, "%s: out of memory", origin);
	yaml_parser_set_encoding(&r.yaml, YAML_UTF8_ENCODING);
	yaml_parser_set_input_string(&r.yaml, (const unsigned char *)text, n);
	if (read_document(&r, ret_root)) {
		plan_node_free(*ret_root);
		*ret_root = NULL;
	}
	yaml_event_delete(&r.event);
	yaml_parser_delete(&r.yaml);
	return err->code;
}
