/* query: the questions that the collector asks of a track while a trial runs. None changes it. Part
 * of track.h, which explains the words. */
#ifndef REJOIN_SCHEMA_TRACK_QUERY_H
#define REJOIN_SCHEMA_TRACK_QUERY_H

#include "lib/vec.h"
#include "schema/track/snapshot.h"
#include "schema/types/interval.h"

struct track;

struct master_change {
	int node; /* observer */
	struct interval at;
	const struct snapshot *from, *to; /* the views before and after */
};
typedef VEC(struct master_change) master_changes;

/* ---- one node ---- */

const struct snapshot *track_view(const struct track *t, int node); /* the last; NULL: none yet */
enum health track_health(const struct track *t, int node);	    /* of its last poll */
bool track_is_victim(const struct track *t, int node);
/* Its last poll gave a view. */
bool track_answers(const struct track *t, int node);
/* It answers and names a master, which answers too and lists this process of the node. */
bool track_is_member(const struct track *t, int node);
/* When the last poll that gave a view was sent; TRACK_NEVER: none. */
int64_t track_answered_us(const struct track *t, int node);
/* A poll sent after since_us got an HTTP error, and none was refused since the fault. So something
 * answers in place of the node. */
bool track_is_proxied(const struct track *t, int node, int64_t since_us);

/* ---- is a change under way? ---- */

/* Every node has answered once, and those that still do show the same master, term, members and
 * voters. That master answers, too. */
bool track_is_at_rest(const struct track *t);
/* The nodes that answer all report the same health. */
bool track_has_one_health(const struct track *t);

/* ---- did the fault hit? ---- */

/* When the victim's old process stopped answering: between its last answer and the end of the next
 * poll, or its own end if that poll timed out before. hi_us TRACK_NEVER: it still answers. lo_us
 * TRACK_NEVER: it did not answer after the fault. */
struct interval track_served_until(const struct track *t, int victim);
/* A survivor that answers does not list the victim's old process, or names a new master instead of
 * it. */
bool track_is_lost(const struct track *t, int victim);
/* Every survivor that answers lists the victim as a new process. */
bool track_is_listed_anew(const struct track *t, int victim);
/* The survivors name one master and list no victim, except as a new process. */
bool track_victims_removed(const struct track *t);
/* The same, and the voting configuration has shrunk: all its voters live, or it cannot shrink
 * because fewer than three master-eligible nodes are left
 * (cluster.auto_shrink_voting_configuration). Only then is the cluster ready for a further loss. */
bool track_voters_shrunk(const struct track *t);

/* ---- who is master? ---- */

/* Returns the ordinal of the master that a view names; -1: none. view may be NULL. */
int track_master_of(const struct track *t, const struct snapshot *view);
/* Returns the ordinal of the master that all nodes name; -1 if there is none. */
int track_master(const struct track *t);
/* The master that every survivor names now, old or new: ordinal, -1: they do not name the same
 * one. */
int track_survivors_master(const struct track *t);
/* No survivor shows a master. */
bool track_is_masterless(const struct track *t);
/* The last view of any survivor names a master, even if that survivor has fallen silent since. */
bool track_survivor_names_master(const struct track *t);
/* A node that answers and names a master, old or new: ordinal, -1: none. */
int track_node_with_master(const struct track *t);
/* It is a survivor that answers and shows a new master. */
bool track_has_new_master(const struct track *t, int node);
/* A survivor that shows a new master: ordinal, -1: none. */
int track_node_with_new_master(const struct track *t);
/* When the first survivor showed a new master in this round; INTERVAL_NEVER: none did. */
struct interval track_reelection(const struct track *t);
/* Every survivor shows the same master in the same term, and not the old one. */
bool track_agreed(const struct track *t);
/* When the last survivor had begun to show it; TRACK_NEVER: not agreed. */
int64_t track_agreed_since_us(const struct track *t);
/* The new master that the survivors agreed on at the start: ordinal, -1: none. ret_term gets
 * its term or -1; it may be NULL. */
int track_new_master(const struct track *t, int64_t *ret_term);
/* The name of the master that all victims (or all survivors) name, if it is one of them; else
 * NULL. */
const char *track_side_master(const struct track *t, bool of_victims);
/* For a partition: one side goes on (the victims, or the survivors). Its nodes name one of
 * themselves as master, and those of the other side name none. */
bool track_is_partitioned(const struct track *t, bool victims_go_on);
/* A partition has cut off the quorum, and the polls do not rule out that it had a master at the
 * start. They cannot if the cut hides it. */
bool track_cut_off_side_may_lead(const struct track *t);
/* True if no victim has answered for 3 s, so that their last views mean nothing. */
bool track_victims_are_silent(const struct track *t);
/* Every time that a node named another master than before, or none; also before the fault. */
const master_changes *track_master_changes(const struct track *t);

/* ---- are the victims back? ---- */

/* After the start: every node names the same master and lists all victims as back. A node is back
 * when it has a new ephemeral id. If its process never ended (pause, cut), the old id counts too:
 * when the node is listed again after it was missing, or if no survivor ever missed it. */
bool track_rejoined(const struct track *t);
/* The same, and voters and health are as before the fault. */
bool track_redundant(const struct track *t);
/* Like track_rejoined, but masters may differ, and silent or dropped survivors do not count. */
bool track_victims_back(const struct track *t);

/* ---- what was not planned ---- */

/* A survivor that no longer answers, and that another node no longer lists; -1: none. */
int track_lost_survivor(const struct track *t);
/* A survivor that has left the cluster at some time since the fault: a survivor with a master
 * did not list it while it was silent, or for 3 s. Or it is a new process. */
bool track_dropped_out(const struct track *t, int node);
/* The same, or it was silent while any node did not list it, even one that was booting (before
 * 1.3), or the 3 s included a time without a master (before 1.5). That was enough for the incident
 * also_went_away, so verify accepts it. */
bool track_went_away(const struct track *t, int node);
/* A survivor that is a new process, or a victim that is one for the second time. */
bool track_restarted_unasked(const struct track *t, int node);
/* An outage begins when a survivor answers but no node that answers names a master. It lasts until
 * one does. */
bool track_is_in_outage(const struct track *t);
/* Finds the longest outage that began after the cluster had recovered from the fault. usable_us is
 * when it accepted a change again, or TRACK_NEVER. Returns false if there was none. */
bool track_later_outage(const struct track *t, int64_t usable_us, struct interval *ret_length);

/* These need track_steps.awaits_rebuild. The first returns when health turned green without
 * the victims; hi_us is TRACK_NEVER until a survivor has shown that. */
struct interval track_rebuilt(const struct track *t);
bool track_all_show_rebuilt(const struct track *t);
/* True once a survivor has listed a new process of a victim before the start. */
bool track_has_early_return(const struct track *t);
/* Returns the last instant at which a survivor was known to show an unfinished rebuild. */
int64_t track_not_rebuilt_us(const struct track *t);

#endif
