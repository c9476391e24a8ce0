/* The cluster as it really is: processes, the network between them, elections and votes. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LONGEST_DRILL_US (20000 * US_PER_S)
#define SUPERVISOR_US US_PER_S /* until it starts a node again */

#define each_node(i) for (int i = 0; i < sim->scenario.n_nodes; i++)

static int count(node_set nodes)
{
	return __builtin_popcount(nodes);
}

static bool is_quorum(node_set nodes, node_set voters)
{
	return 2 * count(nodes & voters) > count(voters);
}

static node_set eligible_nodes(void)
{
	return NODE_BIT(sim->scenario.n_eligible) - 1;
}

static void add_moment(struct moments *moments)
{
	if (moments->n < MAX_MOMENTS)
		moments->us[moments->n++] = sim->world.now_us;
}

void world_note(const char *what, int node)
{
	if (!sim->tells_story)
		return;
	dprintf(STDERR_FILENO, "%9.3f %s", (double)sim->world.now_us / US_PER_S, what);
	dprintf(STDERR_FILENO, node == NO_NODE ? "\n" : " n%d\n", node + 1);
}

/* ---- questions ---- */

/* Linux gives no pid that is so high, so no process of this machine can be taken for the node. */
int world_pid(int node)
{
	return 5000000 + 1000 * node + sim->world.nodes[node].life;
}

/* A node opens its HTTP port before it joins. */
bool world_responds(int node)
{
	const struct node *n = &sim->world.nodes[node];

	return n->is_up && sim->world.now_us > n->ready_us - sim->scenario.boot_us / 4;
}

bool world_reaches(int from, int to)
{
	const struct node *nodes = sim->world.nodes;

	return world_responds(to) && !nodes[to].is_paused && nodes[to].is_cut == nodes[from].is_cut;
}

bool world_is_member(int node)
{
	const struct world *w = &sim->world;

	return w->state.master != NO_NODE && w->nodes[node].is_up &&
	       w->state.lives[node] == w->nodes[node].life;
}

node_set world_nodes_left_to_rejoin(void)
{
	node_set left = 0;

	each_node (i)
		if (sim->world.nodes[i].is_taken)
			left |= NODE_BIT(i);
	return left;
}

/* ---- processes ---- */

void world_start_node(int node)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];
	int64_t boot_us = sim->scenario.boot_us;

	if (events_has_lasted(EVENT_SLOW_BOOT, 0))
		boot_us = 200 * US_PER_S;
	*n = (struct node){.is_up = true,
			   .is_cut = n->is_cut,
			   .life = n->life + 1,
			   .started_us = w->now_us,
			   .ready_us = w->now_us + boot_us,
			   .heard_us = w->now_us,
			   .view = {.master = NO_NODE, .voters = w->state.voters}};
	n->view.lives[node] = n->life;
}

static void tick_process(int node)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];

	if (n->ends_us && w->now_us >= n->ends_us) {
		world_note("exited", node);
		add_moment(&w->exits);
		n->is_up = false;
		n->ends_us = 0;
		if (sim->scenario.restarts_by_itself)
			n->starts_us = w->now_us + SUPERVISOR_US;
	}
	if (n->starts_us && w->now_us >= n->starts_us && !n->is_up)
		world_start_node(node);
	if (!n->is_paused && !n->is_cut)
		n->heard_us = w->now_us;
}

/* ---- the cluster ---- */

/* Returns the nodes that go on together. A silent node is among them until the others give it up.
 */
static node_set find_live_nodes(void)
{
	const struct world *w = &sim->world;
	node_set heard = 0, cut_off = 0;

	each_node (i) {
		const struct node *n = &w->nodes[i];

		if (!n->is_up || w->now_us < n->ready_us)
			continue;
		if (w->now_us - n->heard_us <= sim->scenario.removal_us)
			heard |= NODE_BIT(i);
		else if (n->is_cut)
			cut_off |= NODE_BIT(i);
	}
	return is_quorum(cut_off, w->state.voters) ? cut_off : heard;
}

