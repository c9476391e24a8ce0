/* Which entries remain of what a logs command without {since} has printed. */
#include "collector/driver/command/log.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

#define SINCE_US (INT64_C(1767225600500) * US_PER_MS + 999) /* 2026-01-01T00:00:00.500999Z */
#define OLD "[2026-01-01T00:00:00,499][INFO ][o.e.n.Node] [n1] old\n"
#define DUE "[2026-01-01T00:00:00,500][INFO ][o.e.n.Node] [n1] due\n"

/* Each has an entry "old" and an entry "due", both with a stack trace. */
static const char *const logs[] = {
	OLD "java.lang.Exception: old\n\tat a.Old.run(Old.java:1)\n" DUE
	    "java.lang.Exception: due\n\tat a.Due.run(Due.java:1)\n",
	/* Elasticsearch 7 and OpenSearch write local times, and spread a trace over several lines.
	 */
	"{\"type\": \"server\", \"timestamp\": \"2026-01-01T02:00:00,499+02:00\", \"level\": "
	"\"WARN\", "
	"\"component\": \"o.e.n.Node\", \"node.name\": \"n1\", \"message\": \"old\" , \n"
	"\"stacktrace\": [\"java.lang.Exception: old\",\n\"at a.Old.run(Old.java:1)\"] }\n"
	"{\"type\": \"server\", \"timestamp\": \"2025-12-31T19:00:00,500-05:00\", \"level\": "
	"\"WARN\", "
	"\"component\": \"o.e.n.Node\", \"node.name\": \"n1\", \"message\": \"due\" , \n"
	"\"stacktrace\": [\"java.lang.Exception: due\",\n\"at a.Due.run(Due.java:1)\"] }\n",
	/* Elasticsearch 8 and 9 */
	"{\"@timestamp\":\"2026-01-01T00:00:00.499Z\", \"log.level\": \"WARN\", "
	"\"message\":\"old\", "
	"\"log.logger\":\"org.elasticsearch.node.Node\",\"error.stack_trace\":"
	"\"java.lang.Exception: old\\n\\tat a.Old.run(Old.java:1)\\n\"}\n"
	"{\"@timestamp\":\"2026-01-01T00:00:00.500Z\", \"log.level\": \"WARN\", "
	"\"message\":\"due\", "
	"\"log.logger\":\"org.elasticsearch.node.Node\",\"error.stack_trace\":"
	"\"java.lang.Exception: due\\n\\tat a.Due.run(Due.java:1)\\n\"}\n",
};

/* The caller frees the text. */
static char *select_from(const char *printed, enum tail_state expected)
{
	str_auto struct str out = STR_INIT;
	struct str text = STR_INIT;

	str_add(&out, printed);
	str_add(&text, "");
	assert_int_equal(command_log_select(&out, SINCE_US, NULL, &text), expected);
	return text.s;
}

static void assert_selects(const char *printed, enum tail_state expected, const char *kept)
{
	mem_auto char *text = select_from(printed, expected);

	assert_string_equal(text, kept);
}

static void a_trace_goes_with_its_entry_wherever_tail_cuts(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof logs / sizeof *logs; i++) {
		mem_auto char *due = select_from(logs[i], TAIL_WHOLE);

		assert_true(str_starts(due, "[2026-01-01T00:00:00,500]"));
		assert_non_null(strstr(due, "a.Due.run"));
		/* In the first of two copies, both entries are old. */
		mem_auto char *printed = mem_printf("%s%s", logs[i], logs[i]);

		strstr(printed, "500")[0] = '4';
		for (size_t n_cut = 0; n_cut < strlen(logs[i]); n_cut++)
			assert_selects(printed + n_cut, TAIL_WHOLE, due);
	}
}

static void a_new_file_is_whole_but_a_cut_one_is_not(void **state)
{
	(void)state;
	assert_selects(DUE, TAIL_WHOLE, DUE);
	assert_selects("\tat a.Old.run(Old.java:1)\n" DUE, TAIL_SHORT, DUE);
}

/* tail may happen to cut at the start of a line. */
static void a_full_tail_must_reach_back_to_the_mark(void **state)
{
	str_auto struct str log = STR_INIT;

	(void)state;
	while (log.n < (8 << 20) - strlen(DUE))
		str_add(&log, DUE);
	free(select_from(log.s, TAIL_WHOLE));
	str_add(&log, DUE);
	free(select_from(log.s, TAIL_SHORT));
	memcpy(log.s + strlen(DUE), OLD, strlen(OLD));
	free(select_from(log.s, TAIL_WHOLE));
}

static void only_entries_can_be_old(void **state)
{
	(void)state;
	assert_selects(OLD "ERROR: of that entry\n", TAIL_OLD, "");
	assert_selects("ERROR: no keystore\n", TAIL_WHOLE, "ERROR: no keystore\n");
	assert_selects("", TAIL_WHOLE, "");
}

static void a_table_keeps_its_head(void **state)
{
	mem_auto char *text = select_from(
		"@timestamp,message\n2026-01-01T00:00:00.499Z,old\n2026-01-01T00:00:00.500Z,due\n",
		TAIL_WHOLE);

	(void)state;
	assert_non_null(strstr(text, "due"));
	assert_null(strstr(text, "old"));
}

/* The node's clock may have been set back during the trial. */
static void all_stays_that_follows_a_due_entry(void **state)
{
	(void)state;
	assert_selects(OLD DUE OLD, TAIL_WHOLE, DUE OLD);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_trace_goes_with_its_entry_wherever_tail_cuts),
		cmocka_unit_test(a_new_file_is_whole_but_a_cut_one_is_not),
		cmocka_unit_test(a_full_tail_must_reach_back_to_the_mark),
		cmocka_unit_test(only_entries_can_be_old),
		cmocka_unit_test(a_table_keeps_its_head),
		cmocka_unit_test(all_stays_that_follows_a_due_entry),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
