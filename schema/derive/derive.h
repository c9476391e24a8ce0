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
#include "schema/track/gaps.h"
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

/* ---- replay.c -------------------------------------------------------------------------------- */

/* Plays a trial of a drill again. It feeds the answers to a track in their order and, at
 * the right moments, everything else: faults, ends of processes, the start, health. */

/* Feeds the rows to to->track. Also sets has_fault, the victim, the master before the fault, and
 * each round's re-election. */
void replay_trial(const struct trial_rows *rows, struct derived *to);

/* ---- stall.c --------------------------------------------------------------------------------- */

/* Allows for a collector that was busy or stood still, and so saw something late. */

/* Returns when a request or a command can have ended at the earliest, whose end the collector saw
 * at seen_us. If it kept polling, that is about one period of the polls before. */
int64_t stall_earliest_end_us(const struct trial_rows *rows, int64_t begun_us, int64_t seen_us);

/* ---- client_times.c -------------------------------------------------------------------------- */

/* The times that clients feel. The write probe indexes documents at a fixed rate, and
 * the change probe asks for a change of the cluster state once there is a new master. */

/* After a gap in the contact, a request that was sent before may need this long to get through. */
constexpr int64_t CONTACT_RETURNING_US = 5'000'000;

/* Adds "write gap" and "works again", for the probes that ran. Call it after replay_trial. */
void client_times_add_metrics(const struct trial_rows *rows, struct derived *to);

/* Finds the longest time without an acknowledged write that ends after fault_us. Right-censored if
 * it lasted until writing ended; left-censored if it is no longer than the time between any two
 * writes. Returns false if no write was acknowledged before fault_us. */
bool client_times_write_gap(const struct trial_rows *rows, int64_t fault_us,
			    struct metric_value *ret_value);

/* ---- watch_times.c --------------------------------------------------------------------------- */

/* The results of a trial in which rejoin only watched. Nobody recorded what was done,
 * so they follow from the samples alone. */

/* If anything happened, replaces to->track, and sets has_fault, the victim, the master before, and
 * the metrics. */
void watch_times_read(const struct trial_rows *rows, struct derived *to);

/* ---- watch_gaps.c ---------------------------------------------------------------------------- */

/* Turns the samples of a watch into the changes in which gaps.h finds gaps. */

/* Finds the times without a lasting master in the window, and those in which a node was away. The
 * caller frees both with vec_done. */
void watch_gaps_find(const struct trial_rows *rows, master_gaps *ret_gaps,
		     master_gaps *ret_absences);
/* Finds the periods of least_us or more in which no node responded, also in a drill. A period is
 * left out if only restarted nodes respond after it, because the cluster was then really down. The
 * caller frees ret with vec_done. */
void watch_gaps_find_unseen(const struct trial_rows *rows, int64_t least_us, time_spans *ret);

/* ---- log_times.c ----------------------------------------------------------------------------- */

/* The results of a trial that was read out of logs. The logs tell which master each node
 * applied, and when. Nobody knows when the old master failed, so the time counts from when a node
 * had none. */

/* Sets has_fault, the changes, the masters before and after, the counts and the one metric. */
void log_times_read(const struct trial_rows *rows, struct derived *to);

#endif
