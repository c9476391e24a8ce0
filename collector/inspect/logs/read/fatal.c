/* fatal: reads the errors with which a server exits, while it starts or later. */
#include "collector/inspect/logs/problems.h"
#include "collector/inspect/logs/read/signs.h"
#include "collector/inspect/logs/read/slice.h"
#include "lib/format/secret.h"
#include "lib/utf8.h"
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_ERROR_BYTES = 200 };
/* Several threads, the JVM and its launcher may all report the same exit within this time. */
#define SAME_EXIT_US (10 * US_PER_S)

#define TERMINATING "Terminating due to"
#define BOOTSTRAP_CHECK "bootstrap check failed"

/* The first row that a message begins with counts. */
static const struct {
	const char *start;
	enum past_problem_kind kind;
} entries[] = {
	{"fatal exception while booting Elasticsearch", PROBLEM_FAILED_START}, /* since version 8 */
	{"uncaught exception in thread [main]", PROBLEM_FAILED_START}, /* 7, and OpenSearch */
	{"node validation exception", PROBLEM_FAILED_START},	       /* a bootstrap check */
	{"fatal error in thread [main], exiting", PROBLEM_FAILED_START},
	{"fatal error in thread [", PROBLEM_FATAL_ERROR},
	{TERMINATING, PROBLEM_FATAL_ERROR}, /* as print_lines.c writes the lines below */
};

/* The JVM and Elasticsearch's launcher write these to the console only, and without a time. */
static const char *const last_words[] = {
	TERMINATING,
	"A fatal error has been detected by the Java Runtime",
	"Elasticsearch exited unexpectedly",
};

/* ---- the error ---- */

static bool ends_with(struct log_slice slice, const char *end)
{
	size_t n = strlen(end);

	return slice.n >= n && memcmp(slice.s + slice.n - n, end, n) == 0;
}

/* Returns the line from the simple name of its exception on; empty if it begins with none. */
static struct log_slice exception_in(struct log_slice line)
{
	struct log_slice class;
	size_t begin = 0, end;

	if (!line.n)
		return line;
	while (begin < line.n && (line.s[begin] == ' ' || line.s[begin] == ':'))
		begin++;
	for (end = begin; end < line.n; end++) {
		if (line.s[end] == '.' || line.s[end] == '$')
			begin = end + 1;
		else if (!isalnum((unsigned char)line.s[end]))
			break;
	}
	class = (struct log_slice){line.s + begin, end - begin};
	if (!ends_with(class, "Exception") && !ends_with(class, "Error"))
		return (struct log_slice){NULL, 0};
	if (end < line.n && !strchr(":[\r", line.s[end]))
		return class;
	return (struct log_slice){class.s, line.n - begin};
}

/* Writes the error that a line has, in the form that problems.h describes, or nothing. */
static void read_error(struct log_slice line, struct str *ret_error)
{
	struct log_slice error = exception_in(slice_after(line, "StartupException: "));

	if (slice_starts(line, "bootstrap check failure [") || slice_starts(line, "[1]: ")) {
		str_add(ret_error, BOOTSTRAP_CHECK ": ");
		error = slice_before(slice_after(line, "]: "), "; for more information");
	} else if (slice_starts(line, " " BOOTSTRAP_CHECK)) { /* as print_lines.c writes it */
		str_add(ret_error, BOOTSTRAP_CHECK);
	} else if (slice_has(line, PROBLEM_NO_LOCK)) {
		str_add(ret_error, PROBLEM_NO_LOCK);
		error = slice_after(line, PROBLEM_NO_LOCK);
	} else if (!error.n) {
		error = exception_in(line);
	}
	if (error.n)
		str_add_n(ret_error, error.s, error.n - (error.s[error.n - 1] == '\r'));
}

const char *fatal_error_in(struct past *past, struct log_slice line)
{
	str_auto struct str error = STR_INIT;
	mem_auto char *masked = NULL;

	read_error(line, &error);
	if (!error.n)
		return NULL;
	masked = secret_without_credentials(error.s);
	/* Its details may name hosts, folders and indices. */
	if (past->hides_names)
		masked[problems_error_name_length(masked)] = '\0';
	if (strlen(masked) > MOST_ERROR_BYTES)
		memcpy(masked + utf8_fitting(masked, MOST_ERROR_BYTES - strlen("...")), "...",
		       sizeof "...");
	vec_push(&past->errors, past_text(masked));
	return past->errors.v[past->errors.n - 1];
}

/* ---- the exit ---- */

static bool has_just_exited(struct scan *scan, const struct past_event *at)
{
	return llabs(at->utc_us - scan_state_node(scan, at->node)->exit_us) < SAME_EXIT_US;
}

/* rest is what follows the words that tell of the exit. */
static void add_exit(struct scan *scan, struct past_event event, struct log_slice rest)
{
	scan_state_node(scan, event.node)->exit_us = event.utc_us;
	event.kind = PAST_PROBLEM;
	event.error = rest.n ? fatal_error_in(scan->past, rest) : NULL;
	vec_push(&scan->past->events, event);
}

void fatal_add(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	struct past_event event = *at;

	for (size_t i = 0; i < sizeof entries / sizeof *entries; i++) {
		struct log_slice rest;

		if (!slice_starts(message, entries[i].start))
			continue;
		event.problem = entries[i].kind;
		event.lacks_time = slice_starts(message, TERMINATING);
		if (event.problem == PROBLEM_FATAL_ERROR && has_just_exited(scan, at))
			return;
		/* On the console, the error follows in the same line. */
		rest = slice_after(message, ", exiting");
		add_exit(scan, event, rest.s ? rest : slice_after(message, entries[i].start));
		return;
	}
}

/* Returns the exit that this line stands below, if its error is still missing; else NULL. */
static struct past_event *unexplained_exit(const struct scan *scan, const struct past_event *at)
{
	for (size_t i = scan->past->events.n; i > scan->first_event; i--) {
		struct past_event *event = &scan->past->events.v[i - 1];

		if (event->utc_us != at->utc_us)
			break;
		if (event->node == at->node && problem_words[event->problem].is_exit)
			return event->error || event->lacks_time ? NULL : event;
	}
	return NULL;
}

void fatal_add_below(struct scan *scan, struct log_slice line, const struct past_event *at)
{
	struct past_event event = *at, *unexplained = unexplained_exit(scan, at);

	if (unexplained)
		unexplained->error = fatal_error_in(scan->past, line);
	/* The line does not say which of several nodes it is about. */
	if (scan_state_is_shared(scan) || has_just_exited(scan, at))
		return;
	/* OpenSearch and Elasticsearch 7 keep the entry above this line off the console. */
	if (slice_starts(line, "ERROR: [") && slice_has(line, "] bootstrap checks failed")) {
		event.problem = PROBLEM_FAILED_START;
		add_exit(scan, event, (struct log_slice){NULL, 0});
		return;
	}
	event.problem = PROBLEM_FATAL_ERROR;
	event.lacks_time = true;
	for (size_t i = 0; i < sizeof last_words / sizeof *last_words; i++)
		if (slice_has(line, last_words[i]))
			add_exit(scan, event, slice_after(line, last_words[i]));
}
