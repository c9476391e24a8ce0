#include "collector/plan/guard_lines.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <string.h>

#define SEPARATORS " \t\r\n;&|()<>"

/* A top-level line, together with the lines that continue it. */
struct line {
	int depth;   /* of its compound commands and parentheses; negative: it cannot be followed */
	int n_cases; /* Within these, a parenthesis may end a pattern. */
	bool is_at_command, is_continued;
	bool may_lose_failure, handles_failure;
	char *delimiter; /* of the here-document that begins with the next line, or NULL */
};

/* Skips one character, or all of a quotation or a substitution. */
static const char *skip_item(const char *at, bool is_in_quotes)
{
	char closer;

	if (*at == '\\' && at[1])
		return at + 2;
	if (str_starts(at, "$(") || str_starts(at, "${"))
		closer = *++at == '(' ? ')' : '}';
	else if (*at == '`' || (!is_in_quotes && (*at == '"' || *at == '\'')))
		closer = *at;
	else if (!is_in_quotes && *at == '(')
		closer = ')';
	else
		return at + 1;
	for (at++; *at && *at != closer;)
		at = closer == '\'' ? at + 1 : skip_item(at, closer == '"');
	return *at ? at + 1 : at;
}

static const char *end_of_word(const char *at)
{
	while (*at && !strchr(SEPARATORS, *at))
		at = skip_item(at, false);
	return at;
}

static const char *read_word(struct line *line, const char *at)
{
	static const char *const openers[] = {"if", "while", "until", "for", "case", "[[", NULL};
	static const char *const closers[] = {"fi", "done", "esac", "}", NULL};
	static const char *const before_commands[] = {"if",   "while", "until", "then", "elif",
						      "else", "do",    "!",	"{",	NULL};
	const char *end = end_of_word(at);
	mem_auto char *word = mem_strndup(at, (size_t)(end - at));

	line->depth += str_same(word, "{") - str_same(word, "]]");
	if (line->is_at_command) {
		line->depth += (str_find(openers, word) >= 0) - (str_find(closers, word) >= 0);
		line->n_cases += str_same(word, "case") - str_same(word, "esac");
	}
	line->handles_failure |= str_same(word, "exit");
	line->is_at_command &= str_find(before_commands, word) >= 0;
	line->is_continued = false;
	return end;
}

static const char *read_delimiter(struct line *line, const char *at)
{
	at += strspn(at, "- \t");
	const char *end = end_of_word(at);

	at += strspn(at, "\"'\\");
	free(line->delimiter);
	line->delimiter = mem_strndup(at, strcspn(at, SEPARATORS "\"'"));
	return end;
}

static const char *read_operator(struct line *line, const char *at)
{
	if (str_starts(at, "<<"))
		return read_delimiter(line, at + strlen("<<"));
	line->is_at_command = !strchr("<>", *at);
	line->is_continued = *at == '|' || str_starts(at, "&&");
	line->handles_failure |= str_starts(at, "||");
	line->may_lose_failure |= !line->depth && str_starts(at, "&&");
	if (!line->n_cases)
		line->depth += (*at == '(') - (*at == ')');
	return str_starts(at, "&&") ? at + 2 : at + 1;
}

/* at is a line break. Returns the one after the delimiter. */
static const char *skip_here_document(const char *at, const char *delimiter)
{
	while (*at) {
		at += 1 + strspn(at + 1, "\t");
		mem_auto char *text = mem_strndup(at, strcspn(at, "\n"));

		at += strlen(text);
		if (str_same(text, delimiter))
			break;
	}
	return at;
}

/* Returns where the line ends. */
static const char *read_line(const char *at, struct line *line)
{
	*line = (struct line){.is_at_command = true,
			      .may_lose_failure = *at == '!' && end_of_word(at) == at + 1};
	while (*at && line->depth >= 0) {
		if (*at == '\n' && line->delimiter) {
			at = skip_here_document(at, line->delimiter);
			free(line->delimiter);
			line->delimiter = NULL;
		} else if (*at == '\n' && !line->depth && !line->is_continued) {
			break;
		} else if (str_starts(at, "\\\n")) {
			at += 2;
		} else if (strchr(" \t\r\n", *at)) {
			line->is_at_command |= *at++ == '\n';
		} else if (*at == '#') {
			at += strcspn(at, "\n");
		} else {
			at = strchr(SEPARATORS, *at) ? read_operator(line, at)
						     : read_word(line, at);
		}
	}
	free(line->delimiter);
	return at;
}

static const char *skip_blanks_and_comments(const char *at)
{
	for (at += strspn(at, " \t\r\n"); *at == '#'; at += strspn(at, " \t\r\n"))
		at += strcspn(at, "\n");
	return at;
}

/* Returns the start of such a line, or NULL. */
static const char *find_lost_line(const char *script)
{
	for (const char *at = skip_blanks_and_comments(script), *next; *at; at = next) {
		struct line line;

		next = skip_blanks_and_comments(read_line(at, &line));
		if (line.depth < 0 || !*next)
			break;
		bool is_status_read = memmem(next, strcspn(next, "\n"), "$?", strlen("$?"));

		if (line.may_lose_failure && !line.handles_failure && !is_status_read)
			return at;
	}
	return NULL;
}

/* The line may have a secret, so the error only gives its number. */
int guard_lines_check(const struct plan *plan, struct err *err)
{
	const char *lost = plan->hooks.guard ? find_lost_line(plan->hooks.guard) : NULL;
	int number = 1;

	if (!lost)
		return 0;
	for (const char *at = plan->hooks.guard; at < lost; at++)
		number += *at == '\n';
	return err_set(
		err, ERR_USAGE,
		"%s: hooks.guard: line %d may fail without stopping the drill, because sh -e "
		"ignores a failure after '!' and before '&&'; write it as '%s || exit 1'",
		plan->file, number, *lost == '!' ? "! COMMAND" : "COMMAND && COMMAND");
}
