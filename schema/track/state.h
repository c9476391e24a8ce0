/* state: what a track knows, and the small functions that all its files need. Only files of this
 * folder include it. A comment above a group of members names the file that writes them. */
#ifndef REJOIN_SCHEMA_TRACK_STATE_H
#define REJOIN_SCHEMA_TRACK_STATE_H

#include "schema/track/absence.h"
#include "schema/track/gaps.h"
#include "schema/track/track.h"
#include "schema/types/metric_value.h"
#include <string.h>

/* One poll of a node's cluster state. */
struct state_poll {
	int64_t sent_us, done_us;
	const struct snapshot *view; /* NULL: it failed */
	bool is_answered;	     /* there was an HTTP answer, even if it was an error */
	bool has_timed_out;	     /* Only stored samples tell. */
};

/* Something that the last answers show, and since when. */
struct track_fact {
	bool holds;
	struct interval at;    /* INTERVAL_NEVER: it already held before the fault */
	struct interval first; /* when it was first seen to hold, since the fault */
};

/* The longest time between two answers of a node, after the fault and after the start. */
struct poll_gaps {
	int64_t after_fault_us, after_start_us;
};

/* What one survivor has shown of a rebuild. An instant is 0 until it is known. */
struct rebuilt_notes {
	int64_t not_yet_us;  /* when the last poll was sent that showed it to be unfinished */
	int64_t unlisted_us; /* when the first view without the victims came */
	int64_t green_us;    /* when the first green response after that view came */
	bool is_confirmed;   /* A later view still lacks the victims. */
};

struct track_node {
	/* track.c */
	int ordinal;
	const char *name;
	bool is_victim;
	bool is_failing;		    /* the last poll gave no view */
	const struct snapshot *view;	    /* the last one; NULL: none yet */
	const struct snapshot *view_before; /* the last one before the first fault */
	const char *process_before;	    /* its own ephemeral id in view_before */
	int64_t view_sent_us;		    /* of the last poll that gave a view */
	int64_t answered_sent_us;	    /* of the last poll that got any HTTP answer */
	struct interval mute_since; /* its polls keep failing; INTERVAL_NEVER: they do not */
	/* Since when the view names this master, or none; and since when in this term. Each round
	 * begins with INTERVAL_NEVER. */
	struct interval master_since, office_since;
	enum health health;
	enum health known_health; /* of the last poll that gave one */
	int64_t health_sent_us;
	struct poll_gaps state_gaps, health_gaps;
	const char *old_ephemeral_id; /* of a victim, before its fault */
	struct interval process_gone; /* of a victim; read it with track_process_end */

	/* silence.c, for victims only */
	struct interval served;	   /* its old process answered for the last time */
	struct interval refused;   /* it stopped answering HTTP */
	struct interval silent;	   /* the same, and it did not answer again before the start */
	struct interval booted;	   /* it answered again, after the start */
	bool served_until_timeout; /* The end of `served` is that of a poll that timed out. */
	int64_t turned_away_us; /* a poll sent then, after the start, was refused; TRACK_NEVER: none
				 */

	/* election.c */
	struct interval old_master_gone; /* when it no longer showed the old master */

	struct rebuilt_notes rebuilt; /* rebuilt.c */

	/* return.c */
	struct track_fact back;	     /* it lists all victims as back */
	struct track_fact voters_ok; /* as many as before the fault, all live */
	struct track_fact health_ok; /* no worse than health_before */
	enum health health_before;
	bool *has_missed; /* by a victim's ordinal: one of this node's views did not list it */
	/* It is a victim, and this is the newest of the survivors' views that did not list it. */
	const struct snapshot *missed_in;

	/* unplanned.c */
	bool dropped_out, restarted_unasked; /* since the fault: see query.h */
	bool was_unlisted;		     /* older rules say that it went away: see query.h */
	struct absence_timer unlisted;	     /* from when no master lists it, until one does */
	struct absence_timer removed;	     /* the same, but a time without a master ends it */
	const char *new_ephemeral_id;	     /* of a victim's first new process */
};

/* One node's view changed after the fault. */
struct view_change {
	int node;
	struct interval at;
	const struct snapshot *to;
	int64_t sent_us; /* of the poll that showed it */
};

