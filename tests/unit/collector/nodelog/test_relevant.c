#include "collector/nodelog/lines.h"
#include "collector/nodelog/relevant.h"
#include "collector/nodelog/symptom.h"
#include "tests/unit/unit.h"
#include <string.h>

#define TIME "[2026-01-02T03:04:05,678]"
#define ENTRY(logger, message) TIME "[WARN ][" logger "] [n1] " message "\n"
#define STARTED ENTRY("o.e.n.Node               ", "started")
#define SLOW ENTRY("i.s.s.query", "[orders][0] took[5s], source[card]")
#define TRACE "java.io.IOException: a\nb\n\tat a.B.c(B.java:1)\nCaused by: a.BError\n\t... 3 more\n"
#define JSON(logger, rest)                                                                         \
	"{\"@timestamp\":\"2026-01-02T03:04:05.678Z\",\"log.level\":\"WARN\",\"log.logger\":"      \
	"\"" logger "\",\"elasticsearch.node.name\":\"n1\"," rest "}\n"

static void expect(const char *log, const char *expected)
{
	str_auto struct str text = STR_INIT;

	lines_convert(log, strlen(log), &text);
	relevant_select(&text);
	assert_string_equal(text.s, expected);
}

static void expect_kept(const char *log)
{
	expect(log, log);
}

static void an_entry_is_judged_by_its_logger(void **state)
{
	(void)state;
	expect_kept(STARTED ENTRY("o.o.c.c.JoinHelper", "a") ENTRY(
		"o.e.c.r.a.AllocationService", "b") ENTRY("o.e.i.r.PeerRecoveryTargetService", "c")
			    ENTRY("o.e.h.AbstractHttpServerTransport", "publish_address {d}"));
	expect(SLOW ENTRY("r.suppressed", "a") ENTRY("o.e.i.r.Reindexer", "b") ENTRY(
		       "o.e.d.c.c.Node", "c") ENTRY("org.acme.bootstrap.Node", "d") ENTRY("", "e")
		       ENTRY("o.e.h.AbstractHttpServerTransport", "handling request [/?q=card]")
			       TIME "[TRACE][o.e.c.s.MasterService] [n1] f\n",
	       "");
	expect_kept(ENTRY("", "node-left[{n2}{id} reason: disconnected]"));
	expect("", "");
}

static void json_is_judged_alike(void **state)
{
	(void)state;
	expect(JSON("org.elasticsearch.bootstrap.Elasticsearch",
		    "\"message\":\"a\",\"error.stack_trace\":\"a.BException\\n\\tat "
		    "a.B.c(B.java:1)\"") JSON("index.search.slowlog.query",
					      "\"elasticsearch.slowlog.source\":\"card\"")
		       JSON("rest.suppressed",
			    "\"message\":\"card\",\"error.stack_trace\":\"a.BException: card\""),
	       ENTRY("org.elasticsearch.bootstrap.Elasticsearch",
		     "a") "a.BException\n\tat a.B.c(B.java:1)\n");
}

static void a_stack_trace_goes_with_its_entry(void **state)
{
	(void)state;
	expect_kept(STARTED TRACE);
	expect(SLOW TRACE STARTED, STARTED);
	expect(STARTED "an unknown format\n" TRACE, STARTED);
	expect("\tat a.B.c(B.java:1)\nCaused by: a.BException: card\n" STARTED, STARTED);
	expect(STARTED "a.BException\n{\"audit\":1}\n\tat a.B.c(B.java:1)\n",
	       STARTED "a.BException\n");
}

#define SHARD(message) ENTRY("o.e.c.r.a.AllocationService", message)
#define FRAME "\tat a.B.c(B.java:1)\n"

static void only_an_exception_that_explains_keeps_its_message(void **state)
{
	(void)state;
	expect(SHARD("a") "a.BException: card\n# card\n" FRAME "Caused by: [b/c] DException[card]\n"
			  "\tSuppressed: a.TooMany: card\nCaused by: a.BException: a.CError: "
			  "card\nERROR: card\n",
	       SHARD("a") "a.BException: ...\n" FRAME "Caused by: [b/c] DException: ...\n"
			  "\tSuppressed: a.TooMany: ...\nCaused by: a.BException: a.CError: ...\n");
	expect(SHARD("a") "a.BException: card: No space left on device\n",
	       SHARD("a") "a.BException: ... No space left on device ...\n");
	expect(SHARD("a") "a.BException\n" FRAME "Killed\n",
	       SHARD("a") "a.BException\n" FRAME "Killed\n");
	expect(ENTRY("o.e.b.Handler",
		     "uncaught exception in thread [search]") "a.BException: card\n",
	       ENTRY("o.e.b.Handler",
		     "uncaught exception in thread [search]") "a.BException: ...\n");
	expect(STARTED
	       "Exception in thread \"search\" a.BException: card\nCaused by: a.CError: card\n",
	       STARTED
	       "Exception in thread \"search\" a.BException: ...\nCaused by: a.CError: ...\n");
	expect("a.BException: card\n" STARTED, "a.BException: ...\n" STARTED);

	expect_kept(TRACE);
	expect_kept(ENTRY("o.e.b.Handler", "uncaught exception in thread [main]") TRACE);
	expect_kept(ENTRY("o.e.c.c.JoinHelper", "failed to join, failure=a.BException: b") TRACE);
	expect_kept(SHARD("a") "Exception in thread \"main\" " TRACE);
	expect_kept(
		ENTRY("o.e.c.s.MasterService", "a") "a.FailedToCommitClusterStateException: b\n");
	expect_kept(ENTRY("o.e.t.TcpTransport",
			  "a") "a.DecoderException: javax.net.ssl.SSLException: b\n");
}

