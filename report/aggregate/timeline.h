/* timeline: one trial as each node saw it. timeline_choose picks the trial, timeline_load reads it.
 *
 * It is built from the trial's own polls, which also show when a node did not answer; a report
 * reads no other samples. If a recording has none, its master changes are used instead.
 *
 * Times are in seconds from the start of the outage, like the failover time. That can be long after
 * the command, whose time is then negative. Without a fault they count from the start of the trial.
 * An edge between two spans lies in (lo, hi]: lo is when the last poll with the old state was sent,
 * hi is when the first answer with the new state arrived. */
#ifndef REJOIN_REPORT_AGGREGATE_TIMELINE_H
#define REJOIN_REPORT_AGGREGATE_TIMELINE_H

#include "report/aggregate/group.h"

enum timeline_state {
	TIMELINE_MASTER, /* the node named a master */
	TIMELINE_NONE,	 /* it answered that there is no master */
	TIMELINE_SILENT, /* it did not answer, or not with a cluster state */
};

struct timeline_edge {
	double lo_s, hi_s; /* equal where the recording begins or ends */
};

struct timeline_span {
	enum timeline_state state;
	const char *master; /* a name in nodes or in others; NULL unless TIMELINE_MASTER */
	int64_t term;	    /* -1: not known */
	struct timeline_edge from, to;
	double from_s, to_s; /* the middles of the edges: where the span is drawn */
};

/* What a node said about the cluster's health, from at until its next entry. */
struct timeline_health {
	struct timeline_edge at;
	const char *status; /* green, yellow, red, none */
};

struct timeline_node {
	const char *name;
	int64_t ordinal;
	bool master_eligible;
	bool is_victim;			 /* it was stopped, or was the first to go away */
	VEC(struct timeline_span) spans; /* ascending, without gaps */
	VEC(struct timeline_health) healths;
};

struct timeline_step {
	size_t node; /* index into nodes */
	const char *action, *error;
	/* seconds; NAN: did not happen, or is not known */
	double issued_s, done_s, gone_lo_s, gone_hi_s, undone_s;
};

struct timeline {
	const struct model_trial *trial;
	bool has_fault;
	bool has_outage;      /* Times count from the effect of a fault, or from a symptom. */
	double from_s, to_s;  /* the time that was recorded */
	int64_t start_utc_us; /* the wall clock at from_s; 0: not read */
	VEC(struct timeline_node) nodes;
	VEC(struct timeline_step) steps; /* in the order in which they were issued */
	VEC(const char *) others;	 /* masters that are not among the nodes */
	bool has_samples;
};

enum timeline_why {
	TIMELINE_ASKED,	 /* its id was given */
	TIMELINE_MEDIAN, /* its time (model_subject) is the median of its group */
	TIMELINE_FIRST,	 /* no group had a lasting master: this is the first measured trial */
	TIMELINE_WARMUP, /* only warm-ups were measured: this is the first one */
};

struct timeline_choice {
	const struct model_trial *trial; /* NULL: there is none to show */
	enum timeline_why why;
	/* only for TIMELINE_MEDIAN: index of the group, and how many of its trials timed out */
	size_t group, n_beyond;
};

/* Chooses the trial with this id, or returns ERR_USAGE if there is none. With id 0, chooses the
 * median of the first group that had a lasting master, or else the first measured trial; a warm-up
 * only if there is no other. */
int timeline_choose(const struct model *model, const struct grouping *grouping, int64_t id,
		    struct timeline_choice *ret, struct err *err);

/* trial must belong to a model that was loaded from store, and must outlive ret. */
int timeline_load(struct store *store, const struct model_trial *trial, struct timeline *ret,
		  struct err *err);

/* Whether a silent node had gone away. A short silence means nothing, unless it is the victim's. */
bool timeline_is_gone(const struct timeline_node *node, const struct timeline_span *span);
/* When a watched cluster began to change: a node named another master or term, or went away.
 * INFINITY: nothing changed. */
struct timeline_edge timeline_first_sign(const struct timeline *timeline);
/* When its longest time without a lasting master began. If the recording is too old to know the
 * gaps between several masters, this is the first sign. */
struct timeline_edge timeline_longest_gap(const struct timeline *timeline);
/* Without a fault, makes that moment the zero of all times, if there is one. */
void timeline_count_from_symptom(struct timeline *timeline);

/* What a span means, and so its colour. The last master that a node names is the one that lasts,
 * unless it is still the old one. */
enum timeline_look { LOOK_OLD, LOOK_NONE, LOOK_NEW, LOOK_PASSING, LOOK_AWAY, N_LOOKS };
/* i is an index into node->spans. */
enum timeline_look timeline_look(const struct timeline *timeline, const struct timeline_node *node,
				 size_t i);
/* The master's name, "no master" or "no response". */
const char *timeline_word(const struct timeline_span *span);

#endif
