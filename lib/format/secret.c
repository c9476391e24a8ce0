#include "lib/format/secret.h"
#include "lib/mem.h"
#include "lib/vec.h"
#include <ctype.h>
#include <regex.h>
#include <string.h>
#include <strings.h>

#define MASK "***"

/* Shorter values also occur by chance inside other words. */
enum { DISTINCT_IN_MESSAGE = 4, DISTINCT_IN_LOG = 16 };

struct secret {
	char *value;
	size_t n;
	bool is_certain;
};

static VEC(struct secret) secrets;

/* ---- noting ---- */

static void note_line(const char *value, size_t n, bool is_certain)
{
	/* A value such as the 1 of DEBUG=1 would only mask numbers that a reader needs. */
	if (!n || (!is_certain && n < DISTINCT_IN_MESSAGE))
		return;
	for (size_t i = 0; i < secrets.n; i++)
		if (secrets.v[i].n == n && memcmp(secrets.v[i].value, value, n) == 0) {
			secrets.v[i].is_certain |= is_certain;
			return;
		}
	vec_push(&secrets, (struct secret){mem_strndup(value, n), n, is_certain});
}

static void note_lines(const char *value, bool is_certain)
{
	while (value && *value) {
		size_t n = strcspn(value, "\r\n");

		note_line(value, n, is_certain);
		value += n + (value[n] != '\0');
	}
}

void secret_note(const char *value)
{
	note_lines(value, true);
}

/* Masking them notes them, too. The masked copy is not needed. */
static void note_credentials_within(const char *text)
{
	free(secret_without_credentials(text));
}

void secret_note_variable(const char *name, const char *value)
{
	static const char *const signs[] = {"PASS", "PW", "SECRET", "TOKEN", "KEY", "CRED", "AUTH"};
	bool is_certain = false;

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strcasestr(name, signs[i]))
			is_certain = true;
	note_lines(value, is_certain);
	if (value)
		note_credentials_within(value);
}

/* ---- URLs ---- */

struct span {
	const char *begin, *end;
};

static bool has_web_scheme(const char *text, const char *colon)
{
	size_t n_before = (size_t)(colon - text);

	if (n_before >= 5 && strncasecmp(colon - 5, "https", 5) == 0)
		return true;
	return n_before >= 4 && strncasecmp(colon - 4, "http", 4) == 0;
}

/* colon is that of a "://" in text. Returns false if the URL has no credentials. */
static bool find_credentials(const char *text, const char *colon, const char *text_end,
			     struct span *ret_span)
{
	const char *authority = colon + 3, *end = authority, *at, *separator;

	while (end < text_end && *end && !strchr(" \t\r\n\"\\/?#", *end))
		end++;
	at = memrchr(authority, '@', (size_t)(end - authority));
	if (!at)
		return false;
	separator = memchr(authority, ':', (size_t)(at - authority));
	/* Without a password, the user of a web address is a token. */
	if (!separator && !has_web_scheme(text, colon))
		return false;
	*ret_span = (struct span){separator ? separator + 1 : authority, at};
	/* So is a user whose password is empty. */
	if (ret_span->begin == at)
		*ret_span = (struct span){authority, separator ? separator : at};
	return ret_span->begin < ret_span->end && *ret_span->begin != '$';
}

/* Adds text to ret_masked. Only credentials that the user gave are noted: a program could otherwise
 * make the list grow without end. */
static void mask_urls(const char *text, size_t n, bool notes, struct str *ret_masked)
{
	const char *end = text + n, *copied = text, *colon;
	struct span span;

	for (const char *p = text; (colon = memmem(p, (size_t)(end - p), "://", 3));
	     p = colon + 3) {
		if (!find_credentials(text, colon, end, &span))
			continue;
		if (notes)
			note_line(span.begin, (size_t)(span.end - span.begin), true);
		str_add_n(ret_masked, copied, (size_t)(span.begin - copied));
		str_add(ret_masked, MASK);
		copied = span.end;
	}
	str_add_n(ret_masked, copied, (size_t)(end - copied));
}

/* ---- commands ---- */

/* Each matches what comes before a secret. The command may be a text or a list, in YAML or JSON. */
#define GAP "[ =,\"'\\\\]+"
#define WORD "(password|passwd|token|secret|api[-_]?key)"
static const struct lead_in {
	const char *regex;
	const char *program; /* that must come before it in the same command; NULL: any */
} lead_ins[] = {
	{"[ ,\"'](-[a-z]*u|--user|--proxy-user)(" GAP ")?[^ :\"'\\\\\n]*:", "curl"},
	{"authorization: *(basic|bearer|apikey|token) +", NULL},
	{"(^|[ \"'])--([a-z]+-)*" WORD GAP, NULL},
	{"(^|[ \"';(])[a-z_]*" WORD "=[\"'\\\\]*", NULL},
};

