#include "lib/format/secret.h"
#include "lib/mem.h"
#include "lib/vec.h"
#include <ctype.h>
#include <regex.h>
#include <string.h>
#include <strings.h>

#define MASK "***"

/* Shorter values also occur by chance inside other words. */
enum { DISTINCT_IN_MESSAGE = 4, DISTINCT_AS_WORD = 6, DISTINCT_IN_LOG = 16 };

struct secret {
	char *value;
	size_t n;
	bool is_certain;
};

static VEC(struct secret) secrets;
/* Each is ":password@". With its delimiters, the password "elastic" does not hide that user. */
static VEC(char *) typed_passwords;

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

/* text is the name of a variable or an option, or a line that may have one. */
static bool suggests_secret(const char *text)
{
	static const char *const signs[] = {"PASS", "PW", "SECRET", "TOKEN", "KEY", "CRED", "AUTH"};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strcasestr(text, signs[i]))
			return true;
	return false;
}

void secret_note_variable(const char *name, const char *value)
{
	note_lines(value, suggests_secret(name));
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

static char *without_url_credentials(const char *text, bool notes)
{
	struct str masked = STR_INIT;

	str_add(&masked, "");
	mask_urls(text, strlen(text), notes, &masked);
	return str_take(&masked);
}

/* ---- arguments ---- */

void secret_note_argument(const char *argument)
{
	/* After a blank or a bracket, a colon belongs to a sentence or to YAML. */
	const char *colon = argument + strcspn(argument, ": {["), *at = strrchr(argument, '@');
	char *password;

	if (str_starts(colon, "://"))
		colon += 1 + strcspn(colon + 1, ": ");
	if (*colon != ':' || colon[1] == ' ' || !at || at <= colon + 1)
		return;
	password = mem_strndup(colon, (size_t)(at + 1 - colon));
	vec_push(&typed_passwords, mem_strdup(password));
	str_on_one_line(password); /* Messages have it in this form. */
	vec_push(&typed_passwords, password);
}

char *secret_without_typed_credentials(const char *text)
{
	str_auto struct str masked = STR_INIT;

	str_add(&masked, "");
	while (*text) {
		size_t n = 0;

		vec_for (password, &typed_passwords)
			if (str_starts(text, *password) && strlen(*password) > n)
				n = strlen(*password);
		if (n)
			str_add(&masked, ":" MASK "@");
		else
			str_add_n(&masked, text, 1);
		text += n ? n : 1;
	}
	return without_url_credentials(masked.s, false);
}

/* ---- commands ---- */

/* Each matches what comes before a secret. The command may be a text or a list, in YAML or JSON,
 * and may go on in the next line. */
#define QUOTES "[\"'\\\\]*"
#define START "(^|[[:space:],\"';(&|]|\\\\[nt])"
#define GAP "([[:space:]=,\"'\\\\]|\\\\n)+"
#define QUOTE "\\\\*[\"']"
#define NAME "[^[:space:]:\"'\\\\]*"
#define USER NAME ":(" QUOTE ")?"
#define CURL_USER START "(-[a-z]*u|--user|--proxy-user)"
#define WORD "(password|passwd|passphrase|token|secret|(api|access|secret)[-_]?key)"
#define HEADER START "(-[a-z]*H|--header)" GAP
static const struct lead_in {
	const char *regex;
	const char *program; /* that must come before it in the same command; NULL: any */
	const char *pipe_to; /* the program that must get the secret through a pipe; NULL: any */
	const char *ends;    /* more characters that end the secret; NULL: none */
	bool has_blanks;     /* the secret goes on until the next quote */
	bool has_user;	     /* it ends with USER */
	bool is_never_path;  /* so a secret may begin with a slash */
	bool has_case;	     /* -p is a password, but -P a port */
	bool is_in_logs;     /* it also means a secret there, and not only in a command */
} lead_ins[] = {
	/* user:password */
	{.regex = CURL_USER "(" GAP ")?" USER, .program = "curl", .has_user = true},
	{.regex = CURL_USER "[ =]+" QUOTE NAME QUOTE USER, .program = "curl", .has_user = true},
	{.regex = START "-a" GAP USER, .program = "http ", .has_user = true},
	{.regex = START "--(basic-|http-)?auth" GAP USER, .has_user = true},
	{.regex = START "(echo|printf)( +-n| +" QUOTES "%s" QUOTES ")? +" QUOTES USER,
	 .pipe_to = "base64",
	 .ends = "|",
	 .has_user = true},
	{.regex = START "[a-z0-9_]*(auth|creds|credentials)=" QUOTES USER, .has_user = true},
	/* headers, queries and bodies */
	{.regex = "authorization:[[:space:]]*(basic|bearer|apikey|token)[[:space:]]+",
	 .is_never_path = true,
	 .is_in_logs = true},
	{.regex = HEADER "[a-z-]*authorization: *([a-z]+[[:space:]]+)?", .is_never_path = true},
	{.regex = HEADER "[a-z-]*(" WORD "|-key|-auth): *", .is_never_path = true},
	{.regex = HEADER "cookie: *", .has_blanks = true},
	{.regex = START "(-b|--cookie)" GAP "[a-z0-9_.-]+=", .program = "curl"},
	{.regex = "[?&]([a-z_-]*" WORD "|pass|pwd|sig)=", .ends = "&", .is_in_logs = true},
	{.regex = "[\"'][a-z_-]*" WORD "\\\\*[\"'] *: *\\\\*[\"']", .is_in_logs = true},
	{.regex = "auth=\\([^,()]*, *\\\\*[\"']"},
	{.regex = "hooks\\.slack\\.com/services/"},
	/* options and variables */
	{.regex = START "--?([a-z0-9]+[-.])*" WORD GAP},
	{.regex = START "--(([a-z]+-)*pass|oauth2-bearer)" GAP},
	{.regex = START "-?([a-z0-9_.]*" WORD "|([a-z0-9_]*_)?pass|[a-z0-9_]*_pwd?)=" QUOTES,
	 .is_in_logs = true},
	/* short options, which mean something else to other programs */
	{.regex = START "-p" QUOTES, .program = "mysql", .has_case = true},
	{.regex = START "-p" QUOTES, .program = "mariadb", .has_case = true},
	{.regex = START "-p" GAP, .program = "mongosh", .has_case = true},
	{.regex = START "-a" GAP, .program = "redis-cli", .has_case = true},
	{.regex = START "-w" GAP, .program = "ldapsearch", .has_case = true},
	{.regex = START "-P" GAP, .program = "ipmitool", .has_case = true},
	{.regex = "sshpass" GAP "-p(" GAP ")?", .has_case = true},
};

/* p is outside of quotes, and not the first character of its text. */
static bool ends_command(const char *p)
{
	if (*p == '&')
		return p[-1] != '>'; /* as in 2>&1 */
	return strchr("|;", *p) || (*p == '\n' && p[-1] != '\\');
}

/* Whether the command that begins at program goes on until at. In JSON, it ends before the next
 * key. A line that ends with a backslash goes on. */
static bool command_reaches(const char *program, const char *at)
{
	char quote = '\0';

	for (const char *p = program + 1; p <= at; p++) {
		if (str_starts(p, "\":") && p[-1] != '\\' && quote != '\'')
			return false;
		if (quote && *p == quote)
			quote = '\0';
		else if (quote)
			continue;
		else if (strchr("\"'", *p))
			quote = *p;
		else if (ends_command(p))
			return false;
	}
	return true;
}

static bool is_in_command_of(const char *program, const char *text, const char *at)
{
	for (const char *p = text; (p = strstr(p, program)) && p < at; p++)
		if (command_reaches(p, at))
			return true;
	return false;
}

/* What follows a lead-in may also be a variable, a placeholder, a path, the next option, or what
 * comes after the command in JSON or YAML. */
static bool is_literal(const struct lead_in *lead_in, const char *value)
{
	const char *end = value + strcspn(value, " \t\r\n\"'\\");

	if (strchr("$`{,]}", *value) || str_starts(value, "%s") || str_starts(value, "//"))
		return false;
	if (str_starts(end, "\":"))
		return false;
	if (lead_in->has_user)
		return true;
	if (*value == '/')
		return value[-1] == ':' || lead_in->is_never_path;
	/* Only an option can be followed by the next one. */
	return *value != '-' || strchr(":=", value[-1]) || !str_ends(lead_in->regex, GAP);
}

/* Tells whether the same quote, escaped or not, stands before it in this word. */
static bool closes_quote(const char *lead_in, const char *quote)
{
	bool is_escaped = quote[-1] == '\\', is_open = false;

	for (const char *p = quote - 1; p > lead_in && !strchr(" ,", *p); p--)
		if (*p == *quote && (p[-1] == '\\') == is_escaped)
			is_open = !is_open;
	return is_open;
}

/* Returns the quote in which the secret stands; NUL: none. One that begins the lead-in is the
 * command's, and one may close a user's name, as in "ops":password. */
static char opening_quote(const struct lead_in *lead_in, const char *begin, const char *secret)
{
	for (const char *p = secret - 1; p > begin && *p != ' '; p--) {
		if (!strchr("\"'", *p))
			continue;
		if (lead_in->has_user && closes_quote(begin, p))
			break;
		return *p;
	}
	return '\0';
}

/* The text may be JSON, which must stay valid: the secret never includes the end of a string, nor
 * the backslashes before a quote. */
static size_t length_in_quotes(const char *secret, char quote)
{
	size_t n = 0;

	for (; secret[n] && secret[n] != quote && !strchr("\r\n", secret[n]); n++)
		if (secret[n] == '"' && secret[n - 1] != '\\' && strchr(",:]}\n", secret[n + 1]))
			break;
	while (n && secret[n - 1] == '\\')
		n--;
	return n;
}

/* A backslash belongs to the word if it escapes a sign, as in pa\$s. */
static size_t length_of_word(const char *secret)
{
	size_t n = 0;

	for (;;) {
		size_t n_backslashes;

		n += strcspn(secret + n, " \t\r\n\"'\\");
		n_backslashes = strspn(secret + n, "\\");
		if (!n_backslashes || strchr(" \t\r\n\"'nrt", secret[n + n_backslashes]))
			return n;
		n += n_backslashes;
	}
}

/* Options such as --no-password and --ask-pass take no value. */
static bool is_switch(const char *lead_in)
{
	const char *option = lead_in + (*lead_in != '-');

	return str_starts(option, "--no-") || str_starts(option, "--ask-");
}

/* begin: where the lead-in begins. Returns 0 if no secret follows it. */
static size_t secret_length(const struct lead_in *lead_in, const char *begin, const char *secret)
{
	char quote = opening_quote(lead_in, begin, secret);
	size_t n;

	if (!is_literal(lead_in, secret) || is_switch(begin))
		return 0;
	if (quote)
		return length_in_quotes(secret, quote);
	n = lead_in->has_blanks ? strcspn(secret, "\"'\\\r\n") : length_of_word(secret);
	if (lead_in->ends && strcspn(secret, lead_in->ends) < n)
		return strcspn(secret, lead_in->ends);
	return n;
}

static bool is_noted(const char *value, size_t n)
{
	vec_for (secret, &secrets)
		if (secret->is_certain && secret->n == n && memcmp(secret->value, value, n) == 0)
			return true;
	return false;
}

/* Whether the n bytes at secret go to the program that the lead-in needs, if it needs one. */
static bool goes_to_program(const struct lead_in *lead_in, const char *text, const char *begin,
			    const char *secret, size_t n)
{
	const char *after = secret + n + strspn(secret + n, " \"'\\");

	/* YAML can fold a command over several lines. Its JSON, which is masked first, has one. */
	if (is_noted(secret, n))
		return true;
	if (lead_in->pipe_to)
		return *after == '|' && str_starts(after + strspn(after, "| "), lead_in->pipe_to);
	return !lead_in->program || is_in_command_of(lead_in->program, text, begin);
}

/* Compiles the expression when it is first needed, and keeps it until the program ends. */
static const regex_t *regex_of(const struct lead_in *lead_in)
{
	static struct {
		regex_t regex;
		bool is_compiled;
	} kept[sizeof lead_ins / sizeof *lead_ins];
	ptrdiff_t i = lead_in - lead_ins;
	int flags = lead_in->has_case ? REG_EXTENDED : REG_EXTENDED | REG_ICASE;

	if (!kept[i].is_compiled && regcomp(&kept[i].regex, lead_in->regex, flags))
		abort(); /* It only fails if memory runs out. */
	kept[i].is_compiled = true;
	return &kept[i].regex;
}

/* Frees text, and returns a copy in which what follows the lead-in is masked. */
static char *mask_after(char *text, const struct lead_in *lead_in, bool notes)
{
	struct str masked = STR_INIT;
	const char *rest = text;
	regmatch_t match;

	while (regexec(regex_of(lead_in), rest, 1, &match, 0) == 0) {
		const char *begin = rest + match.rm_so, *secret = rest + match.rm_eo;
		size_t n = secret_length(lead_in, begin, secret);

		str_add_n(&masked, rest, (size_t)match.rm_eo);
		rest = secret;
		if (!n || !goes_to_program(lead_in, text, begin, secret, n))
			continue;
		if (str_starts(secret, MASK) && !notes)
			continue;
		if (notes && !str_starts(secret, MASK))
			note_line(secret, n, true);
		str_add(&masked, MASK);
		rest += n;
	}
	str_add(&masked, rest);
	free(text);
	return str_take(&masked);
}

char *secret_without_credentials(const char *text)
{
	char *masked = without_url_credentials(text, true);

	for (size_t i = 0; i < sizeof lead_ins / sizeof *lead_ins; i++)
		masked = mask_after(masked, &lead_ins[i], true);
	return masked;
}

/* ---- logs ---- */

/* value follows the = of an option. In a list, it may have blanks, so it goes on until the next
 * option. The comma or bracket that follows it stays. */
static size_t length_of_option_value(const char *value)
{
	const char *next = strstr(value, " -");
	size_t n = next ? (size_t)(next - value) : strcspn(value, "\r\n");

	return n && strchr(",]", value[n - 1]) ? n - 1 : n;
}

/* Masks the values of options such as -Djavax.net.ssl.keyStorePassword=... and
 * -javaagent:apm.jar=secret_token=..., which a JVM logs at each start. Frees line. */
static char *mask_options(char *line)
{
	struct str masked = STR_INIT;
	const char *copied = line, *option = NULL;

	for (const char *p = line; *p; p++) {
		mem_auto char *name = NULL;
		size_t n;

		if (*p == ' ')
			option = NULL;
		else if (*p == '-' && !option && (p == line || strchr(" [\"'", p[-1])))
			option = p;
		if (*p != '=' || !option)
			continue;
		name = mem_strndup(option, (size_t)(p - option));
		option = p;
		if (!suggests_secret(name) || str_starts(p, "=true,") || str_starts(p, "=false,"))
			continue;
		n = length_of_option_value(p + 1);
		str_add_n(&masked, copied, (size_t)(p + 1 - copied));
		str_add(&masked, n ? MASK : "");
		p += n;
		copied = p + 1;
	}
	str_add(&masked, copied);
	free(line);
	return str_take(&masked);
}

/* Masks what looks like a secret, although rejoin was never told of it. Nothing is noted, because
 * a log could make the list grow without end. The expressions are slow, so few lines get to them.
 */
static void mask_unknown_secrets(struct str *text)
{
	struct str masked = STR_INIT;

	for (size_t at = 0, n; at < text->n; at += n) {
		char *line;

		n = strcspn(text->s + at, "\n");
		if (!n) { /* a line break, or a NUL */
			n = 1;
			str_add_n(&masked, text->s + at, n);
			continue;
		}
		line = mem_strndup(text->s + at, n);
		if (suggests_secret(line)) {
			line = mask_options(line);
			for (size_t i = 0; i < sizeof lead_ins / sizeof *lead_ins; i++)
				if (lead_ins[i].is_in_logs)
					line = mask_after(line, &lead_ins[i], false);
		}
		str_add(&masked, line);
		free(line);
	}
	str_done(text);
	*text = masked;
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
	if (is_log)
		mask_unknown_secrets(text);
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

/* With the underscore, the password "password" is not found in the key password_env. */
static bool is_part_of_name(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

const char *secret_find(const char *text, const char *value)
{
	size_t n = value ? strlen(value) : 0;

	if (n < DISTINCT_AS_WORD)
		return NULL;
	for (const char *at = text; (at = strstr(at, value)); at++) {
		bool begins_word = at == text || !is_part_of_name(at[-1]);

		if (n >= DISTINCT_IN_LOG || (begins_word && !is_part_of_name(at[n])))
			return at;
	}
	return NULL;
}

bool secret_has_credentials(const char *text)
{
	mem_auto char *masked = text ? secret_without_credentials(text) : NULL;

	return text && !str_same(text, masked);
}