static void an_entry_ends_where_it_quotes_an_exception(void **state)
{
	(void)state;
	expect(SHARD("failing shard, failure [BException[card]; nested: CException[card]]"),
	       SHARD("failing shard, failure [BException: ..."));
	expect(SHARD("failing shard, failure=a.TooMany: card") "card\n" FRAME,
	       SHARD("failing shard, failure=a.TooMany: ...") FRAME);
	expect(SHARD("details[failed shard, failure a.BException: card]"),
	       SHARD("details[failed shard, failure a.BException: ..."));
	expect(ENTRY("o.e.i.e.Engine", "[a][0] failed engine [index id[card] origin[REPLICA]]"),
	       ENTRY("o.e.i.e.Engine", "[a][0] failed engine [index id: ..."));
	expect_kept(SHARD("failure [null], failure=null, markAsStale=true"));
}

static void a_slow_shutdown_and_a_corrupt_index_are_kept(void **state)
{
	(void)state;
	expect_kept(
		ENTRY("o.e.n.ShutdownPrepareService", "timed out while waiting [5s] for [2] tasks")
			ENTRY("o.e.h.AbstractHttpServerTransport",
			      "timed out while waiting [50]ms for clients to close connections"));
	expect(ENTRY("o.o.i.e.Engine",
		     "[a][0] failed engine [merge failed]") "a.CorruptIndexException: b\n" FRAME,
	       ENTRY("o.o.i.e.Engine",
		     "[a][0] failed engine [merge failed]") "a.CorruptIndexException: ...\n" FRAME);
}

static void failures_of_the_jvm_and_the_launcher_are_kept(void **state)
{
	(void)state;
	expect_kept("Exception in thread \"main\" " TRACE);
	expect_kept("Jan 02 03:04:05 es1 systemd[1]: elasticsearch.service: Failed\n");
	expect("a banner\nERROR: no keystore\n", "ERROR: no keystore\n");
	expect(SLOW "#\n# A fatal error has been detected by the Java Runtime Environment:\n# "
		    "SIGSEGV\n" SLOW,
	       "# A fatal error has been detected by the Java Runtime Environment:\n# SIGSEGV\n");
	expect(SLOW "ERROR: card\n# card\n", "");
}

static void of_other_lines_only_a_symptom_remains(void **state)
{
	str_auto struct str log = STR_INIT;

	(void)state;
	expect(ENTRY("r.suppressed",
		     "failed to parse value [card]") "a.BException: card: Disk quota exceeded\n",
	       TIME "[WARN ][r.suppressed] ... failed to parse value ...\n... Disk quota exceeded "
		    "...\n");
	expect("WARN master not discovered yet, card: have discovered [n1, n2]; card\n",
	       "... not discovered yet ... have discovered [n1, n2] ...\n");
	str_add(&log,
		ENTRY("a.b.C", "TcpChannel of card") "Caused by: PKIX path building failed\n");
	relevant_select(&log);
	assert_non_null(symptom_find_line(SYMPTOM_UNTRUSTED_CERTIFICATE, log.s));
	assert_null(strstr(log.s, "card"));
}

static void a_line_without_an_end_gets_none(void **state)
{
	(void)state;
	expect_kept(TIME "[INFO ][o.e.c.s.MasterService] [n1] node-left[{n2}{id");
	expect(STARTED "card", STARTED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_entry_is_judged_by_its_logger),
		cmocka_unit_test(json_is_judged_alike),
		cmocka_unit_test(a_stack_trace_goes_with_its_entry),
		cmocka_unit_test(only_an_exception_that_explains_keeps_its_message),
		cmocka_unit_test(an_entry_ends_where_it_quotes_an_exception),
		cmocka_unit_test(a_slow_shutdown_and_a_corrupt_index_are_kept),
		cmocka_unit_test(failures_of_the_jvm_and_the_launcher_are_kept),
		cmocka_unit_test(of_other_lines_only_a_symptom_remains),
		cmocka_unit_test(a_line_without_an_end_gets_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
