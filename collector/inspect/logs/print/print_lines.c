#include "collector/inspect/logs/print/print_lines.h"
#include "collector/inspect/logs/problems.h"
#include "lib/clock.h"
#include <inttypes.h>

static void add_node(struct str *text, const char *name)
{
	if (name)
		str_addf(text, "{%s}{-}", name);
}

static void add_change(struct str *text, const struct past_event *event)
{
	str_add(text, "master node changed {previous [");
	add_node(text, event->about);
	str_add(text, "], current [");
	add_node(text, event->master);
	str_add(text, "]}");
}

static void add_reason(struct str *text, const struct past_event *event)
{
	if (event->kind == PAST_FOUND)
		str_add(text, "ApplyCommitRequest");
	else if (event->cause == CAUSE_HANDOVER)
		str_add(text, "becoming candidate: after abdicating to another");
	else
		str_addf(text, "becoming candidate: %s",
			 event->cause == CAUSE_UNKNOWN ? "onLeaderFailure" : "joinLeaderInTerm");
}

static void add_state(struct str *text, const struct past_event *event)
{
	str_addf(text, ", term: %" PRId64 ", version: %" PRId64 ", ", event->term, event->version);
}

static const char *member_remark(const struct past_event *event)
{
	if (event->kind == PAST_LEFT)
		return event->detail == DETAIL_UNHEALTHY ? "health check failed"
							 : past_cause_names[event->cause];
	if (event->detail == DETAIL_RESTARTED)
		return "joining after restart";
	return event->detail == DETAIL_KEPT_RUNNING ? "joining, removed [-] ago" : "joining";
}

static void add_member(struct str *text, const struct past_event *event)
{
	str_add(text, event->kind == PAST_LEFT ? "node-left[" : "node-join[");
	add_node(text, event->about);
	/* A part of the hash is enough to tell one process from the next. */
	if (event->process)
		str_addf(text, "{%06x}", (unsigned)(event->process & 0xffffff));
	str_addf(text, " reason: %s]", member_remark(event));
	add_state(text, event);
	str_add(text, "delta: -");
}

static void add_complaint(struct str *text, const struct past_event *event)
{
	if (event->is_request) {
		str_add(text, "MasterNotDiscoveredException");
		return;
	}
	str_add(text, "master not discovered yet");
	if (event->cause == CAUSE_NO_QUORUM)
		str_add(text, ": non-quorum");
	if (event->n_blocking) {
		const struct past_voters *voters = event->voters;

		str_addf(text, "; an election requires at least %d nodes with ids from [",
			 (int)voters->n - event->n_blocking + 1);
		for (size_t i = 0; i < voters->n; i++)
			str_addf(text, "%s%" PRIx32, i ? ", " : "", voters->ids[i]);
		str_addf(text, "], have discovered [{%s}{%" PRIx32 "}]", event->node,
			 event->node_id);
	}
	if (event->accepted_term >= 0)
		str_addf(text, "; last-accepted version %" PRId64 " in term %" PRId64,
			 event->version, event->accepted_term);
}

static void add_gave_up(struct str *text, const struct past_event *event)
{
	if (event->n_checks >= 0)
		str_addf(text, "[%" PRId64 "] consecutive checks of the ", event->n_checks);
	str_add(text, "master node [");
	add_node(text, event->about);
	if (event->detail == DETAIL_UNHEALTHY)
		str_add(text, "] reported itself as unhealthy");
	else
		str_add(text, event->n_checks >= 0 ? "] were unsuccessful" : "] disconnected");
	if (event->length_us)
		str_addf(text, " ([-] rejected, [%" PRId64 "] timed out)", event->n_timed_out);
	str_add(text, ", restarting discovery");
	if (event->length_us)
		str_addf(text, "; [leader_check] request_id [-] timed out after [%" PRId64 "ms]",
			 event->length_us / US_PER_MS);
	if (event->detail == DETAIL_REMOVED)
		str_add(text, "; this node has been removed from the cluster");
}

static void add_problem(struct str *text, const struct past_event *event)
{
	if (event->problem == PROBLEM_SLOW_DISK)
		str_addf(text, "health check of [-] took [%" PRId64 "ms]",
			 event->length_us / US_PER_MS);
	else if (event->lacks_time)
		str_add(text, "Terminating due to");
	else
		str_add(text, problem_words[event->problem].line);
	if (event->error)
		str_addf(text, " %.*s", (int)problems_error_name_length(event->error),
			 event->error);
}

