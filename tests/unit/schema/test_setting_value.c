/* setting_value: which spellings of a setting's value are the same. */
#include "lib/mem.h"
#include "schema/types/setting_value.h"
#include "tests/unit/unit.h"

static void each_value_has_one_spelling(void **state)
{
	static const char *const cases[][2] = {
		{"1000ms", "1s"},
		{"1001ms", "1001ms"},
		{"60S", "1m"},
		{"90s", "90s"},
		{"0ms", "0"},
		{"-1", "-1"},
		{"1024mb", "1gb"},
		{"1.5g", "1536mb"},
		{"41943040b", "40mb"},
		{"85%", "0.85"},
		{"2.0", "2"},
		{"0s, 60s", "0, 1m"},
		{"10.0.0.1", "10.0.0.1"},
		{"1e5", "1e5"},
		{"nano", "nano"},
		{"3rd", "3rd"},
		{"", ""},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		mem_auto char *normal = setting_value_normal(cases[i][0]);

		assert_string_equal(normal, cases[i][1]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(each_value_has_one_spelling)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
