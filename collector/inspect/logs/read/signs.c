#include "collector/inspect/logs/read/signs.h"
#include "collector/inspect/logs/problems.h"
#include "collector/inspect/logs/read/members.h"
#include "collector/inspect/logs/read/slice.h"
#include <stdlib.h>
#include <string.h>

/* ---- a node without a master ---- */

static bool says_no_master(struct log_slice message)
{
	static const char *const starts_with[] = {
		"master not discovered", "cluster-manager not discovered", "no known master",
		"no known cluster-manager", "this node is unhealthy"};

	for (size_t i = 0; i < sizeof starts_with / sizeof *starts_with; i++)
		if (slice_starts(message, starts_with[i]))
			return true;
	return false;
}

static bool has_failed_request(struct log_slice line)
{
	return slice_has(line, "NotDiscoveredException") ||
	       slice_has(line, "SERVICE_UNAVAILABLE/2/no");
}

static bool is_same_text(struct log_slice a, struct log_slice b)
{
	return a.s && b.s && a.n == b.n && memcmp(a.s, b.s, a.n) == 0;
}

/* Reads "an election requires at least 2 nodes with ids from [a, b, c]", or "... two nodes with ids
 * [a, b]". It only counts if this node is one of these voters. */
static void read_voters(struct past *past, struct log_slice message, struct log_slice own_name,
			struct past_event *event)
{
	struct log_slice demand = slice_after(message, "an election requires ");
	struct log_slice ids = slice_before(slice_after(demand, "["), "]");
	struct log_slice own_id = {NULL, 0};
	int64_t n_needed = slice_number_after(slice_before(demand, "["), "at least ");
	struct member member;
	bool is_voter = false;
	vec_auto VEC(uint32_t) voters = {0};

	while (!own_id.s && members_take(&demand, &member))
		if (is_same_text(member.name, own_name))
			own_id = member.id;
	for (; ids.n; ids = slice_after(ids, ", ")) {
		is_voter |= is_same_text(slice_before(ids, ", "), own_id);
		vec_push(&voters, (uint32_t)slice_hash_id(slice_before(ids, ", ")));
	}
	if (!is_voter || n_needed > (int64_t)voters.n)
		return;
	event->voters = past_voters(past, voters.v, voters.n);
	event->node_id = (uint32_t)slice_hash_id(own_id);
	/* Without "at least", it needs all of them. */
	event->n_blocking = n_needed > 0 ? (int)voters.n - (int)n_needed + 1 : 1;
}

static void read_complaint(struct past *past, struct log_slice message, struct log_slice own_name,
			   struct past_event *event)
{
	struct log_slice accepted = slice_after(message, "last-accepted version");

	event->kind = PAST_WITHOUT;
	if (slice_has(message, "non-quorum") || slice_has(message, "not a quorum"))
		event->cause = CAUSE_NO_QUORUM;
	read_voters(past, message, own_name, event);
	event->version = slice_number_after(accepted, " ");
	event->accepted_term = slice_number_after(accepted, " in term ");
	/* The end of the line may be cut off. */
	if (slice_has(message, "has not previously joined"))
		event->version = event->accepted_term = 0;
}

void signs_read_checks(struct log_slice text, struct past_event *gave_up)
{
	struct log_slice last_check = slice_after(text, "leader_check] request_id");
	int64_t n_timed_out = slice_number_after(text, " rejected, [");

	if (slice_has(text, "has been removed from the cluster"))
		gave_up->detail = DETAIL_REMOVED;
	if (slice_has(text, "failed health checks") || slice_has(text, "itself as unhealthy")) {
		gave_up->cause = CAUSE_CHECKS;
		gave_up->detail = DETAIL_UNHEALTHY;
	}
	if (!last_check.n)
		return;
	gave_up->length_us = slice_time_after_us(last_check, "timed out after [");
	/* OpenSearch and Elasticsearch before 7.16 only tell how the last check failed. */
	gave_up->n_timed_out = n_timed_out >= 0 ? n_timed_out : gave_up->n_checks;
}

/* ---- other entries ---- */

/* Reads what has held up the node for a second or more. */
static bool read_pause(struct log_slice message, struct past_event *event)
{
	if (slice_starts(message, "[gc]")) {
		event->kind = PAST_PAUSED;
		event->length_us = slice_time_after_us(message, "] duration [");
		if (!event->length_us)
			event->length_us = slice_time_after_us(message, "overhead, spent [");
	} else {
		event->kind = PAST_FROZEN;
		event->length_us = slice_time_after_us(message, "timer thread slept for [");
	}
	return event->length_us >= US_PER_S;
}

