/* The cluster as it really is: processes, the network between them, elections, votes and shards. */
#include "tests/sim/script.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LONGEST_DRILL_US ((sim->scenario.rebuilds ? 60000 : 20000) * US_PER_S)
#define ALERT_US (30 * US_PER_S) /* the "for" of its rule */
#define SLOW_BOOT_US (200 * US_PER_S)
#define APPLICATION_US (700 * US_PER_MS) /* between two of its steps */

/* The nodes that go on together, as the last tick has found them. */
static bool is_live[MAX_NODES];

static int count(voter_set nodes)
{
	return __builtin_popcount(nodes);
}

static bool is_quorum(voter_set nodes, voter_set voters)
{
	return 2 * count(nodes & voters) > count(voters);
}

static voter_set eligible_nodes(void)
{
	return VOTER_BIT(sim->scenario.n_eligible) - 1;
}

static voter_set eligible_among(const bool *nodes)
{
	voter_set set = 0;

	for (int i = 0; i < sim->scenario.n_eligible; i++)
		if (nodes[i])
			set |= VOTER_BIT(i);
	return set;
}

/* Nodes that do the same at the same time make one moment. */
void world_add_moment(enum moment_kind kind, int node)
{
	struct world *w = &sim->world;

	for (int i = w->n_moments - 1; i >= 0 && w->moments[i].us == w->now_us; i--)
		if (w->moments[i].kind == kind && w->moments[i].node == node)
			return;
	if (w->n_moments == MAX_MOMENTS) {
		dprintf(STDERR_FILENO, "simulate: raise MAX_MOMENTS\n");
		abort();
	}
	w->moments[w->n_moments++] = (struct moment){w->now_us, kind, node};
}

void world_note(const char *what, int node)
{
	sweep_note(what, node);
	if (script)
		script_note(what);
	if (!sim->tells_story)
		return;
	if (script) {
		transcript_add_line(what, node);
		return;
	}
	dprintf(STDERR_FILENO, "%9.3f %s", (double)sim->world.now_us / US_PER_S, what);
	dprintf(STDERR_FILENO, node == NO_NODE ? "\n" : " n%d\n", node + 1);
}

void world_touch(void)
{
	sim->world.next_us = sim->world.now_us;
}

bool world_has_come(int64_t us)
{
	struct world *w = &sim->world;

	if (us > w->now_us && us < w->next_us)
		w->next_us = us;
	return us <= w->now_us;
}

/* ---- questions ---- */

/* Linux gives no pid that is so high, so no process of this machine can be taken for the node. */
int world_pid(int node)
{
	return 5000000 + 1000 * node + sim->world.nodes[node].life;
}

bool world_holds_data(int node)
{
	if (scenario_has_sizes() && node < sim->scenario.n_eligible)
		return !(sim->scenario.study.dedicated & VOTER_BIT(node));
	return !sim->scenario.has_dedicated_masters || node >= sim->scenario.n_eligible;
}

/* A node opens its HTTP port before it joins. */
bool world_listens(int node)
{
	const struct node *n = &sim->world.nodes[node];

	return n->is_up && world_has_come(n->ready_us - sim->scenario.boot_us / 4);
}

static bool is_draining(const struct node *n)
{
	return n->closes_us && world_has_come(n->closes_us);
}

/* A dead machine leaves requests waiting until its ARP entry has expired. */
bool world_refuses(int node)
{
	const struct node *n = &sim->world.nodes[node];
	int64_t arp_us = sim->scenario.arp_us;

	if (n->has_vanished)
		return arp_us && n->silent_us && sim->world.now_us >= n->silent_us + arp_us;
	return !world_listens(node) || is_draining(n);
}

bool world_answers(int node)
{
	const struct node *n = &sim->world.nodes[node];

	if (n->has_vanished || (n->is_cut && sim->scenario.cut_hides_node))
		return false;
	return !world_refuses(node) && !n->is_paused && !events_hits(EVENT_DEAF_NODE, node);
}

bool world_reaches(int from, int to)
{
	const struct node *nodes = sim->world.nodes;

	return world_listens(to) && !nodes[to].is_paused && nodes[to].is_cut == nodes[from].is_cut;
}

