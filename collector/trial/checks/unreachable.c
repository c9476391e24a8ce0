#include "collector/trial/checks/unreachable.h"
#include "collector/cluster/observe/patience.h"
#include "collector/trial/checks/reach.h"
#include "lib/cli/log.h"
#include "lib/net/address.h"

/* A node joins its cluster before it opens its HTTP port, and before its security is ready. */
#define STARTUP_US (30 * US_PER_S)

/* A victim's old process may still be listed after its end, so only a new one counts. */
static bool is_listed(const struct trial *t, int node)
{
	const struct track *track = trial_track(t);
	int witness = track_node_with_master(track);

	if (witness < 0)
		return false;
	if (t->is_victim[node])
		return track_is_listed_anew(track, node);
	return snapshot_member_by_name(track_view(track, witness), trial_node(t, node)->name) !=
	       NULL;
}

static int find_unreachable_node(const struct trial *t)
{
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (!track_answers(trial_track(t), i) && is_listed(t, i))
			return i;
	return -1;
}

static bool hangs(const struct trial *t, int node)
{
	return trial_times_out(t, node) && observe_is_silent(t->session->observe, node);
}

const char *unreachable_advice(const struct trial *t, int node)
{
	if (trial_owns_nodes(t) || !address_is_loopback(trial_node(t, node)->http_url))
		return "";
	return "; if that is a forwarded port, restart its 'kubectl port-forward' or ssh tunnel";
}

void unreachable_tick(struct trial *t)
{
	/* An anomaly has told the user what is wrong. */
	int node = t->anomaly.kind || t->misfire ? -1 : find_unreachable_node(t);

	for (int i = 0; i < trial_n_nodes(t); i++)
		t->session->driver->nodes.v[i].hangs = hangs(t, i);
	if (node < 0 || node != t->unreachable.node || !t->unreachable.since_us) {
		t->unreachable.node = node;
		t->unreachable.since_us = node < 0 ? 0 : clock_us();
		t->unreachable.was_named = false;
		return;
	}
	if (t->unreachable.was_named || clock_us() < trial_stale_until_us(t))
		return;
	if (clock_us() - t->unreachable.since_us < (hangs(t, node) ? PATIENCE_US : STARTUP_US))
		return;
	t->unreachable.was_named = true;
	log_status("%s", "");
	log_warn("the cluster lists %s, but it does not respond at %s%s", trial_node(t, node)->name,
		 trial_node(t, node)->http_url, unreachable_advice(t, node));
}

bool unreachable_hides_return(const struct trial *t)
{
	if (!t->unreachable.was_named || t->fault_may_come)
		return false;
	if (track_victims_back(trial_track(t)))
		return reach_victim_in_doubt(t) < 0;
	for (int i = 0; i < trial_n_nodes(t); i++)
		if (t->is_victim[i] && !is_listed(t, i))
			return false;
	return t->is_victim[t->unreachable.node];
}
