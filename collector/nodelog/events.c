#include "collector/nodelog/events.h"
#include "collector/nodelog/lines.h"
#include <string.h>

const char *const log_event_kind_names[N_LOG_EVENT_KINDS] = {
	[LOG_ELECTED] = "elected",	   [LOG_APPLIED] = "applied",
	[LOG_MASTER_LOST] = "master_lost", [LOG_CHECKS_FAILED] = "checks_failed",
	[LOG_NODE_JOIN] = "node_join",	   [LOG_NODE_LEFT] = "node_left",
};

/* ---- slices --------------------------------------------------------------------------------- */

static bool starts(struct log_slice slice, const char *prefix)
{
	size_t n = strlen(prefix);

	return slice.n >= n && memcmp(slice.s, prefix, n) == 0;
}

static struct log_slice without(struct log_slice slice, size_t n)
{
	return (struct log_slice){slice.s + n, slice.n - n};
}

static bool skip(struct log_slice *slice, const char *prefix)
{
	if (!starts(*slice, prefix))
		return false;
	*slice = without(*slice, strlen(prefix));
	return true;
}

/* Returns what follows the first `what`. s is NULL if there is none. */
static struct log_slice after(struct log_slice slice, const char *what)
{
	size_t n = strlen(what);
	const char *at = slice.s ? memmem(slice.s, slice.n, what, n) : NULL;

	if (!at)
		return (struct log_slice){NULL, 0};
	return without(slice, (size_t)(at - slice.s) + n);
}

/* Reads the number at the start of slice and moves slice past it. Returns -1 if there is none, or
 * if it has more than 17 digits and might not fit. */
static int64_t take_number(struct log_slice *slice)
{
	int64_t value = 0;
	size_t n = 0;

	while (n < slice->n && slice->s[n] >= '0' && slice->s[n] <= '9' && n <= 17)
		value = value * 10 + (slice->s[n++] - '0');
	if (n == 0 || n > 17)
		return -1;
	*slice = without(*slice, n);
	return value;
}

/* Returns the name in "{n2}{id}{ephemeral id}...". A name may contain braces, but hardly "}{". */
static struct log_slice node_name(struct log_slice slice)
{
	const char *end;

	if (!slice.s || !skip(&slice, "{"))
		return (struct log_slice){NULL, 0};
	end = memmem(slice.s, slice.n, "}{", 2);
	return end ? (struct log_slice){slice.s, (size_t)(end - slice.s)}
		   : (struct log_slice){NULL, 0};
}

/* ---- the head of an entry ------------------------------------------------------------------- */

/* Reads "[2026-01-02T03:04:05,678]". */
static bool is_instant(const char *s, size_t n, int64_t *ret_utc_us)
{
	return n >= INSTANT_PLAIN_BYTES + 2 && s[0] == '[' && s[INSTANT_PLAIN_BYTES + 1] == ']' &&
	       instant_read_plain(s + 1, n - 1, ret_utc_us);
}

/* True if the message contains the start of another entry. A killed node can leave half a line, to
 * which its next start appends an entry. */
static bool has_another_entry(struct log_slice message)
{
	int64_t ignored;

	for (size_t i = 0; i < message.n; i++)
		if (message.s[i] == '[' && is_instant(message.s + i, message.n - i, &ignored))
			return true;
	return false;
}

/* Returns what follows "n1] ", the end of a node's name, and the name. It may have brackets in
 * pairs: "rack [2] es2". */
static struct log_slice after_name(struct log_slice rest, struct log_slice *ret_node)
{
	int depth = 1;

	for (size_t i = 0; i + 1 < rest.n; i++) {
		depth += (rest.s[i] == '[') - (rest.s[i] == ']');
		if (depth == 0) {
			*ret_node = (struct log_slice){rest.s, i};
			return rest.s[i + 1] == ' ' ? without(rest, i + 2)
						    : (struct log_slice){NULL, 0};
		}
	}
	return (struct log_slice){NULL, 0};
}

struct log_slice events_parse_head(struct log_slice line, struct log_head *ret_head)
{
	const struct log_slice none = {NULL, 0};
	struct log_slice logger, rest, message;

