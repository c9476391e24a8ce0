/* tree: any YAML or JSON text as maps, lists and texts that know their line. Aliases and merge keys
 * are resolved, so a part may be reached on many ways, but never from itself. All memory is kept
 * (lib/keep.h). */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_TREE_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_TREE_H

#include "lib/err.h"
#include "lib/vec.h"
#include <jansson.h>

struct tree_item {
	const char *key; /* NULL in a list */
	int line;
	const struct tree *value;
};

struct tree {
	enum tree_kind { TREE_TEXT, TREE_LIST, TREE_MAP } kind;
	const char *origin; /* the file's name */
	int line;	    /* 0: not known */
	const char *text;   /* "" for a list, a map or null */
	bool is_block;	    /* each line of the text is a line of the file, after `line` */
	VEC(struct tree_item) items;
};

/* Returns the list of the text's documents. What a console or curl shows above an answer is
 * skipped. NULL and ERR_ENV if it is a template, or neither YAML nor JSON. */
const struct tree *tree_read(const char *origin, const char *text, size_t n, struct err *err);
/* Returns the map that a text holds, such as a file in a ConfigMap; NULL if it holds none. */
const struct tree *tree_read_inside(const struct tree *text);
/* Returns a list with this one document. */
const struct tree *tree_of_json(const char *origin, const json_t *json);
/* Returns a text that stands at this line of the same file as `near`. */
const struct tree *tree_new_text(const struct tree *near, int line, const char *text);

/* Return NULL if the map is NULL or lacks the key; tree_text also if the value is not text. */
const struct tree *tree_get(const struct tree *map, const char *key);
const char *tree_text(const struct tree *map, const char *key);
bool tree_has(const struct tree *map, const char *key, enum tree_kind kind);

/* Returns the line of the file in which this byte of a text stands. */
int tree_line_at(const struct tree *text, const char *at);

/* Sets ERR_ENV, with file and line in front. */
int tree_fail(const struct tree *at, struct err *err, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

#define TREE_IS_TEMPLATE                                                                           \
	"this is a template; pass the rendered file, such as the output of 'helm template'"

#endif
