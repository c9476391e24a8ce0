#include "lib/clock.h"
#include "lib/mem.h"
#include "report/export/to.h"
#include "report/out/interrupt.h"
#include "tests/unit/unit.h"
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

static char folder[] = "/tmp/test_to_XXXXXX";
static struct store *store;
static struct store_views views;
static struct store_views metrics; /* the one of them that is exported */
static pid_t server;
static struct client *client;

static int set_up(void **state)
{
	struct err err = ERR_INIT;

	if (!mkdtemp(folder) ||
	    store_open("tests/cases/recorded/demo.sqlite", STORE_READ, &store, &err) ||
	    store_begin_reading(store, &err) || store_views_load(store, &views, &err))
		return -1;
	for (size_t i = 0; i < views.n; i++)
		if (strcmp(views.v[i].name, "v_metric") == 0)
			metrics = (struct store_views){.v = &views.v[i], .n = 1};
	return metrics.n ? 0 : -1;
}

static int tear_down(void **state)
{
	struct err err = ERR_INIT;

	store_views_done(&views);
	return store_close(store, &err) || rmdir(folder) != 0;
}

/* Starts tests/cli/report/bulk_server.py, and a client that hardly pauses between its tries. */
static void serve(const char *mode)
{
	mem_auto char *port_file = mem_printf("%s/port", folder);
	mem_auto char *log = mem_printf("%s/log", folder);
	mem_auto char *command = mem_printf("exec python3 tests/cli/report/bulk_server.py %s %s %s",
					    mode, port_file, log);
	char shell[] = "sh", option[] = "-c", *argv[] = {shell, option, command, NULL};
	const struct client_access access = {.first_pause_us = US_PER_MS};
	struct err err = ERR_INIT;
	FILE *file;
	char url[64] = "http://127.0.0.1:";

	assert_int_equal(posix_spawnp(&server, argv[0], NULL, NULL, argv, environ), 0);
	while (!(file = fopen(port_file, "r"))) {
		assert_int_equal(waitpid(server, NULL, WNOHANG), 0);
		usleep(10000);
	}
	assert_non_null(fgets(url + strlen(url), 8, file));
	fclose(file);
	unlink(port_file);
	assert_int_equal(client_open(url, &access, &client, &err), 0);
}

static void stop(void)
{
	mem_auto char *log = mem_printf("%s/log", folder);

	client_close(client);
	kill(server, SIGKILL);
	waitpid(server, NULL, 0);
	unlink(log);
}

/* The server takes some documents, and then refuses all until its mode changes. Expects both texts
 * in the error. */
static void gives_up(const char *mode, const char *why, const char *tried)
{
	struct export_count count = {0}, rest = {0};
	struct err err = ERR_INIT;

	serve(mode);
	assert_int_equal(export_to(store, &metrics, true, client, &count, &err), ERR_ENV);
	if (!strstr(err.text, why) || !strstr(err.text, tried))
		fail_msg("%s: %s", mode, err.text);
	assert_true(count.created > 0);
	err = (struct err)ERR_INIT;
	kill(server, SIGUSR1);
	assert_int_equal(export_to(store, &metrics, true, client, &rest, &err), 0);
	assert_int_equal(rest.there, count.created);
	assert_true(rest.created > 0);
	stop();
}

static void a_busy_cluster_is_asked_six_times(void **state)
{
	gives_up("full", "/_bulk: status 429", " (tried 6 times): ");
	gives_up("no-room", "the cluster had no capacity for ", " (status 429, tried 6 times)");
	gives_up("no-primary", "the cluster had no active shard for ",
		 " (status 503, tried 6 times)");
}

static void interrupt(int number)
{
	raise(SIGINT);
}

/* The pause would take weeks. This test comes last, because the signal is never forgotten. */
static void a_signal_ends_a_pause(void **state)
{
	struct err err = ERR_INIT;

	serve("plain");
	interrupt_catch();
	signal(SIGALRM, interrupt);
	alarm(1);
	assert_int_equal(client_pause(client, 32, 0, &err), ERR_INTERRUPTED);
	stop();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_busy_cluster_is_asked_six_times),
		cmocka_unit_test(a_signal_ends_a_pause),
	};

	return cmocka_run_group_tests_name("to", tests, set_up, tear_down);
}
