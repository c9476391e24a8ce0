/* past: the data that `rejoin logs` extracts from a cluster's logs. The code in read/ fills in the
 * events, solve/ adds the results, and print/ shows them. solve.h lists all the files.
 *
 * Instants are in UTC, according to the clock of the node that logged them, unless past.lacks_zone
 * is set. Names are interned in past.names, so they can be compared as pointers. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PAST_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PAST_H

#include "lib/clock.h"
#include "lib/vec.h"
#include <stdint.h>

/* Why a node lost its master, or left; sorted by how much they say, the least first. What lies
 * behind that, such as a full disk, is a problem: see problems.h. */
enum past_cause {
	CAUSE_UNKNOWN,
	CAUSE_NO_QUORUM,    /* too few voters were there */
	CAUSE_NEWER_TERM,   /* another node had begun an election */
	CAUSE_STEPPED_DOWN, /* the master gave up by itself */
	CAUSE_HANDOVER,	    /* the master named its successor */
	CAUSE_DISCONNECTED, /* the connection to the master was closed */
	CAUSE_LAGGING,	    /* LEFT only: it did not apply changes */
	CAUSE_CHECKS,	    /* the master, or the node that left, did not answer */
	N_CAUSES
};
extern const char *const past_cause_names[N_CAUSES];

/* What a log adds to a cause. */
enum past_detail {
	DETAIL_NONE,
	DETAIL_RESTARTED,    /* the node that left came back as a new process */
	DETAIL_KEPT_RUNNING, /* it came back as the same one */
	DETAIL_UNHEALTHY,    /* it, or the master that was lost, could not write to its disk */
	DETAIL_REMOVED,	     /* the master answered that it had removed this node */
	N_DETAILS
};
extern const char *const past_detail_names[N_DETAILS];

/* See problems.h. Sorted by how much they explain, the least first. */
enum past_problem_kind {
	PROBLEM_NONE,
	PROBLEM_REFUSED_JOIN,
	PROBLEM_FAILED_START,
	PROBLEM_FATAL_ERROR,
	PROBLEM_NO_SEEDS,
	PROBLEM_UNHEALTHY,
	PROBLEM_SLOW_DISK,
	PROBLEM_FULL_DISK,
	PROBLEM_UNTRUSTED_CERTIFICATE,
	PROBLEM_EXPIRED_CERTIFICATE,
	PROBLEM_OTHER_CLUSTER,
	PROBLEM_CLUSTER_NAME,
	N_PROBLEMS
};

enum past_role { ROLE_UNKNOWN, ROLE_NOT_ELIGIBLE, ROLE_ELIGIBLE };

/* What a line says of the node whose log it is. */
enum past_kind {
	PAST_WON,      /* wins an election; its state is not committed yet */
	PAST_FAILED,   /* as the winner or the master, could not commit a state */
	PAST_FOUND,    /* applies a state with a master */
	PAST_LOST,     /* applies a state without one */
	PAST_WITHOUT,  /* complains that it has none */
	PAST_GAVE_UP,  /* says why it gives up its master */
	PAST_STOPPING, /* is being stopped */
	PAST_STARTED,  /* its process is a new one */
	PAST_KILLED,   /* the kernel has killed its process */
	PAST_PAUSED,   /* garbage collection has held it up */
	PAST_FROZEN,   /* something else has */
	PAST_LEFT,     /* as the master, removes another node */
	PAST_JOINED,   /* as the master, lets another node in */
	PAST_WAITING,  /* as the master, waits for other nodes to confirm a state */
	PAST_REMOVED,  /* applies a state from which another node is gone */
	PAST_ADDED,    /* applies a state in which another node is new to it */
	PAST_ROLE,     /* says whether a node is master-eligible */
	PAST_PROBLEM,  /* has one of the problems above */
};

/* The hashes of the ids of all voters, sorted. Equal lists have the same address. */
struct past_voters {
	size_t n;
	uint32_t ids[];
};

