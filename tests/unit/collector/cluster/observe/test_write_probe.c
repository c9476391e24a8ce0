#include "collector/cluster/observe/write_probe.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "schema/derive/derive.h"
#include "tests/unit/fake.h"
#include "tests/unit/unit.h"
#include <stdlib.h>
#include <string.h>

enum { N_NODES = 3 };

struct rig {
	struct loop *loop;
	struct http *http;
	struct fake fake;
	struct plan plan;
	struct driver driver;
	struct write_probe *w;
	int64_t next_number;
	const int64_t *counter;
	int64_t wanted;
};

static int set_up(void **state)
{
	struct rig *rig = mem_alloc(sizeof *rig);
	struct err err = ERR_INIT;

	*state = rig;
	if (loop_open(&rig->loop, &err) || http_open(rig->loop, &rig->http, &err))
		return -1;
	fake_start(&rig->fake, rig->loop, "seed 5\n", "n1 n2 n3");
	rig->driver.loop = rig->loop;
	rig->plan.write_probe_us = 4 * US_PER_MS;
	rig->plan.poll.timeout_us = 60 * US_PER_S; /* No write times out, even on a busy machine. */
	fake_nodes(&rig->fake, &rig->driver, N_NODES);
	rig->w = write_probe_new(rig->http, &rig->plan, &rig->driver, "rejoin-drill-1-1",
				 &rig->next_number);
	return 0;
}

static int tear_down(void **state)
{
	struct rig *rig = *state;
	write_probe_free(rig->w);
	fake_stop(&rig->fake);
	http_close(rig->http);
	loop_close(rig->loop);
	fake_nodes_done(&rig->driver);
	free(rig);
	return 0;
}

static bool has_counted(void *arg)
{
	const struct rig *rig = arg;

	return *rig->counter >= rig->wanted;
}

/* Waits for n more of what counter counts. */
static void await_more(struct rig *rig, const int64_t *counter, int64_t n)
{
	rig->counter = counter;
	rig->wanted = *counter + n;
	assert_int_equal(loop_wait(rig->loop, has_counted, rig, clock_us() + 30 * US_PER_S, false),
			 LOOP_DONE);
}

static void make_index(struct rig *rig)
{
	struct err err = ERR_INIT;

	assert_int_equal(write_probe_make_index(rig->w, NULL, &err), 0);
}

static void assert_adds_up(const struct rig *rig)
{
	const struct store_write_count *c = write_probe_count(rig->w);
	const write_rows *all = write_probe_writes(rig->w);
	int64_t n_ok = 0;

	assert_int_equal(c->due, c->sent + c->skipped);
	assert_int_equal(c->sent, c->ok + c->http_error + c->net_error + c->timeout);
	assert_int_equal(c->sent, (int64_t)all->n);
	for (size_t i = 0; i < all->n; i++) {
		assert_true(all->v[i].late_us >= 0 && all->v[i].took_us >= 0);
		n_ok += all->v[i].outcome == SAMPLE_OK;
	}
	assert_int_equal(c->ok, n_ok);
}

static bool has_each_node_written(void *arg)
{
	const struct rig *rig = arg;
	int n_writes[N_NODES] = {0};

	vec_for (write, write_probe_writes(rig->w))
		n_writes[write->node] += write->outcome == SAMPLE_OK;
	for (int i = 0; i < N_NODES; i++)
		if (n_writes[i] < 30)
			return false;
	return true;
}

static void writes_go_round_and_are_found(void **state)
{
	struct rig *rig = *state;
	struct str lost = STR_INIT;
	const write_rows *all = write_probe_writes(rig->w);

	make_index(rig);
	make_index(rig); /* there already: taken */
	write_probe_begin(rig->w, clock_us());
	assert_int_equal(write_probe_count(rig->w)->ok, 0);
	assert_int_equal(
		loop_wait(rig->loop, has_each_node_written, rig, clock_us() + 30 * US_PER_S, false),
		LOOP_DONE);
	write_probe_end(rig->w);
	assert_adds_up(rig);
	/* A busy machine skips slots, but each slot belongs to the next node. */
	vec_for (write, all) {
		int64_t n_slots = (write->due_us - all->v[0].due_us) / rig->plan.write_probe_us;

		assert_int_equal((write->node - all->v[0].node - n_slots) % N_NODES, 0);
	}
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(write_probe_count(rig->w)->found, write_probe_count(rig->w)->ok);
	assert_int_equal(write_probe_count(rig->w)->lost, 0);
	assert_int_equal(lost.n, 0);
	str_done(&lost);
}

