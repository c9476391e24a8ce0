/* Actions of the local driver on a node whose server is a shell script. */
#include "collector/driver/local/local.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <sched.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define LIMIT_US (60 * US_PER_S)

struct rig {
	char folder[64];
	struct plan plan;
	struct loop *loop;
	struct driver *driver;
	struct local_node *node;
	struct str events; /* "kill gone start " */
};

static void make_file(const struct rig *rig, const char *name, const char *text)
{
	mem_auto char *path = mem_printf("%s/%s", rig->folder, name);
	const struct files_owner self = {getuid(), getgid()};
	struct err err = ERR_INIT;

	assert_int_equal(text ? files_write(path, text, self, &err) : files_mkdir(path, self, &err),
			 0);
	assert_int_equal(chmod(path, 0755), 0);
}

/* The folder is both the distribution and its Java. A text of NULL makes a folder. */
static void make_home(const struct rig *rig)
{
	make_file(rig, "bin", NULL);
	make_file(rig, "lib", NULL);
	make_file(rig, "config", NULL);
	/* No exec: meanwhile, the driver could not read the environment by which it knows a server.
	 */
	make_file(rig, "bin/elasticsearch", "#!/bin/sh\necho $$ > \"$2\"\nsleep 300\nexit\n");
	make_file(rig, "bin/java", "");
	make_file(rig, "release", "JAVA_VERSION=\"21\"\n");
	make_file(rig, "lib/elasticsearch-8.19.0.jar", "");
	make_file(rig, "config/log4j2.properties", "#\n");
	make_file(rig, "config/jvm.options", "#\n");
}

static void on_event(void *arg, const struct driver_event *event)
{
	struct rig *rig = arg;

	str_addf(&rig->events, "%s%s ",
		 event->kind == DRIVER_GONE ? "gone" : action_rows[event->action].name,
		 event->error ? event->error : "");
}

static bool has_server(void *arg)
{
	return ((const struct rig *)arg)->node->server != 0;
}

static void open_rig(struct rig *rig)
{
	struct plan_cluster cluster = {.label = (char *)"one", .n_nodes = 1, .master_eligible = 1};
	struct err err = ERR_INIT;
	mem_auto char *work_dir = mem_printf("%s/rejoin-run", rig->folder);

	make_home(rig);
	rig->plan = (struct plan){.driver = (char *)"local",
				  .home = rig->folder,
				  .java = rig->folder,
				  .heap_bytes = 1 << 20};
	vec_push(&rig->plan.clusters, cluster);
	if (driver_new(&rig->plan, rig->loop, work_dir, &rig->driver, &err) ||
	    rig->driver->ops->open(rig->driver, 0, &err))
		fail_msg("%s", err.text);
	rig->driver->on_event = on_event;
	rig->driver->arg = rig;
	rig->node = &((struct local *)rig->driver)->nodes[0];
	assert_int_equal(loop_wait(rig->loop, has_server, rig, clock_us() + LIMIT_US, false),
			 LOOP_DONE);
}

static int set_up(void **state)
{
	struct rig *rig = *state = mem_alloc(sizeof *rig);

	snprintf(rig->folder, sizeof rig->folder, "/tmp/rejoin-unit-XXXXXX");
	if (!mkdtemp(rig->folder) || chmod(rig->folder, 0755))
		return -1;
	return loop_open(&rig->loop, &(struct err)ERR_INIT);
}

static int tear_down(void **state)
{
	struct rig *rig = *state;
	struct err err = ERR_INIT;

	if (rig->driver) {
		rig->driver->ops->close(rig->driver, &err);
		rig->driver->ops->free(rig->driver);
	}
	loop_close(rig->loop);
	files_remove_tree(rig->folder, NULL, &err);
	vec_done(&rig->plan.clusters);
	str_done(&rig->events);
	free(rig);
	return err.code;
}

static void act_and_wait(struct rig *rig, enum action action)
{
	struct err err = ERR_INIT;

	assert_int_equal(driver_act(rig->driver, 0, action, &err), 0);
	assert_int_equal(
		loop_wait(rig->loop, driver_is_idle, rig->driver, clock_us() + LIMIT_US, false),
		LOOP_DONE);
}

