#include "lib/mem.h"
#include "lib/str.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

static void grows_and_stays_terminated(void **state)
{
	struct str s = STR_INIT;

	(void)state;
	for (size_t i = 0; i < 1000; i++) {
		str_addf(&s, "%zu,", i % 10);
		assert_int_equal(s.n, 2 * (i + 1));
		assert_int_equal(strlen(s.s), s.n);
	}
	assert_string_equal(s.s + s.n - 6, "7,8,9,");
	str_clear(&s);
	assert_string_equal(s.s, "");
	str_add(&s, "");
	str_add_n(&s, "abcdef", 3);
	assert_string_equal(s.s, "abc");
	str_done(&s);
	assert_null(s.s);
}

static void format_longer_than_the_memory(void **state)
{
	(void)state;
	for (int width = 1; width <= 500; width++) {
		struct str s = STR_INIT;

		str_add(&s, "x");
		str_addf(&s, "%*d|", width, 1);
		assert_int_equal(s.n, width + 2);
		assert_string_equal(s.s + width, "1|");
		str_done(&s);
	}
}

static void take_gives_the_text_away(void **state)
{
	struct str s = STR_INIT;
	char *taken;

	(void)state;
	taken = str_take(&s);
	assert_string_equal(taken, "");
	free(taken);
	str_add(&s, "mine");
	taken = str_take(&s);
	assert_string_equal(taken, "mine");
	assert_null(s.s);
	assert_int_equal(s.n, 0);
	free(taken);
}

static void a_part_of_a_url(void **state)
{
	struct str s = STR_INIT;

	(void)state;
	str_add_escaped(&s, "rack 1+a%b&c,d=\xc3\xbc/e", "");
	assert_string_equal(s.s, "rack%201%2Ba%25b%26c%2Cd%3D%C3%BC%2Fe");
	str_clear(&s);
	str_add_escaped(&s, "/srv/a-b_c.~ d?", "/");
	assert_string_equal(s.s, "/srv/a-b_c.~%20d%3F");
	str_done(&s);
}

static void nearest(void **state)
{
	static const char *const words[] = {"summary", "workbook", "verify", "page", NULL};
	static const char *const none[] = {NULL};

	(void)state;
	assert_string_equal(str_nearest("smmary", words), "summary");
	assert_string_equal(str_nearest("wrokbook", words), "workbook");
	assert_string_equal(str_nearest("verify", words), "verify");
	assert_string_equal(str_nearest("pgae", words), "page");
	assert_null(str_nearest("archive", words));
	assert_null(str_nearest("", words));
	assert_null(str_nearest("page", none));
}

static void starts(void **state)
{
	(void)state;
	assert_true(str_starts("reelection.p95", "reelection"));
	assert_true(str_starts("x", ""));
	assert_false(str_starts("re", "rejoin"));
}

static void expect_shown(const char *said, const char *line, const char *lines)
{
	char *text = mem_strdup(said), *again = mem_strdup(said);

	str_on_one_line(text);
	assert_string_equal(text, line);
	str_on_lines(again);
	assert_string_equal(again, lines);
	free(text);
	free(again);
}

static void nothing_that_a_terminal_obeys_is_left(void **state)
{
	(void)state;
	expect_shown("", "", "");
	expect_shown("a\tb\r\nc\n", "a?b??c?", "a\tb\r\nc\n");
	expect_shown("a\rb\x1b[2J\x1b]0;t\a\b\x7f", "a?b?[2J?]0;t???", "a?b?[2J?]0;t???");
	/* C1: as two bytes of UTF-8, and as one byte of Latin 1 */
	expect_shown("\xc2\x9b"
		     "2J\x9b"
		     "2J\xc2\xa0.",
		     "?2J?2J\xc2\xa0.", "?2J?2J\xc2\xa0.");
	/* overrides and isolates turn the text after them round */
	expect_shown("\u202eevil\u202c \u2066x\u2069 \u2065\u202f", "?evil? ?x? \u2065\u202f",
		     "?evil? ?x? \u2065\u202f");
	/* what looks like C1 within a character, and bytes that are none */
	expect_shown("\u00dc\u4e2d\U0001f600 caf\xe9 \xe4\xb8", "\u00dc\u4e2d\U0001f600 caf? ??",
		     "\u00dc\u4e2d\U0001f600 caf? ??");
}

static void a_cut_splits_no_character(void **state)
{
	static const char text[] = "a\u00fc\u4e2d\U0001f600z";
	static const size_t n_kept[] = {0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10, 11, 11};
	char buffer[sizeof n_kept / sizeof *n_kept];

	for (size_t n = 0; n < sizeof buffer; n++) {
		assert_int_equal(str_format(buffer, n + 1, "%s", text), n >= strlen(text));
		assert_int_equal(strlen(buffer), n_kept[n]);
	}
	assert_string_equal(str_cut(text, 5), "a\u00fc");
	assert_string_equal(str_cut(text, 11), text);
	assert_string_equal(str_cut("a\x80\x80\x80\x80z", 4), "a\x80\x80\x80");
}

static void a_quoted_word_is_utf8(void **state)
{
	static const char word[] = "\u00fc'\xe9";
	str_auto struct str quoted = STR_INIT;

	str_add_quoted(&quoted, word, strlen(word));
	assert_string_equal(quoted.s, "'\u00fc'\\'''\"$(printf '\\351')\"''");
}

static void expect_list(size_t n, size_t n_most, const char *expected)
{
	static const char *const names[] = {"a", "b", "c", "d"};
	str_auto struct str list = STR_INIT;

	str_add_list(&list, names, n, n_most);
	assert_string_equal(list.s, expected);
}

static void lists_end_with_and(void **state)
{
	expect_list(1, 3, "a");
	expect_list(2, 3, "a and b");
	expect_list(3, 3, "a, b and c");
	expect_list(4, 3, "a, b and 2 more");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(grows_and_stays_terminated),
		cmocka_unit_test(format_longer_than_the_memory),
		cmocka_unit_test(take_gives_the_text_away),
		cmocka_unit_test(a_part_of_a_url),
		cmocka_unit_test(lists_end_with_and),
		cmocka_unit_test(nearest),
		cmocka_unit_test(starts),
		cmocka_unit_test(a_cut_splits_no_character),
		cmocka_unit_test(a_quoted_word_is_utf8),
		cmocka_unit_test(nothing_that_a_terminal_obeys_is_left),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
