/* Finds out how the trials of two groups were collected, and so what their comparison counts. */
#include "report/compare/compare_units.h"
#include "report/aggregate/rounds.h"
#include <math.h>
#include <string.h>

const char *const compare_unit_names[] = {"trial", "round", "turn", "drill"};

typedef VEC(size_t) index_list;

size_t compare_first_study_of_drill(const struct model *model, size_t study)
{
	size_t first = 0;

	while (!str_same(model->studies.v[first].uuid, model->studies.v[study].uuid))
		first++;
	return first;
}

static bool is_rolling(const struct model *model, const struct group *group)
{
	vec_for (place, &group->trials)
		if (!rounds_has(&model->arms.v[model->trials.v[*place].arm]))
			return false;
	return group->trials.n > 0;
}

static void collect_rounds(const struct model *model, const struct group *group, enum metric metric,
			   group_trials *ret)
{
	vec_auto rounds all;

	rounds_make(model, group, &all);
	vec_for (round, &all) {
		double lo = round->lo_s[metric], hi = round->hi_s[metric];
		bool censored = isinf(hi);

		if (hi > 0)
			vec_push(ret, (struct estimate_trial){censored ? lo : (lo + hi) / 2, lo,
							      censored ? lo : hi, censored, false,
							      round->first_trial});
	}
}

/* Whether both trials, one after the other, belong to one turn of a set-up. */
static bool is_same_turn(const struct model *model, size_t before, size_t place)
{
	const struct model_trial *trials = model->trials.v;

	return before != SIZE_MAX && place == before + 1 &&
	       trials[before].study == trials[place].study &&
	       trials[before].block == trials[place].block;
}

/* One cause can let several trials in a row time out, so those of one turn count once. */
static void collect_trials(const struct model *model, const struct group *group, enum metric metric,
			   group_trials *ret)
{
	size_t n = 0, failed = SIZE_MAX; /* the last trial that timed out */

	group_collect(model, group, metric, ret);
	for (size_t i = 0; i < ret->n; i++) {
		struct estimate_trial value = ret->v[i];
		bool is_again = value.censored && is_same_turn(model, failed, value.place);

		failed = value.censored ? value.place : failed;
		if (!is_again)
			ret->v[n++] = value;
	}
	ret->n = n;
}

/* Orders the rounds of all drills, or with COMPARE_DRILL the drills. Set-ups that ran one after
 * the other have had only one turn each, whatever the numbers of their rounds. */
static int order_of_blocks(const struct model *model, enum compare_unit unit,
			   const struct estimate_trial *a, const struct estimate_trial *b)
{
	const struct model_trial *x = &model->trials.v[a->place], *y = &model->trials.v[b->place];

	if (x->study != y->study)
		return x->study < y->study ? -1 : 1;
	if (unit == COMPARE_DRILL || model->studies.v[x->study].order != MODEL_IN_ROUNDS)
		return 0;
	return (x->block > y->block) - (x->block < y->block);
}

/* Returns where the turn or the drill ends that begins with value i. */
static size_t end_of_block(const struct model *model, enum compare_unit unit,
			   const group_trials *values, size_t i)
{
	size_t end = i + 1;

	while (end < values->n && order_of_blocks(model, unit, &values->v[i], &values->v[end]) == 0)
		end++;
	return end;
}

/* Replaces the values of each turn or drill by their median. */
static void take_medians(const struct model *model, enum compare_unit unit, group_trials *values)
{
	size_t n = 0;

	for (size_t i = 0, end; i < values->n; i = end) {
		const struct estimate_figure *median;
		struct estimate block;
		size_t place = values->v[i].place;

		end = end_of_block(model, unit, values, i);
		if (end == i + 1 && !values->v[i].censored) {
			values->v[n] = values->v[i];
			values->v[n++].left_censored = false;
			continue;
		}
		estimate_make(values->v + i, end - i, &block);
		median = &block.of[STATS_P50];
		if (isnan(median->value)) /* longer than all that is known */
			values->v[n++] = (struct estimate_trial){
				block.last_s, block.last_s, block.last_s, true, false, place};
		else
			values->v[n++] = (struct estimate_trial){
				median->value, median->lo, median->hi, false, false, place};
	}
	values->n = n;
}

