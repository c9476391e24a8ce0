/* The seeds that are studies: the settings that they vary, which variant is in force, and the rules
 * for changing and restoring the cluster. variant_hooks.c has their hooks. */
#include "collector/variant/variation.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define NODE_SETTING "cluster.election.initial_timeout"
#define LOOK_AGAIN_US (100 * US_PER_MS)
/* From rejoin's reading of a setting until its change arrives, if the response is late. */
#define RACE_US (LATE_ANSWER_US + US_PER_S)
#define AFTER_HOOK_US (8 * US_PER_S) /* By then, rejoin has seen all nodes. */
enum { FOREIGN_VALUE = 8, EXIT_ENV = 3 };

const char *const variants_kinds[] = {"settings",   "hook sets", "hook restarts",
				      "hook idles", "sizes",	 NULL};
/* Neither has any effect on the simulated cluster. */
const char *const variants_settings[N_VARIED] = {"indices.recovery.max_concurrent_file_chunks",
						 "indices.recovery.max_concurrent_operations"};

/* ---- which variant is in force ---- */

static int effective_value(int setting)
{
	const struct varied_setting *varied = &sim->study.settings[setting];

	return varied->transient ? varied->transient : varied->value;
}

static bool is_value_in_force(int value)
{
	if (sim->scenario.study.kind != STUDY_HOOK_RESTARTS)
		return effective_value(0) == value;
	each_node (i)
		if (sim->world.nodes[i].setting != value)
			return false;
	return true;
}

static bool is_in_force(int variant)
{
	const struct study_scenario *s = &sim->scenario.study;

	if (s->kind == STUDY_SIZES)
		return sizes_is_in_force(variant);
	if (s->kind == STUDY_HOOK_IDLES)
		return sim->study.applied == variant;
	return !sim->study.hook.is_running && is_value_in_force(s->values[variant]);
}

static int variant_in_force(void)
{
	const struct study_scenario *s = &sim->scenario.study;

	for (int i = 0; i < s->n_variants; i++) {
		bool leaves_second = s->has_names && i < s->n_variants - 1;
		int second = leaves_second ? sim->study.settings[1].to_restore : s->second_value;

		if (is_in_force(i) && (!s->second_value || effective_value(1) == second))
			return i;
	}
	return NO_VARIANT;
}

static void crash_any_node(void)
{
	int node;

	do
		node = (int)scenario_random_below(sim->scenario.n_nodes);
	while (sim->world.hosts[node].is_awaited);
	world_end_node(node, 1);
	if (!sim->scenario.restarts_by_itself)
		sim->world.nodes[node].starts_us = sim->world.now_us + SUPERVISOR_US;
	world_touch();
}

static bool is_hook_awaited(void)
{
	const struct hook *hook = &sim->study.hook;

	return sim->study.is_applying && hook->ended_us && !hook->exit_code &&
	       sim->world.state.copying && world_has_come(hook->ended_us + AFTER_HOOK_US);
}

void variants_tick(void)
{
	struct study_truth *truth = &sim->study;
	int variant;

	variant_hooks_tick();
	if (sim->scenario.study.crashes_after_hook && is_hook_awaited() &&
	    events_take(EVENT_CRASH_BETWEEN_TURNS))
		crash_any_node();
	if (scenario_has_sizes())
		sizes_tick();
	variant = variant_in_force();
	if (truth->n_periods && truth->periods[truth->n_periods - 1].variant == variant)
		return;
	if (truth->n_periods == MAX_PERIODS)
		abort();
	truth->periods[truth->n_periods++] = (struct period){sim->world.now_us, variant};
}

int variants_in_force_at(int64_t us)
{
	for (int i = sim->study.n_periods - 1; i >= 0; i--)
		if (sim->study.periods[i].from_us <= us)
			return sim->study.periods[i].variant;
	return NO_VARIANT;
}

void variants_begin(void)
{
	const struct study_scenario *s = &sim->scenario.study;

	sim->study.applied = AS_FOUND;
	for (int i = 0; i < N_VARIED; i++)
		sim->study.settings[i] = (struct varied_setting){.value = s->found_value,
								 .to_restore = s->found_value};
	each_node (i)
		sim->world.hosts[i].setting = s->found_value;
}

