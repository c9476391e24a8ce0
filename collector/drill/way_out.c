#include "collector/drill/drill.h"
#include "collector/trial/checks/contact.h"
#include "collector/trial/checks/overdue.h"
#include "collector/trial/shutdown.h"
#include "schema/store/resumable.h"
#include <string.h>

static void add_done_option(const struct trial *t, int node, struct str *options)
{
	const char *name = trial_node(t, node)->name;

	str_add(options, options->n ? " --done " : "--done ");
	str_add_quoted(options, name, strlen(name));
}

/* ---- Each of these adds its advice, or returns false if it does not apply. ---- */

/* A start would only wait behind the stop. The error has room for one command. */
static bool advise_on_stuck_nodes(const struct trial *t, struct str *text)
{
	bool has_timed_out = false;

	vec_for (step, &t->steps) {
		if (!step_is_open(step) || !shutdown_is_stuck(t, step))
			continue;
		if (text->n)
			str_addf(text, ", do the same for %s", trial_node(t, step->node)->name);
		else
			shutdown_advise_kill(t, step->node, text, &t->session->kill_command);
		has_timed_out |= step_failed(step);
	}
	if (!text->n)
		return false;
	str_addf(text,
		 ", and run 'rejoin heal'; if the exit is just slow, raise %slimits.reelection",
		 has_timed_out ? "cluster.command.timeout and " : "");
	return true;
}

static bool advise_on_pending_stops(const struct trial *t, struct str *text)
{
	str_auto struct str options = STR_INIT;

	if (t->may_end_node < 0 || t->overdue.node >= 0)
		return false;
	vec_for (step, &t->steps)
		if (step_is_open(step) && step->may_come &&
		    track_answers(trial_track(t), step->node))
			add_done_option(t, step->node, &options);
	if (!options.n)
		return false;
	str_addf(text,
		 "run 'rejoin heal', which will wait for that; to skip the wait, add %s, but only "
		 "if you have made sure that the command can no longer take effect",
		 options.s);
	return true;
}

/* Neither a start command nor a package's journal says why a node does not boot. */
static void add_place_of_log(const struct driver_node *node, struct str *text)
{
	str_addf(text, "look for the cause in the log of %s", node->name);
	if (node->product && !str_same(node->host->process.build_type, "docker"))
		str_addf(text, " (a package writes its log file to /var/log/%s/)", node->product);
}

/* The nodes may all be running. */
static bool advise_on_lost_contact(const struct trial *t, struct str *text)
{
	if (!contact_is_lost(t) || t->anomaly.kind)
		return false;
	str_add(text, "check your network and the cluster, and run 'rejoin heal' once the nodes "
		      "respond");
	return true;
}

static bool advise_on_failed_start(const struct trial *t, struct str *text)
{
	if (t->session->driver->ops->hosting != HOSTING_SERVICES)
		return false;
	if (t->diagnosis || t->misfire || t->anomaly.kind)
		return false; /* The reason names a cause already. */
	vec_for (step, &t->steps) {
		const struct driver_node *node = trial_node(t, step->node);

		if (!step_is_open(step) || !step_ends_process(step) ||
		    track_answers(trial_track(t), step->node))
			continue;
		/* heal would repeat the recorded command, which may be the mistake. */
		if (!overdue_was_node_reached(t, step->node)) {
			str_addf(text,
				 "%s is down, so fix the problem or start the node yourself, and "
				 "run 'rejoin heal'",
				 node->name);
			return true;
		}
		add_place_of_log(node, text);
		str_add(text, ", fix it, and run 'rejoin heal'");
		return true;
	}
	return false;
}

static bool advise_on_hooks(const struct trial *t, struct str *text)
{
	str_auto struct str options = STR_INIT;

	/* --done would also close the step of a node that is still down. */
	vec_for (step, &t->steps)
		if (step_is_open(step) && !trial_owns_nodes(t))
			return false;
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (t->runbook.has_undo_failed[i])
			add_done_option(t, i, &options);
	if (!options.n)
		return false;
	str_addf(text,
		 "fix the problem and run 'rejoin heal', which retries the recorded hook; if the "
		 "hook itself is wrong or hooks.env lacks a variable, do its work yourself and run "
		 "heal with %s",
		 options.s);
	return true;
}

void way_out_of_open_steps(const struct trial *t, struct err *err)
{
	const char *condition = resumable_condition(t->session->store, t->session->study_id);
	str_auto struct str text = STR_INIT;

	if (!advise_on_stuck_nodes(t, &text) && !advise_on_pending_stops(t, &text) &&
	    !advise_on_lost_contact(t, &text) && !advise_on_failed_start(t, &text) &&
	    !advise_on_hooks(t, &text))
		str_add(&text, "fix the problem and run 'rejoin heal'");
	str_add(&text, "; then continue with 'rejoin run --resume'");
	if (condition)
		str_addf(&text, ", or, %s", condition);
	err_advise(err, "%s", text.s);
}
