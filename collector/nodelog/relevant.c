#include "collector/nodelog/relevant.h"
#include "collector/nodelog/symptom.h"
#include "lib/mem.h"
#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

/* ---- entries ---- */

/* The patterns match abbreviated names. They name a class if its package has other subjects too, or
 * if another package has the same abbreviation. */
static const char *const relevant_loggers[] = {
	/* start, stop and failure */
	"o.[eo].b.[[:upper:]]*",
	"o.[eo].n.Node",
	"o.[eo].n.ShutdownPrepareService",
	"o.[eo].n.NativeAccess",
	"o.[eo].e.NodeEnvironment",
	"o.[eo].p.PluginsService",
	"o.[eo].ExceptionsHelper",
	"o.[eo].m.f.FsHealthService",
	"o.[eo].m.j.JvmGcMonitorService",
	"o.[eo].t.ThreadPool",
	/* coordination, and the connections between nodes */
	"o.[eo].c.c.*",
	"o.[eo].c.s.ClusterApplierService",
	"o.[eo].c.s.ClusterManagerService",
	"o.[eo].c.s.MasterService",
	"o.[eo].c.NodeConnectionsService",
	"o.[eo].d.DiscoveryModule",
	"o.[eo].d.*PeerFinder",
	"o.[eo].d.*SeedHosts*",
	"o.[eo].d.HandshakingTransportAddressConnector",
	"o.[eo].t.ClusterConnectionManager",
	"o.[eo].t.TcpTransport",
	"o.[eo].t.TransportService",
	"o.[eo].*Netty4Transport",
	"o.[eo].*Netty4ServerTransport",
	"o.[eo].*NettyTransport",
	/* the cluster state on disk, and shard allocation */
	"o.[eo].g.[[:upper:]]*",
	"o.[eo].c.r.*",
	"o.[eo].c.a.s.ShardStateAction",
	"o.[eo].i.c.IndicesClusterStateService",
	"o.[eo].i.r.*Recovery*",
	NULL,
};

/* Their exceptions explain a start, a stop, an election or a refused join. Those of the other
 * loggers may quote a document or a query. */
static const char *const explaining_loggers[] = {
	"o.[eo].b.*",
	"o.[eo].n.*",
	"o.[eo].e.NodeEnvironment",
	"o.[eo].p.PluginsService",
	"o.[eo].g.GatewayMetaState",
	"o.[eo].g.PersistedClusterStateService",
	"o.[eo].m.f.FsHealthService",
	"o.[eo].c.c.*",
	"o.[eo].c.NodeConnectionsService",
	"o.[eo].d.*",
	NULL,
};

/* These loggers also write about requests and users, so only one kind of message is relevant. */
static const struct {
	const char *logger, *message;
} relevant_messages[] = {
	{"o.[eo].h.AbstractHttpServerTransport", "publish_address *"},
	{"o.[eo].h.AbstractHttpServerTransport", "*waiting * for clients to close connections"},
	{"o.[eo].h.AbstractHttpServerTransport", "still waiting on * client connections to close"},
	{"o.[eo].i.e.*Engine", "*failed engine [[]*"},
	{"o.[eo].i.s.IndexShard", "*] primary-replica resync completed *"},
	{"o.[eo].c.s.ClusterSettings", "updating [[]cluster.routing.*"},
	{"o.[eo].c.s.DiagnosticTrustManager", "failed to establish trust *transport.ssl*"},
};

static bool matches_any(const char *const *patterns, const char *text)
{
	for (; *patterns; patterns++)
		if (fnmatch(*patterns, text, 0) == 0)
			return true;
	return false;
}

/* Returns "o.e.n.Node" for "org.elasticsearch.node.Node", as JSON logs name it. The caller frees
 * it. */
static char *abbreviate_logger(struct log_slice logger)
{
	mem_auto char *name = mem_strndup(logger.s, logger.n);
	struct str abbreviated = STR_INIT;
	const char *part = name;

	for (const char *dot; (dot = strchr(part, '.')); part = dot + 1)
		str_addf(&abbreviated, "%c.", *part);
	str_addf(&abbreviated, "%.*s", (int)strcspn(part, " "), part);
	return str_take(&abbreviated);
}

static bool has_event(const char *line)
{
	mem_auto char *text = mem_printf("%s\n", line);
	vec_auto log_events events = {0};
	struct log_counts counts;

	events_parse(text, strlen(text), &events, &counts);
	return events.n > 0;
}