	if (!is_instant(line.s, line.n, &ret_head->utc_us))
		return none;
	line = without(line, INSTANT_PLAIN_BYTES + 2);
	if (!starts(line, "["))
		return none;
	logger = after(line, "][");
	rest = after(logger, "] ");
	if (!rest.s)
		return none;
	ret_head->logger = (struct log_slice){logger.s, (size_t)(rest.s - logger.s) - 2};
	message = starts(rest, "[") ? after_name(without(rest, 1), &ret_head->node) : none;
	/* "[3] consecutive checks of the master" has a number there */
	if (message.s && !starts(message, "consecutive checks of the "))
		return message;
	ret_head->node = none;
	return rest;
}

/* Compares only the class of the logger, not its package: "o.e.c.s.MasterService    ". Some exports
 * lack the logger, so an empty one may be any. */
static bool logger_is(struct log_slice logger, const char *name)
{
	size_t n = strlen(name);

	while (logger.s && logger.n && logger.s[logger.n - 1] == ' ')
		logger.n--;
	if (!logger.s || !logger.n)
		return true;
	return logger.n > n && memcmp(logger.s + logger.n - n, name, n) == 0 &&
	       logger.s[logger.n - n - 1] == '.';
}

/* ---- messages ------------------------------------------------------------------------------- */

static bool skip_master(struct log_slice *slice)
{
	return skip(slice, "cluster-manager") || skip(slice, "master");
}

/* Reads "..., term: 5, version: 42, ...". The comma at the end shows that the number is complete. A
 * node's name may contain the same words, so the last match counts. */
static bool read_state(struct log_slice message, struct log_event *event)
{
	bool found = false;

	for (struct log_slice at = after(message, ", term: "); at.s; at = after(at, ", term: ")) {
		struct log_slice rest = at;
		int64_t term = take_number(&rest), version;

		if (term < 0 || !skip(&rest, ", version: "))
			continue;
		version = take_number(&rest);
		if (version < 0 || !starts(rest, ", "))
			continue;
		event->term = term;
		event->state_version = version;
		found = true;
	}
	return found;
}

/* Reads " node changed {previous [{n1}...], current [{n2}...]}", which follows the word for
 * master. */
static bool read_masters(struct log_slice rest, struct log_event *event)
{
	struct log_slice current;

	if (!skip(&rest, " node changed {previous ["))
		return false;
	current = after(rest, "], current [");
	if (!current.s)
		return false;
	event->about = node_name(rest);
	event->master = node_name(current);
	/* both must hold a name or be empty; if not, the line is cut off or has an unknown
	 * format */
	return (event->master.s || starts(current, "]}")) &&
	       (event->about.s || starts(rest, "], current ["));
}

static bool read_applied(struct log_slice message, struct log_event *event)
{
	event->kind = LOG_APPLIED;
	return skip_master(&message) && read_masters(message, event) && read_state(message, event);
}

static bool read_elected(struct log_slice message, struct log_event *event)
{
	struct log_slice delta;

	event->kind = LOG_ELECTED;
	/* OpenSearch 2.16 to 2.18 do not name the task */
	if (!after(message, "coordination.JoinHelper and count: ").s) {
		/* in version 9, a node that joins in the same batch may come first */
		if (!skip(&message, "elected-as-"))
			message = after(message, "], elected-as-");
		if (!message.s || !skip_master(&message) || !starts(message, " ("))
			return false;
	}
	delta = after(message, ", delta: ");
	if (!delta.s) /* Elasticsearch 7.0 to 7.3 */
		delta = after(message, ", reason: ");
	return delta.s && skip_master(&delta) && read_masters(delta, event) &&
	       read_state(message, event);
}

/* Reads the milliseconds of "9.8s/9842ms] ago ..." or "800ms] ago ...". */
static int64_t read_ago(struct log_slice rest)
{
	struct log_slice exact = after(rest, "/"), end = after(rest, "]");
	int64_t ms;

	if (exact.s && end.s && exact.s < end.s)
		rest = exact;
	ms = rest.s ? take_number(&rest) : -1;
	return rest.s && starts(rest, "ms] ago") ? ms : -1;
}

/* Reads "node-join[{n2}... ], term: ...", which the master logs when it takes the task, or
 * "node-join: [{n2}...] with reason [...]", which version 8 and later log once it is committed. */
static bool read_member(struct log_slice message, struct log_event *event)
{
	bool joins = skip(&message, "node-join");

	event->kind = joins ? LOG_NODE_JOIN : LOG_NODE_LEFT;
	if (!joins && !skip(&message, "node-left"))
		return false;
	if (!skip(&message, "[") && !skip(&message, ": ["))
		return false;
	event->about = node_name(message);
	read_state(message, event);
	if (joins)
		event->ago_ms = read_ago(after(message, ", removed ["));
	return event->about.s != NULL;
}

