#include "collector/cluster/api/response.h"
#include "collector/trial/checks/guard.h"
#include "collector/trial/data_node.h"
#include "collector/trial/result.h"
#include "collector/trial/steps.h"
#include "lib/cli/log.h"

/* ---- what is stored at once, so that it outlives kill -9 ------------------------------------- */

static int64_t figure_or_unknown(bool is_known, double figure)
{
	return is_known ? (int64_t)figure : -1;
}

void rebuild_result_add_row(struct trial *t)
{
	const struct data_choice *choice = t->choice;
	const struct rebuild *rebuild = &choice->rebuild;
	const struct write_probe *writer = t->session->write_probe;
	bool knows_space = data_choice_knows_space(choice);
	struct store_rebuild row = {
		.trial_id = t->trial_id,
		.node_id = trial_node_id(t, t->victim),
		.shards = (int64_t)choice->node->copies.n,
		.held_bytes =
			figure_or_unknown(choice->inputs.storage.is_complete, choice->node->bytes),
		.receivers = (int64_t)rebuild->receivers.nodes.n,
		.delay_us = rebuild->longest_delay_us,
		.least_us = figure_or_unknown(data_choice_knows_time(choice),
					      rebuild->least_s * US_PER_S),
		.total_bytes = figure_or_unknown(knows_space, rebuild->receivers.total_bytes),
		.expected_used_bytes =
			figure_or_unknown(knows_space, rebuild->receivers.used_bytes),
		.had_write_copy = -1};

	t->rebuild.row = (struct store_set_rebuild_progress){.trial_id = t->trial_id,
							     .used_bytes = -1,
							     .fullest_used_bytes = -1,
							     .fullest_total_bytes = -1};
	if (writer)
		row.had_write_copy = response_has_copy_on(
			choice->inputs.routing, write_probe_index(writer), choice->node->id);
	store_add_rebuild(t->session->store, &row, &t->err);
	if (t->rebuild.has_found_moves)
		trial_incident(t, INCIDENT_ALREADY_MOVING, 1, -1, DATA_NODE_ALREADY_MOVING,
			       choice->node->name);
}

void rebuild_result_note_finish(struct trial *t)
{
	const struct session *s = t->session;

	t->rebuild.state = REBUILD_FINISHED;
	store_add_incident(s->store, s->study_id, t->trial_id, INCIDENT_REBUILT, 1,
			   "the shards were rebuilt", track_rebuilt(trial_track(t)).hi_us, &t->err);
	log_status("%s", "");
	log_info("the shards of %s are rebuilt", trial_node(t, t->victim)->name);
}

/* ---- the end of the trial -------------------------------------------------------------------- */

static void judge_interruption(struct trial *t)
{
	const char *refusal = guard_refusal(t->session->guard);
	str_auto struct str text = STR_INIT;

	if (!steps_are_all_undone(t) || t->after.health <= HEALTH_RED)
		result_give_up(t, OUTCOME_ABORTED, "interrupted");
	str_add(&text, "rejoin was interrupted after the rebuild");
	if (t->after.health == HEALTH_YELLOW || t->after.health == HEALTH_RED)
		str_addf(&text, ", while health was %s", health_names[t->after.health]);
	if (refusal)
		str_addf(&text, ", because %s", refusal);
	trial_incident(t, INCIDENT_ENDED_EARLY, 1, -1, "%s", text.s);
}

/* The first move only begins some seconds after the return, and there are pauses between moves. */
static bool may_shards_move_later(const struct trial *t)
{
	const char *id = t->choice->node->id;

	if (t->rebuild.have_moves_ended)
		return false;
	return copies_count_on_node(t->after.routing, id) <
	       copies_count_on_node(t->before.routing, id);
}

static void warn_of_moves(const struct trial *t)
{
	if (t->after.is_moving || (steps_are_all_undone(t) && may_shards_move_later(t)))
		log_warn("shards %s moving; before a new drill, wait until GET /_cluster/health "
			 "shows no relocating_shards",
			 t->after.is_moving ? "are still" : "may go on");
}

void rebuild_result_judge(struct trial *t)
{
	if (!t->session->plan->awaits_rebuild || !t->has_fault)
		return;
	/* Whatever has ended the wait, such a trial must not pass. */
	if (t->rebuild.state != REBUILD_FINISHED && t->rebuild.state != REBUILD_GIVEN_UP)
		result_give_up(t, OUTCOME_INSTRUMENT_ERROR,
			       "the rebuild was not measured, because rejoin did not see %s exit "
			       "and leave the cluster",
			       trial_node(t, t->victim)->name);
	if (t->rebuild.state == REBUILD_FINISHED && t->interrupted)
		judge_interruption(t);
	if (trial_owns_nodes(t))
		return;
	if (t->interrupted && t->after.health != HEALTH_NONE && t->after.health != HEALTH_GREEN)
		log_warn("health is %s; check that it turns green", health_names[t->after.health]);
	warn_of_moves(t);
}

void rebuild_result_remove_finish(struct trial *t)
{
	if (t->rebuild.state == REBUILD_FINISHED)
		store_remove_incident(t->session->store, t->trial_id, INCIDENT_REBUILT, &t->err);
}

void rebuild_result_record(struct trial *t)
{
	if (!t->session->plan->awaits_rebuild || !t->has_fault || t->misfire)
		return;
	if (t->rebuild.state == REBUILD_NOT_BEGUN)
		rebuild_result_add_row(t);
	/* amounts.c records this incident if the moves stop the drill. */
	if (t->after.is_moving && !t->is_still_moving)
		trial_incident(t, INCIDENT_STILL_MOVING, 1, -1,
			       "shards were still moving when the trial ended");
}