static bool is_relevant_entry(const char *line, const char *logger, const char *message)
{
	/* Some log collectors drop the logger. */
	if (has_event(line))
		return true;
	/* At this level, the servers print whole cluster states and requests. */
	if (str_starts(strchr(line, ']'), "][TRACE]"))
		return false;
	for (size_t i = 0; i < sizeof relevant_messages / sizeof *relevant_messages; i++)
		if (fnmatch(relevant_messages[i].logger, logger, 0) == 0 &&
		    fnmatch(relevant_messages[i].message, message, 0) == 0)
			return true;
	return matches_any(relevant_loggers, logger);
}

/* ---- lines without a logger ---- */

/* The JVM begins the stack trace of an uncaught exception with this. */
#define UNCAUGHT "Exception in thread \""

/* Only the JVM, the launcher and systemd write these, so they may follow any entry. */
static const char *const certain_failures[] = {
	"Terminating due to java.lang.*",
	"Aborting due to java.lang.*",
	"java.lang.OutOfMemoryError*",
	"# A fatal error has been detected by the Java Runtime*",
	"# There is insufficient memory for the Java Runtime*",
	"OpenJDK *VM warning: *",
	"Error occurred during initialization of *",
	"Error: Could not create the Java Virtual Machine*",
	"Unrecognized VM option *",
	"ERROR: Elasticsearch *",
	"ERROR: OpenSearch *",
	"ERROR: [[]*] bootstrap checks failed*",
	"uncaught exception in thread [[]*",
	"fatal error in thread [[]*",
	"elasticsearch*.service: *",
	"opensearch*.service: *",
	NULL,
};

/* They also write these, but so may a document that another entry quotes over several lines. */
static const char *const likely_failures[] = {
	"ERROR: *",
	"Error: *",
	"#",
	"# *",
	"Could not reserve enough space *",
	"could not find java *",
	"Invalid * size: *",
	"Improperly specified VM option *",
	"Unrecognized option: *",
	"Dumping heap to *",
	"Heap dump file created *",
	"[[][0-9]*] bootstrap checks failed*",
	"bootstrap check failure [[]*",
	"[[][0-9]]: *",
	"Killed",
	"/*: line [0-9]*: *",
	"*: Permission denied",
	"*: Operation not permitted",
	"*: No such file or directory",
	"*: No space left on device",
	"*: Read-only file system",
	"*: not found",
	NULL,
};

/* Skips the indentation, and a prefix of syslog such as "Jan 02 03:04:05 es1 systemd[1]: ". */
static const char *skip_prefix(const char *line)
{
	static const char *const times[] = {"??? ?? ??:??:??[ .]*", "2[0-9][0-9][0-9]-*T??:??:??*",
					    NULL};
	const char *pid = line + strcspn(line, "[{");
	const char *end = *pid == '[' ? pid + 1 + strspn(pid + 1, "0123456789") : pid;

	if (str_starts(end, "]: ") && matches_any(times, line))
		line = end + strlen("]: ");
	return line + strspn(line, " \t");
}

static bool is_frame(const char *text)
{
	static const char *const frames[] = {"at *.*(*)*", "... [0-9]* more*", NULL};

	return matches_any(frames, text);
}

/* The server goes on after these, unless the thread is the one that starts it. */
static bool is_uncaught_by_worker(const char *text)
{
	static const char *const of_any[] = {UNCAUGHT "*", "uncaught exception in thread [[]*",
					     NULL};
	static const char *const of_main[] = {UNCAUGHT "main\"*",
					      "uncaught exception in thread [[]main]*", NULL};

	return matches_any(of_any, text) && !matches_any(of_main, text);
}

/* ---- exceptions ---- */

static size_t name_length(const char *text)
{
	size_t n = 0;

	while (isalnum((unsigned char)text[n]) || (text[n] && strchr("._$", text[n])))
		n++;
	return n;
}

/* True if the text begins with "CLASS", "CLASS: message" or "CLASS[message]". */
static bool begins_with_class(const char *const *classes, const char *text)
{
	size_t n = name_length(text);

	if (text[n] && !strchr(":[", text[n]))
		return false;
	mem_auto char *name = mem_strndup(text, n);

	return matches_any(classes, name);
}

static const char *const exception_classes[] = {"*Exception", "*Exception$*", "*ExceptionWrapper",
						"*Error", NULL};

/* Their messages explain an exit, an election or a refused connection, whoever logs them. */
static const char *const explaining_classes[] = {
	"java.lang.OutOfMemoryError",
	"*.FailedToCommitClusterStateException",
	"*.CoordinationStateRejectedException",
	"*.NotMasterException",
	"*.NotClusterManagerException",
	"javax.net.ssl.*",
	"java.security.cert.*",
	"sun.security.*",
	NULL,
};

/* True for "java.io.IOException: message", with which each part of a stack trace begins. */
static bool is_exception(const char *text)
{
	static const char *const starts[] = {"Caused by: *", "Suppressed: *", UNCAUGHT "*", NULL};

	return matches_any(starts, text) || begins_with_class(exception_classes, text);
}