struct past_event {
	enum past_kind kind;
	const char *node; /* whose log it is */
	int64_t utc_us;
	size_t file, line; /* numbers that tell the order of lines */
	bool lacks_zone;   /* the line does not tell its time zone */
	bool lacks_time;   /* the line has no time, so utc_us is that of the entry before */

	int64_t term, version; /* of the cluster state; -1: not in the line */
	const char *master;    /* FOUND: the new one, WON: the winner; else NULL */
	/* The previous master, or NULL. From LEFT to ROLE: the other node. */
	const char *about;
	enum past_cause cause;	 /* LOST, WITHOUT, GAVE_UP, LEFT, WAITING */
	enum past_detail detail; /* GAVE_UP, LEFT, JOINED */
	/* PAUSED, FROZEN, WAITING, PROBLEM: how long it had lasted. GAVE_UP: how long the last
	 * check took to time out. 0: not in the line. */
	int64_t length_us;

	int64_t n_checks;      /* GAVE_UP: failed checks; -1: none */
	int64_t n_timed_out;   /* GAVE_UP: those of them that timed out */
	int64_t accepted_term; /* WITHOUT: the term of version; 0: it was never in a cluster */
	int n_blocking;	       /* WITHOUT: absent voters that block an election; 0: it is none */
	bool is_request;       /* WITHOUT: only a request has failed for want of a master */
	int64_t before_us;     /* STARTED: the last line of the process before; 0: none */
	uint64_t process;      /* LEFT, JOINED: a hash of the other node's process id; 0: none */
	int64_t n_votes;       /* WON: how many nodes have joined it; 0 or less: not in the line */
	enum past_role role;   /* REMOVED, ADDED, ROLE: that of the other node */
	enum past_problem_kind problem; /* PROBLEM */
	const char *error; /* PROBLEM: the server's own words, or NULL; see problems.h */

	const struct past_voters *voters; /* WITHOUT, if it has n_blocking */
	/* A hash of a node's id, or 0. WITHOUT: of its own. ROLE: of the other node's. */
	uint32_t node_id;
};

/* The node applies a state, which a master must have committed. */
static inline bool past_is_applied(const struct past_event *event)
{
	return event->kind == PAST_FOUND || event->kind == PAST_REMOVED ||
	       event->kind == PAST_ADDED;
}

/* The master is the first of a new cluster, if the node knows of no earlier one. */
static inline bool past_is_first_master(const struct past_event *found)
{
	/* A winner that was deposed may have used up the first version. */
	return found->term == 1 || found->version <= 2;
}

/* A time in which one node had no master. That need not be true of the cluster: see proof.h. If its
 * log lacks the loss or the next master, an end is open: lost_us and found_us are then the first
 * and the last sign that it had none, and least_us and most_us differ. */
struct past_outage {
	const char *node, *old_master, *new_master;
	int64_t lost_us, found_us;
	int64_t old_term, term, old_version; /* -1: not known */
	int64_t least_us, most_us;	     /* its length; INT64_MAX: no limit */
	int64_t proven_until_us; /* the cluster had no master until then; 0: not proven */
	bool is_last;		 /* it lasts to the end of the log */
	bool is_restart;	 /* the node was down meanwhile, so its log lacks the loss */
	bool lacks_start;	 /* joining: the log begins while the node waits */
	bool is_by_voters;	 /* it is of the whole cluster, and voters.h has proven it */

	enum past_cause cause;
	enum past_detail detail;
	int64_t n_checks;
	int64_t checks_us; /* how long the node waited for checks before the loss, at least */
	const struct past_event *complaint; /* its first that names its last state, or NULL */
	const struct past_event *found;	    /* the line of the next master, or NULL */
	const struct past_event *won; /* its last line of a win that counts as proof, or NULL */

	size_t election;   /* index into elections */
	bool is_straggler; /* it does not count for the election's length: the node came late */
};
typedef VEC(struct past_outage) past_outages;

