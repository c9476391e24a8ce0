#include "report/findings/open_items.h"
#include "lib/json.h"
#include "schema/fault.h"
#include <inttypes.h>
#include <string.h>

/* ---- commands -------------------------------------------------------------------------------- */

/* Returns how many words to leave out, because the command for going on sets them itself or does
 * not need them. next: the word after this one, or "". */
static size_t n_dropped(const char *word, const char *next, bool drops_trials)
{
	static const char *const words[] = {"--yes", "--resume", "--quiet", "-q", NULL};

	if (strcmp(word, "--db") == 0 ||
	    (drops_trials && (strcmp(word, "--trials") == 0 ||
			      (strcmp(word, "--set") == 0 && str_starts(next, "trials=")))))
		return 2;
	return str_find(words, word) >= 0 || str_starts(word, "--db=") ||
	       (drops_trials &&
		(str_starts(word, "--trials=") || str_starts(word, "--set=trials=")));
}

static void add_words(struct str *text, const json_t *words, bool drops_trials)
{
	for (size_t i = 1; i < json_array_size(words); i++) {
		const char *word = json_string_value(json_array_get(words, i));
		const char *next = json_string_value(json_array_get(words, i + 1));
		size_t n = word ? n_dropped(word, next ? next : "", drops_trials) : 1;

		if (n) {
			i += n - 1;
			continue;
		}
		str_add(text, " ");
		str_add_quoted(text, word, strlen(word));
	}
}

const char *account_resume(const struct recording *recording, size_t study, size_t n_trials)
{
	const struct model *model = &recording->model;
	const struct model_study *s = study < model->studies.n ? &model->studies.v[study] : NULL;
	json_t *words = s && s->command_line ? json_loads(s->command_line, 0, NULL) : NULL;
	struct str text = STR_INIT;

	if (!n_trials && s)
		n_trials = (size_t)s->extended_to;
	str_add(&text, "rejoin");
	if (json_array_size(words) > 1)
		add_words(&text, words, n_trials);
	else
		str_addf(&text, " run %s", s && s->plan_file ? s->plan_file : "PLAN");
	str_add(&text, " --resume");
	if (!s || strcmp(recording->path, textf("%s.sqlite", s->name)) != 0)
		str_addf(&text, " --db %s", account_path(recording));
	if (n_trials)
		str_addf(&text, " --set trials=%zu", n_trials);
	json_decref(words);
	return keep_str(&text);
}

const char *account_path(const struct recording *recording)
{
	struct str path = STR_INIT;

	str_add_quoted(&path, recording->path, strlen(recording->path));
	return keep_str(&path);
}

/* ---- what is wrong --------------------------------------------------------------------------- */

static void add(struct account *account, enum account_kind kind, size_t study, size_t n,
		const char *text, const char *next)
{
	account->n_of[kind]++;
	keep_push(&account->items, (struct account_item){kind, study, n, text, next});
}

/* "left stopped", by the action that was not undone. */
static const char *state_after(const char *name)
{
	enum action action = action_by_name(name);

	/* a later version may have done something else */
	return action < N_ACTIONS && action_rows[action].left ? action_rows[action].left
							      : "in an unknown state";
}

/* While a drill is running, it is normal that a node is down. */
static void add_left(const struct recording *recording, size_t study, struct account *account)
{
	const struct model_study *s = &recording->model.studies.v[study];
	const char *path = account_path(recording);
	struct str text = STR_INIT;

	if (!s->left.n || recording->model.is_running)
		return;
	vec_for (left, &s->left)
		str_addf(&text, "%s%s %s left %s", text.n ? ", " : "", left->node,
			 left->is_doubtful ? "may have been" : "was", state_after(left->action));
	add(account, ACCOUNT_LEFT, study, s->left.n, keep_str(&text),
	    textf("rejoin heal %s", path));
}

/* Returns the last incident of this kind in a trial; NULL: there is none. */
static const struct model_incident *last_incident(const struct model_study *study,
						  enum incident kind)
{
	const struct model_incident *last = NULL;

	vec_for (incident, &study->incident_list)
		if (incident->trial_id && incident_is(incident->kind, kind))
			last = incident;
	return last;
}

const struct model_incident *account_left_with(const struct model *model, size_t study,
					       enum incident kind)
{
	const struct model_incident *last = last_incident(&model->studies.v[study], kind);

	if (!last)
		return NULL;
	/* A later trial that recovered has found the cluster whole, and left it so. */
	vec_for (trial, &model->trials)
		if (trial->study == study && trial->id > last->trial_id &&
		    trial->outcome == OUTCOME_RECOVERED)
			return NULL;
	return last;
}

static void add_worse(const struct model *model, size_t study, struct account *account)
{
	const struct model_incident *worse = account_left_with(model, study, INCIDENT_LEFT_WORSE);

	if (worse)
		add(account, ACCOUNT_WORSE, study, 1,
		    textf("The cluster was not left as it was: %s", worse->detail), NULL);
}