/* All survivors began to show the same new master in the same term. */
struct agreement {
	const struct snapshot *view; /* the view of one of them */
	struct interval at;
	bool lacks_survivor; /* one that is mute */
};

/* What the survivors showed when the start was issued. */
struct state_at_start {
	bool is_known; /* false until the first poll after the start */
	bool was_masterless, was_agreed;
	int64_t oldest_poll_us; /* as track_oldest_poll_us */
};

struct track {
	/* track.c */
	size_t n_nodes;
	const char *const *names;
	int version; /* whose rules apply */
	struct track_node *nodes;
	struct track_steps steps; /* the caller writes them */
	size_t n_victims, n_rounds;
	master_changes master_changes;
	VEC(struct view_change) view_changes;
	size_t round_from; /* the first view change of this round */
	struct state_at_start at_start;

	/* election.c */
	const struct snapshot *old_master_view; /* names the old master, from before this round */
	const struct snapshot *first_old_master_view; /* the same, from before the first round */
	VEC(struct agreement) agreements;	      /* of this round */
	bool is_agreed;				      /* the last agreement still holds */

	bool has_victim_rejoined; /* rebuilt.c: before the start */

	/* return.c */
	size_t n_voters_before;
	struct track_fact rejoined, redundant;
	bool may_have_left_during_undo; /* a victim that had seemed to stay listed */

	/* outage.c */
	master_gaps outages; /* since the fault */
};

/* ---- loops ---- */

/* Returns the next victim, or the next survivor; NULL: n was the last. The first one comes after
 * NULL. */
static inline struct track_node *track_next(const struct track *t, struct track_node *n,
					    bool is_victim)
{
	for (n = n ? n + 1 : t->nodes; n < t->nodes + t->n_nodes; n++)
		if (n->is_victim == is_victim)
			return n;
	return NULL;
}

/* Loops over all nodes, the victims or the survivors: declares `n`, which points to each in
 * turn. */
#define track_each_node(n, t)                                                                      \
	for (struct track_node *n = (t)->nodes; n < (t)->nodes + (t)->n_nodes; n++)
#define track_each_victim(n, t)                                                                    \
	for (struct track_node *n = track_next(t, NULL, true); n; n = track_next(t, n, true))
#define track_each_survivor(n, t)                                                                  \
	for (struct track_node *n = track_next(t, NULL, false); n; n = track_next(t, n, false))

/* Loops over the view changes of the current round: declares `c`. */
#define track_each_change(c, t)                                                                    \
	for (struct view_change *c = (t)->view_changes.n ? (t)->view_changes.v + (t)->round_from   \
							 : NULL;                                   \
	     c && c < (t)->view_changes.v + (t)->view_changes.n; c++)

/* ---- the trial's steps ---- */

static inline bool track_has_fault(const struct track *t)
{
	return t->n_rounds > 0;
}

static inline bool track_has_survivors(const struct track *t)
{
	return t->n_victims < t->n_nodes;
}

static inline bool track_has_start(const struct track *t)
{
	return t->steps.start_issued_us != TRACK_NEVER;
}

/* What is first seen after the start may be due to the healing, and not to the fault. */
static inline bool track_is_after_start(const struct track *t, struct interval at)
{
	return track_has_start(t) && at.hi_us > t->steps.start_issued_us;
}

/* Like interval_not_until, but if the start came before lo_us, the start counts instead. */
static inline struct interval track_not_until(const struct track *t, int64_t lo_us)
{
	if (track_has_start(t))
		lo_us = track_min(lo_us, t->steps.start_issued_us);
	return interval_not_until(lo_us);
}

/* Returns when the process of a victim ended. Only hi_us is TRACK_NEVER if nobody saw that. */
static inline struct interval track_process_end(const struct track *t, const struct track_node *n)
{
	/* The end of all processes is that of the only one. */
	if (!interval_is_known(n->process_gone) && t->n_victims == 1)
		return t->steps.process_gone;
	return n->process_gone;
}

/* ---- one node ---- */

