/* kind: what a kind of probe must do, and what it may call.
 *
 * A kind knows how to ask one question and how to judge the answer. The engine (prober.h) decides
 * when to ask, turns the answers into intervals, and stores them.
 *
 * The polls run on the same loop. So while a trial runs, nothing here may block, and no callback
 * may compute for longer than PROBE_SLICE_US: read a large answer in slices, from a timer. */
#ifndef REJOIN_COLLECTOR_PROBE_KIND_H
#define REJOIN_COLLECTOR_PROBE_KIND_H

#include "collector/cluster/user_env.h"
#include "collector/driver/driver.h"
#include "collector/plan/plan.h"
#include "lib/net/http.h"
#include "lib/net/loop.h"
#include "lib/str.h"
#include "schema/types/words.h"

enum {
	PROBE_MAX_LANES = 64,
	PROBE_SLICE_US = 500,
	/* More different alerts than this in one trial make an answer unknown. */
	PROBE_MAX_ALERTS = 10000,
};

/* What the engine and a kind share. All that it points to outlives the probe. */
struct probe {
	const struct plan_probe *spec;
	const struct plan *plan;
	struct loop *loop;
	/* Has the cluster's credentials, which must go to nobody else. Send nothing over it: open
	 * connections of your own with http_open_like. */
	const struct http *cluster_http;
	/* The nodes. From the fault to the end of the trial, is_victim marks those that it hit. */
	const struct driver *driver;
	const bool *is_victim;
	/* What to call the index that rejoin makes for a search that names none. The engine removes
	 * it. NULL in 'check --connect', which changes nothing. */
	const char *own_index;
	const struct user_env *env; /* of commands */
	bool is_dry_run;	    /* nothing is timed or recorded, as in 'check --connect' */

	/* Set by the kind's open: */
	void *state;
	/* How many questions may be under way, 1 to PROBE_MAX_LANES. Each has a lane, counted from
	 * 0. A question that is due while all lanes are busy is skipped. */
	int n_lanes;
	/* True: an answer tells what became of a request that a user sent at that moment, however
	 * long it took. False: it tells what was so at some time between question and answer. */
	bool is_dated_when_asked;
};

struct probe_ops {
	/* Prepares the probe, outside any trial. It may wait, and may create own_index. A server
	 * that does not answer is no error here. ERR_ENV, with one line that names the plan's key:
	 * the probe can never work, as with a missing password. close is called even then. */
	int (*open)(struct probe *probe, struct err *err);
	/* Begins a question on a free lane. It must end by itself soon after spec->timeout_us, with
	 * one call of probe_answer. That call may be made from inside ask. */
	void (*ask)(struct probe *probe, int lane);
	/* Gives up the question of a busy lane at once, without probe_answer. */
	void (*cancel)(struct probe *probe, int lane);
	/* Frees state, which may be NULL. No lane is busy. */
	void (*close)(struct probe *probe);
};
extern const struct probe_ops search_ops, alerts_ops, check_ops;

/* Says that the answer which is being read lists this alert as firing. Only for kinds with one
 * lane. labels is canonical JSON, an object with sorted keys. Both are valid UTF-8 and are copied.
 * Naming an alert twice does no harm. It counts only if probe_answer then says PROBE_OK. */
void probe_add_alert(struct probe *probe, const char *name, const char *labels);

/* Ends the question of a lane. detail says in one line why the state is not PROBE_OK, and is shown
 * by 'check --connect', so it should say what to do: "HTTP status 403: the user needs the privilege
 * read on logs-*". It may be NULL. The engine copies it, masks secrets in it and shortens it. */
void probe_answer(struct probe *probe, int lane, enum probe_state state, const char *detail);

#endif