const char *variants_label(int variant)
{
	static char text[16];
	int value = sim->scenario.study.values[variant];

	if (scenario_has_variant_hooks() || sim->scenario.study.has_names)
		snprintf(text, sizeof text, "v%d", variant);
	else if (value)
		snprintf(text, sizeof text, "%d", value);
	else
		snprintf(text, sizeof text, "default");
	return text;
}

/* ---- responses ---- */

static void add_value(json_t *response, const char *level, int setting, int value)
{
	if (!json_object_get(response, level))
		json_object_set_new(response, level, json_object());
	if (value)
		json_object_set_new(json_object_get(response, level), variants_settings[setting],
				    json_sprintf("%d", value));
}

void variants_add_cluster_settings(const struct request *request, struct str *body)
{
	json_auto_t *response = json_loads(body->s, 0, NULL);
	mem_auto char *text = NULL;

	for (int i = 0; i < N_VARIED; i++) {
		struct varied_setting *varied = &sim->study.settings[i];

		add_value(response, "persistent", i, varied->value);
		add_value(response, "transient", i, varied->transient);
		if (strstr(request->path, "include_defaults"))
			add_value(response, "defaults", i, !effective_value(i));
		varied->was_foreign_shown = varied->foreign_us != 0;
	}
	text = json_dumps(response, JSON_COMPACT);
	str_clear(body);
	str_add(body, text);
	events_note_aim(AIM_SETTINGS_READ);
}

void variants_add_node_settings(int node, struct str *body)
{
	int value = sim->world.nodes[node].setting;

	str_addf(body, "\"settings\":{\"node.name\":\"n%d\",\"path.home\":\"/opt/es\"", node + 1);
	if (sim->scenario.study.kind == STUDY_HOOK_RESTARTS && value)
		str_addf(body, ",\"" NODE_SETTING "\":\"%d00ms\"", value);
	str_add(body, "}");
}

/* ---- changes ---- */

static void note_value(const char *who, int setting, int value)
{
	mem_auto char *note =
		mem_printf("%s sets %s to %d", who, variants_settings[setting], value);

	world_note(note, NO_NODE);
	world_touch();
}

/* Settings have no compare-and-set, so a change just after rejoin's last reading is lost. */
static bool is_race(const struct varied_setting *varied, const struct request *request)
{
	int64_t read_us = sim->world.now_us - request->waited_us - RACE_US;

	if (varied->was_foreign_shown)
		return false;
	return varied->foreign_us > read_us || sim->stalled_us > read_us;
}

static void change_value(int setting, int value, const struct request *request)
{
	struct varied_setting *varied = &sim->study.settings[setting];

	rules_require(sim->world.settings[0], RULE_CHANGES_NEED_LOCK);
	if (varied->foreign_us && is_race(varied, request))
		varied->to_restore = sim->scenario.study.found_value;
	else if (varied->foreign_us) /* A run may vary whatever it finds before its first change. */
		rules_require(varied->foreign_us < sim->study.changed_us || !sim->study.changed_us,
			      RULE_FOREIGN_VALUE_STAYS);
	if (!sim->study.changed_us)
		sim->study.changed_us = sim->world.now_us;
	varied->foreign_us = 0;
	varied->value = value;
	note_value("rejoin", setting, value);
}

bool variants_change_settings(const struct request *request)
{
	json_auto_t *asked = json_loads(request->body, 0, NULL);
	bool is_varied = false;

	for (int i = 0; i < N_VARIED; i++) {
		const json_t *value =
			json_object_get(json_at(asked, "persistent"), variants_settings[i]);

		if (value)
			change_value(i, json_is_null(value) ? 0 : atoi(json_string_value(value)),
				     request);
		is_varied |= value != NULL;
	}
	return is_varied;
}

/* ---- EVENT_SETTINGS_REFUSED ---- */

bool variants_are_refused(const struct request *request)
{
	json_auto_t *asked = NULL;

	if (!events_has_lasted(EVENT_SETTINGS_REFUSED, 0))
		return false;
	asked = json_loads(request->body, 0, NULL);
	for (int i = 0; i < N_VARIED; i++)
		if (json_object_get(json_at(asked, "persistent"), variants_settings[i]))
			return true;
	return false;
}

/* ---- EVENT_FOREIGN_CHANGE ---- */

/* rejoin only knows which setting a hook varies once it has seen the hook change it. And it takes
 * whatever happens before its next reading for the hook's work. */
