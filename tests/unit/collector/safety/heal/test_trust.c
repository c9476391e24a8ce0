#include "collector/safety/heal/trust.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct trust_entry session = {"u-1", "{\"cluster\":{}}",
					   "3-master-eligible\nn1\nn2\nn3"};

static char folder[64];

static int set_up(void **state)
{
	(void)state;
	snprintf(folder, sizeof folder, "/tmp/rejoin-unit-XXXXXX");
	return mkdtemp(folder) ? setenv("XDG_STATE_HOME", folder, 1) : -1;
}

static int tear_down(void **state)
{
	char *command = mem_printf("rm -r %s", folder);
	int code = system(command);

	(void)state;
	free(command);
	return code;
}

static char *list_path(const char *below)
{
	return mem_printf("%s/%srejoin/recorded", folder, below);
}

static void what_was_added_is_known(void **state)
{
	struct err err = ERR_INIT;
	char *path = list_path("");
	struct stat once, twice;

	(void)state;
	assert_false(trust_has(&session));
	assert_int_equal(trust_add(&session, &err), 0);
	assert_true(trust_has(&session));
	assert_int_equal(stat(path, &once), 0);
	assert_int_equal(trust_add(&session, &err), 0);
	assert_int_equal(stat(path, &twice), 0);
	assert_int_equal(once.st_size, twice.st_size);
	free(path);
}

static void a_changed_copy_is_not(void **state)
{
	const struct trust_entry changed[] = {
		{"u-2", session.plan_json, session.touched},
		{session.study_uuid, "{\"cluster\":{\"home\":\"/\"}}", session.touched},
		{session.study_uuid, session.plan_json, "3-master-eligible\nn1\nn2\nsshd"},
		/* the same bytes, parted elsewhere */
		{"u-1{", "\"cluster\":{}}", session.touched},
	};
	struct err err = ERR_INIT;

	(void)state;
	assert_int_equal(trust_add(&session, &err), 0);
	for (size_t i = 0; i < sizeof changed / sizeof *changed; i++)
		assert_false(trust_has(&changed[i]));
}

static void a_list_that_others_can_write_counts_for_nothing(void **state)
{
	struct err err = ERR_INIT;
	char *path = list_path("");

	(void)state;
	assert_int_equal(trust_add(&session, &err), 0);
	assert_int_equal(chmod(path, 0620), 0);
	assert_false(trust_has(&session));
	assert_int_equal(trust_add(&session, &err), ERR_ENV);
	assert_non_null(strstr(err.text, "/rejoin/recorded: Operation not permitted"));
	free(path);
}

static void a_home_that_cannot_be_written(void **state)
{
	struct err err = ERR_INIT;

	(void)state;
	setenv("XDG_STATE_HOME", "/dev/null/state", 1);
	assert_false(trust_has(&session));
	assert_int_equal(trust_add(&session, &err), ERR_ENV);
}

static void without_xdg_it_is_in_the_home_folder(void **state)
{
	struct err err = ERR_INIT;
	char *path = list_path(".local/state/");

	(void)state;
	unsetenv("XDG_STATE_HOME");
	setenv("HOME", folder, 1);
	assert_int_equal(trust_add(&session, &err), 0);
	assert_true(trust_has(&session));
	assert_int_equal(access(path, F_OK), 0);
	free(path);
}

static void a_relative_xdg_folder_is_ignored(void **state)
{
	struct err err = ERR_INIT;
	mem_auto char *path = list_path(".local/state/");
	mem_auto char *parent = mem_printf("%s/.local", folder);
	struct stat file;

	setenv("XDG_STATE_HOME", "state", 1);
	setenv("HOME", folder, 1);
	assert_int_equal(chdir(folder), 0);
	assert_int_equal(trust_add(&session, &err), 0);
	assert_int_equal(chdir("/"), 0);
	assert_int_equal(stat(path, &file), 0);
	assert_int_equal(file.st_mode & 0777, 0600);
	assert_int_equal(stat(parent, &file), 0);
	assert_int_equal(file.st_mode & 0777, 0700);
}

static void only_a_whole_hash_in_a_regular_file_counts(void **state)
{
	struct err err = ERR_INIT;
	mem_auto char *path = list_path("");
	struct stat file;

	assert_int_equal(trust_add(&session, &err), 0);
	assert_int_equal(stat(path, &file), 0);
	assert_int_equal(truncate(path, file.st_size - 1), 0);
	assert_true(trust_has(&session));
	assert_int_equal(truncate(path, file.st_size - 2), 0);
	assert_false(trust_has(&session));
	assert_int_equal(unlink(path), 0);
	assert_int_equal(mkfifo(path, 0600), 0);
	assert_int_equal(trust_add(&session, &err), ERR_ENV);
	assert_non_null(strstr(err.text, "Operation not permitted"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
		TEST(what_was_added_is_known),
		TEST(a_changed_copy_is_not),
		TEST(a_list_that_others_can_write_counts_for_nothing),
		TEST(a_home_that_cannot_be_written),
		TEST(without_xdg_it_is_in_the_home_folder),
		TEST(a_relative_xdg_folder_is_ignored),
		TEST(only_a_whole_hash_in_a_regular_file_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
