/* past: what the logs of a cluster tell. Reading fills in the events, solving adds the results, and
 * printing shows them. solve.h says which file does what.
 *
 * Instants are UTC, by the clock of the node whose log has them. Names point into past.names, so
 * equal names are equal pointers. */
#ifndef REJOIN_COLLECTOR_LOGS_PAST_H
#define REJOIN_COLLECTOR_LOGS_PAST_H

#include "lib/clock.h"
#include "lib/vec.h"
#include <stdbool.h>
#include <stdint.h>

/* Sorted by how much they say, the least first. */
enum past_cause {
	PAST_UNKNOWN,
	PAST_NO_QUORUM,	   /* too few voters were there */
	PAST_NEWER_TERM,   /* another node had begun an election */
	PAST_STEPPED_DOWN, /* the master gave up by itself */
	PAST_HANDOVER,	   /* the master named its successor */
	PAST_DISCONNECTED, /* the connection to the master was closed */
	PAST_LAGGING,	   /* LEFT only: it did not apply changes */
	PAST_CHECKS,	   /* the master, or the node that left, did not answer */
	N_PAST_CAUSES
};
extern const char *const past_cause_names[N_PAST_CAUSES];

enum past_kind {
	PAST_WON,      /* wins an election; its state is not committed yet */
	PAST_FAILED,   /* its first state as the winner was not committed */
	PAST_FOUND,    /* applies a state with a master */
	PAST_LOST,     /* applies a state without one */
	PAST_WITHOUT,  /* says that it has none */
	PAST_GAVE_UP,  /* says why it gives up its master */
	PAST_STOPPING, /* the node itself is being stopped */
	PAST_STARTED,  /* its process is a new one */
	PAST_KILLED,   /* the kernel has killed its process */
	PAST_PAUSED,   /* garbage collection has held up the node */
	PAST_FROZEN,   /* something else has */
	PAST_LEFT,     /* as the master, has removed another node */
};

struct past_event {
	enum past_kind kind;
	int64_t utc_us;
	int64_t term, version; /* -1: not in the line */
	int64_t n_checks;      /* GAVE_UP: failed checks; -1: none */
	const char *node;      /* whose log it is */
	const char *master;    /* FOUND: the new one, WON: the winner; else NULL */
	const char *about;     /* the previous master, or NULL; LEFT: the node */
	enum past_cause cause; /* LOST, WITHOUT, GAVE_UP, LEFT */
	bool is_request;       /* WITHOUT: only a request has failed for want of a master */
	int64_t before_us;     /* STARTED: the last line before; 0: none */
	int64_t length_us;     /* PAUSED, FROZEN */
	size_t file, line;     /* numbers that tell the order of lines */
	bool is_local;	       /* the line does not tell its time zone */
};

/* How one node lived through an election. If its log lacks the loss or the next master, an end is
 * open: lost_us and found_us are then the first and the last sign that there was no master, and
 * least_us and most_us differ. */
struct past_outage {
	const char *node, *old_master, *new_master;
	int64_t lost_us, found_us, old_term, term; /* terms: -1: not known */
	int64_t least_us, most_us;		   /* its length; INT64_MAX: no limit */
	bool is_last;				   /* it lasts to the end of the log */
	bool is_restart; /* the node was down meanwhile, so its log lacks the loss */
	enum past_cause cause;
	int64_t n_checks;
	size_t election; /* index into elections */
	bool is_apart;	 /* the cluster had a master long before this node found it */
};
typedef VEC(struct past_outage) past_outages;

/* Its log has both ends, so its length is known. */
static inline bool past_is_exact(const struct past_outage *outage)
{
	return outage->least_us == outage->most_us;
}

/* Ends an outage with the master that the node has found. */
static inline void past_end_outage(struct past_outage *outage, const struct past_event *found)
{
	outage->found_us = found->utc_us;
	outage->new_master = found->master;
	outage->term = found->term;
}

struct past_deposed {
	const char *node;
	int64_t at_us, term;
};

/* A node has left the cluster, and not because it was the master. */
struct past_left {
	const char *node;
	int64_t at_us;
	enum past_cause cause;
};

