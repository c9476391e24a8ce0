#include "collector/plan/guard_lines.h"
#include "lib/mem.h"
#include "tests/unit/unit.h"
#include <string.h>

/* With the number 0, the guard must be accepted. */
static void expect_lost_line(const char *guard, int number)
{
	const struct plan plan = {.file = (char *)"p.yml", .hooks.guard = (char *)guard};
	mem_auto char *words = mem_printf("line %d may fail", number);
	struct err err = ERR_INIT;

	guard_lines_check(&plan, &err);
	if (number ? !strstr(err.text, words) : err.code != 0)
		fail_msg("%s: %s", guard, err.code ? err.text : "accepted");
}

static void a_line_that_sh_would_ignore_is_refused(void **state)
{
	(void)state;
	expect_lost_line("! a\nb", 1);
	expect_lost_line("# it's a\n\n  a && b # || exit\nc\n", 3);
	expect_lost_line("a &&\n  b\nc", 1);
	expect_lost_line("! a \\\n  'exit ||' | b\nc", 1);
	expect_lost_line("if a; then\n  b\nfi\n! c\nz", 4);
	expect_lost_line("case $# in\n a) b;;\nesac\nf() { a; }\n[[ a ]] && c\nz", 5);
	expect_lost_line("a <<-'EOF' 2>&1\n\tit's\n\tEOF\n! echo if\nc", 4);
}

static void other_lines_are_accepted(void **state)
{
	static const char *const guards[] = {
		"a\n! b\n\n# c\n",
		"a\nb &&\n  c",
		"a\nb \\\n  && c",
		"! a || exit 1\na && b || c\na && exit 1\nz",
		"a && {\n  b\n  exit 1\n}\nc",
		"! a |\n  b || c\nz",
		"a && b\ntest $? = 0",
		"if a && b; then\n  ! c\nfi\nz",
		"if\n  ! a &&\n  b\nthen c; fi\nz",
		"while ! a && b; do c; done\nuntil a && b\ndo c; done\nz",
		"[[ a && b ]]\n(a && b)\nx=$(a && b) y=`a && b` z=$((1 && (2 << 1)))\nc",
		"a 'b\n! c && d' \"e && $(f \"g && h\")\" \\&\\&\ni",
		"a # b && c\ntest ! -e d\ne",
		"a << E\n! b\nc && d\nE\ne",
		"a 'b\n! c\nz",
		"fi\n! a\nb",
		NULL,
	};

	(void)state;
	for (const char *const *guard = guards; *guard; guard++)
		expect_lost_line(*guard, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_line_that_sh_would_ignore_is_refused),
		cmocka_unit_test(other_lines_are_accepted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
