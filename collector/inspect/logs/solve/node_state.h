/* node_state: what is known of a node at some line of its log. outages.c and restarts.c move it on
 * with each event. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_NODE_STATE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_SOLVE_NODE_STATE_H

#include "collector/inspect/logs/past.h"

enum node_phase {
	NODE_SETTLED,	      /* it has a master, or nothing says otherwise */
	NODE_SEEKING,	      /* it has none */
	NODE_DOWN,	      /* it was stopped or killed */
	NODE_STARTED,	      /* a new process runs, which has not missed a master yet */
	NODE_STARTED_SEEKING, /* the new process has said that it has none */
};

struct node_state {
	struct past *past;
	const char *node;
	/* Its log has "master node changed". If not, somebody has filtered it, and weaker signs
	 * count. */
	bool has_master_changes;
	enum node_phase phase;

	/* While it seeks a master: */
	struct past_outage outage;
	bool saw_loss; /* the outage began with the line of the loss */

	/* From when it goes down until it has a master again: */
	int64_t down_us;  /* when it first went down, at the earliest */
	int64_t up_us;	  /* when the new process began */
	bool lacks_start; /* the log does not say, so up_us is the latest that can be */
	bool is_new;	  /* it says that it was never in a cluster */
	bool has_earlier; /* it went down within an outage, or as the master */
	/* That outage. Its least_us is how long the node has run in it. */
	struct past_outage earlier;

	/* Its master: */
	const char *master;	  /* NULL: none, or not known */
	const char *last_master;  /* stays when it is lost; NULL: not known */
	int64_t term, term_us;	  /* the last term with a master, and when; -1: not known */
	size_t term_file;	  /* the log that has it */
	int64_t term_before_fall; /* the last line had a lower term than this one; 0: it had not */
	int64_t fell_us; /* when the term fell and rose again, as if there were two clusters */

	/* What a later line may need: */
	int64_t last_event_us;		  /* 0: this is its first */
	const struct past_event *gave_up; /* why it gives up its master */
	const struct past_event *won;	  /* it has won, and is not in office yet */
	int64_t paused_us, resumed_us;	  /* when it last stood still; 0: never */
	int64_t died_us; /* its last line before it was killed or crashed; 0: no line says so */
	enum past_trouble_kind death; /* which of the two */
};

/* The node runs without a master, and state->outage lasts. */
static inline bool node_state_is_seeking(const struct node_state *state)
{
	return state->phase == NODE_SEEKING || state->phase == NODE_STARTED_SEEKING;
}

/* A new process runs, which has had no master yet. */
static inline bool node_state_is_starting(const struct node_state *state)
{
	return state->phase == NODE_STARTED || state->phase == NODE_STARTED_SEEKING;
}

/* The node has gone down since it last had a master. */
static inline bool node_state_was_down(const struct node_state *state)
{
	return state->phase == NODE_DOWN || node_state_is_starting(state);
}

/* An outage has begun and not ended, even if the node is down now. */
static inline bool node_state_has_outage(const struct node_state *state)
{
	return node_state_is_seeking(state) || state->has_earlier;
}

/* The master that the node has found is the first of a new cluster, so it follows nobody. */
static inline bool node_state_is_first_master(const struct node_state *state,
					      const struct past_event *found)
{
	return state->term < 0 && past_is_first_master(found);
}

/* Returns an outage of the node that begins and ends at at_us, after its last master and term. */
struct past_outage node_state_new_outage(const struct node_state *state, int64_t at_us);
/* Returns the outage that lasts, with the part before the node went down. There must be one. */
struct past_outage node_state_whole_outage(const struct node_state *state);
/* Ends an outage with the master that the node has found, and notes what that proves. */
void node_state_end_outage(struct past_outage *outage, const struct past_event *found);

/* These add to state->past: */

/* An outage that took from least_us to most_us. */
void node_state_add_outage(struct node_state *state, struct past_outage outage, int64_t least_us,
			   int64_t most_us);
/* What can have cost the node its office. */
void node_state_add_trouble(struct node_state *state, enum past_trouble_kind kind, int64_t from_us,
			    int64_t to_us);
/* That the node was the master until to_us, if it was. */
void node_state_add_reign(struct node_state *state, int64_t to_us);

#endif
