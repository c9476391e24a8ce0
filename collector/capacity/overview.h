/* overview: the estimate for the loss of each data node, as 'rejoin capacity' prints it. Pure. */
#ifndef REJOIN_COLLECTOR_CAPACITY_OVERVIEW_H
#define REJOIN_COLLECTOR_CAPACITY_OVERVIEW_H

#include "collector/capacity/rebuild.h"
#include "lib/str.h"

struct overview {
	const struct allocation *allocation; /* which must outlive it */
	rebuild_results accepted;
	VEC(struct rebuild) rows; /* one for each data node outside the frozen tier, worst first */
};

/* Returns the word for a result, such as "no_room". */
const char *overview_result_name(enum rebuild_result result);

void overview_init(struct overview *overview, const struct allocation *allocation,
		   rebuild_results accepted);
void overview_done(struct overview *overview);

/* The following need at least one row. */
enum rebuild_result overview_worst_result(const struct overview *overview);
/* A table that is wider than `width` is folded. */
void overview_print_table(const struct overview *overview, size_t width, struct str *ret_text);
void overview_print_csv(const struct overview *overview, struct str *ret_text);
/* Returns a new array, with one object for each row. */
json_t *overview_json(const struct overview *overview);

#endif
