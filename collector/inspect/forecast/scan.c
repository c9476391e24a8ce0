#include "collector/inspect/forecast/scan.h"
#include "collector/inspect/forecast/manifest.h"
#include "lib/keep.h"
#include <ctype.h>
#include <string.h>

/* With aliases, a small file can have more ways through it than anybody could walk. */
enum { MAX_STEPS = 1000000, BYTES_PER_STEP = 16, MAX_DEPTH = 200, MAX_SCOPES = 20000 };
enum { MAX_FACTS = 500 }; /* in a scope */

#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"

struct scan {
	scopes *scopes;
	struct str path; /* the keys that lead here, each with a dot after it */
	size_t n_steps;
	struct err *err;
};

/* What holds for a value because of where it stands. */
struct context {
	struct position position;
	size_t scope_at; /* where in the path the scope begins */
	size_t file_at;	 /* where the innermost file begins, or the level of an answer */
	enum level level;
	enum form form;	  /* of a key here */
	bool is_answer;	  /* All keys here are a server's own settings. */
	bool only_kernel; /* This runs before or beside the server. */
	int depth;
};

static void visit_value(struct scan *scan, struct context context, const struct tree *value);

/* Returns false if the walk must end. */
static bool take_step(struct scan *scan, const struct context *context, const struct tree *at)
{
	const struct scope *scope = context->position.scope;

	scan->n_steps +=
		1 + at->items.n / 4 + (strlen(at->text) + scan->path.n) / BYTES_PER_STEP / 4;
	if (scan->n_steps > MAX_STEPS || context->depth > MAX_DEPTH ||
	    scan->scopes->n > MAX_SCOPES || (scope && scope->facts.n > MAX_FACTS))
		tree_fail(at, scan->err,
			  "the file is too complex to search; pass only the part that describes "
			  "the Elasticsearch or OpenSearch nodes");
	return !scan->err->code;
}

/* ---- settings -------------------------------------------------------------------------------- */

/* n_name is how many bytes at the end of the path are the fact's own name. */
static void add_fact(const struct scan *scan, const struct context *context, struct fact fact,
		     size_t n_name)
{
	if (context->only_kernel && fact.setting->kind != SETTING_KERNEL)
		return;
	fact.level = context->level;
	fact.scope = context->position.scope;
	fact.keys = keep(mem_strndup(scan->path.s, scan->path.n - n_name));
	keep_push(&context->position.scope->facts, fact);
}

/* Images have their own variables for roles, such as ELASTICSEARCH_NODE_TYPE and ES_MASTER. */
static const struct setting *setting_of_role_variable(const char *key, const char *value)
{
	int64_t is_on;

	if (!str_starts(key, "ES_") && !strstr(key, "_ES_") && !name_product(key))
		return NULL;
	if (str_ends(key, "_MASTER") && setting_parse_switch(value, &is_on))
		return setting_at_end_of("node.master");
	if (str_ends(key, "_NODE_TYPE") && name_role(value) != ROLE_NONE)
		return setting_at_end_of("node.roles");
	return NULL;
}

/* Returns the setting that a variable's name suggests, or NULL. */
static const struct setting *setting_of_variable(const char *key, const struct tree *value,
						 enum product product)
{
	const struct setting *setting = strchr(key, '.') ? NULL : setting_respelled_as(key);

	if (!setting)
		return setting_of_role_variable(key, value->text);
	if (value->kind == TREE_TEXT && !*value->text)
		return NULL;
	/* Many images take roles and seeds from variables of their own. For a timeout, only
	 * Elastic's way is known to work, and only in Elastic's image. */
	if (!setting_is_modeled(setting) || !isupper((unsigned char)*key))
		return setting;
	return str_starts(key, "ES_SETTING_") && product != PRODUCT_OPENSEARCH ? setting : NULL;
}

/* The path ends with the item's key. Returns true if that is a setting. */
static bool find_setting(const struct scan *scan, const struct context *context,
			 const struct tree_item *item)
{
	struct fact fact = {.value = item->value, .line = item->line, .form = context->form};
	size_t n_name = strlen(item->key);

	if (item->value->kind == TREE_MAP)
		return false;
	fact.setting = setting_at_end_of(scan->path.s);
	if (fact.setting) {
		fact.is_at_top = str_same(scan->path.s + context->file_at, fact.setting->name);
		n_name = strlen(fact.setting->name);
	} else if (!context->is_answer) {
		fact.setting = setting_of_variable(item->key, item->value,
						   context->position.scope->product);
		fact.variable = str_starts(item->key, "ES_SETTING_") ? NULL : item->key;
	}
	if (fact.setting)
		add_fact(scan, context, fact, n_name);
	return fact.setting != NULL;
}

/* ---- settings in commands -------------------------------------------------------------------- */

static const char *begin_of_line(const char *text, const char *at)
{
	while (at > text && at[-1] != '\n')
		at--;
	return at;
}