/* After these words, any name is the class of an exception. */
static bool follows_introduction(const char *text, const char *at)
{
	static const char *const introductions[] = {"Caused by: ", "Suppressed: ", "failure [",
						    "failure="};

	for (size_t i = 0; i < sizeof introductions / sizeof *introductions; i++) {
		size_t n = strlen(introductions[i]);

		if ((size_t)(at - text) >= n && str_starts(at - n, introductions[i]))
			return true;
	}
	return false;
}

/* Returns where the text begins to quote an exception's message or a document's id, or NULL. Such
 * a message has no end that could be trusted, so the rest of the text counts as part of it. */
static const char *find_private_part(const char *text)
{
	static const char *const any_class[] = {"*[[:upper:]]*", NULL};

	for (const char *at = text; *at;) {
		const char *end = at + name_length(at);

		if (str_starts(at, "index id[") || str_starts(at, "delete id["))
			return strchr(at, '[');
		if (begins_with_class(explaining_classes, at))
			return NULL;
		bool is_class = begins_with_class(
			follows_introduction(text, at) ? any_class : exception_classes, at);
		/* The message of a wrapper is only its cause. */
		bool is_wrapper = str_starts(end, ": ") &&
				  begins_with_class(exception_classes, end + strlen(": "));

		if (is_class && !is_wrapper)
			return end;
		at = end > at ? end : at + 1;
	}
	return NULL;
}

/* ---- the log ---- */

/* What a line without a logger may belong to. */
enum owner {
	OWNER_RELEVANT,
	OWNER_OTHER_ENTRY,
	OWNER_UNKNOWN, /* a line in an unknown format, such as one of the audit log */
};

struct selector {
	VEC(char *) lines;
	enum owner owner;
	bool is_about_transport; /* the last entry */
	bool keeps_messages; /* Its exceptions explain a start, a stop, an election or a join. */
	size_t message_end;  /* the lines before this one continue an exception's message */
	bool is_message_private; /* That message is left out. */
	struct str selected;
};

/* The message of an exception may have several lines. Returns the index of the frame that ends it,
 * or 0 if other output comes first. */
static size_t find_first_frame(const struct selector *s, size_t exception)
{
	for (size_t i = exception + 1; i < s->lines.n; i++) {
		const char *line = s->lines.v[i], *text = skip_prefix(line);
		struct log_head head;

		if (is_frame(text))
			return i;
		if (is_exception(text) || *text == '{' ||
		    events_parse_head((struct log_slice){line, strlen(line)}, &head).s)
			break;
	}
	return 0;
}

static enum owner owner_of_bare_line(const struct selector *s, size_t index)
{
	const char *text = skip_prefix(s->lines.v[index]);

	if (index < s->message_end || matches_any(certain_failures, text))
		return OWNER_RELEVANT;
	if (s->owner == OWNER_OTHER_ENTRY)
		return OWNER_OTHER_ENTRY;
	/* The log begins within a stack trace, whose entry is unknown. */
	if (index == 0 && (is_frame(text) || str_starts(text, "Caused by: ")))
		return OWNER_UNKNOWN;
	if (str_starts(text, UNCAUGHT))
		return OWNER_RELEVANT;
	if (!*text || is_frame(text) || is_exception(text))
		return s->owner;
	return matches_any(likely_failures, text) ? OWNER_RELEVANT : OWNER_UNKNOWN;
}

/* Returns the words by which the line shows symptoms, or NULL. The caller frees them. */
static char *list_symptoms(const struct selector *s, const char *line)
{
	const struct log_slice whole = {line, strlen(line)};
	struct str signs = STR_INIT;
	struct symptom_discovery found;

	for (enum symptom symptom = SYMPTOM_NONE; symptom < N_SYMPTOMS; symptom++) {
		const char *sign = symptom_sign_in_line(symptom, whole, s->is_about_transport);

		if (sign)
			str_addf(&signs, " %s ...", sign);
	}
	if (symptom_find_discovery(line, &found)) {
		str_addf(&signs, " %.*s ...", (int)found.words.n, found.words.s);
		if (found.nodes.s)
			str_addf(&signs, " %.*s] ...", (int)found.nodes.n, found.nodes.s);
	}
	return signs.n ? str_take(&signs) : NULL;
}

/* Adds only those words, after the first n_head bytes of the line. */
static void add_symptoms(struct selector *s, const char *line, size_t n_head)
{
	mem_auto char *signs = list_symptoms(s, line);

	if (signs)
		str_addf(&s->selected, "%.*s...%s\n", (int)n_head, line, signs);
}

