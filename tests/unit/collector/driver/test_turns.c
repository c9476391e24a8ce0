/* The rules for the order of actions on a node, with a node that does what the test says. */
#include "collector/driver/driver.h"
#include "lib/clock.h"
#include "tests/unit/unit.h"
#include <string.h>

static struct driver driver;
static struct str story; /* what began, and what was reported */
static const char *refusal;

static int begin(struct driver *of, int node, enum action action, struct err *err)
{
	(void)of;
	(void)node;
	str_addf(&story, "%s begins; ", action_rows[action].name);
	return refusal ? err_set(err, ERR_ENV, "%s", refusal) : 0;
}

static void on_event(void *arg, const struct driver_event *event)
{
	(void)arg;
	if (event->kind == DRIVER_GONE)
		str_add(&story, "gone; ");
	else
		str_addf(&story, "%s %s; ", action_rows[event->action].name,
			 event->error ? event->error : "done");
}

static int set_up(void **state)
{
	static const struct driver_ops ops = {.begin = begin, .kill_overtakes = true};
	struct err err = ERR_INIT;

	(void)state;
	driver = (struct driver){.ops = &ops, .on_event = on_event};
	vec_push(&driver.nodes, (struct driver_node){0});
	refusal = NULL;
	return loop_open(&driver.loop, &err);
}

static int tear_down(void **state)
{
	(void)state;
	driver_drop_nodes(&driver);
	str_done(&story);
	loop_close(driver.loop);
	return 0;
}

static void ask(enum action action)
{
	struct err err = ERR_INIT;

	assert_int_equal(driver_act(&driver, 0, action, &err), 0);
}

static void acted(enum action action, const char *error)
{
	const struct driver_event event = {.action = action, .error = error};

	driver_acted(&driver, 0, &event);
}

static bool has_fired(void *arg)
{
	(void)arg;
	return !driver.timer.is_set;
}

/* Lets the loop report, and compares everything that happened since the last time. */
static void tells(const char *expected)
{
	loop_wait(driver.loop, has_fired, NULL, clock_us() + 60 * US_PER_S, false);
	assert_string_equal(story.s ? story.s : "", expected);
	str_clear(&story);
}

static void an_end_is_reported_after_its_cause(void **state)
{
	(void)state;
	ask(ACTION_STOP);
	driver.nodes.v[0].gone = (struct interval){1, 2};
	driver_report_gone(&driver, 0);
	tells("stop begins; ");
	acted(ACTION_STOP, NULL);
	tells("stop done; gone; ");
	driver.nodes.v[0].gone = (struct interval){3, 4};
	driver_report_gone(&driver, 0);
	tells("gone; ");
}

static void actions_wait_but_a_kill_overtakes_a_stop(void **state)
{
	(void)state;
	ask(ACTION_STOP);
	ask(ACTION_KILL);
	ask(ACTION_START);
	ask(ACTION_KILL);
	tells("stop begins; kill begins; ");
	acted(ACTION_KILL, NULL);
	tells("kill done; ");
	acted(ACTION_STOP, "timed out");
	tells("stop timed out; start begins; ");
	acted(ACTION_START, NULL);
	tells("start done; kill begins; ");
}

static void closing_drops_only_what_harms(void **state)
{
	(void)state;
	ask(ACTION_STOP);
	ask(ACTION_PAUSE);
	ask(ACTION_START);
	driver_drop_turns(&driver, false);
	tells("stop begins; pause the cluster is being closed; ");
	acted(ACTION_STOP, NULL);
	tells("stop done; start begins; ");
	assert_false(driver_is_idle(&driver));
	acted(ACTION_START, NULL);
	tells("start done; ");
	assert_true(driver_is_idle(&driver));
}

static void an_action_that_cannot_begin_is_refused_or_reported(void **state)
{
	struct err err = ERR_INIT;

	(void)state;
	ask(ACTION_STOP);
	ask(ACTION_START);
	refusal = "no";
	acted(ACTION_STOP, NULL);
	tells("stop begins; stop done; start begins; start no; ");
	assert_int_equal(driver_act(&driver, 0, ACTION_KILL, &err), ERR_ENV);
	assert_true(driver_is_idle(&driver));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(an_end_is_reported_after_its_cause),
		TEST(actions_wait_but_a_kill_overtakes_a_stop),
		TEST(closing_drops_only_what_harms),
		TEST(an_action_that_cannot_begin_is_refused_or_reported),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