/* Reads "after [10s] publication of cluster state version [18] is still waiting for {a}...". */
static bool read_waiting(struct scan *scan, struct log_slice message, struct past_event *event)
{
	struct log_slice list = slice_after(message, "is still waiting for ");
	struct member member;

	event->kind = PAST_WAITING;
	event->length_us = slice_time_after_us(message, "after [");
	event->version = slice_number_after(message, "cluster state version [");
	if (slice_has(list, "WAITING_FOR_QUORUM"))
		event->cause = CAUSE_NO_QUORUM;
	if (members_take(&list, &member))
		event->about = past_name(scan->past, member.name.s, member.name.n);
	return event->length_us && event->version >= 0;
}

/* Returns the problem that a line tells of. ret_length_us is for how long it had lasted, or 0. */
static enum past_problem_kind problem_in(const struct scan *scan, struct log_slice line,
					 int64_t *ret_length_us)
{
	*ret_length_us = 0;
	if (slice_starts(line, "health check of [")) {
		*ret_length_us = slice_time_after_us(line, " took [");
		return *ret_length_us ? PROBLEM_SLOW_DISK : PROBLEM_UNHEALTHY;
	}
	for (int kind = N_PROBLEMS - 1; kind > PROBLEM_NONE; kind--)
		if (symptom_sign_in_line(problem_words[kind].symptom, line,
					 scan->is_about_transport))
			return (enum past_problem_kind)kind;
	return PROBLEM_NONE;
}

/* Returns the words of the line that have both names, or NULL. They live as long as past. */
static const char *cluster_names_in(struct past *past, struct log_slice line)
{
	enum { MOST_BYTES = 200 };
	struct log_slice remote = slice_before(slice_after(line, "remote cluster name ["), "]");
	struct log_slice local = slice_before(slice_after(line, "local cluster name ["), "]");
	mem_auto char *words = NULL;

	if (past->hides_names || !remote.n || !local.n || remote.n + local.n > MOST_BYTES)
		return NULL;
	words = mem_printf("remote cluster name [%.*s] does not match local cluster name [%.*s]",
			   (int)remote.n, remote.s, (int)local.n, local.s);
	vec_push(&past->errors, past_text(words));
	return past->errors.v[past->errors.n - 1];
}

/* A problem can fill a log, so one event in ten seconds has to do. */
static bool is_repeated_too_soon(struct scan *scan, const struct past_event *event)
{
	int64_t last_us = scan_state_node(scan, event->node)->problem_us[event->problem];

	return llabs(event->utc_us - last_us) < 10 * US_PER_S;
}

static void push_problem(struct scan *scan, const struct past_event *event)
{
	scan_state_node(scan, event->node)->problem_us[event->problem] = event->utc_us;
	vec_push(&scan->past->events, *event);
}

static void add_problem(struct scan *scan, struct log_slice line, const struct past_event *at)
{
	struct past_event event = *at;

	event.kind = PAST_PROBLEM;
	event.problem = problem_in(scan, line, &event.length_us);
	if (!event.problem)
		return;
	/* This explains a failed join better than a quotation would. */
	scan->failed_join.node = NULL;
	if (is_repeated_too_soon(scan, &event))
		return;
	if (event.problem == PROBLEM_CLUSTER_NAME)
		event.error = cluster_names_in(scan->past, line);
	push_problem(scan, &event);
}

static void begin_failed_join(struct scan *scan, struct log_slice message,
			      const struct past_event *at)
{
	struct log_slice rest = slice_after(message, PROBLEM_JOIN_WORDS);

	if (!rest.n)
		return;
	scan->failed_join = *at;
	scan->failed_join.kind = PAST_PROBLEM;
	scan->failed_join.problem = PROBLEM_REFUSED_JOIN;
	str_clear(&scan->join_cause);
	if (slice_starts(rest, ": ")) /* as print_lines.c writes it */
		str_add_n(&scan->join_cause, rest.s, rest.n);
}

static void note_join_cause(struct scan *scan, struct log_slice line)
{
	if (slice_starts(line, "Caused by: "))
		line = slice_after(line, "Caused by: ");
	else if (scan->join_cause.n)
		return;
	str_clear(&scan->join_cause);
	str_add_n(&scan->join_cause, line.s, line.n);
}

static bool is_normal_in_election(struct log_slice cause)
{
	static const char *const signs[] = {"became follower", "received a newer join",
					    "incoming term",   "FailedToCommit",
					    "NotMaster",       "NotClusterManager"};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (slice_has(cause, signs[i]))
			return true;
	return false;
}