static void failures_are_told_apart(void **state)
{
	struct rig *rig = *state;
	const struct store_write_count *c;

	write_probe_free(rig->w);
	rig->plan.poll.timeout_us = 60 * US_PER_MS; /* for the node that hangs */
	rig->w = write_probe_new(rig->http, &rig->plan, &rig->driver, "rejoin-drill-1-1",
				 &rig->next_number);
	c = write_probe_count(rig->w);
	make_index(rig);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &c->ok, 3);
	fake_say(&rig->fake, "now n2 status 503", 1);
	await_more(rig, &c->http_error, 2);
	fake_say(&rig->fake, "now n2 refuse", 1);
	await_more(rig, &c->net_error, 2);
	fake_say(&rig->fake, "now n2 hang", 1);
	await_more(rig, &c->timeout, 2);
	assert_true(c->skipped > 0);
	fake_say(&rig->fake, "now n2 ok", 1);
	await_more(rig, &c->ok, 6);
	write_probe_end(rig->w);
	assert_adds_up(rig);
}

static void a_lost_document_is_named(void **state)
{
	struct rig *rig = *state;
	struct str lost = STR_INIT;

	make_index(rig);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &write_probe_count(rig->w)->ok, 10);
	write_probe_end(rig->w);
	fake_say(&rig->fake, "now n1 forget 4", 1);
	fake_say(&rig->fake, "now n1 refuse", 1); /* another node tells */
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(write_probe_count(rig->w)->lost, 1);
	assert_int_equal(write_probe_count(rig->w)->found, write_probe_count(rig->w)->ok - 1);
	assert_string_equal(lost.s, "4");
	str_done(&lost);
}

static void unreadable_documents_are_lost_only_with_their_index(void **state)
{
	struct rig *rig = *state;
	const struct store_write_count *count = write_probe_count(rig->w);
	str_auto struct str lost = STR_INIT;
	struct err err = ERR_INIT;

	make_index(rig);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &count->ok, 3);
	write_probe_end(rig->w);

	fake_say(&rig->fake, "now n1 unreadable 9", 1); /* three tries on each node */
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(count->lost, -1);
	assert_int_equal(lost.n, 0);

	fake_say(&rig->fake, "now n1 unreadable 8", 1);
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(count->found, count->ok);

	assert_int_equal(write_probe_remove_index(rig->w, &err), 0);
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(count->lost, count->ok);
}

static void nobody_can_tell(void **state)
{
	struct rig *rig = *state;
	struct str lost = STR_INIT;
	struct err err = ERR_INIT;

	make_index(rig);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &write_probe_count(rig->w)->ok, 3);
	write_probe_end(rig->w);
	fake_say(&rig->fake, "now * status 503", N_NODES);
	write_probe_find_lost(rig->w, &lost);
	assert_int_equal(write_probe_count(rig->w)->found, -1);
	assert_int_equal(write_probe_count(rig->w)->lost, -1);
	assert_int_not_equal(write_probe_remove_index(rig->w, &err), 0);
	assert_non_null(strstr(err.text, "rejoin-drill-1-1"));
	err = (struct err)ERR_INIT;
	assert_int_not_equal(write_probe_make_index(rig->w, NULL, &err), 0);
}

static void the_index_is_removed(void **state)
{
	struct rig *rig = *state;
	const struct store_write_count *c = write_probe_count(rig->w);
	struct err err = ERR_INIT;

	make_index(rig);
	fake_say(&rig->fake, "now n1 refuse", 1);
	assert_int_equal(write_probe_remove_index(rig->w, &err), 0);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &c->http_error, 3); /* the fake makes no index by itself */
	write_probe_end(rig->w);
	assert_int_equal(c->ok, 0);
	assert_int_equal(write_probe_remove_index(rig->w, &err), 0);
}

