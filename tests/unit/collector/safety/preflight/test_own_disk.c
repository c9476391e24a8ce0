/* Which file systems the fault disk may freeze, by what a server says of them. */
#include "collector/safety/preflight/ready.h"
#include "tests/unit/engine_rig.h"
#include <string.h>

/* Returns the one line that own_disk_check has for a node whose second data directory has this
 * type.
 */
static struct ready_line line_for(const char *build_type, const char *type, bool is_allowed)
{
	mem_auto char *disks = mem_printf("{\"nodes\":{\"a\":{\"name\":\"n1\",\"fs\":{\"data\":["
					  "{\"mount\":\"/d1 (/dev/sdb)\",\"type\":\"xfs\"},"
					  "{\"mount\":\"/d2 (/dev/sdc)\",\"type\":\"%s\"}]}}}}",
					  type);
	mem_auto char *infos = mem_printf("{\"nodes\":{\"a\":{\"build_type\":\"%s\","
					  "\"settings\":{\"path\":{\"home\":\"/es\"}}}}}",
					  build_type);
	char url[] = "http://n1";
	struct plan_host host = {.url = url};
	struct plan_cluster cluster = {.hosts = {.v = &host, .n = 1}};
	struct plan plan = {.clusters = {.v = &cluster, .n = 1}};
	struct session session = {.plan = &plan, .loop = loop};
	struct err err = ERR_INIT;
	ready_lines lines = {0};
	struct ready_line line;

	plan.allow[ALLOW_SHARED_DISK] = is_allowed;
	assert_int_equal(http_open(loop, &session.http, &err), 0);
	http_set_access(session.http, &(struct http_access){.unix_socket = sock});
	fake_engine_says(fake, "GET /_nodes/stats/fs", 200, disks);
	fake_engine_says(fake, "GET /_nodes/settings", 200, infos);
	own_disk_check(&session, &lines);
	http_close(session.http);
	assert_int_equal(lines.n, 1);
	line = lines.v[0];
	vec_done(&lines);
	return line;
}

static void assert_line(struct ready_line line, enum ready_verdict verdict, const char *words)
{
	assert_int_equal(line.verdict, verdict);
	assert_non_null(strstr(line.text, words));
	free(line.text);
}

static void what_is_usually_shared_must_be_allowed(void **state)
{
	(void)state;
	assert_int_equal(engine_rig_open(), 0);
	assert_line(line_for("rpm", "ext4", false), READY_UNPROVEN, "bind mount");
	assert_line(line_for("docker", "ext4", false), READY_WRONG, "a container volume");
	assert_line(line_for("rpm", "btrfs", false), READY_WRONG, "on btrfs");
	assert_line(line_for("docker", "btrfs", true), READY_UNPROVEN, "bind mount");
	assert_int_equal(engine_rig_close(), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_usually_shared_must_be_allowed)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