void compare_collect(const struct model *model, const struct group *group, enum metric metric,
		     enum compare_unit unit, group_trials *ret)
{
	ret->n = 0;
	if (unit != COMPARE_TRIAL && is_rolling(model, group))
		collect_rounds(model, group, metric, ret);
	else
		collect_trials(model, group, metric, ret);
	if (unit == COMPARE_TURN || unit == COMPARE_DRILL)
		take_medians(model, unit, ret);
}

/* The names of the cluster's settings, and of no other factor, have a dot. */
static bool have_same_settings(const struct model_arm *a, const struct model_arm *b)
{
	const char *name;
	json_t *level;

	json_object_foreach (a->factors, name, level) {
		if (strchr(name, '.') && !json_equal(level, json_object_get(b->factors, name)))
			return false;
	}
	return true;
}

/* Whether the schedule shuffled the trials of two arms of one study. It does if they can run on the
 * same cluster without a restart. */
static bool are_arms_shuffled(const struct model *model, const struct model_arm *a,
			      const struct model_arm *b)
{
	enum model_order order = model->studies.v[a->study].order;

	if (order != MODEL_IN_ROUNDS)
		return order == MODEL_UNPLANNED;
	return a->cluster == b->cluster && a->master_eligible == b->master_eligible &&
	       have_same_settings(a, b);
}

static void list_arms(const struct model *model, const group_trials *values, index_list *ret)
{
	mem_auto bool *is_listed = mem_alloc(model->arms.n + 1);

	vec_for (value, values) {
		size_t arm = model->trials.v[value->place].arm;

		if (!is_listed[arm])
			vec_push(ret, arm);
		is_listed[arm] = true;
	}
}

/* Whether each of the arms was shuffled with one of the others, if its study has any of them. */
static bool has_partners(const struct model *model, const index_list *arms,
			 const index_list *others)
{
	vec_for (place, arms) {
		const struct model_arm *arm = &model->arms.v[*place];
		bool has_other = false, has_partner = false;

		vec_for (other, others) {
			if (model->arms.v[*other].study != arm->study)
				continue;
			has_other = true;
			has_partner |= are_arms_shuffled(model, arm, &model->arms.v[*other]);
		}
		if (has_other && !has_partner)
			return false;
	}
	return true;
}

static bool are_shuffled(const struct model *model, const group_trials *a, const group_trials *b)
{
	vec_auto index_list of_a = {0}, of_b = {0};

	list_arms(model, a, &of_a);
	list_arms(model, b, &of_b);
	return has_partners(model, &of_a, &of_b) && has_partners(model, &of_b, &of_a);
}

static void add_block(struct compare_side *side, const group_trials *values, size_t from, size_t to,
		      size_t block)
{
	for (size_t i = from; i < to; i++) {
		vec_push(&side->values, values->v[i]);
		vec_push(&side->blocks, block);
	}
}

/* Takes the values of the rounds (COMPARE_TURN) or of the drills that have both groups. */
static void take_shared_blocks(const struct model *model, enum compare_unit by,
			       const group_trials *a, const group_trials *b,
			       struct compare_layout *layout)
{
	for (size_t i = 0, k = 0; i < a->n && k < b->n;) {
		int order = order_of_blocks(model, by, &a->v[i], &b->v[k]);
		size_t end_a = order <= 0 ? end_of_block(model, by, a, i) : i;
		size_t end_b = order >= 0 ? end_of_block(model, by, b, k) : k;

		if (order == 0) {
			add_block(&layout->a, a, i, end_a, layout->n_blocks);
			add_block(&layout->b, b, k, end_b, layout->n_blocks);
			layout->n_blocks++;
		}
		i = end_a;
		k = end_b;
	}
}

static size_t count_drills(const struct model *model, const group_trials *values)
{
	size_t n = 0;

	for (size_t i = 0; i < values->n; i = end_of_block(model, COMPARE_DRILL, values, i))
		n++;
	return n;
}

/* Drills count if the groups never ran together, or too seldom for a test that drills allow. */
static bool counts_drills(const struct model *model, const group_trials *a, const group_trials *b,
			  const struct compare_layout *shared)
{
	if (!a->n || !b->n) /* no round is whole */
		return false;
	if (!shared->n_blocks)
		return true;
	if (shared->a.n_units >= COMPARE_UNITS_NEEDED && shared->b.n_units >= COMPARE_UNITS_NEEDED)
		return false;
	return count_drills(model, a) >= COMPARE_UNITS_NEEDED &&
	       count_drills(model, b) >= COMPARE_UNITS_NEEDED;
}

