/* probe_lanes: searches, alerts and checks on a timeline. Each probe has a lane, and so has each
 * alert. Times are in seconds from the fault. */
#ifndef REJOIN_REPORT_SECTIONS_PROBE_LANES_H
#define REJOIN_REPORT_SECTIONS_PROBE_LANES_H

#include "report/model/probes.h"

struct section;

/* What a part of a lane means, and so its colour. Where there is no room for all, the later one is
 * drawn. */
enum probe_look {
	PROBE_LOOK_EMPTY, /* nobody asked, or the alert did not fire */
	PROBE_LOOK_OK,
	PROBE_LOOK_OLD, /* an alert that does not count */
	PROBE_LOOK_FIRING,
	PROBE_LOOK_SLOW,
	PROBE_LOOK_UNKNOWN,
	PROBE_LOOK_PARTIAL,
	PROBE_LOOK_FAILED,
	N_PROBE_LOOKS,
};
extern const char *const probe_look_words[N_PROBE_LOOKS]; /* "", "fine", "does not count", ... */

struct probe_span {
	enum probe_look look;
	double from_s, to_s;
	const char *detail; /* NULL: none */
};
typedef VEC(struct probe_span) probe_spans;

struct probe_lane {
	const char *name;
	const char *note;   /* "check", "alert"; NULL: the name says it */
	bool is_monitoring; /* Its good answers say nothing about the cluster. */
	probe_spans spans;  /* They can overlap, and can have no length. */
};

struct probe_lanes {
	VEC(struct probe_lane) all;
	double from_s;	      /* when the fault was issued */
	double to_s;	      /* when the last probe ended */
	const char *left_out; /* a sentence about alerts without a lane; NULL: there are none */
};

struct probe_lanes probe_lanes_make(const model_probes *probes);

/* What to write into a part of the lane. */
const char *probe_lane_word(const struct probe_lane *lane, enum probe_look look);

/* Returns at most n_most spans without details, which follow each other from from_s to to_s. A
 * span that is too short to be seen is widened. */
probe_spans probe_lane_simplify(const struct probe_lane *lane, double from_s, double to_s,
				size_t n_most);

/* Adds the table of their intervals. */
void probe_lanes_add_numbers(const model_probes *probes, struct section *to);

#endif
