#include "collector/plan/probes/alert_match.h"
#include "lib/str.h"
#include "lib/vec.h"
#include <ctype.h>
#include <regex.h>
#include <string.h>

#define SPACE " \t\r\n"

/* regcomp makes a copy of an expression for each repetition, so a{999}{999} would fill the memory.
 */
enum { MAX_REPETITIONS = 1000 };

struct matcher {
	char *label, *value;
	bool is_negated;
	regex_t *regex; /* NULL: the value must be equal */
};

struct alert_match {
	VEC(char *) names;
	VEC(struct matcher) matchers;
};

/* ---- regular expressions ---- */

/* Returns what a class such as \d holds, as it is written between brackets, or NULL. */
static const char *class_members(char letter)
{
	switch (tolower((unsigned char)letter)) {
	case 'd':
		return "0-9";
	case 's':
		return "[:space:]";
	case 'w':
		return "[:alnum:]_";
	default:
		return NULL;
	}
}

/* POSIX knows no escapes between brackets. It has collating symbols instead: [.-.] */
static int translate_escape(char c, bool is_in_brackets, struct str *posix, struct err *err)
{
	const char *members = class_members(c);
	bool is_negated = isupper((unsigned char)c);

	if (!c)
		return err_set(err, ERR_USAGE, "the regular expression ends with a backslash");
	if (members && !is_in_brackets)
		str_addf(posix, "[%s%s]", is_negated ? "^" : "", members);
	else if (members && !is_negated)
		str_add(posix, members);
	else if (isalnum((unsigned char)c))
		return err_set(err, ERR_USAGE, "\\%c is not supported here", c);
	else if (c == '^' && !is_in_brackets)
		str_add(posix, "\\^");
	else if (is_in_brackets)
		str_addf(posix, "[.%c.]", c);
	else
		str_addf(posix, "[%c]", c);
	return 0;
}

/* Translates from an opening bracket to its closing one, and returns the rest. */
static const char *translate_brackets(const char *at, struct str *posix, struct err *err)
{
	size_t n_opening = at[1] == '^' ? 2 : 1;

	/* A closing bracket that comes first is a member. */
	if (at[n_opening] == ']')
		n_opening++;
	str_add_n(posix, at, n_opening);
	for (at += n_opening; *at && *at != ']' && !err->code;) {
		const char *class_end = str_starts(at, "[:") ? strstr(at, ":]") : NULL;
		size_t n = class_end ? (size_t)(class_end - at) + 2 : 1;

		if (*at != '\\')
			str_add_n(posix, at, n);
		else if (translate_escape(at[1], true, posix, err) == 0)
			n = 2;
		at += n;
	}
	return at;
}

/* at is the brace of {3} or {1,3}. Returns the larger number, at least 1. */
static double count_repetitions(const char *at)
{
	char *end;
	double n = (double)strtoul(at + 1, &end, 10);

	if (*end == ',' && isdigit((unsigned char)end[1]))
		n = (double)strtoul(end + 1, NULL, 10);
	return n > 1 ? n : 1;
}

/* Rewrites an expression of Prometheus (RE2) as one of POSIX. */
static int translate_regex(const char *at, struct str *posix, struct err *err)
{
	double n_repetitions = 1;
	int depth = 0;

	while (*at && depth >= 0 && !err->code) {
		size_t n = 1;

		if (*at == '[') {
			at = translate_brackets(at, posix, err);
			continue;
		}
		depth += (*at == '(') - (*at == ')');
		if (*at == '{')
			n_repetitions *= count_repetitions(at);
		if (*at == '\\') {
			n = translate_escape(at[1], false, posix, err) ? 1 : 2;
		} else if (str_starts(at, "(?:")) {
			str_add(posix, "(");
			n = strlen("(?:");
		} else if (str_starts(at, "(?")) {
			err_set(err, ERR_USAGE, "only (?:...) and a leading (?i) are supported");
		} else {
			str_add_n(posix, at, 1);
			/* Whether a repetition is lazy does not change what matches as a whole. */
			if (strchr("*+?}", *at) && at[1] == '?')
				n = 2;
		}
		at += n;
	}
	if (depth < 0)
		err_set(err, ERR_USAGE, "the regular expression has an unmatched )");
	if (n_repetitions > MAX_REPETITIONS)
		err_set(err, ERR_USAGE, "the regular expression has too many repetitions");
	return err->code;
}

