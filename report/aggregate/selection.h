/* selection: the options with which every verb of the report selects trials and metrics, and the
 * recording that is opened with them.
 *
 *	struct selection selection = {0};
 *	const struct opt opts[] = {SELECTION_OPTS(&selection), OPT_END};
 *	struct recording recording = {0};
 *	... recording_open(path, &selection, &recording, err) ... recording_close(&recording);
 */
#ifndef REJOIN_REPORT_AGGREGATE_SELECTION_H
#define REJOIN_REPORT_AGGREGATE_SELECTION_H

#include "lib/cli/opt.h"
#include "report/aggregate/group.h"
#include "report/model/tolerance.h"
#include "report/model/zones.h"

struct selection {
	const char *where, *by, *metrics, *from, *since, *until; /* NULL: not given */
	bool include_warmup, pool;
	bool skips_log_check; /* leaves model_study.witness empty, which takes a quarter of the time
			       */
};

/* Entries for a verb's table of options. s is a struct selection *. */
#define SELECTION_OPTS(s) SELECTION_GROUPS(s), SELECTION_METRIC(s), SELECTION_COUNT(s)
#define SELECTION_GROUPS(s)                                                                        \
	SELECTION_WHERE(s), OPT_TEXT(0, "by", &(s)->by, "FACTORS",                                 \
				     "one row for each combination of these factors")
#define SELECTION_WHERE(s)                                                                         \
	OPT_TEXT(0, "where", &(s)->where, "LEVELS",                                                \
		 "only trials with these values, e.g. size=4,fault=kill")
#define SELECTION_METRIC(s) OPT_TEXT(0, "metric", &(s)->metrics, "METRICS", "only these metrics")
#define SELECTION_COUNT(s)                                                                         \
	OPT_TEXT(0, "since", &(s)->since, "TIME",                                                  \
		 "only trials since this time, e.g. 30d or 2026-11-14"),                           \
		SELECTION_UNTIL(s), SELECTION_ADVANCED(s)
#define SELECTION_UNTIL(s) OPT_TEXT(0, "until", &(s)->until, "TIME", "only trials before this time")
/* clang-format off */
#define SELECTION_ADVANCED(s) \
	OPT_TEXT(0, "from", &(s)->from, "INSTANT", "measure times from this stage of the fault", OPT_ADVANCED), \
	OPT_BOOL(0, "pool", &(s)->pool, "combine several drills of the same plan", OPT_ADVANCED), \
	OPT_BOOL(0, "include-warmup", &(s)->include_warmup, "include warm-up trials", OPT_ADVANCED)
/* clang-format on */

/* For the help of a verb that has these options. */
#define SELECTION_TEXT "For the levels, factors and metrics, run 'rejoin help selection'.\n"

struct recording {
	const char *path;      /* for the commands that reports propose */
	struct opt_args files; /* those that were joined; empty: it is one file */
	struct store *store;
	struct model model; /* only the arms that --where selects, and their trials */
	struct grouping grouping;
	struct tolerance tolerance;
	zone_trials zones;
	bool metrics[N_METRICS]; /* those of --metric, or else the first N_HEADLINE, and the subject
				  */
	bool metrics_asked;	 /* --metric was given */
	VEC(enum metric) metric_order; /* those of --metric, as the user has listed them */
	const struct selection *selection;
	const char *pooled; /* --pool: in what the studies differ; NULL: in nothing */
	/* --where, --since, --until: "fault kill, a start since 2026-11-14 00:00:00"; NULL: none */
	const char *chosen;
	/* See recording_without_studies. NULL: nothing is left out. */
	const struct recording *whole;
};

/* Opens the file and loads everything except samples and snapshots. selection must outlive ret.
 * Returns ERR_USAGE for a bad value of an option, and names the nearest or the possible ones. On
 * failure ret is already closed. Only the file is closed: what was read stays. */
int recording_open(const char *path, const struct selection *selection, struct recording *ret,
		   struct err *err);
void recording_close(struct recording *recording); /* accepts {0} */

/* Returns what the figures of a report for people are about. A study's trials say nothing about
 * the cluster as it is, so beside other drills, this is a copy without the studies. Its member
 * whole is then the recording, which must outlive it. With --by or --pool, the user has said what
 * to combine, and nothing is left out. */
const struct recording *recording_without_studies(const struct recording *recording);

#endif