/* What can cost a node its office. Sorted by how much it explains. */
enum past_trouble_kind {
	TROUBLE_NONE,
	TROUBLE_FROZEN,
	TROUBLE_PAUSED, /* by garbage collection */
	TROUBLE_CRASHED,
	TROUBLE_KILLED, /* by the kernel */
	TROUBLE_STOPPED,
	N_TROUBLES
};
extern const char *const past_trouble_names[N_TROUBLES];

struct past_trouble {
	enum past_trouble_kind kind;
	const char *node;
	int64_t term; /* in which the node was master; -1: not known */
	int64_t from_us, to_us;
};

/* An election, as all nodes saw it whose logs are there. */
struct past_election {
	struct past_outage first; /* of the node that lost the master first, by its own clock */
	int64_t length_us; /* the longest outage; with a clock error: first loss to last find */
	int64_t error_us;  /* by how much length_us can be wrong */
	bool is_open;	   /* no log has both its ends; see first.least_us, not length_us */
	int n_nodes, n_deposed;
	struct past_trouble trouble; /* what the old master's own log says */
};

/* A node was the master, as its own log says. */
struct past_reign {
	const char *node;
	int64_t term, from_us, to_us;
};

/* A time in which a node has lines. */
struct past_stretch {
	const char *node;
	int64_t from_us, to_us;
	size_t file;
	bool is_sparse; /* the log has warnings and errors only */
};

/* A node that a log names, as "{name}{id}{process}". The last two are hashes; 0: not in the log. */
struct past_id {
	const char *name;
	uint64_t id, process;
	size_t file;
};

/* Two files have the same line. */
struct past_copy {
	size_t file, other;
};

/* A node knew one term, and next a higher one. */
struct past_jump {
	int64_t from_term, to_term, from_us, to_us;
};

struct past_name {
	char *real, *shown; /* shown: past_text, or n1 if names are to be hidden */
};

struct past {
	int64_t since_us, until_us;  /* set them: what to count */
	int64_t clock_error_us;	     /* -1: not known */
	bool hides_names;	     /* show n1, n2, ... instead of names */
	VEC(struct past_name) names; /* every name once; the events point here */
	VEC(struct past_event) events;
	VEC(struct past_stretch) stretches; /* times with lines; solved: by node and time */
	VEC(struct past_id) ids;	    /* each once for a file */
	VEC(struct past_copy) copies;
	VEC(struct past_trouble) troubles;
	VEC(struct past_jump) jumps;
	VEC(struct past_reign) reigns;
	past_outages outages;	   /* from here on the results, sorted by time */
	past_outages open;	   /* those with an open end */
	past_outages lost_contact; /* the master stayed; only this node had lost it */
	VEC(struct past_deposed) deposed;
	VEC(struct past_left) left;
	VEC(struct past_election) elections;
	VEC(char *) warnings;
};

/* For the functions that qsort calls: returns from the caller unless a and b are equal. */
#define PAST_COMPARE(a, b)                                                                         \
	do {                                                                                       \
		if ((a) != (b))                                                                    \
			return (a) < (b) ? -1 : 1;                                                 \
	} while (0)

/* Lines this far apart mean that some are missing. */
#define PAST_GAP_US (24 * 3600 * US_PER_S)

/* Returns a copy as one line of valid UTF-8 without control characters. The caller frees it. */
char *past_text(const char *text);
/* Returns the name as it is to be shown; it lives as long as past. The same name gives the same
 * pointer. NULL for no name. */
const char *past_name(struct past *past, const char *name, size_t n);
#define past_warn(past, ...) past_add_warning(past, mem_printf(__VA_ARGS__))
void past_add_warning(struct past *past, char *text); /* frees text */
/* Returns the time of the node's last line after at_us, if no day is missing before it. The
 * stretches must be sorted. */
int64_t past_last_line_us(const struct past *past, const char *node, int64_t at_us);
/* Finds the time that the logs cover, within since and until. Returns of how many nodes they are.
 * Call it after solve_past. */
int past_span(const struct past *past, int64_t *ret_from_us, int64_t *ret_to_us);
void past_done(struct past *past);

/* Writes "2026-11-14 03:00" into buf (at least 32 bytes). Returns buf. */
char *past_minute(int64_t utc_us, char *buf);

#endif