/* Returns the value that follows a name, as in NAME=VALUE or NAME: VALUE; NULL if none does. */
static const char *value_after(const char *at)
{
	size_t n;

	at += strspn(at, " ");
	if (*at != '=' && *at != ':')
		return NULL;
	at += 1 + strspn(at + 1, " \"'");
	if (*at == '[')
		n = strcspn(at, "]\n");
	else if (str_starts(at, "{{"))
		n = strcspn(at, "\"'\n");
	else
		n = strcspn(at, " \t\r\n\"';&|\\");
	return n ? keep(mem_strndup(at, n)) : NULL;
}

/* Returns the number of "echo 5 > /proc/sys/...", or NULL. file points to /proc. */
static const char *value_echoed_to(const char *text, const char *file)
{
	const char *end = file, *begin;

	while (end > text && strchr(" >\"'", end[-1]))
		end--;
	for (begin = end; begin > text && isdigit((unsigned char)begin[-1]);)
		begin--;
	if (begin == end || !memchr(end, '>', (size_t)(file - end)))
		return NULL;
	return keep(mem_strndup(begin, (size_t)(end - begin)));
}

static bool is_option_for(const char *name, const struct setting *setting)
{
	/* Only versions before 5 take settings from the JVM, so these have no effect on times. */
	if (str_starts(name, "-Des."))
		return !setting_is_modeled(setting);
	return str_same(name, setting->name);
}

/* Reads the word of n bytes at `word`. Returns a fact without a value if it sets nothing. */
static struct fact read_assignment(const struct tree *text, const char *word, size_t n)
{
	mem_auto char *copy = mem_strndup(word, n);
	char *name = str_starts(copy, "-E") ? copy + 2 : copy;
	const char *value = NULL, *line;
	struct fact fact = {.form = FORM_COMMAND};

	for (char *slash = strchr(name, '/'); slash; slash = strchr(slash, '/'))
		*slash = '.';
	fact.setting = setting_at_end_of(name);
	if (!fact.setting)
		return fact;
	if (str_starts(word, "/proc/sys/"))
		value = value_echoed_to(text->text, word);
	else if (is_option_for(name, fact.setting))
		value = value_after(word + n);
	line = begin_of_line(text->text, word);
	if (!value || line[strspn(line, " \t")] == '#')
		return fact;
	fact.line = tree_line_at(text, word);
	fact.value = tree_new_text(text, fact.line, value);
	return fact;
}

static const char *find_condition(const char *text)
{
	static const char *const marks[] = {"{%", "{{- if", "{{ if", "{{- range", "{{ range", NULL};

	for (const char *const *mark = marks; *mark; mark++)
		if (strstr(text, *mark))
			return strstr(text, *mark);
	return NULL;
}

/* Finds "-Ename=value", "sysctl -w name=value" and "echo 'name: value' >> file". */
static void search_command(struct scan *scan, const struct context *context,
			   const struct tree *text)
{
	const char *condition = find_condition(text->text);

	for (const char *at = text->text; *at && !scan->err->code;) {
		size_t n = strspn(at, NAME_CHARS "/");
		struct fact fact = {0};

		if (n > strlen("node.name") && n < 100)
			fact = read_assignment(text, at, n);
		at += n ? n : 1;
		if (fact.setting && !take_step(scan, context, text))
			return;
		if (!fact.setting || !fact.value)
			continue;
		if (condition && setting_proves_server(fact.setting))
			tree_fail(tree_new_text(text, tree_line_at(text, condition), ""), scan->err,
				  TREE_IS_TEMPLATE);
		add_fact(scan, context, fact, 0);
	}
}

/* ---- the walk -------------------------------------------------------------------------------- */

static bool is_configuration_file(const char *key)
{
	return str_ends(key, ".yml") || str_ends(key, ".yaml");
}

static void visit_text(struct scan *scan, struct context context, const struct tree *text)
{
	const char *key = context.position.key;
	struct scope *scope = context.position.scope;
	const struct tree *inside = NULL;

	if (!scope || context.is_answer)
		return;
	if (strchr(text->text, '\n') || is_configuration_file(key))
		inside = tree_read_inside(text);
	/* A script with a colon may pass for a map, but its keys have blanks. */
	if (!inside || !inside->items.n || strchr(inside->items.v[0].key, ' ')) {
		search_command(scan, &context, text);
		return;
	}
	if (is_configuration_file(key) && !scope->product)
		scope->product = name_product(key);
	context.level = LEVEL_FILE;
	context.form = FORM_KEY_IN_TEXT;
	context.file_at = scan->path.n;
	visit_value(scan, context, inside);
}

/* The keys at the top of a server's answer are no part of the settings' names. */
static void enter_level(const struct scan *scan, struct context *context, const char *key)
{
	static const char *const keys[] = {
		[LEVEL_DEFAULTS] = "defaults",	 [LEVEL_FILE] = "",
		[LEVEL_PLAIN] = "settings",	 [LEVEL_PERSISTENT] = "persistent",
		[LEVEL_TRANSIENT] = "transient", NULL};
	const struct scope *scope = context->position.scope;
	int level = *key ? str_find(keys, key) : -1;

	if (level < 0 || context->position.outer != scope->map)
		return;
	if (scope->kind != SCOPE_MEMBER && (scope->parent || level == LEVEL_PLAIN))
		return;
	context->level = (enum level)level;
	context->file_at = scan->path.n;
	context->is_answer = true;
	context->form = FORM_ANSWER;
}

