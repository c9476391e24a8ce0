/* derive: computes what a trial's rows say: every change of master, every metric, and who was
 * master before and after. Pure.
 *
 * Nothing else computes these. The collector calls derive when a trial's rows are stored. verify
 * calls it again, and the results must be equal. An event in the same microsecond as an answer
 * counts as later.
 *
 * A trial has one of three sources, and derive.c gives it to the file for that:
 *
 *   a drill   replay.c feeds the rows to a track; client_times.c adds the times of writes and
 * changes, probe_times.c those of searches, alerts and checks a watch   watch_times.c, with
 * watch_judge.c (what happened?) and watch_gaps.c (when was there no master?) logs log_times.c,
 * which needs no track */
#ifndef REJOIN_SCHEMA_DERIVE_DERIVE_H
#define REJOIN_SCHEMA_DERIVE_DERIVE_H

#include "schema/track/counts.h"
#include "schema/track/track.h"
#include "schema/types/metric_value.h"
#include "schema/types/rows.h"

struct derived {
	bool has_fault; /* a fault was made or seen; if not, only changes is filled */
	const master_changes *changes;
	metric_values metrics;
	VEC(struct interval)
	reelections; /* by round, from its first step on; hi_us TRACK_NEVER: no new master */

	/* ordinals and terms; -1: none */
	int victim, old_master, new_master;
	int64_t term_before, term_after;
	const char *old_ephemeral_id; /* the victim's */
	struct track_counts counts;
	int deposed; /* masters that were elected but never applied; -1: not known */

	struct track *track;   /* owns what the other members point to */
	master_changes logged; /* the same, for what was read out of logs */
	VEC(struct snapshot) views;
};

/* rows must outlive ret_derived. */
void derive(const struct trial_rows *rows, struct derived *ret_derived);
void derived_done(struct derived *derived);

#endif
