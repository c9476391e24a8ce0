#include "lib/clock.h"
#include "tests/unit/unit.h"

static void utc_text(void **state)
{
	char buf[32];

	(void)state;
	assert_string_equal(clock_utc_text(0, buf), "1970-01-01T00:00:00.000Z");
	assert_string_equal(clock_utc_text(1795306200 * US_PER_S + 123 * US_PER_MS, buf),
			    "2026-11-22T00:10:00.123Z");
	assert_string_equal(clock_utc_text(US_PER_S - 1, buf), "1970-01-01T00:00:00.999Z");
	assert_string_equal(clock_utc_text(951782400 * US_PER_S, buf), "2000-02-29T00:00:00.000Z");
	assert_string_equal(clock_utc_text(-1, buf), "1969-12-31T23:59:59.999Z");
}

/* A machine that is held up while it reads says so in error_us; but not every time. */
static void anchor_ties_the_clocks(void **state)
{
	bool tight = false;

	(void)state;
	for (int i = 0; i < 1000 && !tight; i++) {
		int64_t before = clock_us();
		struct clock_anchor a = clock_anchor_read(), b = clock_anchor_read();
		int64_t after = clock_us();
		int64_t drift = (b.utc_us - a.utc_us) - (b.mono_us - a.mono_us);

		assert_true(before <= a.mono_us && a.mono_us <= b.mono_us && b.mono_us <= after);
		assert_true(a.error_us >= 0 && b.error_us >= 0);
		assert_true(a.utc_us > 1577836800 * US_PER_S); /* 2020 */
		tight = a.error_us + b.error_us < US_PER_MS && -US_PER_MS < drift &&
			drift < US_PER_MS;
	}
	assert_true(tight);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(utc_text),
		cmocka_unit_test(anchor_ties_the_clocks),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
