/* rows: what was seen and done in one trial, as it is stored. This is all that derive.h needs. */
#ifndef REJOIN_SCHEMA_TYPES_ROWS_H
#define REJOIN_SCHEMA_TYPES_ROWS_H

#include "lib/vec.h"
#include "schema/types/interval.h"
#include "schema/types/version.h"
#include "schema/types/words.h"
#include <stddef.h>

struct snapshot;

enum sample_outcome { SAMPLE_OK, SAMPLE_HTTP_ERROR, SAMPLE_NET_ERROR, SAMPLE_TIMEOUT };
struct sample_row {
	int64_t done_us;	     /* since the trial's base_us; < 2^35 */
	int64_t late_us;	     /* sent - due */
	int64_t took_us;	     /* done - sent */
	const struct snapshot *view; /* SAMPLE_OK: with its id set; else NULL */
	uint8_t node;		     /* ordinal */
	uint8_t outcome;
};
/* A poll of a node's health. */
struct health_row {
	int64_t done_us, took_us; /* as in sample_row */
	uint8_t node;
	uint8_t status; /* enum health */
};
/* During the long waits of a rebuild, each node is polled only this often. */
#define SLOW_POLL_US INT64_C(1000000)
/* One write of the write probe. */
struct write_row {
	int64_t number;	 /* of the document */
	int64_t due_us;	 /* since the trial's base_us; < 2^35 */
	int64_t late_us; /* sent - due */
	int64_t took_us; /* done - sent */
	uint8_t node;	 /* ordinal */
	uint8_t outcome; /* enum sample_outcome; SAMPLE_OK: acknowledged */
};
/* A change of the cluster state that the collector asked for. */
struct change_row {
	int64_t sent_us, done_us;
	int node; /* ordinal */
	bool acked;
};

/* A row of table probe_interval, without its texts. */
struct probe_interval_row {
	enum probe_state state;
	struct interval begin; /* lo_us TRACK_NEVER: it was so at the first answer */
	struct interval end;   /* hi_us TRACK_NEVER: it was still so at the last answer */
};
/* A row of table probe: searches, alerts, or one check. */
struct probe_row {
	enum probe_kind kind;
	int64_t period_us; /* 0: asked once, after the trial */
	int64_t end_us;
	VEC(struct probe_interval_row) intervals; /* in the order of their numbers */
};

typedef VEC(struct sample_row) sample_rows;
typedef VEC(struct health_row) health_rows;
typedef VEC(struct write_row) write_rows;
typedef VEC(struct change_row) change_rows;

/* What a step does to its node: column role of table step. Metrics only depend on this, so a new
 * kind of fault needs no change here. */
enum step_role {
	STEP_ENDS,     /* the node's process ends */
	STEP_SILENCES, /* the process goes on, but the other nodes cannot hear it */
	STEP_VOTE,     /* the node loses its vote, or gets it back */
	STEP_CHANGES,  /* the whole cluster becomes another variant; no trial has such a step */
	STEP_RETURNS,  /* brings the node back */
	STEP_NOTHING,  /* only marks the phases of a trial */
	N_STEP_ROLES
};
extern const char *const step_role_names[N_STEP_ROLES + 1]; /* ends with NULL */

/* A row of table step. */
struct trial_step_row {
	int node; /* ordinal */
	enum step_role role;
	bool undoes;					  /* it undoes another */
	int64_t intent_us, issued_us, done_us, undone_us; /* TRACK_NEVER: NULL */
	struct interval gone;
	bool failed; /* it has an error */
};

/* Tells whether the exit has the times of the call, because nobody saw more than its return. */
static inline bool step_row_assumes_exit(const struct trial_step_row *step)
{
	return step->gone.lo_us == step->issued_us && step->gone.hi_us == step->done_us;
}

/* A row of table log_event: a node won an election, or applied the state of a new master. */
struct trial_election {
	int64_t term;
	bool applied;
};

/* A row of table log_event of a trial that was read out of logs: a node applied a state with
 * another master. */
struct trial_applied {
	int node, old_master, new_master; /* ordinals; -1: none */
	int64_t term;
	struct interval at;
};

/* A round of table loss. */
struct trial_round {
	bool is_victim[TRACK_MAX_NODES]; /* in this round, by ordinal */
	struct interval reelection;	 /* as it is stored */
	bool takes_quorum;
};

struct trial_rows {
	int64_t trial_id, base_us;
	const char *fault, *outcome; /* owned, as all texts here */
	size_t n_nodes;
	const char *names[TRACK_MAX_NODES];
	int64_t node_ids[TRACK_MAX_NODES];
	bool has_log[TRACK_MAX_NODES];
	sample_rows samples; /* in the order of the answers; the caller fills and frees them */
	health_rows healths; /* in the order of the answers */
	write_rows writes;
	int64_t write_period_us, write_end_us;	 /* 0: there was no write probe */
	change_rows changes, old_master_changes; /* tables change_probe and old_master_probe */
	VEC(struct probe_row) probes;
	VEC(struct trial_step_row) steps; /* in the order of step_id */
	VEC(struct trial_round) rounds;
	VEC(struct trial_election) elections;
	VEC(struct trial_applied) applied; /* sorted by node and line */
	bool is_brief;			   /* a fault of a given length */
	bool awaits_rebuild;		   /* The victim was kept down for it. */
	int version;		  /* of the rejoin that recorded the trial: see version.h */
	bool counts_from_arrival; /* of a command at its node: see SINCE_COMMAND_ARRIVAL */
	bool is_local;		  /* rejoin has started the nodes itself. */
	bool compares_clocks;	  /* times of different nodes can be compared */
	bool has[N_INCIDENTS];	  /* some tell how the other rows are to be read */
	bool is_invalid;	  /* some rows are impossible, so nothing can be derived */
};

static inline int64_t sample_done_us(const struct trial_rows *rows, const struct sample_row *sample)
{
	return rows->base_us + sample->done_us;
}

static inline int64_t sample_sent_us(const struct trial_rows *rows, const struct sample_row *sample)
{
	return sample_done_us(rows, sample) - sample->took_us;
}

/* Returns when the last poll was sent that the node answered by until_us; TRACK_NEVER: none. */
int64_t rows_last_answer_us(const struct trial_rows *rows, int node, int64_t until_us);

/* Tells whether something in a trial can take that long. */
bool trial_can_last(int64_t us);

void trial_rows_done(struct trial_rows *rows);

#endif
