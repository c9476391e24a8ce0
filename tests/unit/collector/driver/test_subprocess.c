/* Whether what a failed command began may go on without it. */
#include "collector/driver/subprocess.h"
#include "tests/unit/unit.h"

static bool may_go_on(int code, const char *said)
{
	const struct subprocess_result result = {
		.end = SUBPROCESS_EXITED, .code = code, .error_output.s = (char *)said};

	return subprocess_may_go_on(&result);
}

static void a_command_that_was_killed_may_go_on(void **state)
{
	(void)state;
	assert_true(subprocess_may_go_on(&(struct subprocess_result){.end = SUBPROCESS_TIMED_OUT}));
	assert_true(subprocess_may_go_on(
		&(struct subprocess_result){.end = SUBPROCESS_SIGNALLED, .code = 9}));
}

static void a_command_that_was_refused_is_over(void **state)
{
	(void)state;
	assert_false(may_go_on(1, "Warning: Permanently added 'es1' to the list of known hosts.\r\n"
				  "sudo: a password is required\n"));
	assert_false(may_go_on(1, "sudo-rs: interactive authentication is required\n"));
	assert_false(may_go_on(1, "sudo: interactive authentication is required\n"));
	assert_false(may_go_on(1, "sudo: I'm sorry drill. I'm afraid I can't do that\n"));
	assert_false(may_go_on(1, "sudo-rs: Sorry, user drill may not run sudo on es1.\n"));
	assert_false(may_go_on(1,
			       "Failed to stop es.service: Access denied as the requested "
			       "operation requires interactive authentication.\n"
			       "See system logs and 'systemctl status es.service' for details.\n"));
	assert_false(may_go_on(5, "Failed to stop es.service: Unit es.service not loaded.\n"));
	assert_false(may_go_on(1, "Error from server (NotFound): pods \"es-0\" not found\n"));
}

static void any_other_failure_may_go_on(void **state)
{
	(void)state;
	assert_true(may_go_on(1, ""));
	assert_true(may_go_on(1, "Unable to connect to the server: unexpected EOF\n"));
	assert_true(may_go_on(255, "Broken pipe\nssh: connect to host es1 port 22: No route\n"));
	assert_true(may_go_on(1, "error: timed out waiting for the condition on pods/es-0\n"));
	assert_true(may_go_on(1, "Job for es.service failed because a timeout was exceeded.\n"
				 "See \"systemctl status es.service\" for details.\n"));
}

static void ssh_may_lose_its_way_before_or_after(void **state)
{
	(void)state;
	assert_true(may_go_on(255, "client_loop: send disconnect: Broken pipe\n"));
	assert_true(may_go_on(255, ""));
	assert_false(may_go_on(255, "ssh: connect to host es1 port 22: Connection timed out\n"));
	assert_false(may_go_on(255, "drill@es1: Permission denied (publickey).\n"));
}

static enum failure_cause cause_of(const char *said)
{
	return subprocess_failure(
		&(struct subprocess_result){.code = EXIT_SSH, .error_output.s = (char *)said});
}

static void the_last_line_gives_the_cause(void **state)
{
	(void)state;
	assert_int_equal(cause_of("Welcome\nme@es1: Permission denied (publickey).\r\n"),
			 FAILURE_CREDENTIALS);
	assert_int_equal(
		cause_of("Host key verification failed.\r\n"
			 "kex_exchange_identification: Connection closed by remote host\r\n"
			 "Connection closed by UNKNOWN port 65535\r\n"),
		FAILURE_HOST_KEY);
	assert_true(may_go_on(EXIT_SSH, "Connection closed by UNKNOWN port 65535\n"));
	/* A firewall causes this, so another key would not help. */
	assert_int_equal(cause_of("ssh: connect to host es1 port 22: Permission denied\n"),
			 FAILURE_NO_CONNECTION);
	assert_int_equal(cause_of("Host key verification failed.\nBroken pipe\n"), FAILURE_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_that_was_killed_may_go_on),
		cmocka_unit_test(a_command_that_was_refused_is_over),
		cmocka_unit_test(the_last_line_gives_the_cause),
		cmocka_unit_test(any_other_failure_may_go_on),
		cmocka_unit_test(ssh_may_lose_its_way_before_or_after),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
