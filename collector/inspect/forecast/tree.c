/* Reads libyaml's events. Its own loader would allow cycles, and nesting without a limit. */
#include "collector/inspect/forecast/tree.h"
#include "lib/keep.h"
#include <string.h>
#include <yaml.h>

enum { MAX_DEPTH = 100, MAX_ANCHORS = 5000, MAX_MERGED_ITEMS = 200000 };

struct reader {
	yaml_parser_t yaml;
	yaml_event_t event;
	const char *origin;
	int first_line;		       /* of the text, in the file */
	bool is_on_one_line;	       /* of the file, as a quoted text with \n is */
	VEC(struct tree_item) anchors; /* only of values that are complete */
	size_t n_merged;
	const char *problem; /* NULL: none */
	int problem_line;
};

/* ---- trees ----------------------------------------------------------------------------------- */

static struct tree *new_tree(enum tree_kind kind, const char *origin, int line)
{
	struct tree *tree = keep_alloc(sizeof *tree);

	*tree = (struct tree){.kind = kind, .origin = origin, .line = line, .text = ""};
	return tree;
}

const struct tree *tree_new_text(const struct tree *near, int line, const char *text)
{
	struct tree *tree = new_tree(TREE_TEXT, near->origin, line);

	tree->text = text;
	return tree;
}

const struct tree *tree_get(const struct tree *map, const char *key)
{
	if (!map)
		return NULL;
	vec_for (item, &map->items)
		if (str_same(item->key, key))
			return item->value;
	return NULL;
}

bool tree_has(const struct tree *map, const char *key, enum tree_kind kind)
{
	const struct tree *value = tree_get(map, key);

	return value && value->kind == kind;
}

const char *tree_text(const struct tree *map, const char *key)
{
	return tree_has(map, key, TREE_TEXT) ? tree_get(map, key)->text : NULL;
}

static int count_line_ends(const char *from, const char *to)
{
	int n = 0;

	for (; from < to; from++)
		n += *from == '\n';
	return n;
}

int tree_line_at(const struct tree *text, const char *at)
{
	return text->is_block ? text->line + 1 + count_line_ends(text->text, at) : text->line;
}