bool variants_allow_foreign_change(struct event_state *event)
{
	if (sim->scenario.study.kind == STUDY_SETTINGS)
		return true;
	if (sim->study.is_in_turn && sim->study.hook.has_changed_value)
		return true;
	event->due_us = sim->world.now_us + LOOK_AGAIN_US;
	return false;
}

/* rejoin could not tell a value of the plan from its own. */
static int choose_foreign_value(const struct varied_setting *varied)
{
	const struct study_scenario *s = &sim->scenario.study;
	int value = scenario_random_below(2) ? s->found_value : NOT_SET;

	for (int i = 0; i < s->n_variants; i++)
		if (value == s->values[i])
			return FOREIGN_VALUE;
	return value == varied->value || scenario_random_below(2) ? FOREIGN_VALUE : value;
}

void variants_change_by_hand(void)
{
	const struct study_scenario *s = &sim->scenario.study;
	int setting = s->second_value && scenario_random_below(2);
	struct varied_setting *varied = &sim->study.settings[setting];

	if (s->kind == STUDY_HOOK_RESTARTS) {
		/* It takes effect when a trial restarts a node. */
		each_node (i)
			sim->world.hosts[i].setting = FOREIGN_VALUE;
	} else if (s->kind == STUDY_SETTINGS && scenario_random_below(4) == 0) {
		varied->transient = FOREIGN_VALUE;
	} else {
		varied->value = varied->to_restore = choose_foreign_value(varied);
		varied->foreign_us = sim->world.now_us;
		varied->was_foreign_shown = false;
		note_value("somebody", setting, varied->value);
	}
}

void variants_repair(void)
{
	for (int i = 0; i < N_VARIED; i++)
		sim->study.settings[i].transient = NOT_SET;
}

/* ---- after a command ---- */

bool variants_has_baseline_changed_nothing(void)
{
	const struct study_scenario *s = &sim->scenario.study;
	const struct study_truth *truth = &sim->study;

	if (s->has_restore_hook || !truth->n_hooks || truth->n_failed_baselines < truth->n_hooks)
		return false;
	return s->kind == STUDY_HOOK_IDLES || is_value_in_force(truth->value_at_begin);
}

static bool is_restored(void)
{
	const struct study_scenario *s = &sim->scenario.study;
	const struct study_truth *truth = &sim->study;

	if (s->kind == STUDY_SIZES)
		return sizes_are_spares_back();
	if (truth->hook.is_running)
		return false;
	if (variants_has_baseline_changed_nothing())
		return true;
	if (truth->hook.fails && s->failure == HOOK_DOES_NOTHING &&
	    is_value_in_force(s->found_value))
		return true;
	if (s->kind != STUDY_SETTINGS)
		return truth->applied == AS_FOUND || (truth->applied == 0 && !s->has_restore_hook);
	for (int i = 0; i < N_VARIED; i++)
		if (truth->settings[i].value != truth->settings[i].to_restore)
			return false;
	return true;
}

/* ^C ends a wait of the restoring, and one that it ends earlier leaves limits.gate for the others.
 */
static bool may_signal_have_ended_wait(void)
{
	return sim->scenario.study.copy_us ||
	       sim->events[EVENT_SIGNAL].began_us >= sim->study.restoring_us;
}

/* True if nothing has happened that could keep a run from restoring the cluster. */
static bool must_run_restore(void)
{
	const struct study_scenario *s = &sim->scenario.study;
	event_set allowed = HARMLESS_EVENTS | EVENT(FOREIGN_CHANGE) | EVENT(SPARE_RESTARTED) |
			    EVENT(CRASH_BETWEEN_TURNS) | EVENT(HOOK_TURNS_RED);

	if (!scenario_has_variant_hooks())
		allowed |= EVENT(SIGNAL) | EVENT(GUARD);
	else if (s->is_signal_ctrl_c && !may_signal_have_ended_wait())
		allowed |= EVENT(SIGNAL);
	return !(sim->happened & ~allowed) && !sim->scenario.is_enrolled;
}

void variants_check_exit(int exit_code)
{
	bool is_locked = sim->world.settings[0];

	sim->study.is_in_turn = sim->study.is_applying = sim->study.is_restoring = false;
	if (!scenario_is_study())
		return;
	if (must_run_restore())
		rules_require(is_restored() && !is_locked, RULE_STUDY_RESTORES);
	if (is_restored())
		return;
	rules_require(is_locked, RULE_STUDY_RESTORES);
	/* A run that refuses to begin leaves the cluster to the heal that an earlier one needs. */
	if (exit_code == EXIT_ENV && sim->study.is_left_to_heal)
		return;
	rules_require(exit_code == EXIT_KILLED || exit_code == EXIT_UNHEALED, RULE_STUDY_RESTORES);
}

