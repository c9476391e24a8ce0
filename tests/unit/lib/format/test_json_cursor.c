#include "lib/format/json_cursor.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

#define FFFD "\xef\xbf\xbd"

/* The copy has no NUL at its end, so ASan sees a read beyond it. */
static bool is_json(const char *text, size_t n)
{
	mem_auto char *copy = mem_alloc(n ? n : 1);
	struct json_cursor cursor = {.at = copy, .end = copy + n};

	memcpy(copy, text, n);
	json_cursor_skip_value(&cursor);
	return json_cursor_finish(&cursor);
}

static void expect_text(const char *json, size_t max_bytes, const char *expected)
{
	struct json_cursor cursor = {.at = json, .end = json + strlen(json)};
	str_auto struct str text = STR_INIT;

	assert_true(json_cursor_take_text(&cursor, max_bytes, &text));
	assert_string_equal(text.s, expected);
	assert_true(json_cursor_finish(&cursor));
}

static void no_beginning_of_a_text_is_whole(void **state)
{
	static const char text[] =
		" {\"a\": [1, -2.5e+3, true, false, null, {}, []], \"b\\\\\": \"\\\"}\"}";

	assert_true(is_json(text, strlen(text)));
	for (size_t n = 0; n < strlen(text); n++)
		assert_false(is_json(text, n));
}

static void wrong_structure_breaks_the_cursor(void **state)
{
	static const char *const texts[] = {"[1,]",    "[,1]",	   "[1 2]", "[}",
					    "{\"a\"}", "{\"a\":}", "{1:2}", "{\"a\":1,}",
					    "[[] []]", "[] []",	   "nil",   "<html>"};
	char deep[2000];

	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		assert_false(is_json(texts[i], strlen(texts[i])));
	memset(deep, '[', sizeof deep / 2);
	memset(deep + sizeof deep / 2, ']', sizeof deep / 2);
	assert_false(is_json(deep, sizeof deep));
}

static void escapes_are_decoded_and_bad_ones_replaced(void **state)
{
	expect_text("\"\"", 99, "");
	expect_text("\"a\\\"\\\\\\/\\n\\t\"", 99, "a\"\\/\n\t");
	expect_text("\"\\u003c\\u00E9\\u20ac\\ud83d\\ude00\"", 99, "<é€😀");
	expect_text("\"a\\u0000b\"", 99, "a" FFFD "b");
	expect_text("\"\\ud83d\\u0041\\ude00\\x\\u12\"", 99, FFFD "A" FFFD FFFD FFFD "12");
	expect_text("\"\xff\"", 99, "\xff");
	expect_text("\"abcdef\"", 3, "abc");
}

static void a_value_of_another_type_is_left(void **state)
{
	static const char text[] = "{\"n\": null}";
	struct json_cursor cursor = {.at = text, .end = text + strlen(text)};
	str_auto struct str key = STR_INIT;

	assert_false(json_cursor_enter_array(&cursor));
	assert_true(json_cursor_enter_object(&cursor));
	assert_true(json_cursor_next_member(&cursor, 9, &key));
	assert_string_equal(key.s, "n");
	assert_false(json_cursor_take_text(&cursor, 9, &key));
	assert_true(json_cursor_take_null(&cursor));
	assert_false(json_cursor_next_member(&cursor, 9, &key));
	assert_true(json_cursor_finish(&cursor));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_beginning_of_a_text_is_whole),
		cmocka_unit_test(wrong_structure_breaks_the_cursor),
		cmocka_unit_test(escapes_are_decoded_and_bad_ones_replaced),
		cmocka_unit_test(a_value_of_another_type_is_left),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
