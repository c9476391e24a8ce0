/* answer: decides what a recording compares, and gives each set-up's difference from its baseline.
 * Summary, compare, page and workbook all begin with answer_make, so they cannot disagree.
 *
 * The set-ups are the recording's groups. If it has several studies, and some factor other than the
 * study varies, a set-up has its trials of all studies that had the same settings. Each factor that
 * varies is compared: first the size, then the others.
 *
 * Readers take a report for one answer, so all its tests share the 5 %: if no set-ups differ, that
 * is the probability that any difference is shown. Most of it goes to the time that the trials are
 * about, and most of the rest to the rejoin. */
#ifndef REJOIN_REPORT_COMPARE_ANSWER_H
#define REJOIN_REPORT_COMPARE_ANSWER_H

#include "report/aggregate/selection.h"
#include "report/compare/compare.h"
#include "report/compare/conditions.h"

/* The two times of a row. answer.metrics has their metrics. */
enum answer_time { ANSWER_SUBJECT, ANSWER_REJOIN, N_ANSWER_TIMES };

enum answer_verdict {
	ANSWER_NONE,	  /* the baseline itself, or one of the two has no such time */
	ANSWER_SHOWN,	  /* there is a difference */
	ANSWER_NOT_SHOWN, /* there may be one, as large as the interval allows */
	ANSWER_APART,	  /* no test decides, but the trials of the two do not overlap */
	ANSWER_TOO_FEW,	  /* too few turns, drills or trials for a test */
};

/* How much longer a set-up takes than its baseline. */
struct answer_difference {
	enum answer_verdict verdict;
	double shift_s;	   /* NAN: trials timed out */
	double lo_s, hi_s; /* the 95 % interval, which includes 0 if the turns are too few; both
			      NAN: there is none */
	enum compare_unit unit;
	size_t n; /* units of the set-up or of its baseline, whichever has fewer */
	/* For a cell: "longer", "shorter", "differs", "not significant", "longer in every trial",
	 * "shorter in every trial", "too few turns". "" if the verdict is ANSWER_NONE. */
	const char *text;
	const struct compare_pair *pair; /* a is the baseline; NULL: ANSWER_NONE */
};

struct answer_row {
	const struct group *group; /* of answer.grouping; its estimates have the figures */
	const char *label;	   /* the levels that vary: "5 master-eligible, kill" */
	/* The row with the first level of the compared factor and the same levels of all others:
	 * the smallest size, or the first value of a setting. A baseline has its own index. */
	size_t baseline;
	int64_t master_eligible; /* 0: not known, or the group has several sizes */
	int64_t survives;	 /* lost master-eligible nodes that leave a quorum; -1: not known */
	struct answer_difference differences[N_ANSWER_TIMES];
};

struct answer {
	const struct model *model; /* the recording's, or a pooled copy of it */
	const struct grouping *grouping;
	/* METRIC_USABLE, or METRIC_LASTING if a study lacks it (model_subject); METRIC_REJOIN. */
	enum metric metrics[N_ANSWER_TIMES];
	/* One for each factor that varies, with all metrics. The rows are about the first. */
	VEC(struct comparisons) of;
	/* In the order of the grouping, without trials that had no fault. Empty: the recording
	 * compares nothing. */
	VEC(struct answer_row) rows;
	/* What else differs between the studies, or between the clusters of one study. */
	struct conditions conditions;
};

/* recording must have been opened by recording_open, and must outlive the result. */
struct answer answer_make(const struct recording *recording);

/* What the verb compare can ask instead. answer_make sets only shown. */
struct answer_question {
	const char *by; /* the factors to compare first, as for compare_init */
	const bool
		*metrics; /* a flag for each; only these are compared, and share the 5 % evenly */
	/* The model was joined from two recordings, and by tells them apart. Nothing else is
	 * compared, and the conditions are left to the caller. */
	bool is_of_two;
	/* A flag for each metric that is shown besides those of the rows. NULL: all are. */
	const bool *shown;
};

/* With by, ret->of has at least one element. ERR_USAGE: by names an unknown factor. */
int answer_ask(const struct recording *recording, const struct answer_question *question,
	       struct answer *ret, struct err *err);

/* The difference of any pair: how much longer b takes than a. */
struct answer_difference answer_difference_of(const struct compare_pair *pair);

/* To how many trials of each set-up the drill must be extended for a test of each row. 0: it has
 * enough, or more trials would not help. */
size_t answer_trials_for_test(const struct answer *answer);
/* Whether the set-ups of a single drill ran one after the other. Then each had one turn, and no
 * number of trials allows a test. */
bool answer_lacks_turns(const struct answer *answer);

/* Whether there are set-ups to choose between. Elections found in logs are none: nobody knows the
 * size of their cluster. */
bool answer_has_set_ups(const struct answer *answer);
/* Whether drills of one set-up are compared with each other. Then there are no rows. */
bool answer_is_of_drills(const struct answer *answer);

#endif
