/* The same elections are found in a log whatever the size of the blocks in which it is read. */
#include "collector/inspect/logs/read/scan.h"
#include "collector/inspect/logs/solve/solve.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <string.h>

#define NODE(name) "{" name "}{id-" name "}{eph}{127.0.0.1}"
#define COORDINATOR "[INFO ][o.o.c.c.Coordinator      ] [a] cluster-manager node [" NODE("b") "] "
#define APPLIER "[INFO ][o.o.c.s.ClusterApplierService] [a] cluster-manager node changed "

/* 40 days, each with an election and lines that are about something else. */
static void write_log(struct str *log)
{
	for (int day = 0; day < 40; day++) {
		char date[32];

		snprintf(date, sizeof date, "2026-%02d-%02dT10:00:0", day / 28 + 1, day % 28 + 1);
		for (int i = 0; i < day; i++)
			str_addf(log, "[%s0,000][INFO ][o.o.n.Node               ] [a] line %d\n",
				 date, i);
		str_addf(log, "[%s1,000]%sfailed, restarting discovery\n", date, COORDINATOR);
		str_addf(log, "a.B: node [%s] failed [3] consecutive checks\n\tat a.B\n",
			 NODE("b"));
		str_addf(log,
			 "[%s1,001]%s{previous [%s], current []}, term: %d, version: 1, reason: "
			 "becoming candidate: onLeaderFailure\n",
			 date, APPLIER, NODE("b"), day + 1);
		str_addf(
			log,
			"[%s2,002]%s{previous [], current [%s]}, term: %d, version: 1, reason: x\n",
			date, APPLIER, NODE("b"), day + 2);
	}
}

/* Gives scan whole lines of about size bytes, and again those that it has not read. */
static void scan_all(struct past *past, const struct str *log, size_t size)
{
	struct scan scan;
	size_t at = 0, more = 0;
	char *first_line;

	scan_begin(&scan, past, 0, false);
	scan.name = "log";
	scan.fallback_node = past_name(past, "log", 3);
	while (at < log->n) {
		size_t n = size + more < log->n - at ? size + more : log->n - at;
		const char *newline = memrchr(log->s + at, '\n', n);
		size_t whole = newline ? (size_t)(newline + 1 - log->s) - at : 0;
		size_t taken = scan_add(&scan, log->s + at, whole, at + whole == log->n);

		assert_true(taken <= whole);
		more = taken ? 0 : more + size;
		at += taken;
	}
	assert_true(scan_end(&scan, &first_line));
	free(first_line);
}

static void any_size_of_blocks(void **state)
{
	struct str log = STR_INIT;

	(void)state;
	write_log(&log);
	for (size_t size = 100; size < 2 * log.n; size += size / 3) {
		struct past past = {.until_us = INT64_MAX, .clock_error_us = -1};
		const struct past_outage *outage;

		scan_all(&past, &log, size);
		solve_past(&past);
		assert_int_equal(past.elections.n, 40);
		vec_each (outage, &past.exact_outages) {
			assert_int_equal(outage->found_us - outage->lost_us, 1001000);
			assert_int_equal(outage->cause, CAUSE_CHECKS);
			assert_int_equal(outage->n_checks, 3);
		}
		assert_int_equal(past.warnings.n, 0);
		past_done(&past);
	}
	str_done(&log);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(any_size_of_blocks)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
