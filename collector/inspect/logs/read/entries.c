#include "collector/inspect/logs/read/entries.h"
#include "collector/inspect/logs/read/members.h"
#include "collector/inspect/logs/read/signs.h"
#include "collector/inspect/logs/read/slice.h"
#include "collector/nodelog/symptom.h"
#include <stdlib.h>
#include <string.h>

/* ---- events ---- */

static const char *node_of(struct scan *scan, struct log_slice node)
{
	if (scan->node)
		return scan->node;
	return node.n ? past_name(scan->past, node.s, node.n) : scan->fallback_node;
}

/* Returns why a node gave up its master, as far as the line says. */
static enum past_cause cause_of(const struct log_event *event, const char *node, const char *about)
{
	if (event->kind == LOG_CHECKS_FAILED)
		return CAUSE_CHECKS;
	if (event->kind == LOG_MASTER_LOST)
		return CAUSE_DISCONNECTED;
	if (slice_has(event->text, "becoming candidate: after abdicating to "))
		return CAUSE_HANDOVER;
	if (slice_has(event->text, "becoming candidate: onLeaderFailure"))
		return CAUSE_UNKNOWN;
	if (slice_has(event->text, "becoming candidate: "))
		return node == about ? CAUSE_STEPPED_DOWN : CAUSE_NEWER_TERM;
	return CAUSE_UNKNOWN;
}

/* Returns an event of this line with nothing but its node and time. */
static struct past_event new_event(const struct scan *scan, const char *node, int64_t utc_us)
{
	return (struct past_event){.node = node,
				   .utc_us = utc_us,
				   .file = scan->file,
				   .line = scan->n_lines,
				   .lacks_zone = scan->lacks_zone,
				   .term = -1,
				   .version = -1,
				   .accepted_term = -1,
				   .n_checks = -1};
}

/* Notes the ids that stand behind the name of a node: "{name}{id}{process}". */
static void note_id(struct scan *scan, struct log_slice name, struct log_slice text)
{
	struct past_id id = {.file = scan->file}, *known;
	struct log_slice rest;

	if (!name.s)
		return;
	rest.s = name.s + name.n + 1;
	rest.n = (size_t)(text.s + text.n - rest.s);
	id.name = past_name(scan->past, name.s, name.n);
	id.id = slice_hash_id(slice_take_braces(&rest));
	id.process = id.id ? slice_hash_id(slice_take_braces(&rest)) : 0;
	vec_each_from (known, &scan->past->ids, scan->first_id)
		if (known->name == id.name && known->id == id.id && known->process == id.process)
			return;
	if (id.id)
		vec_push(&scan->past->ids, id);
}

static void add_event(struct scan *scan, const struct log_event *logged)
{
	struct past *past = scan->past;
	struct past_event event = new_event(scan, node_of(scan, logged->node), logged->utc_us);
	const struct past_event at = event;

	event.term = logged->term;
	event.version = logged->state_version;
	if (logged->kind == LOG_NODE_JOIN || logged->kind == LOG_NODE_LEFT) {
		event.kind = logged->kind == LOG_NODE_JOIN ? PAST_JOINED : PAST_LEFT;
		members_add_tasks(scan, logged->text, &event);
		members_add_roles(scan, logged->text, &at);
		return;
	}
	event.about = past_name(past, logged->about.s, logged->about.n);
	event.master = past_name(past, logged->master.s, logged->master.n);
	event.cause = cause_of(logged, event.node, event.about);
	if (logged->kind == LOG_ELECTED) {
		event.kind = PAST_WON;
		event.n_votes = slice_number_after(slice_after(logged->text, "elected-as-"), " ([");
	} else if (logged->kind == LOG_APPLIED) {
		event.kind = event.master ? PAST_FOUND : PAST_LOST;
	} else {
		event.kind = PAST_GAVE_UP;
		event.n_checks = logged->n_checks;
		signs_read_checks(logged->text, &event);
	}
	vec_push(&past->events, event);
	if (logged->kind == LOG_APPLIED)
		members_add_changes(scan, logged->text, &at);
	members_add_roles(scan, logged->text, &at);
	note_id(scan, logged->master, logged->text);
	note_id(scan, logged->about, logged->text);
}

/* ---- times with lines ---- */