static int compile_regex(struct matcher *matcher, struct err *err)
{
	bool ignores_case = str_starts(matcher->value, "(?i)");
	int flags = REG_EXTENDED | REG_NOSUB | (ignores_case ? REG_ICASE : 0), code;
	str_auto struct str posix = STR_INIT;
	char why[100];

	str_add(&posix, "^(");
	if (translate_regex(matcher->value + (ignores_case ? strlen("(?i)") : 0), &posix, err))
		return err->code;
	str_add(&posix, ")$");
	matcher->regex = mem_alloc(sizeof *matcher->regex);
	code = regcomp(matcher->regex, posix.s, flags);
	if (code == 0)
		return 0;
	regerror(code, matcher->regex, why, sizeof why);
	free(matcher->regex);
	matcher->regex = NULL;
	return err_set(err, ERR_USAGE, "not a valid regular expression (%s)", why);
}

/* ---- reading items ---- */

static char *copy_trimmed(const char *text, size_t n)
{
	while (n && strchr(SPACE, text[n - 1]))
		n--;
	return mem_strndup(text, n);
}

/* Takes a text in quotes. As in amtool, a backslash that escapes nothing stays: "\d+". */
static char *take_quoted(const char **rest, struct err *err)
{
	const char *at = *rest, quote = *at;
	struct str text = STR_INIT;

	str_add(&text, "");
	for (at++; *at && *at != quote; at++) {
		if (*at == '\\' && (at[1] == quote || at[1] == '\\'))
			at++;
		str_add_n(&text, at, 1);
	}
	if (*at)
		at++;
	else
		err_set(err, ERR_USAGE, "a closing quote is missing");
	*rest = at + strspn(at, SPACE);
	return str_take(&text);
}

/* Takes a text in quotes, or what stands before the first of the delimiters. */
static char *take_text(const char **rest, const char *delimiters, struct err *err)
{
	const char *at = *rest + strspn(*rest, SPACE);
	size_t n = strcspn(at, delimiters);

	if (*at == '"' || *at == '\'') {
		*rest = at;
		return take_quoted(rest, err);
	}
	*rest = at + n;
	return copy_trimmed(at, n);
}

static int take_matcher(const char **rest, struct alert_match *match, struct err *err)
{
	struct matcher *matcher;
	const char *sign;
	bool is_regex;

	vec_push(&match->matchers, (struct matcher){.label = take_text(rest, "=!~,{}" SPACE, err)});
	matcher = &match->matchers.v[match->matchers.n - 1];
	sign = *rest + strspn(*rest, SPACE);
	if (*sign == '{')
		return err_set(err, ERR_USAGE, "give the name and the matchers as separate items");
	is_regex = str_starts(sign, "=~") || str_starts(sign, "!~");
	matcher->is_negated = str_starts(sign, "!=") || str_starts(sign, "!~");
	if (!*matcher->label || str_starts(sign, "==") || (*sign != '=' && !matcher->is_negated))
		return err_set(err, ERR_USAGE,
			       "expected a label, an operator (=, !=, =~ or !~) and a value");
	*rest = sign + (is_regex || matcher->is_negated ? 2 : 1);
	matcher->value = take_text(rest, ",", err);
	if (**rest == ',')
		*rest += 1 + strspn(*rest + 1, SPACE);
	else if (**rest)
		err_set(err, ERR_USAGE, "expected a comma after the closing quote");
	if (is_regex && !err->code)
		compile_regex(matcher, err);
	return err->code;
}

