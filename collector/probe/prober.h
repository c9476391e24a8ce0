/* prober: runs one probe of the plan. It asks on a fixed grid of slots, puts the answers in the
 * order of the questions, and keeps their intervals.
 *
 * A slot that finds every lane busy is skipped and counted. Always due = sent + skipped. Nothing
 * here waits, except prober_open. */
#ifndef REJOIN_COLLECTOR_PROBE_PROBER_H
#define REJOIN_COLLECTOR_PROBE_PROBER_H

#include "collector/probe/intervals.h"
#include "collector/probe/kind.h"
#include "schema/store/store.h"

struct prober_question {
	int lane; /* -1: it was answered */
	int64_t sent_us, done_us;
	enum probe_state state;
	char *detail;
};

struct prober {
	struct probe probe; /* first, so that the calls of a kind find their prober */
	const struct probe_ops *ops;
	struct loop_timer timer; /* due_us is the next slot */
	bool is_busy[PROBE_MAX_LANES];
	VEC(struct prober_question) questions; /* from the oldest that has no answer yet */

	/* Since prober_begin: */
	int64_t begun_us;
	struct intervals intervals;
	int64_t n_due, n_sent;
	int64_t last_sent_us; /* TRACK_NEVER: nothing was sent */
	int64_t slowest_us;   /* -1: nothing was answered */
};

/* Opens the kind with a copy of probe, in which the members of the engine are set. Fails as a
 * kind's open does. Call prober_close even then. The prober must not move. */
int prober_open(struct prober *prober, const struct probe_ops *ops, const struct probe *probe,
		struct err *err);
void prober_close(struct prober *prober); /* all zeros is fine */

/* Forgets the last trial. A probe that is repeated asks at once, and then in every slot. */
void prober_begin(struct prober *prober);
/* Asks now, unless a question was sent at since_us or later, or no lane is free. */
void prober_ask_since(struct prober *prober, int64_t since_us);
/* True once a question that was sent at since_us or later has its answer in the intervals. */
bool prober_knows_since(const struct prober *prober, int64_t since_us);
/* No slot follows. Questions that are under way go on. */
void prober_stop(struct prober *prober);
bool prober_is_idle(const struct prober *prober);
/* Stops, and gives up what is under way. The answers to those questions are unknown. */
void prober_end(struct prober *prober);

/* Returns what the probe asks: an index, a URL, or a command without credentials. own_index stands
 * for an index that the plan does not name. The caller frees it. */
char *prober_subject(const struct plan_probe *spec, const char *own_index);
/* Stores the probe and its intervals. Call it after prober_end, within a transaction. */
int prober_store(const struct prober *prober, struct store *store, int64_t trial_id,
		 struct err *err);

#endif
