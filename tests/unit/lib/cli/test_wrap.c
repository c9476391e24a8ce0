#include "lib/cli/wrap.h"
#include "tests/unit/unit.h"

/* With a space after it, this leaves 10 of 60 columns. */
#define WORDS "aaaaaaaaa bbbbbbbbb ccccccccc ddddddddd eeeeeeeee"
#define HASH "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static bool is_heal(const char *word)
{
	return str_same(word, "heal");
}

static void wraps(const char *line, size_t columns, const char *expected)
{
	str_auto struct str text = STR_INIT;

	wrap_init(is_heal);
	wrap_add(&text, line, columns, 0);
	assert_string_equal(text.s, expected);
}

static void lines_break_between_words(void **state)
{
	(void)state;
	wraps("", 60, "");
	wraps(WORDS " 0123456789", 60, WORDS " 0123456789");
	wraps(WORDS " 0123456789x y ", 60, WORDS "\n0123456789x y");
	wraps(WORDS " ±±±±±±±±±± y", 60, WORDS " ±±±±±±±±±±\ny");
	wraps(WORDS " it's the node's own", 60, WORDS " it's the\nnode's own");
	wraps(WORDS " 'never closed quote", 60, WORDS " 'never\nclosed quote");
	wraps(WORDS " for 34.179 s, and", 60, WORDS " for\n34.179 s, and");
	wraps(WORDS " for 341790 shards", 60, WORDS " for 341790\nshards");
}

static void a_file_gets_the_whole_line(void **state)
{
	(void)state;
	wraps(WORDS " " WORDS " " WORDS, 0, WORDS " " WORDS " " WORDS);
}

static void the_rest_is_aligned(void **state)
{
	(void)state;
	wraps("label  " WORDS " and more", 60, "label  " WORDS " and\n       more");
	wraps("  * " WORDS " and some more", 60, "  * " WORDS " and\n    some more");
	wraps("         " WORDS " more", 60, "         " WORDS "\n         more");
}

static void what_is_pasted_stays_whole(void **state)
{
	(void)state;
	wraps("see " HASH " above", 60, "see " HASH "\nabove");
	wraps("for the ticket: --head " HASH, 80, "for the ticket:\n--head " HASH);
	wraps("a very long label  is " HASH, 80, "a very long label  is\n                " HASH);
	wraps(WORDS " 'make dist now', then", 60, WORDS "\n'make dist now', then");
	wraps(WORDS " [\"sh -c true\"]", 60, WORDS "\n[\"sh -c true\"]");
	wraps(WORDS ": rejoin heal a b", 60, WORDS ":\nrejoin heal a b");
	wraps("    build/rejoin heal " WORDS, 60, "    build/rejoin heal " WORDS);
	wraps("Next: '/a b/rejoin' heal " WORDS, 60, "Next: '/a b/rejoin' heal " WORDS);
}

static void the_next_step_may_be_any_command(void **state)
{
	(void)state;
	wraps("  Next: ssh " WORDS " kill -KILL 4711", 60, "  Next: ssh " WORDS " kill -KILL 4711");
}

static void a_sentence_about_rejoin_is_no_command(void **state)
{
	(void)state;
	wraps("rejoin has " WORDS " more", 60, "rejoin has " WORDS "\nmore");
	wraps("usage: rejoin heal aaaaaaaaa bbbbbbbbb ccccccccc [--done NODE]", 60,
	      "usage: rejoin heal aaaaaaaaa bbbbbbbbb ccccccccc\n[--done NODE]");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_break_between_words),
		cmocka_unit_test(a_file_gets_the_whole_line),
		cmocka_unit_test(the_rest_is_aligned),
		cmocka_unit_test(what_is_pasted_stays_whole),
		cmocka_unit_test(the_next_step_may_be_any_command),
		cmocka_unit_test(a_sentence_about_rejoin_is_no_command),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
