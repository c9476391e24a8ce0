/* spare_list: the spares of a study of sizes, and what is known of each. Only spares.c changes
 * them. */
#ifndef REJOIN_COLLECTOR_VARIANT_SPARE_LIST_H
#define REJOIN_COLLECTOR_VARIANT_SPARE_LIST_H

#include "collector/cluster/retry.h"
#include "collector/variant/impl.h"

/* What rejoin wants of a spare. From its stop until it is seen back, it counts as down. */
enum spare_state {
	SPARE_UP,
	SPARE_STOPPED,	       /* It is to stay down. */
	SPARE_START_UNWATCHED, /* A trial has begun its start, and nobody has looked for it yet. */
	SPARE_STARTING,
};

/* What is known of its stop. */
enum stop_effect {
	STOP_MAY_COME,
	STOP_FAILED,
	STOP_ASSUMED, /* The driver has reported the end of the process, but nobody saw it. */
	STOP_SEEN,
	STOP_MISSED, /* It has hit something else. */
};

struct spare {
	const char *name;
	int node; /* in the full cluster */
	enum spare_state state;
	char *old_process; /* its ephemeral id before the stop */

	struct store_end_step stop; /* step_id is 0 unless that step is open. */
	struct err stop_err;
	enum stop_effect effect;

	struct retry start;
	int64_t start_deadline_us;
	char *start_error; /* of the last attempt; NULL: none */
};

struct spares {
	struct session full; /* with their driver, which is open while any of them is down */
	struct restart_check *restart_check;
	VEC(struct spare) all;	 /* in the order in which they are stopped */
	int64_t lost_contact_us; /* while they start; 0: a node has listed the members */
};

static inline bool spare_is_down(const struct spare *spare)
{
	return spare->state != SPARE_UP;
}

static inline size_t spares_count_down(const struct variation *v)
{
	size_t n = 0;

	if (v->spares)
		vec_for (spare, &v->spares->all)
			n += spare_is_down(spare);
	return n;
}

#endif
