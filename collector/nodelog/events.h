/* events: finds what a node's own log says about masters. Reads the bytes of a log in the default
 * layout, which collector/nodelog/lines.h makes of others.
 *
 * Pure: bytes in, events out. Knows Elasticsearch 7.17, 8, 9 and OpenSearch 2, 3, which word the
 * same events differently (master, cluster-manager). A line that begins with a timestamp starts an
 * entry; lines without one (stack traces) belong to the entry before. The parser
 * counts and skips entries that it does not know. It also skips an entry that was cut off. */
#ifndef REJOIN_COLLECTOR_NODELOG_EVENTS_H
#define REJOIN_COLLECTOR_NODELOG_EVENTS_H

#include "lib/str.h"
#include "lib/vec.h"
#include <stddef.h>
#include <stdint.h>

enum log_event_kind {
	LOG_ELECTED,	   /* won the election; its state is not committed yet */
	LOG_APPLIED,	   /* applies a state with a new master; its API shows it next */
	LOG_MASTER_LOST,   /* gave up its master: disconnected or failed */
	LOG_CHECKS_FAILED, /* the same, after n_checks failed checks */
	LOG_NODE_JOIN,	   /* logged by the master: a node joins */
	LOG_NODE_LEFT,	   /* logged by the master: a node is removed */
	N_LOG_EVENT_KINDS
};
extern const char
	*const log_event_kind_names[N_LOG_EVENT_KINDS]; /* "elected", ... as in the store */

/* A part of the log text, not terminated. s is NULL if there is none. */
struct log_slice {
	const char *s;
	size_t n;
};

struct log_event {
	enum log_event_kind kind;
	int64_t utc_us;		     /* as logged, in whole milliseconds; assumed to be UTC */
	int64_t line;		     /* number in the text, from 1 */
	int64_t term, state_version; /* -1: not in the line */
	struct log_slice master;     /* elected, applied: the new master; s NULL: none */
	/* elected, applied: the previous master; else the node that was lost, joined or left */
	struct log_slice about;
	struct log_slice node; /* whose log it is; "" if the entry does not say */
	int64_t n_checks;      /* CHECKS_FAILED; else -1 */
	int64_t ago_ms;	       /* NODE_JOIN: time since its removal; -1: not in the line */
	struct log_slice text; /* without timestamp, level, logger and node */
};
typedef VEC(struct log_event) log_events;

/* These words follow "master" or "cluster-manager" in every entry about a new or a lost master. */
#define EVENTS_MASTER_CHANGE " node changed {"

struct log_counts {
	int64_t n_lines;   /* includes an unfinished last line */
	int64_t n_entries; /* lines that start an entry */
};

/* The beginning of an entry, before its message. */
struct log_head {
	int64_t utc_us;
	struct log_slice logger, node;
};

/* Reads the head of an entry. Returns its message; s is NULL if no entry begins in the line. */
struct log_slice events_parse_head(struct log_slice line, struct log_head *ret_head);

/* Adds the events of text to ret_events. Their slices point into text. */
void events_parse(const char *text, size_t n, log_events *ret_events,
		  struct log_counts *ret_counts);

#endif