/* Adds an entry or an exception. Of its private part, which may be NULL, only symptoms remain. */
static void add_line(struct selector *s, size_t index, const char *private_part)
{
	const char *line = s->lines.v[index];

	s->is_message_private = private_part != NULL;
	if (private_part)
		s->message_end = find_first_frame(s, index);
	if (!private_part || !*private_part) {
		str_addf(&s->selected, "%s\n", line);
		return;
	}
	mem_auto char *signs = list_symptoms(s, private_part);

	str_addf(&s->selected, "%.*s: ...%s\n", (int)(private_part - line), line,
		 signs ? signs : "");
}

static void select_entry(struct selector *s, size_t index, const struct log_head *head,
			 struct log_slice message)
{
	const char *line = s->lines.v[index];
	mem_auto char *logger = abbreviate_logger(head->logger);
	size_t n_head = (size_t)(head->logger.s - line) + head->logger.n + strlen("] ");

	s->is_about_transport = symptom_is_about_transport(head->logger, message);
	s->owner = is_relevant_entry(line, logger, message.s) ? OWNER_RELEVANT : OWNER_OTHER_ENTRY;
	s->keeps_messages = s->owner == OWNER_RELEVANT && !is_uncaught_by_worker(message.s) &&
			    (matches_any(explaining_loggers, logger) || has_event(line));
	s->is_message_private = false;
	if (s->owner == OWNER_RELEVANT)
		add_line(s, index, s->keeps_messages ? NULL : find_private_part(message.s));
	else if (s->is_about_transport) /* Its stack trace may have a symptom that needs this. */
		str_addf(&s->selected, "%.*s... " SYMPTOM_TRANSPORT " ...\n", (int)n_head, line);
	if (s->owner != OWNER_RELEVANT)
		add_symptoms(s, line, n_head);
}

/* Without frames, only a line that no document would have ends the message. */
static bool continues_private_message(const struct selector *s, size_t index)
{
	const char *text = skip_prefix(s->lines.v[index]);

	if (!s->is_message_private)
		return false;
	if (index < s->message_end)
		return true;
	return !is_frame(text) && !is_exception(text) && !matches_any(certain_failures, text);
}

/* True if the JVM or the launcher says here that the exceptions below are its own. */
static bool announces_failure(const char *text)
{
	if (is_exception(text))
		return str_starts(text, UNCAUGHT);
	return matches_any(certain_failures, text) || str_starts(text, "ERROR: ") ||
	       str_starts(text, "Error: ");
}

static void select_bare_line(struct selector *s, size_t index)
{
	const char *line = s->lines.v[index], *text = skip_prefix(line);

	s->owner = owner_of_bare_line(s, index);
	if (s->owner != OWNER_RELEVANT || continues_private_message(s, index)) {
		add_symptoms(s, line, 0);
		return;
	}
	if (index >= s->message_end && announces_failure(text))
		s->keeps_messages = !is_uncaught_by_worker(text);
	if (!is_exception(text)) {
		add_line(s, index, NULL);
		return;
	}
	s->message_end = find_first_frame(s, index);
	add_line(s, index, s->keeps_messages ? NULL : find_private_part(text));
}

/* Ends each line with a NUL. A NUL in a line, which a power cut can leave, also ends it. */
static void split_lines(struct str *log, struct selector *s)
{
	for (size_t at = 0, n; at < log->n; at += n + 1) {
		char *line = log->s + at;

		n = strcspn(line, "\n");
		line[n] = '\0';
		if (n && line[n - 1] == '\r')
			line[n - 1] = '\0';
		vec_push(&s->lines, line);
	}
}

static bool has_entries(const struct selector *s)
{
	struct log_head head;

	vec_for (line, &s->lines)
		if (events_parse_head((struct log_slice){*line, strlen(*line)}, &head).s)
			return true;
	return false;
}

void relevant_select(struct str *log)
{
	struct selector s = {.owner = OWNER_RELEVANT};
	bool is_cut_off = log->n && log->s[log->n - 1] != '\n';
	size_t n_before_last = 0;

	split_lines(log, &s);
	/* A node that fails before it can log only prints the exception. */
	s.keeps_messages = !has_entries(&s);
	str_add(&s.selected, "");
	for (size_t i = 0; i < s.lines.n; i++) {
		const char *line = s.lines.v[i];
		struct log_head head;
		struct log_slice message =
			events_parse_head((struct log_slice){line, strlen(line)}, &head);

		n_before_last = s.selected.n;
		if (message.s)
			select_entry(&s, i, &head, message);
		else
			select_bare_line(&s, i);
	}
	/* A line without an end may be incomplete, so it must not become an event. */
	if (is_cut_off && s.selected.n > n_before_last)
		s.selected.s[--s.selected.n] = '\0';
	vec_done(&s.lines);
	str_done(log);
	*log = s.selected;
}
