#include "collector/driver/command/sudoers.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"

#define FREE "    (ALL) NOPASSWD: ALL\n"
#define ASKS "    (ALL : ALL) ALL\n"

static void the_last_certain_match_decides(void **state)
{
	static const struct {
		enum sudoers_password expected;
		const char *rules, *user, *defaults;
	} cases[] = {
		{PASSWORD_NEEDED, FREE ASKS, NULL, ""},
		{PASSWORD_NOT_NEEDED, ASKS FREE, NULL, ""},
		{PASSWORD_NEEDED, FREE " (db, root) /bin/systemctl stop *", NULL, ""},
		{PASSWORD_NEEDED, FREE " (root) CWD=/ SETENV: /usr/bin/", NULL, ""},
		{PASSWORD_NEEDED, " (root) NOPASSWD: ALL, PASSWD: /bin/ls, /bin/systemctl", NULL,
		 ""},
		{PASSWORD_NOT_NEEDED,
		 ASKS " (db, root) NOPASSWD: /bin/ls, /bin/systemctl stop es\r\n", NULL, ""},
		{PASSWORD_NOT_NEEDED,
		 FREE " (root) /bin/ls a\\, ALL, /bin/systemctl start es, !/bin/su", NULL, ""},
		{PASSWORD_NOT_NEEDED, FREE " (root) /bin/systemctl \"\", sudoedit /etc/*", NULL,
		 ""},
		{PASSWORD_NOT_NEEDED, FREE " (db) ALL", NULL, ""},
		{PASSWORD_NEEDED, FREE " (db) ALL", "db", ""},
		{PASSWORD_NOT_NEEDED, FREE " (ALL, !root) ALL", NULL, ""},
		{PASSWORD_NOT_NEEDED, FREE " (drill : root) ALL", NULL, ""},
		{PASSWORD_NEEDED, ASKS " (db) NOPASSWD: ALL", NULL, ""},
		{PASSWORD_NOT_NEEDED, FREE ASKS, "drill", ""},
		{PASSWORD_NEEDED, ASKS " (root) NOPASSWD: /bin/systemctl kill --signal\\=KILL es",
		 NULL, ""},
		{PASSWORD_UNKNOWN, FREE " (%wheel) ALL", NULL, ""},
		{PASSWORD_UNKNOWN, FREE " (#0) ALL", NULL, ""},
		{PASSWORD_UNKNOWN, FREE " (root) /opt/systemctl", NULL, ""},
		{PASSWORD_UNKNOWN, FREE " (root) SERVICES", NULL, ""},
		{PASSWORD_UNKNOWN, FREE " (root) NOTAFTER=20200101000000Z ALL", NULL, ""},
		{PASSWORD_UNKNOWN, ASKS " (root) NOPASSWD: /bin/systemctl ^start.*$", NULL, ""},
		{PASSWORD_NOT_NEEDED, " (root) NOPASSWD: /bin/systemctl ^stop.*$", NULL, ""},
		{PASSWORD_UNKNOWN, ASKS " (root) NOPASSWD: /bin/ls,\n        /bin/systemctl", NULL,
		 ""},
		{PASSWORD_UNKNOWN, FREE ASKS, NULL, "!authenticate"},
		{PASSWORD_NOT_NEEDED, ASKS, NULL, "!authenticate"},
		{PASSWORD_UNKNOWN, ASKS, NULL, "listpw=never"},
		{PASSWORD_UNKNOWN, FREE " (root) ALL", NULL, "runas_default=db"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		mem_auto char *list =
			mem_printf("    %s\n\nUser drill" SUDOERS_HEADING " on es:\n%s",
				   cases[i].defaults, cases[i].rules);

		if (sudoers_password_need(list, "/usr/bin/systemctl stop es", cases[i].user) !=
		    cases[i].expected)
			fail_msg("%s", list);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_last_certain_match_decides),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