void entries_note_time(struct scan *scan, const struct entries_head *head)
{
	struct past_stretch *now = &scan->stretch;
	int64_t utc_us = head->utc_us;

	if (!now->to_us) {
		*now = (struct past_stretch){.from_us = utc_us, .to_us = utc_us};
	} else if (utc_us < now->from_us - PAST_GAP_US || utc_us > now->to_us + PAST_GAP_US) {
		vec_push(&scan->earlier_stretches, *now);
		*now = (struct past_stretch){.from_us = utc_us, .to_us = utc_us};
	} else if (utc_us < now->from_us) {
		now->from_us = utc_us;
	} else if (utc_us > now->to_us) {
		now->to_us = utc_us;
	}
	now->lacks_zone |= head->lacks_zone;
}

void entries_note_last(struct scan *scan, const struct entries_head *head)
{
	scan->last_us = head->utc_us;
	scan->lacks_zone = head->lacks_zone;
	scan->last_node = head->node;
	scan->is_about_transport = head->is_about_transport;
	if (!head->is_preamble)
		scan_state_node(scan, head->node)->last_sign_us = head->utc_us;
}

/* Some versions set up native code and entitlements before they log "version[". These lines say
 * nothing about how long the process before has lived. */
static bool is_preamble(struct log_slice logger)
{
	static const char *const loggers[] = {
		"o.e.b.",	 "o.o.b.",     ".bootstrap.",	  ".nativeaccess.",    "Native",
		"VectorLibrary", "ntitlement", "LogConfigurator", "o.e.d.c.s.Settings"};

	/* This one is in the same package, and writes the very last line of a process. */
	if (slice_has(logger, "UncaughtExceptionHandler"))
		return false;
	for (size_t i = 0; i < sizeof loggers / sizeof *loggers; i++)
		if (slice_has(logger, loggers[i]))
			return true;
	return false;
}

/* Notes that a node has this entry. Returns what is known of it. */
static struct entries_head note_head(struct scan *scan, const struct log_head *head,
				     struct log_slice message, bool lacks_zone)
{
	struct scan_node *node = scan_state_node(scan, node_of(scan, head->node));

	if (head->utc_us > node->last_line_us)
		node->last_line_us = head->utc_us;
	return (struct entries_head){head->utc_us, node->name, lacks_zone,
				     is_preamble(head->logger),
				     symptom_is_about_transport(head->logger, message)};
}

/* Other programs write entries that look alike, but not with these packages. Some distributions
 * have renamed them, but not the classes. */
static bool is_server(const struct log_head *head)
{
	static const char *const packages[] = {"o.e.", "o.o.", "org.elasticsearch.",
					       "org.opensearch."};
	static const char *const classes[] = {
		".Node ",      ".ClusterApplierService", ".MasterService", ".Coordinator",
		".JoinHelper", ".JvmGcMonitorService",	 "suppressed"};

	for (size_t i = 0; i < sizeof packages / sizeof *packages; i++)
		if (slice_starts(head->logger, packages[i]))
			return true;
	for (size_t i = 0; i < sizeof classes / sizeof *classes; i++)
		if (slice_has(head->logger, classes[i]))
			return true;
	return false;
}

/* ---- lines ---- */

/* A line about a master that has told nothing is cut, or has a second entry in it. */
static void note_broken(struct scan *scan, struct log_slice line, int64_t utc_us)
{
	if (!slice_has(line, EVENTS_MASTER_CHANGE))
		return;
	if (line.s[line.n - 1] == '>') {
		scan->n_cut++;
		return;
	}
	if (!scan->n_broken++)
		scan->broken_us = utc_us;
}

static void read_line(struct scan *scan, struct log_slice line, bool has_event, bool lacks_zone)
{
	struct log_head head;
	struct log_slice message = events_parse_head(line, &head);
	struct entries_head entry;
	struct past_event at;

	/* A line without a time belongs to the entry before. That of the kernel has no year. */
	if (!message.s) {
		at = new_event(scan, scan->last_node, scan->last_us);
		signs_add_below(scan, line, &at);
		return;
	}
	signs_end_entry(scan);
	if (!has_event && !is_server(&head)) {
		scan->is_about_transport = false;
		return;
	}
	scan->n_entries++;
	entry = note_head(scan, &head, message, lacks_zone);
	entries_note_time(scan, &entry);
	scan->lacks_zone = lacks_zone;
	scan->is_about_transport = entry.is_about_transport;
	if (!has_event)
		note_broken(scan, line, head.utc_us);
	at = new_event(scan, entry.node, entry.utc_us);
	signs_add(scan, message, head.node, &at);
	/* Version 9 logs "version[" from the same class as its preamble. */
	entry.is_preamble &= !slice_starts(message, "version[");
	entries_note_last(scan, &entry);
}

/* ---- lines that a terminal or a web page has broken ---- */

