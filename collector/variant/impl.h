/* What the files of this folder share. Begin with variation.h. */
#ifndef REJOIN_COLLECTOR_VARIANT_IMPL_H
#define REJOIN_COLLECTOR_VARIANT_IMPL_H

#include "collector/variant/profile.h"
#include "collector/variant/variation.h"
#include "schema/sql.h"
#include "schema/store/variants.h"

/* One attempt to change the cluster. It is a row of the table step. */
struct application {
	enum action action; /* ACTION_TRY, ACTION_APPLY or ACTION_RESTORE */
	int cluster;	    /* index into plan->clusters; 0 for ACTION_RESTORE */
	int64_t step_id, intent_us;
	int64_t issued_us, done_us; /* TRACK_NEVER: it was not begun, or not seen to end */
	char error[128];	    /* "exit code 3", which v_application parses; "": none */
	bool has_not_started;	    /* The shell says that it could not run the hook. */
};

struct variation {
	struct session *session;
	int64_t vary_step_id; /* 0: nothing has been changed */

	/* The cluster as this run has found it: */
	char *uuid;
	int n_nodes;
	struct profile found;
	json_t *persistent; /* name -> value or null, of each setting of factors.settings */

	char *folder;	   /* in which hooks run */
	char *log;	   /* the path of their output */
	char *earlier_log; /* in heal: that path in the run; otherwise NULL */

	struct variants variants; /* of the whole study */

	/* The last application of a variant. heal knows none. */
	struct application last;
	int n_applications;
	struct profile before, after; /* after has not been read if the application failed */
	bool awaits_trial;	      /* with which it is recorded */

	struct spares *spares; /* NULL unless this run has stopped any */

	bool is_hook_left_running;
	bool has_guard_refused;
	bool has_noted_foreign_change;
};

/* ---- presence.c ---- */

/* Polls every node except the stopped spares. It points into itself, so it must not be copied. */
struct polled_nodes {
	struct driver hosts;
	struct session session; /* with that driver, and an observer of its own */
	int n_voters;
};
void presence_begin_polls(const struct variation *v, size_t n_stopped,
			  struct polled_nodes *ret_polled);
/* True if these are all members, agree, and have the right number of voters. */
bool presence_is_whole(const struct polled_nodes *polled, enum health least_health, char *why,
		       size_t size);
/* The same, with the health that the plan needs. The second waits for that, as loop_wait does. */
bool presence_is_healthy(const struct polled_nodes *polled, char *why, size_t size);
enum loop_end presence_wait(struct polled_nodes *polled, int64_t deadline_us);
void presence_end_polls(struct polled_nodes *polled);
/* Waits for limits.gate until the cluster is whole, as a trial would, and finds nodes that have
 * moved. ERR_ENV says what is missing. */
int presence_await_all(const struct variation *v, struct err *err);

/* ---- dynamic.c ---- */

/* Fills in v->persistent. ERR_ENV if a setting could not be varied or restored. */
int dynamic_read_found(struct variation *v, struct err *err);
/* Adds a sentence to ret_what for each setting that does not have rejoin's value. */
int dynamic_find_foreign(const struct variation *v, struct str *ret_what, struct err *err);
/* Gives those that still have rejoin's value the one of this application's variant. */
int dynamic_apply(const struct variation *v, struct application *application, struct err *err);
/* Gives those that still have rejoin's value the one that they had, and reads them back. */
int dynamic_restore(const struct variation *v, struct application *application, struct err *err);
/* After that: adds a sentence to ret_what for each setting that is not as it was found. */
int dynamic_find_unrestored(const struct variation *v, struct str *ret_what, struct err *err);

/* ---- hook.c ---- */

/* Returns the path of the file for the hooks' output. The caller frees it. */
char *hook_log_path(const struct store *store);
/* Returns "hooks.apply" or "hooks.restore". */
const char *hook_key(const struct plan *plan, enum action action);
/* Waits for limits.apply until no hook of an earlier run is at work. */
int hook_await_earlier(const struct variation *v, struct err *err);
/* ERR_INTERRUPTED if the plan has a guard that says no. */
int hook_ask_guard(struct variation *v, int cluster, struct err *err);
/* Runs the hook to its end, whatever signal comes, or until limits.apply. Fills in the rest of the
 * application. */
int hook_run(struct variation *v, struct application *application, struct err *err);

/* ---- spares.c ---- */

/* Starts or stops spares until the first n_stopped are down, and the others are members. A failover
 * that this causes adds to *downtime_us. ERR_UNHEALED if one does not come back. */
int spares_resize(struct variation *v, size_t n_stopped, int64_t *downtime_us, struct err *err);
size_t spares_count_down(const struct variation *v);
/* Begins to start all spares, or repeats what has failed. Does not run the loop. */
void spares_begin_starts(const struct variation *v);
/* ERR_ENV if a spare that should be down is a member. Without a view, it asks the cluster. */
int spares_find_foreign_start(const struct variation *v, const struct snapshot *view,
			      struct err *err);
void spares_close(struct variation *v);

/* ---- journal.c: all that is written here is on disk when the function returns ---- */

/* Stores how the cluster was found, and opens the step 'vary'. */
int journal_open(struct variation *v, struct err *err);
/* Fills in what journal_open has stored. v->vary_step_id stays 0 if that step is not open. */
int journal_recall(struct variation *v, struct err *err);
int journal_begin_step(const struct variation *v, enum action action, int cluster,
		       struct application *ret_application, struct err *err);
int journal_end_step(const struct variation *v, const struct application *application,
		     struct err *err);
/* For the stop of a spare, which is this node of the full cluster. */
int journal_begin_stop(const struct variation *v, int node, struct store_end_step *ret_stop,
		       struct err *err);
int journal_store_end(const struct variation *v, const struct store_end_step *row, struct err *err);
int journal_undo_step(const struct variation *v, int64_t step_id, struct err *err);
/* A failure only causes a warning, because the user is told the detail anyway. */
void journal_add_incident(const struct variation *v, int64_t trial_id, enum incident kind,
			  const char *detail);

#endif