static void visit_pair(struct scan *scan, struct context context, const struct tree_item *item)
{
	struct scope *scope = context.position.scope;
	size_t n_before = scan->path.n;

	if (!scope || !take_step(scan, &context, item->value))
		return;
	if (manifest_is_aside(item->key, item->value))
		return;
	if (item->value->kind == TREE_TEXT && !context.is_answer && !context.only_kernel)
		keep_push(&scope->variables, *item);
	str_add(&scan->path, item->key);
	if (!find_setting(scan, &context, item)) {
		str_add(&scan->path, ".");
		context.position.outer_key = context.position.key;
		context.position.key = item->key;
		context.position.line = item->line;
		context.only_kernel |= manifest_runs_before(item->key);
		if (item->value->kind == TREE_MAP)
			enter_level(scan, &context, item->key);
		visit_value(scan, context, item->value);
	}
	scan->path.n = n_before;
	scan->path.s[n_before] = '\0';
}

/* Returns true if the value is a key with its value, as the items of an environment are. */
static bool read_pair(const struct tree *value, struct tree_item *ret_pair)
{
	const char *name = tree_text(value, "name");
	const struct tree *source = tree_get(tree_get(value, "valueFrom"), "configMapKeyRef");
	size_t n = strspn(value->text, NAME_CHARS);

	*ret_pair = (struct tree_item){name, value->line, tree_get(value, "value")};
	if (n && value->text[n] == '=' && *value->text != '-') {
		ret_pair->key = keep(mem_strndup(value->text, n));
		ret_pair->value = tree_new_text(value, value->line, value->text + n + 1);
	} else if (name && tree_get(value, "valueFrom")) {
		/* It is as good as a variable, which a ConfigMap of this file may have. */
		const char *key = tree_text(source, "key");

		ret_pair->value =
			tree_new_text(value, value->line, textf("$(%s)", key ? key : name));
	}
	return ret_pair->key && ret_pair->value;
}

static void visit_items(struct scan *scan, struct context context, const struct tree *map)
{
	if (!context.only_kernel && !context.is_answer)
		manifest_record(context.position.scope, scan->path.s + context.scope_at, map);
	context.position.outer = map;
	vec_for (item, &map->items)
		visit_pair(scan, context, item);
}

static void visit_map(struct scan *scan, struct context context, const struct tree *map)
{
	const struct tree *services = context.position.outer, *base;
	struct scope *scope = NULL;

	context.only_kernel |= manifest_is_sidecar(map, &context.position);
	if (!context.is_answer && !context.only_kernel)
		scope = manifest_new_scope(map, &context.position);
	if (scope) {
		keep_push(scan->scopes, scope);
		context.position.scope = scope;
		context.scope_at = scan->path.n;
	}
	visit_items(scan, context, map);
	if (!scope || scope->kind != SCOPE_SERVICE)
		return;
	context.level = LEVEL_FILE;
	for (base = manifest_extended_service(map, services);
	     base && take_step(scan, &context, base);
	     base = manifest_extended_service(base, services)) {
		context.depth++;
		visit_items(scan, context, base);
	}
}

static void visit_list(struct scan *scan, struct context context, const struct tree *list)
{
	context.position.outer = list;
	vec_for (item, &list->items) {
		context.position.line = item->value->line;
		if (!manifest_is_aside("-", item->value))
			visit_value(scan, context, item->value);
	}
}

static void visit_value(struct scan *scan, struct context context, const struct tree *value)
{
	bool is_item = context.position.outer && context.position.outer->kind == TREE_LIST;
	struct tree_item pair;

	context.depth++;
	if (!take_step(scan, &context, value))
		return;
	if (context.position.scope && (is_item || value->kind == TREE_MAP) &&
	    read_pair(value, &pair)) {
		struct context inner = context;

		inner.position.outer = value;
		if (!context.is_answer)
			inner.form =
				value->kind == TREE_MAP ? FORM_NAME_AND_VALUE : FORM_ASSIGNMENT;
		visit_pair(scan, inner, &pair);
		if (!tree_get(value, "valueFrom"))
			return;
	}
	if (value->kind == TREE_TEXT)
		visit_text(scan, context, value);
	else if (value->kind == TREE_LIST)
		visit_list(scan, context, value);
	else
		visit_map(scan, context, value);
}

int scan_documents(const struct tree *documents, scopes *ret_scopes, struct err *err)
{
	struct scan scan = {.scopes = ret_scopes, .err = err};

	str_add(&scan.path, "");
	vec_for (document, &documents->items) {
		struct context context = {
			.position = {.key = "", .outer_key = "", .line = document->value->line},
			.level = LEVEL_PLAIN,
			.form = FORM_KEY};

		if (!manifest_is_aside("", document->value))
			visit_value(&scan, context, document->value);
	}
	str_done(&scan.path);
	return err->code;
}