/* Reads "master node [{n1}...] disconnected, restarting discovery" or "[3] consecutive checks of
 * the master node [{n1}...] were unsuccessful (...), restarting discovery...". */
static bool read_lost(struct log_slice message, struct log_event *event)
{
	event->kind = LOG_MASTER_LOST;
	if (skip(&message, "[")) {
		event->kind = LOG_CHECKS_FAILED;
		event->n_checks = take_number(&message);
		if (event->n_checks < 0 || !skip(&message, "] consecutive checks of the "))
			return false;
	}
	if (!skip_master(&message) || !skip(&message, " node ["))
		return false;
	event->about = node_name(message);
	return event->about.s && after(message, "restarting discovery").s;
}

/* Reads the number of failed checks, which OpenSearch only gives in the exception below the entry:
 * "...Exception: node [{n1}...] failed [2] consecutive checks". If several nodes write into one
 * log, lines of others may stand in between, so this takes the first event of the last lines that
 * it fits. */
static void read_below(struct log_slice line, int64_t number, log_events *events)
{
	enum { MOST_BETWEEN = 8 };
	struct log_slice rest = after(line, "] failed ["), node = node_name(after(line, "node ["));
	int64_t n = rest.s ? take_number(&rest) : -1;
	struct log_event *fits = NULL;

	if (n < 0 || !node.s || !starts(rest, "] consecutive checks"))
		return;
	for (size_t i = events->n; i > 0 && events->v[i - 1].line >= number - MOST_BETWEEN; i--)
		if (events->v[i - 1].kind == LOG_MASTER_LOST &&
		    events->v[i - 1].about.n == node.n &&
		    memcmp(events->v[i - 1].about.s, node.s, node.n) == 0)
			fits = &events->v[i - 1];
	if (!fits)
		return;
	fits->kind = LOG_CHECKS_FAILED;
	fits->n_checks = n;
}

/* Returns the task inside OpenSearch's "Tasks batched with key: ..., count:4 and sample tasks:
 * elected-as-...", or else the message as it is. */
static struct log_slice unwrap_task(struct log_slice message)
{
	struct log_slice inner = {NULL, 0};

	if (starts(message, "Tasks batched with key: "))
		inner = after(message, " and sample tasks: ");
	return inner.s ? inner : message;
}

static bool read_event(struct log_slice logger, struct log_slice message, struct log_event *event)
{
	static const struct {
		const char *logger;
		bool (*read)(struct log_slice message, struct log_event *event);
	} readers[] = {
		{"ClusterApplierService", read_applied}, {"MasterService", read_elected},
		{"ClusterManagerService", read_elected}, {"MasterService", read_member},
		{"ClusterManagerService", read_member},	 {"NodeJoinExecutor", read_member},
		{"NodeLeftExecutor", read_member},	 {"Coordinator", read_lost},
	};
	const struct log_event fresh = *event;

	for (size_t i = 0; i < sizeof readers / sizeof *readers; i++) {
		if (!logger_is(logger, readers[i].logger))
			continue;
		*event = fresh;
		if (readers[i].read(unwrap_task(message), event))
			return true;
	}
	return false;
}

/* ---- lines ---------------------------------------------------------------------------------- */

static void parse_line(struct log_slice line, bool ended, log_events *events,
		       struct log_counts *counts)
{
	struct log_slice rest = line;
	struct log_head head;
	struct log_event event = {.line = counts->n_lines,
				  .term = -1,
				  .state_version = -1,
				  .n_checks = -1,
				  .ago_ms = -1};

	if (rest.n && rest.s[rest.n - 1] == '\r')
		rest.n--;
	event.text = events_parse_head(rest, &head);
	if (!event.text.s) {
		read_below(line, counts->n_lines, events);
		return;
	}
	counts->n_entries++;
	event.utc_us = head.utc_us;
	event.node = head.node;
	if (ended && read_event(head.logger, event.text, &event) && !has_another_entry(event.text))
		vec_push(events, event);
}

void events_parse(const char *text, size_t n, log_events *ret_events, struct log_counts *ret_counts)
{
	*ret_counts = (struct log_counts){0};
	while (n > 0) {
		const char *end = memchr(text, '\n', n);
		struct log_slice line = {text, end ? (size_t)(end - text) : n};
		size_t taken = line.n + (end != NULL);

		ret_counts->n_lines++;
		parse_line(line, end != NULL, ret_events, ret_counts);
		text += taken;
		n -= taken;
	}
}