static void add_message(struct str *text, const struct past_event *event)
{
	switch (event->kind) {
	case PAST_STOPPING:
		str_add(text, "stopping ...");
		break;
	case PAST_STARTED:
		str_add(text, "version[-], pid[-], build[-]");
		break;
	case PAST_KILLED:
		str_add(text, "Killed process - (java)");
		break;
	case PAST_PAUSED:
		str_addf(text, "[gc][-] overhead, spent [%.1fs] collecting in the last [-]",
			 (double)event->length_us / (double)US_PER_S);
		break;
	case PAST_FROZEN:
		str_addf(text, "timer thread slept for [%.1fs]",
			 (double)event->length_us / (double)US_PER_S);
		break;
	case PAST_LEFT:
	case PAST_JOINED:
		add_member(text, event);
		break;
	case PAST_REMOVED:
	case PAST_ADDED:
		str_addf(text, "%s {{%s}{-}%s}", event->kind == PAST_ADDED ? "added" : "removed",
			 event->about, event->role == ROLE_NOT_ELIGIBLE ? "{-}{-:-}{d}" : "");
		add_state(text, event);
		str_add(text, "reason: -");
		break;
	case PAST_ROLE:
		str_addf(text, "started {%s}{%" PRIx32 "}{-}{-:-}{%s}", event->about,
			 event->node_id, event->role == ROLE_ELIGIBLE ? "m" : "d");
		break;
	case PAST_WAITING:
		str_addf(text,
			 "after [%" PRId64 "ms] publication of cluster state version [%" PRId64
			 "] is still waiting for ",
			 event->length_us / US_PER_MS, event->version);
		add_node(text, event->about);
		str_add(text, event->cause == CAUSE_NO_QUORUM ? " [WAITING_FOR_QUORUM]" : " [-]");
		break;
	case PAST_PROBLEM:
		add_problem(text, event);
		break;
	case PAST_FAILED:
		str_add(text, "failing [-]: failed to commit cluster state");
		if (event->version >= 0)
			str_addf(text, " version [%" PRId64 "]", event->version);
		break;
	case PAST_WITHOUT:
		add_complaint(text, event);
		break;
	case PAST_GAVE_UP:
		add_gave_up(text, event);
		break;
	case PAST_WON:
		str_addf(text, "elected-as-master ([%s] nodes joined)[]",
			 event->n_votes == 1 ? "1" : "-");
		add_state(text, event);
		str_add(text, "delta: ");
		add_change(text, event);
		break;
	case PAST_FOUND:
	case PAST_LOST:
		add_change(text, event);
		add_state(text, event);
		str_add(text, "reason: ");
		add_reason(text, event);
		break;
	}
}

static void add_head(struct str *text, int64_t utc_us, const char *logger, const char *node)
{
	char at[32];

	clock_utc_text(utc_us, at);
	str_addf(text, "[%.19s,%.3s][INFO ][%-25s] [%s] ", at, at + 20, logger, node);
}

void print_line(const struct past_event *event, struct str *text)
{
	static const char *const loggers[] = {
		[PAST_WON] = "o.e.c.s.MasterService",
		[PAST_FOUND] = "o.e.c.s.ClusterApplierService",
		[PAST_LOST] = "o.e.c.s.ClusterApplierService",
		[PAST_GAVE_UP] = "o.e.c.c.Coordinator",
		[PAST_FAILED] = "o.e.c.s.MasterService",
		[PAST_WITHOUT] = "o.e.c.c.ClusterFormationFailureHelper",
		[PAST_STOPPING] = "o.e.n.Node",
		[PAST_STARTED] = "o.e.n.Node",
		[PAST_KILLED] = "o.e.n.Node",
		[PAST_PAUSED] = "o.e.m.j.JvmGcMonitorService",
		[PAST_FROZEN] = "o.e.t.ThreadPool",
		[PAST_LEFT] = "o.e.c.s.MasterService",
		[PAST_JOINED] = "o.e.c.s.MasterService",
		[PAST_WAITING] = "o.e.c.c.C.CoordinatorPublication",
		[PAST_REMOVED] = "o.e.c.s.ClusterApplierService",
		[PAST_ADDED] = "o.e.c.s.ClusterApplierService",
		[PAST_ROLE] = "o.e.n.Node",
		[PAST_PROBLEM] = "o.e.n.Node",
	};

	if (event->before_us) { /* the last sign of the process before */
		add_head(text, event->before_us, loggers[event->kind], event->node);
		str_add(text, "-\n");
	}
	add_head(text, event->utc_us, loggers[event->kind], event->node);
	add_message(text, event);
	str_add(text, "\n");
}

void print_lines(const struct past *past, struct str *text)
{
	vec_for (event, &past->events)
		if (event->utc_us >= past->since_us && event->utc_us < past->until_us)
			print_line(event, text);
}