/* Its log has both ends, so its length is known. */
static inline bool past_is_exact(const struct past_outage *outage)
{
	return outage->least_us == outage->most_us;
}

struct past_deposed {
	const char *node;
	int64_t at_us, term;
};

/* A node has left the cluster, and not because it was the master. */
struct past_left {
	const char *node;
	int64_t at_us;
	int64_t version; /* of the state without it; -1: not known */
	enum past_cause cause;
	enum past_detail detail;
};

/* The first sign that a node is no longer in the cluster. */
enum past_absence_kind {
	ABSENT_NOT,
	ABSENT_LEFT, /* by the log of another node; the rest is by its own */
	ABSENT_STOPPED,
	ABSENT_KILLED, /* by the kernel */
	ABSENT_CRASHED,
	ABSENT_FAILED_START,
	ABSENT_STARTED,
	ABSENT_NEVER_JOINED,
};
extern const char *const past_absence_names[];

/* A node is not in the cluster when the logs end. */
struct past_absence {
	const char *node;
	enum past_absence_kind how;
	int64_t since_us;
	bool lacks_time;    /* KILLED, CRASHED: since_us is only its last line before that */
	int64_t started_us; /* when the process began that still runs; 0: the log shows none */
	int n_failed_starts;
	enum past_role role;
};

/* What the absent nodes mean for the quorum. */
enum past_quorum_state {
	QUORUM_UNAFFECTED, /* none is master-eligible */
	QUORUM_UNKNOWN,	   /* no log shows what is left */
	QUORUM_HOLDS,
	QUORUM_NO_SPARE,  /* it would be lost with one more node */
	QUORUM_MINORITY,  /* half or fewer are left, and have committed nothing since */
	QUORUM_NONE_LEFT, /* it is lost, and each of several nodes is absent */
	QUORUM_LOST,	  /* voters.h has proven that there is no master */
	N_QUORUM_STATES
};
extern const char *const past_quorum_names[N_QUORUM_STATES];

struct past_quorum {
	enum past_quorum_state state;
	int n_eligible, n_left; /* master-eligible nodes that the logs name; there may be more */
	bool names_all;		/* the quorum is lost, and a log shows that there are no more */
};

/* A time in which the cluster accepted no change, at least. */
struct past_stall {
	const char *node;	/* whose log shows it */
	const char *waited_for; /* without an election: the node that held it up, or NULL */
	int64_t from_us, to_us;
};

static inline int64_t past_stall_us(const struct past_stall *stall)
{
	return stall->to_us - stall->from_us;
}

/* A time in which a node logged a problem. */
struct past_problem {
	enum past_problem_kind kind;
	const char *node;
	int64_t from_us, to_us;
	int n_events;
	const char *error; /* of the last event that has one, or NULL */
	bool lacks_time;   /* from_us is only the last line before it */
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
	int64_t term; /* of the master that the node had or was; -1: not known */
	int64_t from_us, to_us;
};