bool world_is_member(int node)
{
	const struct world *w = &sim->world;

	return w->state.master != NO_NODE && w->nodes[node].is_up &&
	       w->state.lives[node] == w->nodes[node].life;
}

bool world_is_excluded(int node)
{
	return node < sim->scenario.n_eligible && sim->world.state.excluded & VOTER_BIT(node);
}

bool world_is_listed(int node)
{
	const struct node *nodes = sim->world.nodes;

	each_node (i)
		if (i != node && nodes[node].is_up && nodes[i].view.lives[node] == nodes[node].life)
			return true;
	return false;
}

bool world_has_silent_member(void)
{
	each_node (i)
		if (sim->world.nodes[i].silent_us && sim->world.state.lives[i])
			return true;
	return false;
}

bool world_has_allocation_off(void)
{
	return events_has_lasted(EVENT_ALLOCATION_OFF, 0) || sim->world.is_allocation_disabled;
}

bool world_has_taken_node(void)
{
	each_node (i)
		if (sim->world.nodes[i].is_taken)
			return true;
	return false;
}

bool world_has_held_node(void)
{
	each_node (i)
		if (sim->world.nodes[i].is_taken && !sim->world.nodes[i].ends_us)
			return true;
	return false;
}

/* ---- processes ---- */

void world_set_taken(int node, bool is_taken)
{
	bool is_spare = sim->world.hosts[node].is_spare;

	sim->world.nodes[node].is_taken = is_taken && !is_spare;
	sim->world.nodes[node].is_stopped_spare = is_taken && is_spare;
}

void world_start_node(int node)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];
	int64_t boot_us =
		events_has_lasted(EVENT_SLOW_BOOT, 0) ? SLOW_BOOT_US : sim->scenario.boot_us;

	platform_note_start(node);
	*n = (struct node){.is_up = true,
			   .is_cut = n->is_cut,
			   .silent_us = w->hosts[node].blocked_until_us ? n->silent_us : 0,
			   .is_polled = n->is_polled && !w->hosts[node].is_awaited,
			   .life = n->life + 1,
			   .setting = w->hosts[node].setting,
			   .started_us = w->now_us,
			   .ready_us = w->now_us + boot_us,
			   .lag_us = scenario_random_below(sim->scenario.most_lag_us + 1),
			   .view = {.master = NO_NODE, .voters = w->state.voters}};
	if (script)
		n->lag_us = sim->scenario.most_lag_us * (node % 3) / 2;
	n->view.lives[node] = (unsigned char)n->life;
	world_add_moment(MOMENT_RED, node);
	if (w->hosts[node].is_awaited && events_take(EVENT_SPARE_FAILS))
		w->hosts[node].is_misconfigured = true;
	if (w->hosts[node].is_misconfigured || events_take(EVENT_BOOT_CRASH)) {
		w->hosts[node].is_misconfigured |= sim->scenario.crash_repeats;
		n->ends_us = w->now_us + 1 + scenario_random_below(sim->scenario.boot_us - 1);
	} else if (shards_are_on(node) && events_take(EVENT_COPY_LOST)) {
		w->n_copies_lost++;
	}
	world_touch();
}

void world_end_node(int node, int64_t delay_us)
{
	struct node *n = &sim->world.nodes[node];

	if (!n->ends_us || n->ends_us > sim->world.now_us + delay_us)
		n->ends_us = sim->world.now_us + delay_us;
	world_touch();
}

static void end_process(int node)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];
	bool stays_down = events_hits(EVENT_SECOND_CRASH, node) && !scenario_is_watch();
	int64_t restart_us = platform_note_exit(node);

	world_note("exited", node);
	world_add_moment(MOMENT_EXIT, node);
	if (is_draining(n))
		world_add_moment(MOMENT_DRAINED, node);
	else if (n->is_taken && !n->has_vanished)
		world_add_moment(MOMENT_FAULT, node);
	n->is_up = false;
	n->ends_us = n->closes_us = 0;
	if (sim->scenario.restarts_by_itself && !stays_down)
		n->starts_us = w->now_us + restart_us;
}