static int add_name(struct alert_match *match, const char *name, struct err *err)
{
	if (!*name)
		return err_set(err, ERR_USAGE, "expected the name of an alert, or a label matcher");
	/* Taken as a name, a pattern or a list would match nothing, and no alert would be seen. */
	if (strpbrk(name, "*|,"))
		return err_set(err, ERR_USAGE,
			       "list each name as a separate item, or use a pattern such as "
			       "alertname=~\"Elastic.*\"");
	vec_push(&match->names, mem_strdup(name));
	return 0;
}

static int add_item(struct alert_match *match, const char *item, struct err *err)
{
	const char *begin = item + strspn(item, SPACE), *rest;
	mem_auto char *text = copy_trimmed(begin, strlen(begin));

	if (!strpbrk(text, "=~{"))
		return add_name(match, text, err);
	rest = text;
	if (*text == '{') {
		if (!str_ends(text, "}"))
			return err_set(err, ERR_USAGE, "a closing brace is missing");
		text[strlen(text) - 1] = '\0';
		rest += 1 + strspn(text + 1, SPACE);
	}
	while (*rest && !err->code)
		take_matcher(&rest, match, err);
	return err->code;
}

/* ---- matching ---- */

static bool matcher_accepts(const struct matcher *matcher, const char *value)
{
	if (matcher->regex)
		return (regexec(matcher->regex, value, 0, NULL, 0) == 0) != matcher->is_negated;
	return str_same(matcher->value, value) != matcher->is_negated;
}

static int check_value_is_possible(const struct alert_match *match, const char *label,
				   const char *value, struct err *err)
{
	vec_for (matcher, &match->matchers)
		if (str_same(matcher->label, label) && !matcher_accepts(matcher, value))
			return err_set(err, ERR_USAGE,
				       "%s=\"%s\" contradicts another matcher, and all matchers "
				       "must be true; for alternatives, write %s=~\"a|b\"",
				       label, str_cut(value, 80), label);
	return 0;
}

/* Who means job=a or job=b would otherwise read that no alert fired. */
static int check_contradictions(const struct alert_match *match, struct err *err)
{
	vec_for (name, &match->names)
		check_value_is_possible(match, ALERT_NAME_LABEL, *name, err);
	vec_for (matcher, &match->matchers)
		if (!matcher->regex && !matcher->is_negated)
			check_value_is_possible(match, matcher->label, matcher->value, err);
	return err->code;
}

int alert_match_new(char *const *items, size_t n, struct alert_match **ret_match, struct err *err)
{
	struct alert_match *match = mem_alloc(sizeof *match);

	*ret_match = NULL;
	for (size_t i = 0; i < n && !err->code; i++)
		if (add_item(match, items[i], err))
			err_wrap(err, "'%s'", str_cut(items[i], 80));
	if (err->code || check_contradictions(match, err))
		alert_match_free(match);
	else
		*ret_match = match;
	return err->code;
}

void alert_match_free(struct alert_match *match)
{
	if (!match)
		return;
	vec_for (matcher, &match->matchers) {
		if (matcher->regex)
			regfree(matcher->regex);
		free(matcher->regex);
		free(matcher->label);
		free(matcher->value);
	}
	vec_done(&match->matchers);
	vec_free(&match->names);
	free(match);
}

static const char *label_value(const struct alert_label *labels, size_t n, const char *name)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(labels[i].name, name) == 0)
			return labels[i].value;
	return "";
}

bool alert_match_holds(const struct alert_match *match, const struct alert_label *labels, size_t n)
{
	vec_for (matcher, &match->matchers)
		if (!matcher_accepts(matcher, label_value(labels, n, matcher->label)))
			return false;
	return !match->names.n ||
	       vec_has_text(&match->names, label_value(labels, n, ALERT_NAME_LABEL));
}
