/* data_node: the parts of a trial that takes a data node, in their order. Without the target data,
 * or without factors.until for a rebuild, they do nothing.
 *
 *   data_node.c      chooses the node
 *   rebuild_wait.c   keeps it down until its shards are rebuilt, or gives up
 *     rebuild_shards.c  finds the copies that are missing, and asks the master why
 *     rebuild_disks.c   reads the other nodes' disks
 *   way_back.c       waits until shards have moved back to the node
 *   rebuild_result.c stores the rebuild, and decides whether its trial counts
 *
 * None of them needs a privilege on indices. schema/track/rebuilt.c times the rebuild. */
#ifndef REJOIN_COLLECTOR_TRIAL_DATA_NODE_H
#define REJOIN_COLLECTOR_TRIAL_DATA_NODE_H

#include "collector/safety/preflight/data_choice.h"
#include "collector/trial/state.h"

#define REBUILD_LOOK_US (10 * US_PER_S)
#define DATA_NODE_ALREADY_MOVING                                                                   \
	"shards were still moving before the stop, so the size of %s and its rebuild time may "    \
	"not be typical"

/* ---- data_node.c ----------------------------------------------------------------------------- */

/* Sets trial->choice and trial->is_chosen. If it returns false, the trial is either over, or must
 * return to the gate. */
bool data_node_choose(struct trial *trial, int master);
/* The same for the victim of a rebuild, after hooks.before_stop. */
bool data_node_check_again(struct trial *trial);
/* True after a signal, a misfire, an anomaly, a lasting loss of contact or a failure of the store.
 * Each ends these waits. */
bool data_node_is_upset(const struct trial *trial);
/* GETs path from the node, or POSTs the body. Returns NULL after any failure, if node is -1, and at
 * once if the trial is upset. */
json_t *data_node_ask(struct trial *trial, int node, const char *path, const char *body);
/* Slows the polls down once a wait that began at begun_us has become long. */
void data_node_adjust_polls(struct trial *trial, int64_t begun_us);

/* ---- rebuild_wait.c -------------------------------------------------------------------------- */

/* Call this once the survivors have reacted to the fault. Sets trial->rebuild. */
void rebuild_wait(struct trial *trial);

/* ---- rebuild_shards.c ------------------------------------------------------------------------ */

struct missing_copy {
	const char *index;
	int shard;
	bool is_primary, is_initializing;
	const char *receiver_id; /* of the node on which it initializes; NULL: none */
};
typedef VEC(struct missing_copy) missing_copies;

/* What the last routing table shows. Begin with {0}. */
struct rebuild_shards {
	json_t *routing;       /* owns the names; NULL: none was read yet */
	missing_copies lost;   /* with the victim, and not rebuilt yet */
	double lost_bytes;     /* their size before the fault */
	missing_copies others; /* that are not active either, one for each shard */
	bool is_copying;       /* Any copy is initializing or relocating. */
	size_t n_explained;    /* so far; it picks the copies to ask about next */
};

/* Returns false, and changes nothing, if the request fails. */
bool rebuild_shards_read(struct trial *trial, struct rebuild_shards *shards);
/* Estimates how many bytes the lost copies still lack, from what rebuild_disks_read has found.
 * Returns NAN if a node that receives one of them has not told. */
double rebuild_shards_lacking_bytes(const struct trial *trial, const struct rebuild_shards *shards,
				    const double *reserved_bytes);
/* Returns how many bytes the lost copies have received, or NAN. The response lists every shard, so
 * it is too large for each look. */
double rebuild_shards_ask_copied(struct trial *trial, const struct rebuild_shards *shards);
void rebuild_shards_done(struct rebuild_shards *shards);
/* Asks the master about some of these copies. If it refuses to allocate one, this returns a
 * sentence with the index and the reason, which the caller frees; otherwise NULL. */
char *rebuild_shards_find_refused(struct trial *trial, struct rebuild_shards *shards,
				  const missing_copies *copies);
/* The same for red health: returns a sentence if one of these copies is a primary. With
 * must_be_lost, the master must also say that its data is on no remaining node. */
char *rebuild_shards_find_red(struct trial *trial, const missing_copies *copies, bool must_be_lost);

/* ---- rebuild_disks.c ------------------------------------------------------------------------- */

/* Sets the figures on disks in trial->rebuild.row, unless the request fails. If a disk is about to
 * fill up, this returns a sentence, which the caller frees; otherwise NULL. n_unread counts the
 * missing readings of each node of the storage, and ret_reserved_bytes gets what the running
 * recoveries of each still lack. */
char *rebuild_disks_read(struct trial *trial, int *n_unread, double *ret_reserved_bytes);
/* Only reads and stores those figures. */
void rebuild_disks_note_peak(struct trial *trial);

/* ---- way_back.c ------------------------------------------------------------------------------ */

/* Call this after a finished rebuild, once the victim is back. If it stops waiting too early, it
 * sets trial->is_still_moving. Returns how long it has waited. */
int64_t way_back_await(struct trial *trial);
/* The same before the fault, for the node of the last trial, which may have been cut short. Returns
 * false after giving the trial up. */
bool way_back_await_earlier(struct trial *trial);
/* True if that wait is still to come, and could explain yellow health. The test indices of a
 * resumed drill are new, and their replicas can queue behind the moves. */
bool way_back_may_close_gate(const struct trial *trial);

/* ---- rebuild_result.c ------------------------------------------------------------------------ */

void rebuild_result_add_row(struct trial *trial);
/* Stores an incident that stands for the rebuild time until the trial is recorded. */
void rebuild_result_note_finish(struct trial *trial);
/* Call this when the phases are over. It also tells the user how the shards are left. */
void rebuild_result_judge(struct trial *trial);
/* Call these in the transaction that records the trial, and the first before it adds any incident.
 */
void rebuild_result_remove_finish(struct trial *trial);
void rebuild_result_record(struct trial *trial);

#endif
