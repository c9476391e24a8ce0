#include "collector/inspect/forecast/scope.h"
#include "lib/keep.h"
#include <string.h>

#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
/* Variables may refer to each other, also in a circle. */
enum { MAX_VARIABLES = 100, MAX_VALUE_BYTES = 1 << 16 };

bool scope_is_unit(const struct scope *scope)
{
	return scope->kind >= SCOPE_WORKLOAD;
}

/* ---- facts ----------------------------------------------------------------------------------- */

/* Returns the i-th of the scopes whose facts hold for this one, the nearest first; NULL after the
 * last. */
static const struct scope *source_of(const struct scope *scope, size_t i)
{
	const struct scope *outer = scope;

	for (; i > 0 && outer->parent; i--)
		outer = outer->parent;
	if (i == 0)
		return outer;
	return i <= scope->attached.n ? scope->attached.v[i - 1] : NULL;
}

facts scope_facts(const struct scope *scope)
{
	const struct scope *source;
	facts all = {0};

	for (size_t i = 0; (source = source_of(scope, i)); i++)
		vec_for (fact, &source->facts)
			keep_push(&all, fact);
	return all;
}

/* What a running cluster was told beats every file, and its defaults yield to all. Between them,
 * the nearer scope wins. */
static bool overrides(const struct fact *outer, const struct fact *inner, bool is_as_near)
{
	if (outer->level <= inner->level)
		return false;
	return is_as_near || outer->level >= LEVEL_PERSISTENT || inner->level == LEVEL_DEFAULTS;
}

const struct fact *scope_decisive_fact(const struct scope *scope, const facts *candidates,
				       const struct setting *setting, const struct fact **ret_rival)
{
	const struct fact *best = NULL;

	*ret_rival = NULL;
	for (size_t i = 0; i < candidates->n; i++) {
		const struct fact *fact = candidates->v[i];

		if (fact->setting != setting)
			continue;
		if (!best || overrides(fact, best, fact->scope == best->scope)) {
			best = fact;
			*ret_rival = NULL;
		} else if (!*ret_rival && fact->scope == best->scope &&
			   fact->level == best->level &&
			   !str_same(scope_resolve(scope, fact->value).text,
				     scope_resolve(scope, best->value).text)) {
			*ret_rival = fact;
		}
	}
	return best;
}

/* ---- variables ------------------------------------------------------------------------------- */

struct resolver {
	const struct scope *scope;
	struct str text;
	struct resolved result;
	int n_variables;
};

/* The use of a variable in a text. */
struct reference {
	size_t n_bytes; /* 0: there is none */
	const char *name;
	const char *otherwise; /* its default; NULL: none */
};

static const char *copy_of(const char *from, const char *to)
{
	return keep(mem_strndup(from, (size_t)(to - from)));
}

/* Returns the brace that closes the one before text, or the text's end. */
static const char *closing_brace(const char *text)
{
	for (int depth = 1; *text; text++) {
		depth += (*text == '{') - (*text == '}');
		if (!depth)
			break;
	}
	return text;
}

static struct reference read_reference(const char *text)
{
	const char *name = text + 2, *end;
	struct reference reference = {.name = ""};

	if (str_starts(text, "${")) {
		const char *after = name + strspn(name, NAME_CHARS ".");

		end = closing_brace(name);
		reference.name = copy_of(name, after);
		if (str_starts(after, ":-"))
			reference.otherwise = copy_of(after + 2, end);
		else if ((*after == ':' && after[1] != '?') || *after == '-')
			reference.otherwise = copy_of(after + 1, end);
		end += *end != '\0';
	} else if (str_starts(text, "$(")) {
		end = name + strcspn(name, ")");
		reference.name = copy_of(name, end);
		end += *end != '\0';
	} else if (*text == '$' && strspn(text + 1, NAME_CHARS)) {
		end = text + 1 + strspn(text + 1, NAME_CHARS);
		reference.name = copy_of(text + 1, end);
	} else if (str_starts(text, "{{")) {
		const char *after;

		name += strspn(name, " ");
		after = name + strspn(name, NAME_CHARS);
		end = strstr(name, "}}");
		/* Anything but a bare name is an expression that only its engine can work out. */
		if (after + strspn(after, " ") == end)
			reference.name = copy_of(name, after);
		end = end ? end + 2 : name + strlen(name);
	} else if (str_starts(text, "<%") || str_starts(text, "{%")) {
		end = text + strlen(text);
	} else {
		return reference;
	}
	reference.n_bytes = (size_t)(end - text);
	return reference;
}

/* An environment often passes a variable on under its own name, which says nothing. */
static const struct tree *find_variable(const struct scope *scope, const char *name,
					const struct tree *user)
{
	const struct scope *source;

	for (size_t i = 0; (source = source_of(scope, i)); i++)
		vec_for (variable, &source->variables)
			if (str_same(variable->key, name) && variable->value != user)
				return variable->value;
	return NULL;
}

static void add_resolved(struct resolver *resolver, const char *text, const struct tree *user)
{
	while (*text && !resolver->result.missing && resolver->text.n < MAX_VALUE_BYTES) {
		struct reference reference = read_reference(text);
		const struct tree *value;

		if (!reference.n_bytes) {
			/* Compose writes $$ for a $ that is left to the server. */
			if (!str_starts(text, "$$"))
				str_add_n(&resolver->text, text, 1);
			text++;
			continue;
		}
		value = find_variable(resolver->scope, reference.name, user);
		if (++resolver->n_variables > MAX_VARIABLES || (!value && !reference.otherwise)) {
			resolver->result.missing = copy_of(text, text + reference.n_bytes);
		} else if (value) {
			add_resolved(resolver, value->text, value);
		} else {
			resolver->result.defaulted = reference.name;
			add_resolved(resolver, reference.otherwise, user);
		}
		text += reference.n_bytes;
	}
}

struct resolved scope_resolve(const struct scope *scope, const struct tree *value)
{
	struct resolver resolver = {.scope = scope};

	str_add(&resolver.text, "");
	add_resolved(&resolver, value->text, value);
	vec_for (item, &value->items) {
		if (item > value->items.v)
			str_add(&resolver.text, ",");
		add_resolved(&resolver, item->value->text, item->value);
	}
	if (resolver.result.missing)
		str_add(&resolver.text, resolver.result.missing);
	resolver.result.text = keep_str(&resolver.text);
	return resolver.result;
}

texts scope_split_list(const char *text)
{
	static const char *const between = ", \t\n[]\"'";
	texts items = {0};

	for (text += strspn(text, between); *text; text += strspn(text, between)) {
		/* The brackets of [::1]:9300 do not end an item. */
		const char *end = text + strcspn(text, ", \t\n\"'");
		const char *last = end[-1] == ']' ? end - 1 : end;

		keep_push(&items, copy_of(text, last));
		text = end;
	}
	return items;
}
