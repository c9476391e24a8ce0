#include "collector/nodelog/document.h"
#include "collector/nodelog/entry.h"
#include <string.h>

static size_t skip_blanks(const char *s, size_t n, size_t at)
{
	while (at < n && (s[at] == ' ' || s[at] == '\t' || s[at] == '\r'))
		at++;
	return at;
}

/* Follows the brackets and strings of JSON. Returns true if c ends the outermost object. */
static bool follow(struct document *document, char c)
{
	if (document->after_backslash)
		document->after_backslash = false;
	else if (document->in_string && c == '\\')
		document->after_backslash = true;
	else if (c == '"')
		document->in_string = !document->in_string;
	else if (!document->in_string && (c == '{' || c == '['))
		document->depth++;
	else if (!document->in_string && (c == '}' || c == ']'))
		return --document->depth == 0;
	return false;
}

/* A line of a server can begin with "[{n1}", so a list must go on like JSON. */
bool document_begins(const char *line, size_t n)
{
	struct document document = {0};
	size_t at = skip_blanks(line, n, 0), next = skip_blanks(line, n, at + 1);

	n = entry_trimmed(line, n);
	if (at >= n || (line[at] != '{' && line[at] != '['))
		return false;
	if (next >= n)
		return true;
	if (line[at] == '{' && line[next] == '"' && strchr("[{", line[n - 1])) {
		while (at < n && !follow(&document, line[at]))
			at++;
		return document.depth > 0 && !document.in_string;
	}
	at = skip_blanks(line, n, next + 1);
	return line[next] == '{' && (at >= n || line[at] == '"');
}

size_t document_add(struct document *document, const char *s, size_t n, bool *ret_is_whole)
{
	size_t begin = 0, at;

	*ret_is_whole = false;
	if (!document->depth) { /* what stands between objects does not matter */
		str_clear(&document->object);
		document->is_too_large = false;
		while (begin < n && s[begin] != '{')
			begin++;
	}
	for (at = begin; at < n && !*ret_is_whole; at++)
		*ret_is_whole = follow(document, s[at]);
	if (document->object.n + (at - begin) > MAX_OBJECT_BYTES)
		document->is_too_large = true;
	if (!document->is_too_large)
		str_add_n(&document->object, s + begin, at - begin);
	return at;
}
