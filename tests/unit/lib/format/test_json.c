#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <math.h>

/* Takes over json. */
static void expect_json(json_t *json, const char *expected)
{
	mem_auto char *text = json_compact(json);

	assert_string_equal(text, expected);
}

/* Evaluates its arguments twice. */
#define expect_as_jansson(...)                                                                     \
	do {                                                                                       \
		mem_auto char *expected = json_compact(json_pack(__VA_ARGS__));                    \
                                                                                                   \
		expect_json(json_build(__VA_ARGS__), expected);                                    \
	} while (0)

static void builds_what_jansson_packs(void **state)
{
	json_auto_t *borrowed = json_array();
	const char *no_text = NULL;
	const json_t *no_json = NULL;

	expect_as_jansson("{s:i, s:I, s:b, s:f}", "i", -1, "I", (json_int_t)1 << 40, "b", 2, "f",
			  0.5);
	expect_as_jansson("{ss ss? ss* ss? ss*}", "a", "", "b", no_text, "c", no_text, "d", "x",
			  "e", "y");
	expect_as_jansson("[o O o? O? o* O*]", json_object(), borrowed, no_json, no_json, no_json,
			  no_json);
	expect_as_jansson("{s:[{s:[s], s:{}}, []], s:[]}", "a", "b", "c", "d", "e");
	assert_int_equal(borrowed->refcount, 1);
}

static void a_missing_value_builds_nothing(void **state)
{
	assert_null(json_build("{s:[s], s:o}", "a", (char *)NULL, "b", json_array()));
	assert_null(json_build("[O]", (json_t *)NULL));
	assert_null(json_build("[f]", (double)NAN));
}

static void no_text_and_no_key_is_refused(void **state)
{
	json_t *object = json_build("{s:s}", "k\xe9", "\xe4\xb8 \u4e2d");

	json_set_new(object, "\xff", json_from_bytes("\u00fc\u00fc", 3));
	expect_json(object, "{\"k\ufffd\":\"\ufffd\ufffd \u4e2d\",\"\ufffd\":\"\u00fc\ufffd\"}");
	assert_null(json_from_text(NULL));
}

static void a_path_keeps_its_bytes(void **state)
{
	json_auto_t *latin = json_from_path("/\xe9"), *plain = json_from_path("/\u00e9");
	mem_auto char *latin_again = json_to_path(latin), *plain_again = json_to_path(plain);

	assert_string_equal(latin_again, "/\xe9");
	assert_string_equal(plain_again, "/\u00e9");
	assert_true(json_is_string(plain));
	assert_null(json_to_path(NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(builds_what_jansson_packs),
		cmocka_unit_test(a_missing_value_builds_nothing),
		cmocka_unit_test(no_text_and_no_key_is_refused),
		cmocka_unit_test(a_path_keeps_its_bytes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
