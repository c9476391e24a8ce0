/* fleet: a row for each cluster, whatever recordings its drills are in. It is known by its uuid.
 * Nodes that rejoin makes are a new cluster each time, so there the study's name and the product
 * count. */
#ifndef REJOIN_REPORT_VERBS_FLEET_H
#define REJOIN_REPORT_VERBS_FLEET_H

#include "lib/format/table.h"
#include "report/findings/open_items.h"
#include "report/findings/verdict.h"
#include <math.h>

/* The longest of some times. s is NAN: there is none; INFINITY: a trial timed out. */
struct fleet_time {
	double s, lo_s, hi_s; /* the middle, and what is certain */
	bool is_given_up;
};
#define FLEET_NO_TIME ((struct fleet_time){NAN, NAN, NAN, false})
void fleet_take_time(struct fleet_time *longest, const struct model_value *value);
/* Adds a cell, as summary shows the time. is_data: a number, for programs. */
void fleet_add_time(struct table *table, const struct fleet_time *time, bool is_data);
/* What a cell for people says of a drill's verdict: "Passed", "Study: Passed". */
const char *fleet_verdict_words(const struct model_study *study, enum verdict verdict);
/* Adds a cell with the words of a verdict, or with its name for programs. */
void fleet_add_verdict(struct table *table, enum verdict verdict, const char *words, bool is_data);

/* When a clearing_check has last failed, and last passed. "": never. */
struct fleet_check {
	const char *key;
	const char *words; /* of the failure: "drill with stop on n7 missed its RTO" */
	const char *failed, *passed;
	bool is_of_study; /* Studies have their own checks, so that they hide no other failure. */
	const char *variants; /* that have failed in the study; NULL: none */
};

struct fleet_figures {
	size_t n_trials, n_timed_out;
	VEC(double) times; /* of the failovers, in seconds */
	struct fleet_time longest, longest_rebuild;
	struct rto_counts rto; /* of the drills that have an objective */
};

struct fleet_row {
	const char *uuid;	       /* NULL: rejoin made the nodes */
	const char *product;	       /* NULL: not known */
	const char *name, *last_drill; /* of the last drill: its study, and "2026-01-31" */
	const char *wrong;	       /* what is wrong now; NULL: nothing */
	enum verdict verdict;	       /* of the last drill */
	const char *verdict_words;
	const char *study_result; /* NULL: the last drill is not a study */
	VEC(struct fleet_check) checks;
	size_t n_drills, n_studies;
	struct fleet_figures of_studies, of_others;
	size_t n_open, n_overdue; /* findings */
};
enum { FLEET_COUNTS = 3 };
/* A study, and the file that has most of it. */
struct fleet_study {
	const char *uuid;
	size_t file;		   /* index into the paths of fleet_choose */
	int64_t has[FLEET_COUNTS]; /* trials, then sign-offs, then steps that were undone */
	const char *sign_offs;	   /* all in one text, which each further one only extends */
	const char *conflict;	   /* why no copy can stand for the others; NULL: one can */
};
struct fleet {
	VEC(struct fleet_row) rows;
	VEC(struct fleet_study) studies;
	bool has_rebuilds;	 /* They have a column of their own. */
	VEC(const char *) notes; /* for people: which of two copies is taken, if they differ */
};

/* Chooses a file for each study, because copies and merged recordings repeat them. Whatever cannot
 * be read is left out. */
void fleet_choose(struct fleet *fleet, const struct opt_args *paths);
/* Opens one of these files, without the studies that are taken from others. ERR_ENV also if
 * copies of one of its studies were signed separately, because either may have a rejection. */
int fleet_open(struct fleet *fleet, const struct opt_args *paths, size_t file,
	       const struct selection *selection, struct recording *ret, struct err *err);
void fleet_add(struct fleet *fleet, const struct recording *recording);
/* Adds heads and rows. Whatever was drilled longest ago comes first. */
void fleet_print(struct fleet *fleet, struct table *table, bool is_data);
/* Returns the result of each study that is its cluster's last drill, to show below the table. */
factor_names fleet_last_studies(const struct fleet *fleet);
/* Counts the clusters that need attention, and names those whose last drill went wrong or has no
 * result, or that have an earlier failure which no pass has cleared. It has no final full stop. */
const char *fleet_headline(const struct fleet *fleet);

#endif
