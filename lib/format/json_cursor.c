#include "lib/format/json_cursor.h"
#include <ctype.h>
#include <stdint.h>
#include <string.h>

enum { MAX_DEPTH = 64, REPLACEMENT = 0xfffd };

static void skip_space(struct json_cursor *cursor)
{
	while (cursor->at < cursor->end && isspace((unsigned char)*cursor->at))
		cursor->at++;
}

static bool take_char(struct json_cursor *cursor, char c)
{
	skip_space(cursor);
	if (cursor->at == cursor->end)
		cursor->is_broken = true;
	if (cursor->is_broken || *cursor->at != c)
		return false;
	cursor->at++;
	return true;
}

static bool take_word(struct json_cursor *cursor, const char *word)
{
	size_t n = strlen(word);

	skip_space(cursor);
	if (cursor->is_broken || (size_t)(cursor->end - cursor->at) < n)
		return false;
	if (memcmp(cursor->at, word, n) != 0)
		return false;
	cursor->at += n;
	return true;
}

bool json_cursor_take_null(struct json_cursor *cursor)
{
	return take_word(cursor, "null");
}

bool json_cursor_finish(struct json_cursor *cursor)
{
	skip_space(cursor);
	return !cursor->is_broken && cursor->at == cursor->end;
}

/* ---- strings ---- */

/* begin follows the opening quote. Returns NULL if the string does not end. */
static const char *find_closing_quote(const char *begin, const char *end)
{
	for (const char *from = begin;;) {
		const char *quote = memchr(from, '"', (size_t)(end - from)), *backslashes = quote;

		if (!quote)
			return NULL;
		while (backslashes > from && backslashes[-1] == '\\')
			backslashes--;
		if ((quote - backslashes) % 2 == 0)
			return quote;
		from = quote + 1;
	}
}

static void add_character(struct str *text, uint32_t c)
{
	static const unsigned char first_bits[] = {0x00, 0xc0, 0xe0, 0xf0};
	size_t n_more = (size_t)(c >= 0x80) + (c >= 0x800) + (c >= 0x10000);
	char bytes[4];

	for (size_t i = n_more; i > 0; i--, c >>= 6)
		bytes[i] = (char)(0x80 | (c & 0x3f));
	bytes[0] = (char)(first_bits[n_more] | c);
	str_add_n(text, bytes, n_more + 1);
}

/* Takes \uXXXX off the text. */
static bool take_code_unit(const char **at, const char *end, uint32_t *ret_unit)
{
	const char *escape = *at;
	uint32_t unit = 0;

	if (end - escape < 6 || escape[0] != '\\' || escape[1] != 'u')
		return false;
	for (int i = 2; i < 6; i++) {
		int digit = tolower((unsigned char)escape[i]);

		if (!isxdigit(digit))
			return false;
		unit = unit * 16 + (uint32_t)(isdigit(digit) ? digit - '0' : digit - 'a' + 10);
	}
	*ret_unit = unit;
	*at += 6;
	return true;
}

/* *at is a backslash, which is never the last byte of a string. Returns the character. */
static uint32_t take_escape(const char **at, const char *end)
{
	static const char letters[] = "\"\\/bfnrt", meanings[] = "\"\\/\b\f\n\r\t";
	const char *after_pair;
	uint32_t unit, low;

	if (!take_code_unit(at, end, &unit)) {
		const char *letter = memchr(letters, (*at)[1], sizeof letters - 1);

		*at += 2;
		return letter ? (uint32_t)meanings[letter - letters] : REPLACEMENT;
	}
	if (unit < 0xd800 || unit >= 0xe000)
		return unit;
	after_pair = *at;
	if (unit >= 0xdc00 || !take_code_unit(&after_pair, end, &low) || (low & 0xfc00) != 0xdc00)
		return REPLACEMENT;
	*at = after_pair;
	return 0x10000 + ((unit & 0x3ff) << 10) + (low & 0x3ff);
}

static void decode_string(const char *at, const char *end, size_t max_bytes, struct str *ret_text)
{
	str_clear(ret_text);
	str_add(ret_text, "");
	while (at < end && ret_text->n < max_bytes) {
		size_t n_plain = 0, room = max_bytes - ret_text->n;

		while (n_plain < room && at + n_plain < end && at[n_plain] && at[n_plain] != '\\')
			n_plain++;
		if (n_plain) {
			str_add_n(ret_text, at, n_plain);
			at += n_plain;
		} else if (*at == '\\') {
			uint32_t c = take_escape(&at, end);

			add_character(ret_text, c ? c : REPLACEMENT);
		} else {
			add_character(ret_text, REPLACEMENT);
			at++;
		}
	}
}

bool json_cursor_take_text(struct json_cursor *cursor, size_t max_bytes, struct str *ret_text)
{
	const char *quote;

	if (!take_char(cursor, '"'))
		return false;
	quote = find_closing_quote(cursor->at, cursor->end);
	if (!quote) {
		cursor->at = cursor->end;
		cursor->is_broken = true;
		return false;
	}
	if (ret_text)
		decode_string(cursor->at, quote, max_bytes, ret_text);
	cursor->at = quote + 1;
	return true;
}

/* ---- objects and arrays ---- */

static bool enter_brackets(struct json_cursor *cursor, char opening)
{
	if (!take_char(cursor, opening))
		return false;
	cursor->is_at_first = true;
	return true;
}

bool json_cursor_enter_object(struct json_cursor *cursor)
{
	return enter_brackets(cursor, '{');
}

bool json_cursor_enter_array(struct json_cursor *cursor)
{
	return enter_brackets(cursor, '[');
}

static bool next_in_brackets(struct json_cursor *cursor, char closing)
{
	bool is_first = cursor->is_at_first;

	cursor->is_at_first = false;
	if (take_char(cursor, closing))
		return false;
	if (!is_first && !take_char(cursor, ','))
		cursor->is_broken = true;
	return !cursor->is_broken;
}

bool json_cursor_next_item(struct json_cursor *cursor)
{
	return next_in_brackets(cursor, ']');
}

bool json_cursor_next_member(struct json_cursor *cursor, size_t max_bytes, struct str *ret_key)
{
	if (!next_in_brackets(cursor, '}'))
		return false;
	if (!json_cursor_take_text(cursor, max_bytes, ret_key) || !take_char(cursor, ':'))
		cursor->is_broken = true;
	return !cursor->is_broken;
}

/* ---- skipping ---- */

static bool take_number(struct json_cursor *cursor)
{
	static const char signs[] = "0123456789+-.eE";
	const char *begin = cursor->at;

	while (cursor->at < cursor->end && memchr(signs, *cursor->at, sizeof signs - 1))
		cursor->at++;
	return cursor->at > begin;
}

static bool take_scalar(struct json_cursor *cursor)
{
	return json_cursor_take_text(cursor, 0, NULL) || take_word(cursor, "null") ||
	       take_word(cursor, "true") || take_word(cursor, "false") || take_number(cursor);
}

static void skip_nested_value(struct json_cursor *cursor, int depth)
{
	if (depth < MAX_DEPTH && json_cursor_enter_object(cursor)) {
		while (json_cursor_next_member(cursor, 0, NULL))
			skip_nested_value(cursor, depth + 1);
	} else if (depth < MAX_DEPTH && json_cursor_enter_array(cursor)) {
		while (json_cursor_next_item(cursor))
			skip_nested_value(cursor, depth + 1);
	} else if (!take_scalar(cursor)) {
		cursor->is_broken = true;
	}
}

void json_cursor_skip_value(struct json_cursor *cursor)
{
	skip_nested_value(cursor, 0);
}
