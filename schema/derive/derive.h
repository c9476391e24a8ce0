/* derive: computes a trial's results from its stored rows: every master change, every metric, and
 * the masters before and after. It does no I/O.
 *
 * No other code computes these results. The collector calls derive after it has stored a trial's
 * rows. verify calls it again, and demands identical results. If an event and a response fall in
 * the same microsecond, the event counts as the later one.
 *
 * derive.c dispatches on the source of the trial:
 *
 *   a drill  replay.c feeds the rows to a track, and onset.c finds where the times begin.
 *            client_times.c adds the times of writes and cluster state updates, and
 *            probe_times.c those of searches, alerts and checks.
 *            health_times.c adds the time not green. Reports also call it for older trials.
 *   a watch  watch_times.c computes the times. watch_judge.c decides what happened, and
 *            watch_gaps.c finds the periods without a master.
 *   logs     log_times.c computes the times, without a track. */
#ifndef REJOIN_SCHEMA_DERIVE_DERIVE_H
#define REJOIN_SCHEMA_DERIVE_DERIVE_H

#include "schema/derive/onset.h"
#include "schema/track/counts.h"
#include "schema/track/track.h"
#include "schema/types/metric_value.h"
#include "schema/types/rows.h"

struct derived {
	bool has_fault; /* a fault was made or seen; if not, only changes is filled */
	const master_changes *changes;
	metric_values metrics;
	VEC(struct onset) onsets; /* by round */
	VEC(struct interval)
	reelections; /* by round, from its outage on; hi_us TRACK_NEVER: no new master */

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
