#include "collector/logs/print_lines.h"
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
	else if (event->cause == PAST_HANDOVER)
		str_add(text, "becoming candidate: after abdicating to another");
	else
		str_addf(text, "becoming candidate: %s",
			 event->cause == PAST_UNKNOWN ? "onLeaderFailure" : "joinLeaderInTerm");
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
		str_add(text, "node-left[");
		add_node(text, event->about);
		str_addf(text, " reason: %s], term: %" PRId64 ", version: %" PRId64 ", delta: -",
			 past_cause_names[event->cause], event->term, event->version);
		break;
	case PAST_FAILED:
		str_add(text, "failing [elected-as-master]: failed to commit cluster state");
		break;
	case PAST_WITHOUT:
		str_add(text, event->is_request ? "MasterNotDiscoveredException"
			      : event->cause == PAST_NO_QUORUM
				      ? "master not discovered yet: non-quorum"
				      : "master not discovered yet");
		break;
	case PAST_GAVE_UP:
		if (event->cause == PAST_CHECKS)
			str_addf(text, "[%" PRId64 "] consecutive checks of the ", event->n_checks);
		str_add(text, "master node [");
		add_node(text, event->about);
		str_addf(text, "] %s, restarting discovery",
			 event->cause == PAST_CHECKS ? "were unsuccessful" : "disconnected");
		break;
	case PAST_WON:
		str_addf(text,
			 "elected-as-master ([-] nodes joined)[], term: %" PRId64
			 ", version: %" PRId64 ", delta: ",
			 event->term, event->version);
		add_change(text, event);
		break;
	case PAST_FOUND:
	case PAST_LOST:
		add_change(text, event);
		str_addf(text, ", term: %" PRId64 ", version: %" PRId64 ", reason: ", event->term,
			 event->version);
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