int tree_fail(const struct tree *at, struct err *err, const char *fmt, ...)
{
	mem_auto char *what = NULL;
	va_list args;

	va_start(args, fmt);
	what = mem_vprintf(fmt, args);
	va_end(args);
	if (!at->line)
		return err_set(err, ERR_ENV, "%s: %s", at->origin, what);
	return err_set(err, ERR_ENV, "%s:%d: %s", at->origin, at->line, what);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static const struct tree *convert_json(const char *origin, const json_t *json)
{
	struct tree *tree = new_tree(TREE_TEXT, origin, 0);
	json_t *value;
	const char *key;
	size_t i;

	if (json_is_object(json))
		tree->kind = TREE_MAP;
	else if (json_is_array(json))
		tree->kind = TREE_LIST;
	else if (json_is_string(json))
		tree->text = keep_copy(json_string_value(json));
	else if (!json_is_null(json))
		tree->text = keep(json_dumps(json, JSON_ENCODE_ANY));
	json_object_foreach ((json_t *)json, key, value) {
		struct tree_item item = {keep_copy(key), 0, convert_json(origin, value)};

		keep_push(&tree->items, item);
	}
	json_array_foreach (json, i, value) {
		struct tree_item item = {NULL, 0, convert_json(origin, value)};

		keep_push(&tree->items, item);
	}
	return tree;
}

const struct tree *tree_of_json(const char *origin, const json_t *json)
{
	struct tree *documents = new_tree(TREE_LIST, origin, 0);
	struct tree_item document = {.value = convert_json(origin, json)};

	keep_push(&documents->items, document);
	return documents;
}

/* ---- YAML ------------------------------------------------------------------------------------ */

static int line_of(const struct reader *reader, const yaml_mark_t *mark)
{
	return reader->is_on_one_line ? reader->first_line : reader->first_line + (int)mark->line;
}

/* The first problem wins. */
static void set_problem(struct reader *reader, const yaml_mark_t *mark, const char *problem)
{
	if (reader->problem)
		return;
	reader->problem = problem ? problem : "out of memory";
	reader->problem_line = line_of(reader, mark);
}

static bool read_event(struct reader *reader)
{
	yaml_event_delete(&reader->event);
	if (!reader->problem && !yaml_parser_parse(&reader->yaml, &reader->event))
		set_problem(reader, &reader->yaml.problem_mark, reader->yaml.problem);
	return !reader->problem;
}

static const struct tree *resolve_alias(struct reader *reader)
{
	const char *name = (const char *)reader->event.data.alias.anchor;

	for (size_t i = reader->anchors.n; i > 0; i--)
		if (str_same(reader->anchors.v[i - 1].key, name))
			return reader->anchors.v[i - 1].value;
	set_problem(reader, &reader->event.start_mark,
		    "found an alias that refers to an undefined anchor");
	return NULL;
}

/* Adds what the value of a merge key has and the map lacks. That value is a map or a list of maps.
 */
static void merge_into(struct reader *reader, struct tree *map, const struct tree *from)
{
	vec_for (item, &from->items) {
		reader->n_merged += 1 + map->items.n / 16;
		if (reader->n_merged > MAX_MERGED_ITEMS) {
			set_problem(reader, &reader->event.start_mark, "too many merged keys");
			return;
		}
		if (!item->key && item->value->kind == TREE_MAP)
			merge_into(reader, map, item->value);
		else if (item->key && !tree_get(map, item->key))
			keep_push(&map->items, *item);
	}
}

static const struct tree *read_value(struct reader *reader, int depth);

static void read_list(struct reader *reader, struct tree *list, int depth)
{
	while (read_event(reader) && reader->event.type != YAML_SEQUENCE_END_EVENT) {
		struct tree_item item = {.line = line_of(reader, &reader->event.start_mark)};

		item.value = read_value(reader, depth);
		if (item.value)
			keep_push(&list->items, item);
	}
}

static void read_map(struct reader *reader, struct tree *map, int depth)
{
	vec_auto VEC(const struct tree *) merged = {0};

	while (read_event(reader) && reader->event.type != YAML_MAPPING_END_EVENT) {
		yaml_mark_t mark = reader->event.start_mark;
		const struct tree *key = read_value(reader, depth), *value;

		/* YAML takes {{ x }} for a map whose key is a map. */
		if (key && key->kind != TREE_TEXT)
			set_problem(reader, &mark, "found a key that is a list or a map");
		value = key && read_event(reader) ? read_value(reader, depth) : NULL;
		if (!value)
			return;
		if (str_same(key->text, "<<"))
			vec_push(&merged, value);
		else
			keep_push(&map->items,
				  (struct tree_item){key->text, line_of(reader, &mark), value});
	}
	for (size_t i = 0; i < merged.n; i++)
		merge_into(reader, map, merged.v[i]);
}

/* Reads the value that begins with the present event. Returns NULL after a problem. */
static const struct tree *read_value(struct reader *reader, int depth)
{
	const yaml_event_t *event = &reader->event;
	struct tree *tree;
	const char *anchor;

	if (event->type == YAML_ALIAS_EVENT)
		return resolve_alias(reader);
	/* The events of lists and maps have their anchor in the same place. */
	anchor = keep_copy((const char *)event->data.scalar.anchor);
	tree = new_tree(TREE_TEXT, reader->origin, line_of(reader, &event->start_mark));
	if (depth > MAX_DEPTH) {
		set_problem(reader, &event->start_mark,
			    textf("nested too deeply; the limit is %d levels", MAX_DEPTH));
	} else if (event->type == YAML_SCALAR_EVENT) {
		tree->text = keep_copy((const char *)event->data.scalar.value);
		tree->is_block = event->data.scalar.style == YAML_LITERAL_SCALAR_STYLE &&
				 !reader->is_on_one_line;
	} else if (event->type == YAML_SEQUENCE_START_EVENT) {
		tree->kind = TREE_LIST;
		read_list(reader, tree, depth + 1);
	} else {
		tree->kind = TREE_MAP;
		read_map(reader, tree, depth + 1);
	}
	if (anchor && reader->anchors.n == MAX_ANCHORS)
		set_problem(reader, &event->start_mark, "too many anchors");
	else if (anchor)
		keep_push(&reader->anchors, (struct tree_item){.key = anchor, .value = tree});
	return reader->problem ? NULL : tree;
}

/* Returns NULL after a problem. */
static const struct tree *read_documents(struct reader *reader, const char *text, size_t n)
{
	struct tree *documents = new_tree(TREE_LIST, reader->origin, 0);

	if (!yaml_parser_initialize(&reader->yaml)) {
		reader->problem = "out of memory";
		return NULL;
	}
	yaml_parser_set_input_string(&reader->yaml, (const unsigned char *)text, n);
	while (read_event(reader) && reader->event.type != YAML_STREAM_END_EVENT) {
		struct tree_item document = {0};

		if (reader->event.type == YAML_DOCUMENT_START_EVENT && read_event(reader))
			document.value = read_value(reader, 0);
		if (document.value)
			keep_push(&documents->items, document);
	}
	/* libyaml checks the encoding before it counts lines. */
	if (reader->yaml.error == YAML_READER_ERROR && reader->yaml.problem_offset <= n)
		reader->problem_line = reader->first_line +
				       count_line_ends(text, text + reader->yaml.problem_offset);
	yaml_event_delete(&reader->event);
	yaml_parser_delete(&reader->yaml);
	return reader->problem ? NULL : documents;
}

const struct tree *tree_read_inside(const struct tree *text)
{
	struct reader reader = {.origin = text->origin,
				.first_line = tree_line_at(text, text->text),
				.is_on_one_line = !text->is_block};
	const struct tree *documents = read_documents(&reader, text->text, strlen(text->text));

	if (!documents || !documents->items.n || documents->items.v[0].value->kind != TREE_MAP)
		return NULL;
	return documents->items.v[0].value;
}

/* ---- a whole file ---------------------------------------------------------------------------- */

/* Returns where the JSON begins below a request or the head of a response; else the text. */
static const char *skip_request(const char *text, size_t n)
{
	const char *answer = memmem(text, n, "\n{", 2);
	const char *after;

	if (!answer || *text == '{')
		return text;
	after = answer + 2;
	while (after < text + n && strchr(" \t\r\n", *after))
		after++;
	/* Above a document of its own, or a template's {{, stands more than a request. */
	if (after == text + n || *after != '"' || memmem(text, (size_t)(answer - text), "---", 3))
		return text;
	return answer + 1;
}

/* Returns the line of the first mark of a template that is no comment and not in quotes; 0 if there
 * is none up to last_line. */
static int find_template_line(const char *text, size_t n, int last_line)
{
	bool is_shielded = false;
	int line = 1;

	for (size_t i = 0; i + 1 < n && line <= last_line; i++) {
		if (text[i] == '\n') {
			line++;
			is_shielded = false;
		} else if (text[i] == '#' || text[i] == '"' || text[i] == '\'') {
			is_shielded = true;
		} else if (!is_shielded &&
			   (!memcmp(text + i, "{{", 2) || !memcmp(text + i, "{%", 2) ||
			    !memcmp(text + i, "{#", 2) || !memcmp(text + i, "<%", 2) ||
			    !memcmp(text + i, "%{", 2))) {
			return line;
		}
	}
	return 0;
}

/* Returns a cause in this line or the one before that an editor hides, or that copying left behind;
 * NULL if there is none. */
static const char *find_hidden_cause(const char *text, size_t n, int problem_line)
{
	bool indents = true;
	int line = 1;

	for (size_t i = 0; i + 2 < n && line <= problem_line; i++) {
		if (line == problem_line && indents && text[i] == '\t')
			return "found a tab; YAML must be indented with spaces";
		if (line == problem_line && indents && !memcmp(text + i, "```", 3))
			return "found ```; remove the Markdown code fence around the text";
		if (line >= problem_line - 1 && !memcmp(text + i, "\xc2\xa0", 2))
			return "found a non-breaking space on this line or the one above; replace "
			       "it with a regular space";
		indents = text[i] == '\n' || (indents && text[i] == ' ');
		line += text[i] == '\n';
	}
	return NULL;
}

const struct tree *tree_read(const char *origin, const char *text, size_t n, struct err *err)
{
	const char *body = skip_request(text, n);
	size_t n_body = n - (size_t)(body - text);
	struct reader reader = {.origin = origin, .first_line = 1 + count_line_ends(text, body)};
	const struct tree *documents = read_documents(&reader, body, n_body);
	struct tree at = {.origin = origin};
	json_auto_t *json = NULL;
	const char *cause = NULL;

	if (documents)
		return documents;
	/* libyaml refuses some escapes of JSON. */
	json = json_loadb(body, n_body, 0, NULL);
	if (json)
		return tree_of_json(origin, json);
	if (!memchr(text, '\0', n)) {
		at.line = find_template_line(text, n, reader.problem_line);
		cause = find_hidden_cause(text, n, reader.problem_line);
	}
	if (at.line) {
		tree_fail(&at, err, TREE_IS_TEMPLATE);
		return NULL;
	}
	at.line = reader.problem_line;
	tree_fail(&at, err, "not valid YAML or JSON: %s", cause ? cause : reader.problem);
	return NULL;
}