/* Tells whether its last poll gave a view. */
static inline bool node_answers(const struct track_node *n)
{
	return n->view && !n->is_failing;
}

/* Tells whether its last view names a master, even if it has not answered since. */
static inline bool node_names_master(const struct track_node *n)
{
	return n->view && n->view->master_id;
}

/* If the node has not shown the event, that had not happened at its last answer. */
static inline struct interval node_event_or_last_answer(const struct track_node *n,
							struct interval event)
{
	return interval_was_seen(event) ? event : interval_not_until(n->view_sent_us);
}

/* ---- one view ---- */

/* Tells whether the view lists the process that the victim had before the fault. */
static inline bool track_lists_old_process(const struct snapshot *view,
					   const struct track_node *victim)
{
	const char *id = snapshot_process(view, victim->name);

	if (!id)
		return false;
	/* If the old id is not known, any process may be the old one. */
	return !victim->old_ephemeral_id || strcmp(id, victim->old_ephemeral_id) == 0;
}

/* A victim that has restarted and won again is not the old master, even if no poll has shown the
 * time in between. */
bool track_shows_old_master(const struct track *t, const struct snapshot *view);

/* Tells whether the view names another node as master, or the old master after it has won again.
 * That counts only if the fault left it alone or it is a new process, and a survivor was seen to
 * lose it. counts.c counts every new term. */
bool track_shows_new_master(const struct track *t, const struct snapshot *view);

/* Tells whether both show the same master in the same term. A master that is elected again begins a
 * new term. */
static inline bool track_same_office(const struct snapshot *a, const struct snapshot *b)
{
	return snapshot_same_master(a, b) && (!a->master_id || a->term == b->term);
}

/* Returns true if the master that a view names is one of the victims. view may be NULL. */
bool track_master_is_victim(const struct track *t, const struct snapshot *view);

/* view must not be NULL. */
static inline bool node_is_voter(const struct track_node *n, const struct snapshot *view)
{
	const struct snapshot_member *member = snapshot_member_by_name(view, n->name);

	return member && snapshot_is_voter(view, member->id);
}

/* ---- several nodes ---- */

enum track_side { TRACK_SURVIVORS, TRACK_VICTIMS, TRACK_ALL };

/* Tells whether the node is on this side, and its last view counts. Of the survivors or the
 * victims, one that is too busy to answer polls stays a member, and its last view may be long out
 * of date. So after some seconds it only counts if none of them answers. */
bool track_speaks_for_side(const struct track *t, const struct track_node *n, enum track_side side);

/* Returns a view that names the master of a side; NULL if its nodes do not all name the same
 * one. */
const struct snapshot *track_common_master(const struct track *t, enum track_side side);
bool track_side_is_masterless(const struct track *t, enum track_side side);
bool track_side_is_silent(const struct track *t, enum track_side side); /* all of it, for 3 s */

/* Tells whether a partition has cut off most of those that voted before it. */
bool track_is_quorum_cut_off(const struct track *t);

/* Returns when the oldest of the survivors' last polls was sent. */
int64_t track_oldest_poll_us(const struct track *t);

/* ---- election.c ------------------------------------------------------------------------------ */

/* Forgets the previous round, and takes the master that the survivors name as the old one. */
void election_begin_round(struct track *t);
/* Call this when a node's view has changed since the fault. */
void election_note_view(struct track *t, struct track_node *n, struct interval at);
/* Call this when a survivor has become mute since the fault, or answers again; then before it gets
 * its new view. */
void election_note_silence(struct track *t);

/* Returns the agreement that holds now; NULL: none. */
const struct agreement *election_current_agreement(const struct track *t);
/* Returns the last agreement before the start; NULL: none. */
const struct agreement *election_final_agreement(const struct track *t);

/* Tells whether the trial has a re-election to measure. */
bool election_is_measured(const struct track *t);

/* The events of an election, in their order. If one was not seen, hi_us is TRACK_NEVER, and lo_us
 * tells until when it had surely not happened. */

/* The first survivor no longer showed the old master. Unlike the others, this also counts after
 * the start. */
