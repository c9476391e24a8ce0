#include "collector/capacity/settings.h"
#include "collector/cluster/api/response.h"
#include "collector/safety/preflight/data_choice.h"
#include "lib/clock.h"
#include "lib/format/quantity.h"
#include <math.h>

/* In data/studies/rebuild, the copying often took up to twice its minimum time. It has also
 * exceeded this margin, so no message calls the margin sufficient. */
#define MARGIN 2.5

static double limit_s(const struct data_choice *choice)
{
	return (double)choice->session->plan->limit.rebuild_us / US_PER_S;
}

/* ---- the time that a rebuild needs ----------------------------------------------------------- */

/* Returns 0 if it is not known. */
static double copying_s(const struct rebuild *rebuild)
{
	return isfinite(rebuild->most_rate) ? rebuild->copying_s : 0;
}

static double longest_delay_s(const struct rebuild *rebuild)
{
	return (double)rebuild->longest_delay_us / US_PER_S;
}

/* Returns the rebuild time if the copying takes this many times its minimum. */
static double needed_s(const struct rebuild *rebuild, double factor)
{
	return fmax(longest_delay_s(rebuild),
		    (double)rebuild->shortest_delay_us / US_PER_S + factor * copying_s(rebuild));
}

/* ---- advice ---------------------------------------------------------------------------------- */

static bool can_finish(const struct rebuild *rebuild)
{
	if (rebuild->without_node.n || rebuild->without_source.n || quorum_is_lost(rebuild->quorum))
		return false;
	return rebuild->rebuilt.n && rebuild->receivers.lacking_bytes <= 0;
}

/* Returns the largest other node whose rebuild would stay within the limit, or NULL. */
static const struct storage_node *find_quicker_node(const struct data_choice *choice, double factor)
{
	const struct storage_node *found = NULL;

	vec_for (node, &choice->inputs.storage.nodes) {
		struct rebuild rebuild;

		if (node == choice->node || !data_choice_is_candidate(choice, node))
			continue;
		/* Its loss would add an election to the drill. */
		if (str_same(node->id, response_master_id(choice->inputs.state)))
			continue;
		if (found && node->bytes <= found->bytes)
			continue;
		rebuild = data_choice_estimate(choice, node);
		if (can_finish(&rebuild) && needed_s(&rebuild, factor) < limit_s(choice) &&
		    needed_s(&rebuild, factor) < needed_s(&choice->rebuild, factor))
			found = node;
		rebuild_done(&rebuild);
	}
	return found;
}

static void begin_alternative(struct str *text)
{
	if (text->n)
		str_add(text, ", or ");
}

static void add_higher_rate(const struct rebuild *rebuild, struct str *text)
{
	str_add(text, "raise the recovery rate (indices.recovery.max_bytes_per_sec");
	if (isfinite(rebuild->most_rate)) {
		str_add(text, " is ");
		rebuild_add_rates(rebuild, text);
	}
	str_add(text, "; a higher rate competes with clients)");
}

/* Lists what can bring the rebuild within the limit, if the copying takes this many times its
 * minimum. The caller frees the text. */
static char *list_remedies(const struct data_choice *choice, double factor)
{
	const struct rebuild *rebuild = &choice->rebuild;
	const struct storage_node *quicker = find_quicker_node(choice, factor);
	bool is_delay_too_long = longest_delay_s(rebuild) >= limit_s(choice);
	bool is_copying_too_long = factor * copying_s(rebuild) >= limit_s(choice);
	bool is_delay_decisive =
		!is_copying_too_long && needed_s(rebuild, factor) >= limit_s(choice);
	struct str text = STR_INIT;

	if (fmax(limit_s(choice), needed_s(rebuild, 1)) * US_PER_S < PLAN_MAX_REBUILD_US)
		str_addf(&text, "raise limits.rebuild (up to %s)",
			 quantity_time(PLAN_MAX_REBUILD_US).s);
	if (quicker) {
		begin_alternative(&text);
		str_addf(&text, "choose %s with factors.node", quicker->name);
	}
	if (is_delay_too_long || is_delay_decisive) {
		begin_alternative(&text);
		str_addf(&text, "shorten index.unassigned.node_left.delayed_timeout (now %s)",
			 quantity_time(rebuild->longest_delay_us).s);
	}
	if (is_delay_too_long && is_copying_too_long) {
		str_add(&text, " and ");
		add_higher_rate(rebuild, &text);
	} else if (!is_delay_too_long && !isinf(rebuild->least_rate)) {
		begin_alternative(&text);
		add_higher_rate(rebuild, &text);
	}
	if (!text.n)
		str_add(&text, DATA_REFUSAL_ESTIMATE);
	return str_take(&text);
}

char *data_time_advise_after_expiry(const struct data_choice *choice, json_t *settings)
{
	double spent_s = limit_s(choice) - (double)choice->rebuild.shortest_delay_us / US_PER_S;
	struct data_choice now = *choice;
	char *remedies;

	/* Somebody may have changed the recovery rate during the wait. */
	settings_use_master(settings, choice->inputs.nodes,
			    response_master_id(choice->inputs.state));
	if (settings)
		now.inputs.settings = settings;
	allocation_init(&now.inputs.allocation, &now.inputs.storage,
			capacity_inputs_responses(&now.inputs));
	now.rebuild = data_choice_estimate(&now, now.node);
	/* The copying has proved slower than this, and the margin comes on top. */
	remedies =
		list_remedies(&now, MARGIN * fmax(1, spent_s / fmax(copying_s(&now.rebuild), 1)));
	rebuild_done(&now.rebuild);
	allocation_done(&now.inputs.allocation);
	return remedies;
}

/* ---- refusing and warning -------------------------------------------------------------------- */

/* The caller frees the text. */
static char *describe_minimum(const struct data_choice *choice)
{
	double minimum_s = needed_s(&choice->rebuild, 1);

	return mem_printf("rebuilding the shards of %s takes at least %s%s", choice->node->name,
			  quantity_time_rounded_down(minimum_s).s,
			  minimum_s <= longest_delay_s(&choice->rebuild)
				  ? " because of an allocation delay"
				  : "");
}

char *data_time_refuse(const struct data_choice *choice)
{
	mem_auto char *minimum = NULL, *remedies = NULL;

	if (needed_s(&choice->rebuild, 1) < limit_s(choice))
		return NULL;
	minimum = describe_minimum(choice);
	remedies = list_remedies(choice, 1);
	return mem_printf("%s, but limits.rebuild is %s; %s", minimum,
			  quantity_time(choice->session->plan->limit.rebuild_us).s, remedies);
}

void data_time_warn(const struct data_choice *choice, ready_lines *lines)
{
	const struct plan *plan = choice->session->plan;
	mem_auto char *minimum = describe_minimum(choice);

	if (needed_s(&choice->rebuild, MARGIN) > limit_s(choice)) {
		mem_auto char *remedies = list_remedies(choice, MARGIN);

		ready_say(
			lines, READY_WARNING,
			"%s, and the copying can take several times its minimum, so limits.rebuild "
			"(%s) may expire and fail the drill; %s",
			minimum, quantity_time(plan->limit.rebuild_us).s, remedies);
	}
	vec_for (requirement, &plan->record.require)
		if (plan_time_allowed_s(*requirement, METRIC_REBUILD) <
		    needed_s(&choice->rebuild, 1))
			ready_say(lines, READY_WARNING, "%s, so expect the drill to miss '%s'",
				  minimum, *requirement);
}
