/* Old process or new? The request is under way from 10.000 s to 10.002 s, and the fault was at 5 s.
 */
#include "collector/cluster/api/uptime.h"
#include "lib/clock.h"
#include "tests/unit/unit.h"

/* Takes over uptime. */
static struct uptime_verdict judge(json_t *uptime)
{
	const struct interval asked = {10000 * US_PER_MS, 10002 * US_PER_MS};
	json_auto_t *node = json_pack("{s{so}}", "jvm", "uptime_in_millis", uptime);

	return uptime_judge(node, asked, 5 * US_PER_S);
}

static void only_a_start_clear_of_the_fault_decides(void **state)
{
	(void)state;
	assert_int_equal(judge(json_integer(4998)).process, PROCESS_NEW);
	assert_int_equal(judge(json_integer(4999)).process, PROCESS_UNKNOWN);
	assert_int_equal(judge(json_integer(5002)).process, PROCESS_UNKNOWN);
	assert_int_equal(judge(json_integer(5003)).process, PROCESS_OLD);
	assert_int_equal(judge(json_integer(1000)).started.lo_us, 8999 * US_PER_MS);
	assert_int_equal(judge(json_integer(1000)).started.hi_us, 9002 * US_PER_MS);
}

static void nonsense_decides_nothing(void **state)
{
	(void)state;
	assert_int_equal(judge(json_string("1")).process, PROCESS_UNKNOWN);
	assert_int_equal(judge(json_integer(-1)).process, PROCESS_UNKNOWN);
	assert_int_equal(judge(json_integer(INT64_MAX)).process, PROCESS_UNKNOWN);
	assert_int_equal(uptime_judge(NULL, (struct interval){1, 2}, 0).process, PROCESS_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_start_clear_of_the_fault_decides),
		cmocka_unit_test(nonsense_decides_nothing)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