/* This stays when the drill is resumed: the trial has failed all the same. */
static void add_unplanned(const struct model *model, size_t study, struct account *account)
{
	const struct model_incident *worse = account_left_with(model, study, INCIDENT_LEFT_WORSE);
	struct str text = STR_INIT;
	size_t n = 0;

	vec_for (incident, &model->studies.v[study].incident_list) {
		const char *what;

		if (incident_is(incident->kind, INCIDENT_UNPLANNED))
			what = "ended early, because";
		else if (incident_is(incident->kind, INCIDENT_LEFT_WORSE) && incident != worse)
			what = "did not leave the cluster as it was:";
		else
			continue;
		if (n++ == 0)
			str_addf(&text, "Trial %" PRId64 " %s %s", incident->trial_id, what,
				 incident->detail);
	}
	if (n > 1)
		str_addf(&text, " (and %zu more: see the incidents)", n - 1);
	if (n)
		add(account, ACCOUNT_UNPLANNED, study, n, keep_str(&text), NULL);
}

/* Only the last decision counts. */
static void add_rejected(const struct model *model, size_t study, struct account *account)
{
	const struct study_sign_off *last = NULL;

	vec_for (s, &model->studies.v[study].record.sign_offs)
		if (str_same(s->decision, "accepted") || str_same(s->decision, "rejected"))
			last = s;
	if (last && strcmp(last->decision, "rejected") == 0)
		add(account, ACCOUNT_REJECTED, study, 1,
		    textf("%s rejected the result on %.10s%s%s", last->name, last->signed_utc,
			  last->comment ? ": " : "", last->comment ? last->comment : ""),
		    NULL);
}

static bool is_watched(const struct model *model, size_t study)
{
	vec_for (arm, &model->arms)
		if (arm->study == study && fault_is_of_others(arm->fault))
			return true;
	return false;
}

/* The command goes on with the recording that a study was made in, not with one that was merged. */
static void add_missing(const struct recording *recording, size_t study, struct account *account)
{
	const struct model *model = &recording->model;
	const struct model_study *s = &model->studies.v[study];
	size_t n = model_n_run(model, study);
	bool can_resume = !model->is_running && model->studies.n == 1;

	if (s->is_finished || is_watched(model, study))
		return;
	add(account, ACCOUNT_MISSING, study, n,
	    textf("%zu of %" PRId64 " planned trials have been run%s", n, s->trials_planned,
		  model->is_running ? "; the drill is still running" : ""),
	    can_resume ? account_resume(recording, study, 0) : NULL);
}

struct account account_make(const struct recording *recording)
{
	const struct model *model = &recording->model;
	struct account account = {0};

	for (size_t i = 0; i < model->studies.n; i++)
		add_left(recording, i, &account);
	for (size_t i = 0; i < model->studies.n; i++)
		add_worse(model, i, &account);
	for (size_t i = 0; i < model->studies.n; i++)
		add_unplanned(model, i, &account);
	for (size_t i = 0; i < model->studies.n; i++)
		add_rejected(model, i, &account);
	for (size_t i = 0; i < model->studies.n; i++)
		add_missing(recording, i, &account);
	return account;
}

bool account_is_urgent(const struct account_item *item)
{
	return item->kind == ACCOUNT_LEFT || item->kind == ACCOUNT_WORSE;
}

bool account_tells(const char *incident_kind)
{
	return incident_is(incident_kind, INCIDENT_UNPLANNED) ||
	       incident_is(incident_kind, INCIDENT_LEFT_WORSE) ||
	       incident_is(incident_kind, INCIDENT_STILL_RECOVERING);
}

/* ---- the gate -------------------------------------------------------------------------------- */

void account_judge(const struct account *account, const struct model *model, struct gate *gate)
{
	static const struct {
		struct requirement requirement;
		enum gate_verdict verdict;
	} rules[N_ACCOUNTS] = {
		[ACCOUNT_LEFT] = {{.text = "no node left down", .is_count = true, .op = GATE_EQUAL},
				  GATE_FAIL},
		[ACCOUNT_WORSE] = {{.text = "cluster left as it was",
				    .is_count = true,
				    .op = GATE_EQUAL},
				   GATE_FAIL},
		[ACCOUNT_UNPLANNED] = {{.text = "nothing unplanned",
					.is_count = true,
					.op = GATE_EQUAL},
				       GATE_FAIL},
		[ACCOUNT_REJECTED] = {{.text = "not rejected", .is_count = true, .op = GATE_EQUAL},
				      GATE_FAIL},
		[ACCOUNT_MISSING] = {{.text = "all planned trials", .is_count = true},
				     GATE_UNDECIDED},
	};

	vec_for (item, &account->items) {
		const char *label = model->studies.v[item->study].label;
		bool is_one = model->studies.n == 1;
		double n = (double)item->n;
		struct gate_result result = {
			.requirement = &rules[item->kind].requirement,
			.group = GATE_NO_GROUP,
			.verdict = rules[item->kind].verdict,
			.value = n,
			.lo = n,
			.hi = n,
			.reason = textf("%s%s%s%s%s", is_one ? "" : label, is_one ? "" : ": ",
					item->text, item->next ? "; next: " : "",
					item->next ? item->next : ""),
		};

		keep_push(&gate->results, result);
		gate->n_of[result.verdict]++;
	}
}