/* The values from..to of one side. */
struct side_drill {
	int64_t start_utc_us;
	size_t side, from, to;
};

static int64_t start_of_drill(const struct model *model, const struct estimate_trial *value)
{
	return model->studies.v[model->trials.v[value->place].study].created_utc_us;
}

static int by_start(const void *a, const void *b)
{
	const struct side_drill *x = a, *y = b;

	if (x->start_utc_us != y->start_utc_us)
		return x->start_utc_us < y->start_utc_us ? -1 : 1;
	return (x->side > y->side) - (x->side < y->side);
}

static bool has_each_side(const struct side_drill *drills, size_t n_sides)
{
	unsigned seen = 0;

	for (size_t i = 0; i < n_sides; i++)
		seen |= 1U << drills[i].side;
	return seen == (1U << n_sides) - 1;
}

/* A round is one drill of each side, with no other drill of these sides between them. Takes the
 * values of all rounds, and returns how many these are. */
static size_t take_drill_rounds(const struct model *model, const group_trials *values,
				size_t n_sides, struct compare_side *ret_sides)
{
	vec_auto VEC(struct side_drill) drills = {0};
	size_t n_rounds = 0, next = 0;

	for (size_t side = 0; side < n_sides; side++) {
		ret_sides[side] = (struct compare_side){0};
		for (size_t from = 0, to; from < values[side].n; from = to) {
			to = end_of_block(model, COMPARE_DRILL, &values[side], from);
			vec_push(&drills,
				 (struct side_drill){start_of_drill(model, &values[side].v[from]),
						     side, from, to});
		}
	}
	vec_sort(&drills, by_start);
	while (next + n_sides <= drills.n) {
		const struct side_drill *round = &drills.v[next];

		if (!has_each_side(round, n_sides)) {
			next++;
			continue;
		}
		for (const struct side_drill *drill = round; drill < round + n_sides; drill++) {
			add_block(&ret_sides[drill->side], &values[drill->side], drill->from,
				  drill->to, n_rounds);
			ret_sides[drill->side].n_units++;
		}
		n_rounds++;
		next += n_sides;
	}
	return n_rounds;
}

size_t compare_round_of_drill(const struct model *model, const struct group *a,
			      const struct group *b, size_t study)
{
	vec_auto group_trials of_a = {0}, of_b = {0};
	struct compare_side sides[2];
	size_t round = 0;

	vec_for (place, &a->trials)
		vec_push(&of_a, (struct estimate_trial){.place = *place});
	vec_for (place, &b->trials)
		vec_push(&of_b, (struct estimate_trial){.place = *place});
	take_drill_rounds(model, (const group_trials[]){of_a, of_b}, 2, sides);
	for (size_t i = 0; i < sides[0].values.n; i++)
		if (model->trials.v[sides[0].values.v[i].place].study == study)
			round = sides[0].blocks.v[i] + 1;
	compare_side_done(&sides[0]);
	compare_side_done(&sides[1]);
	return round;
}

static void take_drill_medians(const struct model *model, group_trials *values,
			       struct compare_side *side)
{
	take_medians(model, COMPARE_DRILL, values);
	side->values.n = side->blocks.n = 0;
	add_block(side, values, 0, values->n, 0);
	side->n_units = values->n;
}

static void take_drills(const struct model *model, group_trials *a, group_trials *b,
			struct compare_layout *layout)
{
	struct compare_side sides[2];

	compare_layout_done(layout);
	layout->unit = COMPARE_DRILL;
	layout->n_blocks = layout->n_drill_rounds =
		take_drill_rounds(model, (const group_trials[]){*a, *b}, 2, sides);
	layout->a = sides[0];
	layout->b = sides[1];
	layout->is_in_rounds = layout->n_drill_rounds >= COMPARE_UNITS_NEEDED;
	if (layout->is_in_rounds)
		return;
	layout->n_blocks = 1;
	take_drill_medians(model, a, &layout->a);
	take_drill_medians(model, b, &layout->b);
}

