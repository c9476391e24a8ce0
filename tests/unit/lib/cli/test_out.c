#include "lib/cli/out.h"
#include "tests/unit/capture.h"
#include "tests/unit/unit.h"

static void lines_and_texts(void **state)
{
	struct capture c;

	(void)state;
	capture_begin(&c, stdout);
	out_line("node %s", "n1\nnode n2\033[2J");
	out_print("%s:\t%s\n", "a", "b\nc\033[2J\rx");
	out_text("y\r\n\a");
	assert_string_equal(capture_end(&c), "node n1?node n2?[2J\na:\tb\nc?[2J?x\ny\r\n?");
}

static void a_program_gets_every_byte(void **state)
{
	struct capture c;

	(void)state;
	capture_begin(&c, stdout);
	out_in_format("a\033[2J,\xc2\x9b\xff\r\n", "csv");
	assert_string_equal(capture_end(&c), "a\033[2J,\xc2\x9b\xff\r\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_and_texts),
		cmocka_unit_test(a_program_gets_every_byte),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
