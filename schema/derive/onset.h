/* onset: when a fault took effect, which is where the times of a trial begin.
 *
 * An outage begins when the old master stops working as master, whatever the driver is. That can be
 * long after rejoin's call. A login or a preStop hook delays the fault, a command may return before
 * or after its effect, and a master that has closed its HTTP port stays in office until its open
 * requests have finished.
 *
 * There are two kinds of evidence: the polls, and the updates that collector/trial/old_master.h
 * sends while the polls leave a doubt. onset_of_round weighs them. */
#ifndef REJOIN_SCHEMA_DERIVE_ONSET_H
#define REJOIN_SCHEMA_DERIVE_ONSET_H

#include "schema/track/track.h"
#include "schema/types/rows.h"

/* A shutdown is quick if the node leaves the cluster within this time after it has closed its HTTP
 * port. All of it then counts as outage, because an update would disturb the election that follows.
 * In the published studies, no stop took half as long. */
#define ONSET_QUICK_US INT64_C(500000)

struct onset {
	struct interval arrival; /* The fault reached its nodes. */
	/* The old master stopped working. If the fault spares the master, this is the arrival. */
	struct interval outage;
	bool is_in_doubt; /* The master shut down slowly, and was not seen to work meanwhile. */
};

/* One round of a fault. */
struct onset_round {
	const struct trial_rows *rows;
	const struct track *track; /* It has seen the samples at least until end_us. */
	int number;		   /* from 0 */
	int64_t issued_us;	   /* of its first step */
	int64_t end_us;		   /* The next round or the undo begins; INT64_MAX: neither does. */
	int master;		   /* before the round; -1: none */
	int64_t term;
};

static inline bool onset_round_takes(const struct onset_round *round, int node)
{
	return node >= 0 && round->rows->rounds.v[round->number].is_victim[node];
}

/* Tells whether the step is part of the round's fault, and was carried out. */
static inline bool onset_round_has_step(const struct onset_round *round,
					const struct trial_step_row *step)
{
	return !step->undoes && step->issued_us != TRACK_NEVER &&
	       onset_round_takes(round, step->node);
}

/* Neither interval begins before the call. Both are the call itself if nothing shows an effect. */
struct onset onset_of_round(const struct onset_round *round);

/* Returns where the times began before SINCE_OBSERVED_ONSET. first_master is the master before the
 * first round. */
struct interval onset_by_older_rules(const struct onset_round *round, int first_master);

#endif
