/* open_items: what is wrong with the studies of a recording now, whatever their trials measured,
 * and the command that mends it. Reports begin with it, and the gate and the metrics follow it. */
#ifndef REJOIN_REPORT_FINDINGS_OPEN_ITEMS_H
#define REJOIN_REPORT_FINDINGS_OPEN_ITEMS_H

#include "report/findings/gate.h"

enum account_kind {
	ACCOUNT_LEFT,	   /* the drill has not brought back every node */
	ACCOUNT_WORSE,	   /* the drill has left the cluster worse than it was, or different */
	ACCOUNT_UNPLANNED, /* a trial did not go as planned, so it lacks in the figures */
	ACCOUNT_REJECTED,  /* somebody rejected the result, and nobody accepted it after that */
	ACCOUNT_MISSING,   /* planned trials have not been run */
	N_ACCOUNTS
};

struct account_item {
	enum account_kind kind;
	size_t study;	  /* index into model.studies */
	size_t n;	  /* nodes left, or trials that were run or did not go as planned */
	const char *text; /* a sentence without full stop: "n1 was left stopped" */
	const char *next; /* the command that mends it; NULL: none does */
};

/* The most urgent items come first. */
struct account {
	VEC(struct account_item) items;
	size_t n_of[N_ACCOUNTS];
};

struct account account_make(const struct recording *recording);

/* Returns the incident of this kind that the study's last trial with a fault has left behind; NULL:
 * none. */
const struct model_incident *account_left_with(const struct model *model, size_t study,
					       enum incident kind);
/* True if somebody must look after the cluster now. */
bool account_is_urgent(const struct account_item *item);
/* True of the kinds of incident that the account and the verdict put into words. */
bool account_tells(const char *incident_kind);

/* Adds a result for each item. A study without all its trials is undecided, and every other item
 * fails. */
void account_judge(const struct account *account, const struct model *model, struct gate *gate);

/* Returns the recording's path, quoted for the commands that reports propose. */
const char *account_path(const struct recording *recording);
/* Returns the command that goes on with a study in this file, wherever it was recorded. n_trials:
 * how many trials of each set-up it has then; 0: as many as are planned. */
const char *account_resume(const struct recording *recording, size_t study, size_t n_trials);

#endif