/* In JSON, a command begins after its key. A line that ends with a backslash goes on. */
static bool is_in_command_of(const char *program, const char *text, const char *at)
{
	for (; at > text && !str_starts(at, program); at--)
		if (str_starts(at, "\":") || strchr("|;&", *at) || (*at == '\n' && at[-1] != '\\'))
			return false;
	return str_starts(at, program);
}

/* Returns 0 if no secret follows, but a variable, a placeholder, a path, the next option, or what
 * comes after the command in JSON. */
static size_t secret_length(const char *lead_in, const char *secret)
{
	size_t n_unquoted = strcspn(secret, " \t\r\n\"'\\");
	const char *quote = secret;

	if (strchr("$`{/-,]}", *secret) || str_starts(secret + n_unquoted, "\":"))
		return 0;
	while (quote > lead_in && !strchr(" \"'", quote[-1]))
		quote--;
	/* A secret in quotes may have blanks. A quote that begins the lead-in is the command's. */
	if (quote <= lead_in + 1 || quote[-1] == ' ')
		return n_unquoted;
	return strcspn(secret, "\"'\\\r\n");
}

/* Frees text, and returns a copy in which what follows the lead-in is masked. */
static char *mask_after(char *text, const struct lead_in *lead_in)
{
	struct str masked = STR_INIT;
	const char *rest = text;
	regmatch_t match;
	regex_t regex;

	if (regcomp(&regex, lead_in->regex, REG_EXTENDED | REG_ICASE))
		abort(); /* It only fails if memory runs out. */
	while (regexec(&regex, rest, 1, &match, 0) == 0) {
		const char *begin = rest + match.rm_so, *secret = rest + match.rm_eo;
		size_t n = secret_length(begin, secret);

		str_add_n(&masked, rest, (size_t)match.rm_eo);
		rest = secret;
		if (!n || (lead_in->program && !is_in_command_of(lead_in->program, text, begin)))
			continue;
		if (!str_starts(secret, MASK))
			note_line(secret, n, true);
		str_add(&masked, MASK);
		rest += n;
	}
	str_add(&masked, rest);
	regfree(&regex);
	free(text);
	return str_take(&masked);
}

char *secret_without_credentials(const char *text)
{
	struct str without_urls = STR_INIT;
	char *masked;

	str_add(&without_urls, "");
	mask_urls(text, strlen(text), true, &without_urls);
	masked = str_take(&without_urls);
	for (size_t i = 0; i < sizeof lead_ins / sizeof *lead_ins; i++)
		masked = mask_after(masked, &lead_ins[i]);
	return masked;
}

/* ---- masking ---- */

static bool is_whole_word(const struct str *text, size_t at, size_t n)
{
	if (at > 0 && isalnum((unsigned char)text->s[at - 1]))
		return false;
	return !isalnum((unsigned char)text->s[at + n]);
}

/* Marks first and replaces later, so that secrets that overlap are all hidden completely. */
static void mark_secret(const struct str *text, const struct secret *secret, bool is_log,
			bool *is_hidden)
{
	bool is_distinct = secret->n >= (is_log ? DISTINCT_IN_LOG : DISTINCT_IN_MESSAGE);
	const char *found;

	if (is_log && !secret->is_certain)
		return;
	for (size_t at = 0; (found = memmem(text->s + at, text->n - at, secret->value, secret->n));
	     at++) {
		at = (size_t)(found - text->s);
		if (is_distinct || is_whole_word(text, at, secret->n))
			memset(is_hidden + at, true, secret->n);
	}
}

static void mask_noted(struct str *text, bool is_log)
{
	mem_auto bool *is_hidden = mem_alloc(text->n + 1);
	struct str masked = STR_INIT;

	vec_for (secret, &secrets)
		mark_secret(text, secret, is_log, is_hidden);
	for (size_t begin = 0, end = 0; begin < text->n; begin = end) {
		while (end < text->n && is_hidden[end] == is_hidden[begin])
			end++;
		if (is_hidden[begin])
			str_add(&masked, MASK);
		else
			str_add_n(&masked, text->s + begin, end - begin);
	}
	str_done(text);
	*text = masked;
}

static void mask_text(struct str *text, bool is_log)
{
	struct str masked = STR_INIT;

	if (!text->n)
		return;
	if (secrets.n)
		mask_noted(text, is_log);
	mask_urls(text->s, text->n, false, &masked);
	str_done(text);
	*text = masked;
}

void secret_mask_message(struct str *text)
{
	mask_text(text, false);
}

void secret_mask_log(struct str *text)
{
	mask_text(text, true);
}
