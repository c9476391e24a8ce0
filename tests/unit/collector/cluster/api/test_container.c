/* The signs that a node runs in a container. */
#include "collector/cluster/api/container.h"
#include "tests/unit/unit.h"

static bool is_held(const char *build, int pid, const char *home, const char *group,
		    const char *type)
{
	json_auto_t *info = json_pack("{s:s,s:{s:i},s:{s:{s:s}}}", "build_type", build, "jvm",
				      "pid", pid, "settings", "path", "home", home);
	json_auto_t *os =
		json_pack("{s:{s:{s:{s:s}}}}", "os", "cgroup", "cpu", "control_group", group);
	json_auto_t *fs = json_pack("{s:{s:[{s:s}]}}", "fs", "data", "type", type);

	return container_holds_node(info, os, fs);
}

static void each_sign_is_enough(void **state)
{
	(void)state;
	assert_true(is_held("docker", 7, "/opt/es", "/", "ext4"));
	assert_true(is_held("rpm", 1, "/opt/es", "/", "ext4"));
	assert_true(is_held("tar", 7, "/opt/es", "/docker/0123", "ext4"));
	assert_true(is_held("tar", 7, "/opt/es", "/", "overlay"));
	assert_true(is_held("tar", 7, "/usr/share/opensearch", "/", "ext4"));
}

static void a_node_of_a_host_has_none(void **state)
{
	(void)state;
	assert_false(is_held("tar", 7, "/opt/es", "/", "ext4"));
	assert_false(is_held("deb", 7, "/usr/share/opensearch", "/", "ext4"));
	assert_false(
		is_held("tar", 7, "/usr/share/opensearch", "/system.slice/os.service", "ext4"));
	assert_false(is_held("tar", 7, "/opt/es", "/user.slice/user-0.slice", "ext4"));
	assert_false(container_holds_node(NULL, NULL, NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(each_sign_is_enough),
					   cmocka_unit_test(a_node_of_a_host_has_none)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
