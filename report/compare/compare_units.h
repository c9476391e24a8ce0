/* compare_units: what the comparison of two groups counts. compare.h explains the units. */
#ifndef REJOIN_REPORT_COMPARE_COMPARE_UNITS_H
#define REJOIN_REPORT_COMPARE_COMPARE_UNITS_H

#include "report/compare/compare.h"

/* Collects the values of a group's trials or rounds, or the medians of its turns or drills. Their
 * place is their first trial. */
void compare_collect(const struct model *model, const struct group *group, enum metric metric,
		     enum compare_unit unit, group_trials *ret);

struct compare_side {
	group_trials values; /* of trials, of whole rolling restarts, or the medians of drills */
	VEC(size_t) blocks;  /* of each value, from 0 */
	size_t n_units;
};

/* Values are compared within their blocks. A block is a round of the schedule if turns count, and a
 * drill if trials or rounds do. Values of a block that lacks one of the groups are left out. If
 * whole drills are compared, each round of drills is a block. If there are too few rounds, the
 * medians of all drills form a single block. */
struct compare_layout {
	enum compare_unit unit;
	bool is_over_rounds; /* the times of each rolling restart are added up */
	bool is_in_rounds;   /* A block has one turn, or one drill, of each group. */
	size_t n_blocks;
	size_t n_drill_rounds;
	struct compare_side a, b;
};

void compare_layout_init(struct compare_layout *layout, const struct model *model,
			 const struct group *a, const struct group *b, enum metric metric);
void compare_layout_done(struct compare_layout *layout);

/* If one group's drill came first in nearly every round, drift looks like a difference. Then this
 * pairs each later drill with the next round's first one, where drift has the opposite effect.
 * Returns false, and leaves ret alone, if the order varied. */
bool compare_layout_stagger(const struct compare_layout *layout, const struct model *model,
			    struct compare_layout *ret);

/* Takes the turns or drills of the rounds that all three groups have, and returns how many these
 * are. The caller calls compare_side_done for each side. */
size_t compare_common_turns(const struct model *model, const struct group *const groups[3],
			    enum metric metric, enum compare_unit unit,
			    struct compare_side ret_sides[3]);
void compare_side_done(struct compare_side *side);

/* Returns the round in which a drill of group a alternated with one of group b, counted from 1.
 * 0: the drill is in no round. */
size_t compare_round_of_drill(const struct model *model, const struct group *a,
			      const struct group *b, size_t study);

/* The first study that is the same drill: with --since, one drill can be two of the model. */
size_t compare_first_study_of_drill(const struct model *model, size_t study);

#endif