static void set_master(int master)
{
	struct world *w = &sim->world;

	w->state.master = master;
	w->master_changed_us = w->now_us;
	world_note(master == NO_NODE ? "no master" : "elected", master);
	add_moment(master == NO_NODE ? &w->master_losses : &w->elections);
	if (master == NO_NODE)
		return;
	w->state.term++;
	w->state.version++;
}

static void tick_election(node_set live)
{
	const struct world *w = &sim->world;
	node_set candidates = live & eligible_nodes() & ~w->state.excluded;
	bool may_lead = is_quorum(live, w->state.voters) && !events_has_lasted(EVENT_OUTAGE, 0);

	if (w->state.master != NO_NODE) {
		/* A master that has lost its vote hands over. */
		if (!may_lead || !(candidates & NODE_BIT(w->state.master)))
			set_master(NO_NODE);
		return;
	}
	if (may_lead && candidates && w->now_us - w->master_changed_us >= sim->scenario.election_us)
		set_master(__builtin_ctz(candidates));
}

/* As the servers do: an odd number, and at least three unless exclusions leave fewer. The master
 * comes first, then live nodes, and among equals those that vote already. */
static node_set choose_voters(node_set live)
{
	const struct view *state = &sim->world.state;
	node_set allowed = eligible_nodes() & ~state->excluded, voters = 0;
	const node_set ranks[] = {NODE_BIT(state->master), live & state->voters, live,
				  state->voters};
	int n_wanted = (count(live & allowed) - 1) | 1;

	if (n_wanted < 3 && count(state->voters & allowed) >= 3)
		n_wanted = 3;
	for (size_t rank = 0; rank < sizeof ranks / sizeof *ranks; rank++)
		each_node (i)
			if (ranks[rank] & allowed & NODE_BIT(i) && count(voters) < n_wanted)
				voters |= NODE_BIT(i);
	return is_quorum(live, voters) ? voters : state->voters;
}

static void tick_members(node_set live)
{
	struct world *w = &sim->world;
	struct view next = w->state;

	each_node (i) {
		next.lives[i] = live & NODE_BIT(i) ? w->nodes[i].life : 0;
		if (next.lives[i] && next.lives[i] != w->state.lives[i]) {
			world_note("joined", i);
			add_moment(&w->joins);
		}
	}
	next.voters = choose_voters(live);
	next.version += memcmp(&next, &w->state, sizeof next) != 0;
	w->state = next;
}

/* A node that has lost its master keeps the members of its last state. One that is cut off notices
 * that by its own checks, sooner or later than the others. */
static void tick_view(int node, node_set live)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];
	int master = w->state.master;
	bool has_noticed = w->now_us - n->heard_us > sim->scenario.own_notice_us;

	if (master != NO_NODE && live & NODE_BIT(node) && w->nodes[master].is_cut == n->is_cut)
		n->view = w->state;
	else if (n->is_cut ? has_noticed : master == NO_NODE || !(live & NODE_BIT(node)))
		n->view.master = NO_NODE;
}

static void tick(void)
{
	node_set live;

	each_node (i)
		tick_process(i);
	live = find_live_nodes();
	tick_election(live);
	if (sim->world.state.master != NO_NODE)
		tick_members(live);
	each_node (i)
		tick_view(i, live);
	rules_check_tick();
	events_tick();
}

void world_advance(int64_t until_us)
{
	struct world *w = &sim->world;

	while (w->ticked_us + TICK_US <= until_us && !sim->has_signal) {
		w->ticked_us += TICK_US;
		if (w->now_us < w->ticked_us)
			w->now_us = w->ticked_us;
		if (w->now_us > LONGEST_DRILL_US)
			_exit(EXIT_HANGS);
		tick();
	}
	if (w->now_us < until_us && !sim->has_signal)
		w->now_us = until_us;
}

void world_begin(void)
{
	sim->world.state = (struct view){.master = NO_NODE, .voters = eligible_nodes()};
	each_node (i)
		world_start_node(i);
	world_advance(100 * US_PER_S);
}