/* A node that cannot vote goes on without its disk. */
static bool is_silent(int node)
{
	const struct node *n = &sim->world.nodes[node];

	return n->is_paused || n->is_cut || n->has_vanished ||
	       (n->is_frozen && node < sim->scenario.n_eligible);
}

static void tick_process(int node)
{
	struct node *n = &sim->world.nodes[node];

	if (n->pending_us && world_has_come(n->pending_us))
		commands_act(n->pending_verb, node);
	if (is_draining(n) && !n->was_draining)
		world_add_moment(MOMENT_FAULT, node);
	n->was_draining = is_draining(n);
	if (n->late_end_us && n->is_up && world_has_come(n->late_end_us)) {
		n->late_end_us = 0;
		sim->late_stop_us = sim->world.now_us;
		world_set_taken(node, true);
		sim->world.hosts[node].is_deleted = sim->scenario.platform == PLATFORM_KUBERNETES;
		end_process(node);
	}
	if (n->ends_us && world_has_come(n->ends_us))
		end_process(node);
	if (n->starts_us && !n->is_up && !sim->world.hosts[node].is_stuck &&
	    !sim->world.hosts[node].is_left_down && world_has_come(n->starts_us))
		world_start_node(node);
	if (!is_silent(node))
		n->silent_us = 0;
	else if (!n->silent_us)
		n->silent_us = sim->world.now_us;
	if (n->is_answering != world_answers(node) && !sim->world.hosts[node].is_awaited)
		world_add_moment(n->is_answering ? MOMENT_SILENT : MOMENT_ANSWERS, NO_NODE);
	n->is_answering = world_answers(node);
}

/* ---- the cluster ---- */

/* A silent node is live until the others give it up. The side that is cut off may have the quorum.
 */
static void find_live_nodes(void)
{
	bool is_cut_off[MAX_NODES] = {false};

	each_node (i) {
		const struct node *n = &sim->world.nodes[i];
		bool runs = (n->is_up || n->has_vanished) && world_has_come(n->ready_us);
		bool is_given_up =
			n->silent_us && world_has_come(n->silent_us + sim->scenario.removal_us);

		is_live[i] = runs && !is_given_up;
		is_cut_off[i] = runs && is_given_up && n->is_cut;
	}
	if (is_quorum(eligible_among(is_cut_off), sim->world.state.voters))
		memcpy(is_live, is_cut_off, sizeof is_live);
}

static void set_master(int master)
{
	struct world *w = &sim->world;

	w->state.master = master;
	w->state.term += master != NO_NODE;
	w->master_changed_us = w->now_us;
	world_add_moment(MOMENT_ELECTION, master);
	world_note(master == NO_NODE ? "no master" : "elected", master);
	world_touch();
}

void world_depose_master(void)
{
	if (sim->world.state.master != NO_NODE)
		set_master(NO_NODE);
}

/* A node that is silent takes no part in an election, unless its whole side is cut off. */
static voter_set find_electors(voter_set live)
{
	voter_set heard = 0, cut_off = 0;

	for (int i = 0; i < sim->scenario.n_eligible; i++) {
		if (!is_silent(i))
			heard |= VOTER_BIT(i);
		else if (sim->world.nodes[i].is_cut)
			cut_off |= VOTER_BIT(i);
	}
	return live & (live & heard ? heard : cut_off);
}

static void tick_election(voter_set live)
{
	const struct world *w = &sim->world;
	const struct view *state = &w->state;
	voter_set electors = state->master == NO_NODE ? find_electors(live) : live;
	voter_set candidates = electors & ~state->excluded;
	bool may_lead = is_quorum(electors, state->voters) && !events_has_lasted(EVENT_OUTAGE, 0);

	if (state->master != NO_NODE) {
		/* A master that has lost its vote hands over. */
		if (!may_lead || !(candidates & VOTER_BIT(state->master)))
			set_master(NO_NODE);
		return;
	}
	if (may_lead && candidates &&
	    world_has_come(w->master_changed_us + sim->scenario.election_us))
		set_master(__builtin_ctz(candidates));
}

/* As the servers do: an odd number, and at least three unless exclusions leave fewer. The master
 * comes first, then live nodes, and among equals those that vote already. */