void signs_end_entry(struct scan *scan)
{
	const struct log_slice cause = {scan->join_cause.s, scan->join_cause.n};
	struct past_event event = scan->failed_join;

	scan->failed_join.node = NULL;
	if (!event.node || !cause.n || is_normal_in_election(cause) ||
	    is_repeated_too_soon(scan, &event))
		return;
	event.error = fatal_error_in(scan->past, cause);
	if (event.error)
		push_problem(scan, &event);
}

static bool says_killed_by_kernel(struct log_slice line)
{
	if (slice_has(line, "killed by the OOM killer"))
		return true;
	return slice_has(line, "Killed process ") &&
	       (slice_has(line, "(java)") || slice_has(line, "search"));
}

/* Reads an entry into event. Returns false if it tells nothing. */
static bool read_message(struct scan *scan, struct log_slice message, struct log_slice own_name,
			 struct past_event *event)
{
	if (slice_starts(message, "stopping ...")) {
		event->kind = PAST_STOPPING;
	} else if (slice_starts(message, "version[") && slice_has(message, "], build[")) {
		struct scan_node *node = scan_state_node(scan, event->node);
		int64_t last_sign_us = node->last_sign_us;

		event->kind = PAST_STARTED;
		node->exit_us = 0;
		/* In an export that begins with the newest line, the line before is a later one. */
		event->before_us = last_sign_us < event->utc_us ? last_sign_us : 0;
	} else if (slice_starts(message, "failing [") &&
		   slice_has(message, "failed to commit cluster")) {
		event->kind = PAST_FAILED;
		event->version = slice_number_after(message, "commit cluster state version [");
	} else if (slice_starts(message, "after [") &&
		   slice_has(message, "is still waiting for ")) {
		return read_waiting(scan, message, event);
	} else if (says_killed_by_kernel(message)) {
		event->kind = PAST_KILLED; /* as print_lines.c writes it */
	} else if (says_no_master(message)) {
		read_complaint(scan->past, message, own_name, event);
	} else if (has_failed_request(message)) {
		event->kind = PAST_WITHOUT;
		event->is_request = true;
	} else {
		return read_pause(message, event);
	}
	return true;
}

void signs_add(struct scan *scan, struct log_slice message, struct log_slice own_name,
	       const struct past_event *at)
{
	bool is_change = slice_starts(message, "removed {{") || slice_starts(message, "added {{");
	struct past_event event = *at;

	if (slice_starts(message, "new_master {") || slice_starts(message, "detected_master {") ||
	    slice_has(message, ", reason: new_master {"))
		scan->n_old++;
	begin_failed_join(scan, message, at);
	add_problem(scan, message, at);
	fatal_add(scan, message, at);
	if (is_change)
		members_add_changes(scan, message, at);
	else if (read_message(scan, message, own_name, &event))
		vec_push(&scan->past->events, event);
	/* Other messages may name the nodes of remote clusters. */
	if (is_change || says_no_master(message) || slice_starts(message, "started {"))
		members_add_roles(scan, message, at);
}

/* ---- lines below an entry ---- */

/* Returns the entry that an exception about checks belongs to, or NULL. Lines of other nodes may
 * stand in between. */
static struct past_event *unexplained_gave_up(const struct scan *scan)
{
	for (size_t i = scan->past->events.n; i > scan->first_event; i--) {
		struct past_event *event = &scan->past->events.v[i - 1];

		if (llabs(event->utc_us - scan->last_us) > US_PER_S)
			break;
		if (event->kind == PAST_GAVE_UP && !event->detail && !event->length_us)
			return event;
	}
	return NULL;
}

void signs_add_below(struct scan *scan, struct log_slice line, const struct past_event *at)
{
	struct past_event event = *at, *gave_up;

	/* Most are the frames of a stack trace. */
	if (!at->node || slice_starts(line, "\tat "))
		return;
	gave_up = unexplained_gave_up(scan);
	if (gave_up)
		signs_read_checks(line, gave_up);
	if (scan->failed_join.node)
		note_join_cause(scan, line);
	add_problem(scan, line, at);
	fatal_add_below(scan, line, at);
	if (says_killed_by_kernel(line)) {
		/* The kernel does not say which node it was. */
		if (scan->nodes.n > 1)
			return;
		event.kind = PAST_KILLED;
	} else if (has_failed_request(line)) {
		event.kind = PAST_WITHOUT;
		event.is_request = true;
	} else {
		return;
	}
	vec_push(&scan->past->events, event);
}
