/* ready_lines: what the checks before a drill have found. Each finding is one line of text with a
 * verdict. run refuses the drill if one is an obstacle, and check --connect shows them all. */
#ifndef REJOIN_COLLECTOR_SAFETY_PREFLIGHT_READY_LINES_H
#define REJOIN_COLLECTOR_SAFETY_PREFLIGHT_READY_LINES_H

#include "lib/str.h"
#include "lib/vec.h"

struct session;

/* How a line stands under a heading. */
enum ready_style {
	READY_PLAIN,
	READY_MARKED, /* as a warning */
	READY_DETAIL, /* of the line before */
};

struct ready_line {
	/* In order, the worst last. The last two are obstacles. */
	enum ready_verdict {
		READY_OK,
		READY_INFO,	 /* what the drill means for others; nothing is wrong */
		READY_FORECAST,	 /* what a failure would cost; only check --connect shows it */
		READY_REBUILD,	 /* what the loss of a data node would cost */
		READY_UNCHECKED, /* a check that could not be made, and why */
		READY_ADVICE,	 /* worth mending some day; only check --connect shows it */
		READY_WARNING,	 /* the drill may begin, but something needs attention */
		READY_UNPROVEN,	 /* only the first stop will show it */
		READY_NOT_YET,	 /* a drill must not begin now, but waiting may help */
		READY_WRONG,	 /* a drill would fail or do harm */
	} verdict;
	char *text;
	enum ready_style style;
	size_t remedy_bytes; /* at the end of text; 0: it has no separate remedy */
	bool may_last;	     /* It passes by itself but slowly, so a hook waits for limits.apply. */
};
typedef VEC(struct ready_line) ready_lines;

#define ready_say(lines, verdict, ...) ready_take(lines, verdict, mem_printf(__VA_ARGS__))
void ready_take(ready_lines *lines, enum ready_verdict verdict, char *text); /* owns text */
void ready_done(ready_lines *lines);
/* Adds "n1", "n1 and n2", "n1, n2 and n3", and so on. A long list ends with "and 4 more". */
void ready_add_list(struct str *text, const char *const *names, size_t n);
/* Returns what to say after the advice to accept a risk: nothing, unless the drill has begun.
 * Accepting a risk changes the plan, so --resume would refuse it. */
const char *ready_note_on_accepting(const struct session *session);
/* Returns the two characters that mark such lines in the list of checks: "ok", "!!". NULL for those
 * that stand apart, under a heading. */
const char *ready_sign(enum ready_verdict verdict);

/* Returns the first of the worst lines that stand in the way of a fault, or NULL if none does. */
const struct ready_line *ready_find_obstacle(const ready_lines *lines);
size_t ready_count(const ready_lines *lines, enum ready_verdict verdict);
/* These three apply to the lines from index `first` on. */
enum ready_verdict ready_worst_from(const ready_lines *lines, size_t first);
void ready_drop_from(ready_lines *lines, size_t first);
void ready_label_from(ready_lines *lines, size_t first, const char *label); /* "label: text" */

/* Prints the heading, and below it the lines with this verdict. Nothing if there are none.
 * print_line frees the text. */
void ready_print(const ready_lines *lines, enum ready_verdict verdict, const char *heading,
		 void (*print_line)(char *text));

#endif