/* Two trials with one writer: numbers go on. */
static void numbers_are_never_used_again(void **state)
{
	struct rig *rig = *state;
	int64_t before;

	make_index(rig);
	write_probe_begin(rig->w, clock_us());
	await_more(rig, &write_probe_count(rig->w)->ok, 5);
	write_probe_end(rig->w);
	before = rig->next_number;
	write_probe_begin(rig->w, clock_us());
	assert_int_equal(write_probe_writes(rig->w)->n, 0);
	await_more(rig, &write_probe_count(rig->w)->ok, 5);
	write_probe_end(rig->w);
	for (size_t i = 0; i < write_probe_writes(rig->w)->n; i++)
		assert_true(write_probe_writes(rig->w)->v[i].number > before);
	assert_adds_up(rig);
}

/* ---- write_gap, of writes made up ---- */

static void add(write_rows *all, int64_t sent_ms, int64_t took_ms, enum sample_outcome outcome)
{
	struct write_row write = {.due_us = sent_ms * US_PER_MS - 5,
				  .late_us = 5,
				  .took_us = took_ms * US_PER_MS,
				  .outcome = (uint8_t)outcome};

	vec_push(all, write);
}

static bool gap_of(const write_rows *all, int64_t end_ms, int64_t fault_ms,
		   struct metric_value *ret)
{
	const struct trial_rows rows = {.version = VERSION_LATEST,
					.writes = *all,
					.write_end_us = end_ms * US_PER_MS,
					.write_period_us = 20 * US_PER_MS};

	return client_times_write_gap(&rows, fault_ms * US_PER_MS, ret);
}

static void expect_gap(const write_rows *all, int64_t end_ms, int64_t fault_ms, int64_t lo_ms,
		       int64_t hi_ms, int censored)
{
	struct metric_value v;

	assert_true(gap_of(all, end_ms, fault_ms, &v));
	assert_int_equal(v.metric, METRIC_WRITE_GAP);
	assert_int_equal(v.origin, ORIGIN_OWN);
	assert_int_equal(v.observer, -1);
	assert_int_equal(v.lo_us, lo_ms * US_PER_MS);
	assert_int_equal(v.hi_us, hi_ms * US_PER_MS);
	assert_int_equal(v.censored, censored);
}

static void the_gap_is_the_longest_after_the_fault(void **state)
{
	write_rows all = {0};
	struct metric_value v;

	(void)state;
	assert_false(gap_of(&all, 125, 100, &v));
	add(&all, 10, 3, SAMPLE_OK);
	add(&all, 90, 3, SAMPLE_OK); /* a longer one before the fault is not it */
	add(&all, 98, 3, SAMPLE_OK);
	expect_gap(&all, 125, 100, 0, 11, -1);
	add(&all, 120, 2, SAMPLE_NET_ERROR);
	add(&all, 110, 300, SAMPLE_OK);
	add(&all, 140, 280, SAMPLE_OK);
	add(&all, 430, 5, SAMPLE_OK);
	expect_gap(&all, 440, 100, 410 - 101, 410 - 98, 0);
	expect_gap(&all, 440, 200, 410 - 101, 410 - 98, 0);
	assert_false(gap_of(&all, 440, 5, &v));	     /* none before */
	expect_gap(&all, 800, 100, 800 - 435, 0, 1); /* still none */
	vec_done(&all);
}

int main(void)
{
#define WRITER_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		WRITER_TEST(writes_go_round_and_are_found),
		WRITER_TEST(failures_are_told_apart),
		WRITER_TEST(a_lost_document_is_named),
		WRITER_TEST(unreadable_documents_are_lost_only_with_their_index),
		WRITER_TEST(nobody_can_tell),
		WRITER_TEST(the_index_is_removed),
		WRITER_TEST(numbers_are_never_used_again),
		cmocka_unit_test(the_gap_is_the_longest_after_the_fault),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