static bool has_event(const struct str *line)
{
	vec_auto log_events events = {0};
	struct log_counts counts;

	events_parse(line->s, line->n, &events, &counts);
	return events.n > 0;
}

/* If the line at begin only tells something with those below it, joins them. */
static void join_line(struct str *text, size_t begin)
{
	enum { MOST_PARTS = 9 };
	str_auto struct str whole = STR_INIT;
	const char *at = text->s + begin, *end = text->s + text->n, *newline;
	struct log_head ignored;

	for (int i = 0; i < MOST_PARTS && (newline = memchr(at, '\n', (size_t)(end - at))); i++) {
		size_t n = (size_t)(newline - at);

		if (i && events_parse_head((struct log_slice){at, n}, &ignored).s)
			return;
		whole.n -= i > 0; /* the line end */
		str_add_n(&whole, at, n + 1);
		at = newline + 1;
		if (!has_event(&whole))
			continue;
		memcpy(text->s + begin, whole.s, whole.n);
		memmove(text->s + begin + whole.n, at, (size_t)(end - at) + 1);
		text->n -= (size_t)i;
		return;
	}
}

static void join_lines(struct str *text)
{
	static const char *const about_masters[] = {EVENTS_MASTER_CHANGE, "elected-as-"};

	for (size_t i = 0; i < sizeof about_masters / sizeof *about_masters; i++) {
		const char *what = about_masters[i], *found;
		size_t at = 0;

		while ((found = memmem(text->s + at, text->n - at, what, strlen(what)))) {
			const char *newline = memrchr(text->s, '\n', (size_t)(found - text->s));

			at = (size_t)(found - text->s) + strlen(what);
			join_line(text, newline ? (size_t)(newline + 1 - text->s) : 0);
		}
	}
}

/* Reads the lines in scan->text, of which all or none lack a time zone. */
static void read_text(struct scan *scan, bool lacks_zone)
{
	vec_auto log_events events = {0};
	struct log_counts counts;
	size_t next = 0;
	const char *at, *end, *newline;

	if (!scan->text.n)
		return;
	join_lines(&scan->text);
	events_parse(scan->text.s, scan->text.n, &events, &counts);
	end = scan->text.s + scan->text.n;
	at = scan->text.s;
	for (int64_t number = 1; (newline = memchr(at, '\n', (size_t)(end - at))); number++) {
		bool has_event = next < events.n && events.v[next].line == number;

		scan->n_lines++;
		read_line(scan, (struct log_slice){at, (size_t)(newline - at)}, has_event,
			  lacks_zone);
		if (has_event)
			add_event(scan, &events.v[next++]);
		at = newline + 1;
	}
}

/* Converted lines no longer show whether they had a time zone. A file can have both kinds, so each
 * run of one kind is read by itself. */
void entries_read(struct scan *scan, const char *bytes, size_t n)
{
	const char *at = bytes, *end = bytes + n;

	str_clear(&scan->text);
	while (at < end) {
		const char *newline = memchr(at, '\n', (size_t)(end - at));
		const char *next = newline ? newline + 1 : end;
		bool lacks_zone = scan->lines.clock.had_no_zone;
		size_t n_before = scan->text.n;
		str_auto struct str other = STR_INIT;

		lines_add(&scan->lines, at, (size_t)(next - at), &scan->text);
		at = next;
		if (!n_before || scan->lines.clock.had_no_zone == lacks_zone)
			continue;
		str_add_n(&other, scan->text.s + n_before, scan->text.n - n_before);
		scan->text.n = n_before;
		scan->text.s[n_before] = '\0';
		read_text(scan, lacks_zone);
		str_clear(&scan->text);
		str_add_n(&scan->text, other.s, other.n);
	}
	read_text(scan, scan->lines.clock.had_no_zone);
}

/* ---- one line ---- */

bool entries_read_head(struct scan *scan, const char *line, size_t n, struct entries_head *ret_head)
{
	struct lines lines = {.clock = scan->lines.clock, .has_begun = true};
	struct log_slice message = {NULL, 0};
	struct log_head head = {0};
	bool is_entry;

	str_clear(&scan->text);
	lines_add(&lines, line, n, &scan->text);
	if (scan->text.n)
		message = events_parse_head((struct log_slice){scan->text.s, scan->text.n}, &head);
	is_entry = message.s && is_server(&head);
	if (is_entry)
		*ret_head = note_head(scan, &head, message, lines.clock.had_no_zone);
	lines_end(&lines, &scan->text);
	return is_entry;
}