struct interval election_detected(const struct track *t);
/* The first survivor showed a new master, even one that no other node saw. */
struct interval election_any_master_shown(const struct track *t);
/* The first survivor showed the master that all then agreed on. */
struct interval election_winner_shown(const struct track *t);
/* All survivors first showed the same new master. */
struct interval election_agreed(const struct track *t);
/* All survivors showed the master that was in office at the start. */
struct interval election_lasting_agreed(const struct track *t);

/* ---- rebuilt.c ------------------------------------------------------------------------------- */

/* Call these for every poll since the fault. */
void rebuilt_note_poll(struct track *t, struct track_node *n, const struct state_poll *poll);
void rebuilt_note_health(const struct track *t, struct track_node *n, struct interval poll,
			 enum health status);

/* ---- return.c -------------------------------------------------------------------------------- */

/* Remembers voters and health before the first fault. */
void return_remember_whole(struct track *t);
void return_forget(struct track *t); /* that the victims were back */

/* Since the fault, call one of these for each view, and for each change of health. at is the time
 * since the node's previous answer, and old its previous view, which may be NULL. */
void return_note_view(struct track *t, struct track_node *n, const struct snapshot *old,
		      struct interval at);
void return_note_same_view(struct track *t, struct track_node *n, struct interval at);
void return_note_health(struct track *t, struct track_node *n, struct interval at);

/* Tells whether the survivors are known to have had no master when the start came. */
bool return_began_without_master(const struct track *t);

/* The events of a return. If one was not seen, hi_us is TRACK_NEVER, and lo_us tells until when it
 * had surely not happened. */

/* After the start, the first node showed a master again. There must be survivors. */
struct interval return_master_shown(const struct track *t);
/* The first survivor listed all victims as back. */
struct interval return_first_listed(const struct track *t);
/* Every node did, and named the same master. */
struct interval return_all_rejoined(const struct track *t);
/* The same, and voters and health were as before the fault. */
struct interval return_redundant(const struct track *t);

/* ---- silence.c ------------------------------------------------------------------------------- */

/* Call this for every poll of a victim since the fault, before the node is updated. */
void silence_note_poll(const struct track *t, struct track_node *victim,
		       const struct state_poll *poll);

/* Returns when the return of the victims begins: with rejoin's start, or with their end if they
 * came back by themselves. hi_us TRACK_NEVER: it has not begun. */
struct interval silence_return_begins(const struct track *t);

/* Return when the last victim stopped answering, and when the last one answered again. hi_us
 * TRACK_NEVER: one of them did not. */
struct interval silence_all_refused(const struct track *t);
struct interval silence_all_booted(const struct track *t);

/* Tells whether a victim ended, or stopped answering before the start. There must be a start. */
bool silence_any_was_away(const struct track *t);
/* Tells whether a victim that came back by itself did so before its old process was known to have
 * ended. Then nobody knows from when its return counts. */
bool silence_any_was_back_early(const struct track *t);

/* ---- outage.c -------------------------------------------------------------------------------- */

/* Call this after every poll since the fault. at is the time since that node's last view. */
void outage_note_poll(struct track *t, struct interval at);

bool outage_is_open(const struct track *t);
/* Returns a node that shows that there is no outage; NULL: none does. */
const struct track_node *outage_node_with_master(const struct track *t);

/* Adds the outages that began after the cluster had recovered from the fault. usable_us is when it
 * accepted a change again, or TRACK_NEVER. */
void outage_find_later(const struct track *t, int64_t usable_us, master_gaps *ret_outages);

/* ---- unplanned.c ----------------------------------------------------------------------------- */

/* Call this when the observer's view has changed since the fault. */
void unplanned_note_view(const struct track *t, const struct track_node *observer, int64_t done_us);
/* Call this after every poll of a survivor since the fault. */
void unplanned_note_poll(const struct track *t, struct track_node *survivor,
			 const struct state_poll *poll);

/* ---- masterless.c ---------------------------------------------------------------------------- */

/* Adds one value for each survivor that lost its master. */
void masterless_add_times(const struct track *t, metric_values *values);

/* ---- dual_master.c --------------------------------------------------------------------------- */

/* lo_us is the time in which they surely did, and hi_us the time in which they may have. */
struct metric_value dual_master_time(const struct track *t);

#endif
