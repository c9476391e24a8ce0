#include "lib/cli/wrap.h"
#include "lib/format/text.h"
#include "lib/mem.h"
#include <ctype.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { STEP = 2 };	 /* of indentation; also the least gap after a label */
enum { DEEP = 8 };	 /* A line that is indented so far continues a column. */
enum { NARROWEST = 16 }; /* Text is not aligned in a column with less room. */

static bool (*names_verb)(const char *word);

void wrap_init(bool (*is_verb)(const char *word))
{
	names_verb = is_verb;
}

size_t wrap_columns(int fd)
{
	struct winsize size;

	if (!isatty(fd))
		return 0;
	return ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col ? size.ws_col : 80;
}

/* Returns the quote that closes the one at s, or s if there is none. A quote within a word is an
 * apostrophe. */
static const char *closing_quote(const char *s)
{
	for (const char *end = strchr(s + 1, *s); end; end = strchr(end + 1, *s))
		if (!isalnum((unsigned char)end[1]))
			return end;
	return s;
}

/* Spaces within quotes do not end a word. */
static const char *end_of_word(const char *word)
{
	const char *s = word;

	for (; *s && *s != ' '; s++)
		if (strchr("'\"", *s) && (s == word || strchr("([=", s[-1])))
			s = closing_quote(s);
	return s;
}

static bool is_command(const char *line, const char *word)
{
	const char *end = end_of_word(word);
	const char *first = line + strspn(line, " ");
	bool is_first = word == first;
	bool follows_colon = word - line >= 2 && str_starts(word - 2, ": ");
	mem_auto char *program = mem_strndup(word, (size_t)(end - word));
	mem_auto char *verb = *end ? mem_strndup(end + 1, strcspn(end + 1, " ")) : NULL;

	if (!is_first && str_starts(first, "Next: "))
		return true;
	if (!names_verb || !verb || !(is_first || follows_colon))
		return false;
	/* Nobody pastes the list of a verb's options. */
	if (str_starts(line, "usage: "))
		return false;
	return str_starts(str_base_name(program), "rejoin") && names_verb(verb);
}

static bool begins_with_time_unit(const char *s)
{
	static const char *const units[] = {" s", " ms", " min"};

	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (str_starts(s, units[i]) && !isalnum((unsigned char)s[strlen(units[i])]))
			return true;
	return false;
}

/* Returns the end of what must stay on one line with word. */
static const char *end_of_piece(const char *line, const char *word)
{
	const char *end = end_of_word(word);
	bool is_option = str_starts(word, "--") || str_starts(word, "[-");

	if (is_command(line, word))
		return word + strlen(word);
	if (is_option && isalnum((unsigned char)end[-1]) && end[0] == ' ' && end[1] != ' ')
		return end_of_word(end + 1);
	if (isdigit((unsigned char)end[-1]) && begins_with_time_unit(end))
		return end_of_word(end + 1);
	return end;
}

void wrap_add(struct str *str, const char *line, size_t columns, size_t indent)
{
	size_t room = text_room(columns), column = 0;

	if (!columns || text_width(line) <= room) {
		str_add(str, line);
		return;
	}
	for (const char *at = line; at[strspn(at, " ")];) {
		size_t gap = strspn(at, " ");
		const char *word = at + gap, *end = end_of_piece(line, word);
		mem_auto char *piece = mem_strndup(word, (size_t)(end - word));
		size_t width = text_width(piece);

		/* A piece that no line can hold gains nothing from a new one. */
		if (column && column + gap + width > room && width <= room) {
			column = indent + width <= room ? indent : room - width;
			str_addf(str, "\n%*s", (int)column, "");
		} else {
			str_add_n(str, at, gap);
			column += gap;
			if (gap >= STEP && column + NARROWEST <= room)
				indent = at == line && gap < DEEP ? gap + STEP : column;
		}
		str_add(str, piece);
		column += width;
		at = end;
	}
}