static voter_set choose_voters(voter_set live)
{
	const struct view *state = &sim->world.state;
	voter_set allowed = eligible_nodes() & ~state->excluded, voters = 0;
	const voter_set ranks[] = {VOTER_BIT(state->master), live & state->voters, live,
				   state->voters};
	int n_wanted = (count(live & allowed) - 1) | 1;

	if (n_wanted < 3 && count(state->voters & allowed) >= 3)
		n_wanted = 3;
	for (size_t rank = 0; rank < sizeof ranks / sizeof *ranks; rank++)
		for (int i = 0; i < sim->scenario.n_eligible; i++)
			if (ranks[rank] & allowed & VOTER_BIT(i) && count(voters) < n_wanted)
				voters |= VOTER_BIT(i);
	return is_quorum(live, voters) ? voters : state->voters;
}

static void tick_voters(voter_set live)
{
	struct world *w = &sim->world;
	voter_set voters = choose_voters(live);

	if (voters != w->state.voters && !w->reconfigures_us)
		w->reconfigures_us = w->now_us + sim->scenario.study.reconfiguration_us;
	/* A master only hands over once it has lost its vote, so that change is not left to do. */
	if (voters != w->state.voters && !w->state.excluded && !world_has_come(w->reconfigures_us))
		return;
	w->state.voters = voters;
	w->reconfigures_us = 0;
}

static int application_step(void)
{
	int64_t began_us = sim->events[EVENT_APPLICATION].began_us;
	int64_t step = 1 + (sim->world.now_us - began_us) / APPLICATION_US;

	if (!events_has_lasted(EVENT_APPLICATION, 0))
		return 0;
	world_has_come(began_us + step * APPLICATION_US);
	return (int)step;
}

static void tick_members(voter_set live)
{
	struct world *w = &sim->world;
	struct view *state = &w->state;

	each_node (i) {
		int life = is_live[i] ? w->nodes[i].life : 0;

		if (life && life != state->lives[i] && w->n_published)
			world_note("joined", i);
		state->lives[i] = (unsigned char)life;
	}
	runbook_hold_replicas(state);
	shards_tick(state);
	state->n_copies_lost = w->n_copies_lost;
	state->application_step = application_step();
	tick_voters(live);
	if (sim->scenario.rebuilds)
		routing_tick(state);
}

/* ---- what each node shows ---- */

static void publish_if_changed(void)
{
	struct world *w = &sim->world;
	const struct view *last =
		&w->published[(w->n_published + N_KEPT_STATES - 1) % N_KEPT_STATES].state;

	if (memcmp(last, &w->state, sizeof *last) == 0 ||
	    (!w->n_published && w->state.master == NO_NODE))
		return;
	w->state.version += w->state.master != NO_NODE;
	w->published[w->n_published % N_KEPT_STATES].state = w->state;
	w->published[w->n_published++ % N_KEPT_STATES].us = w->now_us;
}

/* Returns the newest state that the node has had time to apply; NULL: there is none. */
static const struct view *find_applicable_state(const struct node *n)
{
	const struct world *w = &sim->world;

	for (int i = w->n_published - 1; i >= 0 && i >= w->n_published - N_KEPT_STATES; i--)
		if (world_has_come(w->published[i % N_KEPT_STATES].us + n->lag_us))
			return &w->published[i % N_KEPT_STATES].state;
	return NULL;
}

static bool lists_new_process(const struct view *was, const struct view *is)
{
	each_node (i)
		if (is->lives[i] && is->lives[i] != was->lives[i] && !sim->world.hosts[i].is_spare)
			return true;
	return false;
}

static bool differs_beyond_settings(const struct view *was, const struct view *is)
{
	struct view same = *is;

	same.version = was->version;
	same.n_changes = was->n_changes;
	return memcmp(was, &same, sizeof same) != 0;
}

