#include "report/model/clocks.h"
#include "schema/derive/onset.h"

enum rule { RULE_LOGIN, RULE_SHUTDOWN, RULE_PLATFORM, RULE_COMMAND, N_RULES };

static const struct {
	int since;
	const char *clause;
} rules[N_RULES] = {
	[RULE_LOGIN] = {SINCE_COMMAND_ARRIVAL,
			"versions before rejoin 1.6 counted the login of a command as downtime"},
	[RULE_SHUTDOWN] = {SINCE_OBSERVED_ONSET,
			   "versions before rejoin 1.7 counted a slow shutdown as downtime"},
	[RULE_PLATFORM] =
		{SINCE_OBSERVED_ONSET,
		 "versions before rejoin 1.7 started the clock before a fault reached the "
		 "container"},
	[RULE_COMMAND] = {SINCE_OBSERVED_ONSET,
			  "versions before rejoin 1.7 could not tell when these commands took "
			  "effect"},
};

static unsigned rules_that_affect(enum fault fault, const struct store_row *row)
{
	const char *driver = store_text(row, REPORT_CLOCKS_DRIVER);
	unsigned affected = 0;

	/* A handover begins with a request to the cluster, in every version. */
	if (fault == N_FAULTS || fault == FAULT_HANDOVER || fault_rows[fault].action == ACTION_NOOP)
		return 0;
	if (fault == FAULT_STOP && store_int(row, REPORT_CLOCKS_LINGERED_US) > ONSET_QUICK_US)
		affected |= 1U << RULE_SHUTDOWN;
	if (str_same(driver, "docker") || str_same(driver, "kubernetes"))
		affected |= 1U << RULE_PLATFORM;
	if (!str_same(driver, "command"))
		return affected;
	if (store_int(row, REPORT_CLOCKS_WIDTH_US) > 2 * ONSET_QUICK_US)
		affected |= 1U << RULE_COMMAND;
	return affected | 1U << RULE_LOGIN;
}

void clocks_load(struct model *model, struct store *store, struct err *err)
{
	size_t place = 0;

	store_for (row, store, SQL_REPORT_CLOCKS, err, STORE_INT(SINCE_OBSERVED_ONSET)) {
		int version = version_number(store_text(row, REPORT_CLOCKS_TOOL_VERSION));
		struct model_trial *trial;

		if (place == model->trials.n ||
		    model->trials.v[place].id != store_int(row, REPORT_CLOCKS_TRIAL_ID))
			continue;
		trial = &model->trials.v[place++];
		for (enum rule rule = 0; rule < N_RULES; rule++)
			if (version >= rules[rule].since)
				trial->clocks.applied |= 1U << rule;
		trial->clocks.missed =
			~trial->clocks.applied &
			rules_that_affect(fault_by_name(model->arms.v[trial->arm].fault), row);
	}
}

void clocks_add(struct model_clocks *set, const struct model *model,
		const struct model_trial *trial, enum metric metric)
{
	if (metric_origin(metric, model->from) != ORIGIN_FAULT_ISSUED ||
	    !model_after_fault(trial, metric))
		return;
	set->applied |= trial->clocks.applied;
	set->missed |= trial->clocks.missed;
}

const char *clocks_conflict(struct model_clocks set)
{
	for (enum rule rule = 0; rule < N_RULES; rule++)
		if (set.applied & set.missed & 1U << rule)
			return rules[rule].clause;
	return NULL;
}

const char *clocks_conflict_in(const struct model *model, enum metric metric)
{
	struct model_clocks set = {0};

	vec_for (trial, &model->trials)
		clocks_add(&set, model, trial, metric);
	return clocks_conflict(set);
}

/* True if there are trials, and all were timed by the rules of onset.h. */
static bool are_clocks_observed(const struct model *model)
{
	vec_for (trial, &model->trials)
		if (!(trial->clocks.applied & 1U << RULE_SHUTDOWN))
			return false;
	return model->trials.n > 0;
}

const char *model_from_text(const struct model *model)
{
	static const char *const texts[N_ORIGINS] = {
		[ORIGIN_FAULT_ISSUED] = "the moment rejoin issued the fault",
		[ORIGIN_FAULT_DONE] = "the moment the fault command returned",
		[ORIGIN_HTTP_REFUSED] = "the moment the node stopped responding to HTTP requests",
		[ORIGIN_PROCESS_GONE] = "the moment the node's process exited"};

	if (model->from != ORIGIN_FAULT_ISSUED)
		return texts[model->from];
	if (model_is_watched(model))
		return model_is_logged(model) ? "when a node lost its master" : "the first symptom";
	if (are_clocks_observed(model))
		return "the moment the fault took effect";
	vec_for (cluster, &model->clusters)
		if (str_same(cluster->driver, "command"))
			return "the moment the command reached the node (before rejoin 1.6, when "
			       "it was issued)";
	return texts[model->from];
}