static void a_start_waits_for_the_end_of_the_last_life(void **state)
{
	struct rig *rig = *state;
	pid_t old;

	open_rig(rig);
	old = rig->node->launcher;
	/* A paused server does not act on the stop, so the start has to wait. */
	act_and_wait(rig, ACTION_PAUSE);
	assert_int_equal(waitid(P_PID, (id_t)old, &(siginfo_t){0}, WSTOPPED | WNOWAIT), 0);
	act_and_wait(rig, ACTION_STOP);
	assert_int_equal(driver_act(rig->driver, 0, ACTION_START, &(struct err)ERR_INIT), 0);
	assert_true(rig->node->start_wanted);
	life_kill(rig->node);
	assert_int_equal(
		loop_wait(rig->loop, driver_is_idle, rig->driver, clock_us() + LIMIT_US, false),
		LOOP_DONE);
	assert_string_equal(rig->events.s, "pause stop gone start ");
	assert_true(life_running(rig->node));
	assert_int_not_equal(rig->node->launcher, old);
}

static void a_start_may_follow_a_kill_at_once(void **state)
{
	struct rig *rig = *state;
	pid_t old;

	open_rig(rig);
	old = rig->node->launcher;
	assert_int_equal(driver_act(rig->driver, 0, ACTION_KILL, &(struct err)ERR_INIT), 0);
	act_and_wait(rig, ACTION_START);
	assert_string_equal(rig->events.s, "kill gone start ");
	assert_true(life_running(rig->node));
	assert_int_not_equal(rig->node->launcher, old);
}

static void a_start_of_a_running_node_changes_nothing(void **state)
{
	struct rig *rig = *state;
	pid_t old;

	open_rig(rig);
	old = rig->node->launcher;
	act_and_wait(rig, ACTION_START);
	assert_string_equal(rig->events.s, "start ");
	assert_true(life_running(rig->node));
	assert_int_equal(rig->node->launcher, old);
}

/* This needs root and iptables, and a network of its own to leave this machine's alone. */
static void open_rig_with_firewall(struct rig *rig)
{
	if (unshare(CLONE_NEWNET) || cut_check(rig->loop, &(struct err)ERR_INIT))
		skip();
	open_rig(rig);
}

static void a_start_after_a_vanish_removes_the_rules_first(void **state)
{
	struct rig *rig = *state;
	pid_t old;

	open_rig_with_firewall(rig);
	old = rig->node->launcher;
	act_and_wait(rig, ACTION_VANISH);
	assert_int_equal(rig->node->cut, CUT_ALL);
	act_and_wait(rig, ACTION_START);
	assert_string_equal(rig->events.s, "vanish gone start ");
	assert_int_equal(rig->node->cut, CUT_NONE);
	assert_true(life_running(rig->node));
	assert_int_not_equal(rig->node->launcher, old);
}

static bool has_ended(void *arg)
{
	return ((const struct rig *)arg)->node->launcher == 0;
}

static void the_rules_also_go_if_the_vanished_server_has_died(void **state)
{
	struct rig *rig = *state;

	open_rig_with_firewall(rig);
	act_and_wait(rig, ACTION_VANISH);
	life_kill(rig->node);
	assert_int_equal(loop_wait(rig->loop, has_ended, rig, clock_us() + LIMIT_US, false),
			 LOOP_DONE);
	act_and_wait(rig, ACTION_START);
	assert_string_equal(rig->events.s, "vanish gone start ");
	assert_int_equal(rig->node->cut, CUT_NONE);
	assert_true(life_running(rig->node));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {TEST(a_start_waits_for_the_end_of_the_last_life),
					   TEST(a_start_may_follow_a_kill_at_once),
					   TEST(a_start_of_a_running_node_changes_nothing),
					   TEST(a_start_after_a_vanish_removes_the_rules_first),
					   TEST(the_rules_also_go_if_the_vanished_server_has_died)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
