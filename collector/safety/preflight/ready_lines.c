#include "collector/safety/preflight/ready_lines.h"
#include "collector/cluster/session.h"

enum { MAX_NAMES = 10 }; /* in a line */

void ready_take(ready_lines *lines, enum ready_verdict verdict, char *text)
{
	vec_push(lines, (struct ready_line){.verdict = verdict, .text = text});
}

void ready_drop_from(ready_lines *lines, size_t first)
{
	while (lines->n > first)
		free(lines->v[--lines->n].text);
}

void ready_done(ready_lines *lines)
{
	ready_drop_from(lines, 0);
	vec_done(lines);
}

const char *ready_sign(enum ready_verdict verdict)
{
	static const char *const signs[] = {
		[READY_OK] = "ok",	 [READY_ADVICE] = " !",	 [READY_WARNING] = " !",
		[READY_UNPROVEN] = "??", [READY_NOT_YET] = "!!", [READY_WRONG] = "!!"};

	return signs[verdict];
}

enum ready_verdict ready_worst_from(const ready_lines *lines, size_t first)
{
	enum ready_verdict worst = READY_OK;

	for (size_t i = first; i < lines->n; i++)
		if (lines->v[i].verdict > worst)
			worst = lines->v[i].verdict;
	return worst;
}

void ready_add_list(struct str *text, const char *const *names, size_t n)
{
	str_add_list(text, names, n, MAX_NAMES);
}

const char *ready_note_on_accepting(const struct session *session)
{
	return session->study_id && !session->is_heal ? ", which needs a new drill" : "";
}

const struct ready_line *ready_find_obstacle(const ready_lines *lines)
{
	const struct ready_line *worst = NULL;

	vec_for (line, lines)
		if (line->verdict >= READY_NOT_YET && (!worst || line->verdict > worst->verdict))
			worst = line;
	return worst;
}

size_t ready_count(const ready_lines *lines, enum ready_verdict verdict)
{
	size_t n = 0;

	vec_for (line, lines)
		n += line->verdict == verdict;
	return n;
}

void ready_label_from(ready_lines *lines, size_t first, const char *label)
{
	struct ready_line *line;

	vec_each_from (line, lines, first) {
		char *text = mem_printf("%s: %s", label, line->text);

		free(line->text);
		line->text = text;
	}
}

void ready_print(const ready_lines *lines, enum ready_verdict verdict, const char *heading,
		 void (*print_line)(char *text))
{
	static const char *const margins[] = {
		[READY_PLAIN] = "  ", [READY_MARKED] = "! ", [READY_DETAIL] = "    "};

	if (ready_count(lines, verdict))
		print_line(mem_strdup(heading));
	vec_for (line, lines)
		if (line->verdict == verdict)
			print_line(mem_printf("%s%s", margins[line->style], line->text));
}
