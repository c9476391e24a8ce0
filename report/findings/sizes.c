/* sizes: what can distort a comparison of sizes on an existing cluster. */
#include "report/findings/writer.h"
#include "report/model/study_sizes.h"

static void say_mixed_roles(struct finding_writer *w)
{
	struct stopped_roles roles = study_sizes_count_roles(w->model);

	if (roles.n_with_data && roles.n_without_data)
		add_caution(w, FINDING_DISTORTION,
			    "The %s held data in %zu of %zu trials, so the time not green and the "
			    "rejoin time cannot be compared.",
			    roles.has_follower ? "stopped node" : "master", roles.n_with_data,
			    roles.n_with_data + roles.n_without_data);
}

static void say_shared_machine(struct finding_writer *w)
{
	vec_for (study, &w->model->studies)
		if (study->shares_machine) {
			add_fact(w, FINDING_DISTORTION,
				 "The nodes appear to share a machine. That can favour the smaller "
				 "sizes, in which fewer nodes compete for it.");
			return;
		}
}

static void say_slow_lookups(struct finding_writer *w)
{
	const char *host = NULL;
	size_t n = 0;

	vec_for (trial, &w->model->trials)
		if (trial->slow_seed_host && !trial->warmup && n++ == 0)
			host = trial->slow_seed_host;
	if (n)
		add_caution(
			w, FINDING_DISTORTION,
			"In %s, the lookup of a seed host such as %s timed out, which can delay "
			"a failover. Use IP addresses in discovery.seed_hosts.",
			phrase_count(n, "trial", "trials"), host);
}

void sizes_add_findings(struct finding_writer *w)
{
	say_slow_lookups(w);
	if (w->to->answer.rows.n)
		say_mixed_roles(w);
	if (w->to->answer.rows.n && grouping_varies(w->grouping, "master_eligible"))
		say_shared_machine(w);
}