void variants_note_trial_end(void)
{
	if (sim->study.applied >= 0)
		sim->study.has_trial[sim->study.applied] = true;
}

void variants_note_verb(void)
{
	sim->study.is_left_to_heal = !is_restored();
}

bool variants_has_heal_finished(int exit_code)
{
	return exit_code == EXIT_ENV && sim->happened & EVENT(FOREIGN_CHANGE) &&
	       !sim->world.settings[0];
}

/* ---- the recording ---- */

enum { TRIAL, LABEL, FROM, UNTIL };
/* A trial that has failed stays a failure, whatever has changed meanwhile. */
static const char trials_sql[] =
	"SELECT trial_id, arm.cluster, base_us, base_us + max(done_us) FROM trial "
	"JOIN arm USING (arm_id) JOIN sample USING (trial_id) WHERE trial.outcome = 'recovered' "
	"GROUP BY 1";

static void check_trial(sqlite3_stmt *row, void *unused)
{
	const struct study_truth *truth = &sim->study;

	for (int i = truth->n_periods - 1; i >= 0; i--) {
		const struct period *period = &truth->periods[i];
		bool holds =
			period->variant != NO_VARIANT &&
			str_same(variants_label(period->variant), evidence_text_at(row, LABEL));

		if (period->from_us > sqlite3_column_int64(row, UNTIL))
			continue;
		if (!holds && sim->tells_story)
			printf("trial %s: %s was not in force at %lld us\n",
			       evidence_text_at(row, TRIAL), evidence_text_at(row, LABEL),
			       (long long)period->from_us);
		rules_require(holds, RULE_VARIANT_IN_FORCE);
		if (period->from_us <= sqlite3_column_int64(row, FROM))
			return;
	}
}

void variants_check(sqlite3 *db)
{
	evidence_each_row(db, trials_sql, check_trial, NULL);
}

/* ---- the moments at which events are aimed, through the linker's --wrap ---- */

int __real_variation_begin(struct session *session, const char *folder, struct condition *left,
			   int64_t *downtime_us, struct err *err);
int __real_variation_apply(struct variation *variation, int cluster, struct err *err);
int __real_variation_restore(struct variation *variation, const char *why_no_hook,
			     struct err *ret_foreign, struct err *err);

int __wrap_variation_begin(struct session *session, const char *folder, struct condition *left,
			   int64_t *downtime_us, struct err *err)
{
	/* The last run has left the cluster as it was, and this one takes it so. */
	if (variants_has_baseline_changed_nothing())
		sim->study.applied = AS_FOUND;
	sim->study.changed_us = 0;
	sim->study.has_hook_restarted = false;
	sim->study.value_at_begin = sim->scenario.study.kind == STUDY_HOOK_RESTARTS
					    ? sim->world.nodes[0].setting
					    : effective_value(0);
	sim->study.n_hooks = sim->study.n_failed_baselines = 0;
	events_note_aim(AIM_CHANGE);
	return __real_variation_begin(session, folder, left, downtime_us, err);
}

int __wrap_variation_apply(struct variation *variation, int cluster, struct err *err)
{
	if (sim->study.is_in_turn && !sim->scenario.study.crashes_after_hook &&
	    events_take(EVENT_CRASH_BETWEEN_TURNS))
		crash_any_node();
	sim->study.is_in_turn = false;
	events_note_aim(AIM_CHANGE);
	if (script)
		script_note("applying");
	sim->study.is_applying = true;
	sim->study.is_in_turn = __real_variation_apply(variation, cluster, err) == 0;
	sim->study.is_applying = false;
	return err->code;
}

int __wrap_variation_restore(struct variation *variation, const char *why_no_hook,
			     struct err *ret_foreign, struct err *err)
{
	sim->study.is_in_turn = false;
	sim->study.is_restoring = true;
	sim->study.restoring_us = sim->world.now_us;
	events_note_aim(AIM_CHANGE);
	events_note_aim(AIM_RESTORE);
	if (script)
		script_note("restoring");
	return __real_variation_restore(variation, why_no_hook, ret_foreign, err);
}