/* An election, as all nodes saw it whose logs are there. */
struct past_election {
	/* Begins as the outage of the node that lost the master first. It takes the best cause of
	 * any node, and if is_open, the bounds that hold for the cluster. */
	struct past_outage merged;
	int64_t length_us;     /* the longest outage; with a clock error: first loss to last find */
	int64_t error_us;      /* by how much length_us can be wrong */
	bool is_open;	       /* no log proves both its ends; see merged.least_us, not length_us */
	int64_t node_least_us; /* is_open: how long merged.node itself had no master, at least */
	int n_nodes, n_deposed;
	struct past_stall stall;
	struct past_problem problem;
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
	bool is_sparse;	 /* the log has warnings and errors only */
	bool lacks_zone; /* as in past_event, of any of its lines */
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
	bool lacks_zone;	     /* Some instants are in a time zone that is not known. */
	VEC(struct past_name) names; /* every name once; the events point here */
	VEC(char *) errors;	     /* the events point here, too */
	VEC(struct past_voters *) voter_lists; /* and here */
	VEC(struct past_event) events;
	VEC(struct past_stretch) stretches; /* times with lines; solved: by node and time */
	VEC(struct past_id) ids;	    /* each once for a file */
	VEC(struct past_copy) copies;
	VEC(struct past_trouble) troubles;
	VEC(struct past_jump) jumps;
	VEC(struct past_reign) reigns;
	past_outages exact_outages;    /* from here on the results, sorted by time */
	past_outages open_outages;     /* those with an open end */
	past_outages lost_contact;     /* the master stayed; only this node had lost it */
	past_outages joining;	       /* a node had started, and only waited to be let in */
	past_outages missed_master;    /* others had a master for a part of it: see winners.h */
	VEC(struct past_stall) stalls; /* those without an election */
	VEC(struct past_problem) problems;
	VEC(struct past_deposed) deposed;
	VEC(struct past_left) left;
	VEC(struct past_election) elections;
	VEC(struct past_absence) absent; /* the latest first */
	VEC(const char *) eligible;	 /* the nodes that are known to be master-eligible */
	struct past_quorum quorum;
	VEC(char *) warnings;
};

/* For the functions that qsort calls: returns from the caller unless a and b are equal. */
#define PAST_COMPARE(a, b)                                                                         \
	do {                                                                                       \
		if ((a) != (b))                                                                    \
			return (a) < (b) ? -1 : 1;                                                 \
	} while (0)

/* Lines of two nodes about the same moment can be this far apart, because their clocks differ, and
 * because one notices it later. So --clock-error replaces it only where a length is computed. */
#define PAST_NEAR_US (5 * US_PER_S)
/* Threads write their lines in a slightly different order than things happened. */
#define PAST_DISORDER_US US_PER_S
/* A node without a master says so every 10 s, so a longer silence means that it had one. */
#define PAST_SILENCE_US (60 * US_PER_S)
/* A process that is stopped or cannot start writes its last line within this time. */
#define PAST_EXIT_US (60 * US_PER_S)
/* Lines this far apart mean that some are missing. */
#define PAST_GAP_US (24 * 3600 * US_PER_S)

/* Returns a copy as one line of valid UTF-8 without control characters. The caller frees it. */
char *past_text(const char *text);
/* Returns the name as it is to be shown; it lives as long as past. The same name gives the same
 * pointer. NULL for no name. */
const char *past_name(struct past *past, const char *name, size_t n);
/* Sorts the ids, and returns their list, which lives as long as past. n must not be 0. */
const struct past_voters *past_voters(struct past *past, uint32_t *ids, size_t n);
#define past_warn(past, ...) past_add_warning(past, mem_printf(__VA_ARGS__))
void past_add_warning(struct past *past, char *text); /* frees text */
/* Returns how many events from this index on are of the same node. */
size_t past_count_events_of_node(const struct past *past, size_t first);
/* Calls follow with the n events of each node in turn. They must be sorted by node and time. */
void past_each_node(struct past *past,
		    void (*follow)(struct past *past, const struct past_event *events, size_t n));
/* Returns by how much the clocks of two nodes may differ. */
int64_t past_skew_us(const struct past *past);
/* Returns the time of the node's last line after at_us, if no day is missing before it. The
 * stretches must be sorted. */
int64_t past_last_line_us(const struct past *past, const char *node, int64_t at_us);
/* Finds the time that the logs cover, within since and until. Returns of how many nodes they are.
 * Call it after solve_past. */
int past_span(const struct past *past, int64_t *ret_from_us, int64_t *ret_to_us);
void past_done(struct past *past);

/* Returns seconds with one decimal for a lower bound, which must not be rounded up. */
double past_seconds_down(int64_t us);
/* Writes "2026-11-14 03:00" into buf (at least 32 bytes). Returns buf. */
char *past_minute(int64_t utc_us, char *buf);
/* Like clock_utc_text, but without the Z if past.lacks_zone. */
char *past_instant(const struct past *past, int64_t utc_us, char *buf);

#endif