static void note_moments(int node, const struct view *was, const struct view *is)
{
	bool has_other_master = is->master != was->master || is->term != was->term;

	if (has_other_master && was->master != NO_NODE)
		world_add_moment(MOMENT_MASTER_LOST, node);
	if (has_other_master && is->master != NO_NODE)
		world_add_moment(MOMENT_MASTER_SHOWN, node);
	if (is->version == was->version)
		return;
	if (differs_beyond_settings(was, is))
		world_add_moment(MOMENT_STATE_SHOWN, NO_NODE);
	/* To a node that has just booted, all others are new. */
	if (was->version && lists_new_process(was, is))
		world_add_moment(MOMENT_LISTED, NO_NODE);
}

static bool shows_rebuild(const struct view *view)
{
	if (!sim->scenario.rebuilds || health_of_view(view) != MOMENT_GREEN)
		return false;
	each_node (i)
		if (!view->lives[i] && sim->world.hosts[i].n_faults)
			return true;
	return false;
}

static void show(struct node *n, const struct view *state)
{
	if (n->is_polled && !n->is_taken)
		note_moments((int)(n - sim->world.nodes), &n->view, state);
	else if (n->is_polled && state->master != NO_NODE && state->master != n->view.master)
		world_add_moment(MOMENT_VICTIM_SHOWS, NO_NODE);
	if (health_of_view(state) != health_of_view(&n->view))
		world_add_moment(health_of_view(state), (int)(n - sim->world.nodes));
	if (shows_rebuild(state) && !shows_rebuild(&n->view))
		world_add_moment(MOMENT_REBUILT, (int)(n - sim->world.nodes));
	n->view = *state;
}

/* A node that has lost its master keeps the members of its last state. */
static void show_no_master(struct node *n)
{
	struct view without = n->view;

	without.master = NO_NODE;
	show(n, &without);
}

/* One that is silent notices its loss by its own checks, sooner or later than the others. */
static void tick_view(int node)
{
	struct world *w = &sim->world;
	struct node *n = &w->nodes[node];
	const struct view *state = find_applicable_state(n);
	bool is_member = state && state->master != NO_NODE && state->lives[node] == n->life;
	bool is_on_its_side = is_member && w->nodes[state->master].is_cut == n->is_cut;

	if (!n->is_up || n->is_paused)
		return;
	if (events_hits(EVENT_BLINK, node))
		show_no_master(n);
	else if (is_on_its_side && (!n->is_frozen || !n->silent_us))
		show(n, state);
	else if (!n->silent_us ? !is_member
			       : world_has_come(n->silent_us + sim->scenario.own_notice_us))
		show_no_master(n);
}

static bool is_leaderless(void)
{
	const struct view *state = &sim->world.state;

	return state->master == NO_NODE || is_silent(state->master);
}

static void tick_alert(void)
{
	bool fires = world_has_taken_node() && world_has_come(sim->last_fault_us + ALERT_US);

	if (fires && !sim->world.is_alert_firing)
		world_add_moment(MOMENT_ALERT, NO_NODE);
	sim->world.is_alert_firing = fires;
}

static void tick(void)
{
	voter_set live;

	sim->world.next_us = LONGEST_DRILL_US;
	each_node (i)
		tick_process(i);
	find_live_nodes();
	live = eligible_among(is_live);
	tick_election(live);
	if (sim->world.state.master != NO_NODE)
		tick_members(live);
	publish_if_changed();
	each_node (i)
		tick_view(i);
	tick_alert();
	if (scenario_is_study())
		variants_tick();
	rules_check_tick();
	if (script)
		script_tick();
	events_tick();
	firewall_tick();
}

static void pass_time(int64_t until_us)
{
	struct world *w = &sim->world;

	if (until_us <= w->now_us)
		return;
	if (sim->last_fault_us && is_leaderless())
		w->leaderless_us += until_us - w->now_us;
	w->now_us = until_us;
}

void world_advance(int64_t until_us)
{
	struct world *w = &sim->world;

	while (w->next_us <= until_us && !sim->has_signal) {
		pass_time(w->next_us);
		if (w->now_us >= LONGEST_DRILL_US)
			_exit(EXIT_HANGS);
		tick();
	}
	if (!sim->has_signal)
		pass_time(until_us);
}

void world_begin(void)
{
	sim->world.state = (struct view){.master = NO_NODE, .voters = eligible_nodes()};
	variants_begin();
	each_node (i)
		world_start_node(i);
	world_advance(100 * US_PER_S);
}