void compare_layout_init(struct compare_layout *layout, const struct model *model,
			 const struct group *a, const struct group *b, enum metric metric)
{
	bool over_rounds = is_rolling(model, a) && is_rolling(model, b);
	enum compare_unit single = over_rounds ? COMPARE_ROUND : COMPARE_TRIAL;
	vec_auto group_trials of_a = {0}, of_b = {0};

	*layout = (struct compare_layout){.unit = single, .is_over_rounds = over_rounds};
	compare_collect(model, a, metric, single, &of_a);
	compare_collect(model, b, metric, single, &of_b);
	if (are_shuffled(model, &of_a, &of_b)) {
		take_shared_blocks(model, COMPARE_DRILL, &of_a, &of_b, layout);
		layout->a.n_units = layout->a.values.n;
		layout->b.n_units = layout->b.values.n;
	} else {
		layout->unit = COMPARE_TURN;
		layout->is_in_rounds = true;
		take_shared_blocks(model, COMPARE_TURN, &of_a, &of_b, layout);
		layout->a.n_units = layout->b.n_units = layout->n_blocks;
	}
	if (counts_drills(model, &of_a, &of_b, layout))
		take_drills(model, &of_a, &of_b, layout);
}

static size_t count_rounds_begun_by(const struct model *model, const struct compare_side *side,
				    const struct compare_side *other)
{
	size_t n = 0;

	for (size_t i = 0, k = 0; i < side->values.n;) {
		n += start_of_drill(model, &side->values.v[i]) <
		     start_of_drill(model, &other->values.v[k]);
		i = end_of_block(model, COMPARE_DRILL, &side->values, i);
		k = end_of_block(model, COMPARE_DRILL, &other->values, k);
	}
	return n;
}

/* Copies n blocks, from the first on. */
static void copy_blocks(const struct compare_side *from, size_t first, size_t n,
			struct compare_side *to)
{
	for (size_t i = 0; i < from->values.n; i++)
		if (from->blocks.v[i] >= first && from->blocks.v[i] < first + n)
			add_block(to, &from->values, i, i + 1, from->blocks.v[i] - first);
}

bool compare_layout_stagger(const struct compare_layout *layout, const struct model *model,
			    struct compare_layout *ret)
{
	/* In six rounds, one change of order is enough to keep a steady drift from passing the
	 * test. */
	size_t n_most = layout->n_blocks * 5 / 6;
	bool is_a_first = count_rounds_begun_by(model, &layout->a, &layout->b) > n_most;
	bool is_b_first = count_rounds_begun_by(model, &layout->b, &layout->a) > n_most;

	if (!is_a_first && !is_b_first)
		return false;
	*ret = (struct compare_layout){
		.unit = layout->unit, .is_in_rounds = true, .n_blocks = layout->n_blocks - 1};
	copy_blocks(&layout->a, is_a_first ? 1 : 0, ret->n_blocks, &ret->a);
	copy_blocks(&layout->b, is_b_first ? 1 : 0, ret->n_blocks, &ret->b);
	return true;
}

void compare_side_done(struct compare_side *side)
{
	vec_done(&side->values);
	vec_done(&side->blocks);
}

void compare_layout_done(struct compare_layout *layout)
{
	compare_side_done(&layout->a);
	compare_side_done(&layout->b);
}

size_t compare_common_turns(const struct model *model, const struct group *const groups[3],
			    enum metric metric, enum compare_unit unit,
			    struct compare_side ret_sides[3])
{
	struct compare_layout first_two = {0}, with_third = {0}, second = {0};
	vec_auto group_trials a = {0}, b = {0}, c = {0};
	bool over_rounds = is_rolling(model, groups[0]) && is_rolling(model, groups[1]) &&
			   is_rolling(model, groups[2]);
	enum compare_unit single = over_rounds ? COMPARE_ROUND : COMPARE_TRIAL;

	compare_collect(model, groups[0], metric, single, &a);
	compare_collect(model, groups[1], metric, single, &b);
	compare_collect(model, groups[2], metric, single, &c);
	if (unit == COMPARE_DRILL)
		return take_drill_rounds(model, (const group_trials[]){a, b, c}, 3, ret_sides);
	take_shared_blocks(model, COMPARE_TURN, &a, &b, &first_two);
	take_shared_blocks(model, COMPARE_TURN, &first_two.a.values, &c, &with_third);
	take_shared_blocks(model, COMPARE_TURN, &b, &with_third.b.values, &second);
	ret_sides[0] = with_third.a;
	ret_sides[1] = second.a;
	ret_sides[2] = with_third.b;
	compare_side_done(&second.b);
	compare_layout_done(&first_two);
	return with_third.n_blocks;
}
