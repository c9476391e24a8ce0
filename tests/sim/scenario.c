/* What a seed chooses: a cluster, a plan, and up to three events. */
#include "tests/sim/script.h"
#include <stdio.h>
#include <stdlib.h>

/* The last of each is that of a watch. */
const char *const scenario_faults[] = {"stop", "kill",	   "pause", "partition", "vanish",
				       "disk", "handover", "noop",  "watched",	 NULL};
const char *const scenario_targets[] = {
	"master",  "non_master",	   "random", "2",	  "half", "majority", "cascade",
	"rolling", "rolling_master_first", "zone",   "each_zone", "none", NULL};

enum { N_ZONES = 3, MAX_SMALL_NODES = 9, MAX_EVENTS = 3 };

int64_t scenario_random_below(int64_t n)
{
	return script ? n / 2 : (int64_t)rng_below(&sim->rng, (uint64_t)n);
}

bool scenario_is_watch(void)
{
	return str_same(sim->scenario.fault, "watched");
}

/* The hosts have no address, and only network.c knows their names. */
void scenario_add_hosts(struct str *text)
{
	each_node (i)
		str_addf(text, "%shttps://n%d:9200", i ? "," : "", i + 1);
}

static bool one_in(int n)
{
	return scenario_random_below(n) == 0;
}

static int64_t random_us(int64_t least_ms, int64_t most_ms)
{
	return (least_ms + scenario_random_below(most_ms - least_ms + 1)) * US_PER_MS;
}

/* names ends with NULL. The first is what most plans have, so it comes more often. */
static const char *pick(const char *const *names)
{
	int n = 1;

	while (names[n])
		n++;
	return one_in(4) ? names[0] : names[scenario_random_below(n)];
}
#define PICK(...) pick((const char *const[]){__VA_ARGS__, NULL})

/* Large clusters take long, so they are rare. From ten nodes on, most take turns to be polled. Of
 * more than 128, rejoin watches only some. */
static int choose_n_nodes(int n_eligible)
{
	if (one_in(100))
		return 129 + (int)scenario_random_below(MAX_NODES - 128);
	if (one_in(60))
		return MAX_SMALL_NODES + (int)scenario_random_below(one_in(4) ? 120 : 8);
	return n_eligible + (one_in(4) ? 2 : 0);
}

static void choose_cluster(struct scenario *s)
{
	static const int sizes[] = {3, 3, 3, 4, 5, 5, 7};

	s->n_eligible = sizes[scenario_random_below(sizeof sizes / sizeof *sizes)];
	s->n_nodes = choose_n_nodes(s->n_eligible);
	s->election_us = random_us(100, 1600);
	s->boot_us = random_us(2000, 10000);
	s->removal_us = random_us(3000, 11000);
	s->own_notice_us = random_us(3000, 11000);
	s->most_lag_us = one_in(3) ? random_us(0, 900) : 0;
}

static void choose_events(struct scenario *s)
{
	for (int64_t n = scenario_random_below(MAX_EVENTS + 1); n > 0; n--) {
		enum event event = (enum event)scenario_random_below(N_EVENTS);
		struct event_state *e = &sim->events[event];

		s->events |= 1U << event;
		/* Most happens in the first seconds of a fault. */
		e->counts_from_fault = !one_in(5);
		e->delay_us = random_us(0, one_in(2) ? 4000 : 40000);
		e->length_us = event == EVENT_BLINK ? random_us(100, 1500) : random_us(1000, 20000);
	}
	s->ssh_fails_in_heal = one_in(2);
}

/* The nodes of a watch come and go by themselves. */
static void choose_watch(struct scenario *s)
{
	s->fault = "watched";
	s->target = "none";
	s->restarts_by_itself = true;
	s->events |= EVENT(SECOND_CRASH);
	sim->events[EVENT_SECOND_CRASH] = (struct event_state){.delay_us = random_us(0, 40000)};
}

static void choose_fault(struct scenario *s)
{
	do
		s->fault = pick(scenario_faults);
	while (scenario_is_watch());
	do
		s->target = pick(scenario_targets);
	while (str_same(s->target, "none"));
	if (s->n_nodes > MAX_SMALL_NODES)
		s->target = PICK("master", "non_master", "majority");
}

static void add_factors(struct scenario *s, struct str *plan)
{
	bool silences, ends_process, has_length;

	choose_fault(s);
	silences = str_same(s->fault, "pause") || str_same(s->fault, "partition") ||
		   str_same(s->fault, "disk");
	ends_process = str_same(s->fault, "stop") || str_same(s->fault, "kill");
	has_length = silences && one_in(2);
	s->restarts_by_itself = ends_process && one_in(5);

	str_addf(plan, "factors: {fault: %s, target: %s", s->fault, s->target);
	if (has_length)
		str_addf(plan, ", for: %s", PICK("2s", "20s"));
	str_addf(plan, "}\nwarmup: %s\n", PICK("0", "1"));
	s->returns_one_by_one = str_same(PICK("together", "one_by_one"), "one_by_one");
	str_addf(plan, "return: %s\n", s->returns_one_by_one ? "one_by_one" : "together");
	str_addf(plan, "pause: {jitter: %s}\n", one_in(12) ? "90s" : PICK("1s", "1s", "15s"));
	str_addf(plan, "limits: {%s",
		 PICK("reelection: 40s, rejoin: 45s, gate: 40s, ", "",
		      "reelection: 30s, rejoin: 60s, gate: 30s, "));
	if (one_in(6))
		s->max_downtime_us = one_in(2) ? 1200 * US_PER_S : TIGHT_DOWNTIME_US;
	if (s->max_downtime_us)
		str_addf(plan, "max_downtime: %ds", (int)(s->max_downtime_us / US_PER_S));
	str_add(plan, "}\n");
}

/* An event gets the probe that can notice it. */
static void add_probes(struct scenario *s, struct str *plan)
{
	str_addf(plan, "probe: {usable: %s", PICK("true", "true", "false"));
	if (one_in(4))
		str_add(plan, ", search: 1s");
	if (s->events & EVENT(WRITES_LOST) || one_in(5))
		str_add(plan, ", write: 500ms");
	if (s->events & EVENT(CHECK_FAILS) || one_in(5))
		str_add(plan, ", checks: {shop: {command: shop, every: 1s, required: true}}");
	if (s->events & EVENT(OUTAGE) || one_in(8))
		str_add(plan, ", alerts: {prometheus: 'http://monitor:9090', wait: 20s, "
			      "keep_down: 1m}");
	str_add(plan, "}\n");
}

static void add_zones(const struct scenario *s, struct str *plan)
{
	str_add(plan, "  zones: {nodes: {");
	for (int zone = 0; zone < N_ZONES; zone++) {
		str_addf(plan, "%c: [", 'a' + zone);
		for (int i = zone; i < s->n_nodes; i += N_ZONES)
			str_addf(plan, "n%d, ", i + 1);
		str_add(plan, "], ");
	}
	str_add(plan, "}}\n");
}

static void add_cluster(struct scenario *s, struct str *plan)
{
	static const char *const verbs[] = {"stop", "kill",   "pause",	"resume", "cut",
					    "mend", "vanish", "freeze", "thaw",	  "status"};

	str_add(plan, "cluster:\n  driver: command\n");
	if (s->needs_password)
		str_add(plan, "  auth: {user: drill, password_env: " PASSWORD_VARIABLE "}\n");
	str_addf(plan, "  sizes: {%d: {hosts: [", s->n_eligible);
	for (int i = 0; i < s->n_nodes; i++)
		str_addf(plan, "'https://n%d:9200', ", i + 1);
	str_add(plan, "]}}\n");
	if (!s->plan_lacks_zones)
		add_zones(s, plan);
	str_add(plan, "  command:\n    timeout: 25s\n");
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		if (!str_same(verbs[i], s->missing_command))
			str_addf(plan, "    %s: [node, %s, '{node}']\n", verbs[i], verbs[i]);
	str_addf(plan, "    start: %s\n",
		 s->restarts_by_itself ? "auto" : "[node, start, '{node}']");
}

static void write_plan(const struct str *plan)
{
	FILE *file = fopen("plan.yml", "w");

	if (!file || fputs(plan->s, file) < 0 || fclose(file)) {
		perror("simulate: plan.yml");
		exit(2);
	}
}

void scenario_write_plain_plan(void)
{
	str_auto struct str plan = STR_INIT;

	str_add(&plan, "schema: 3\nstudy: {rto: 10m}\ntrials: 1\nwarmup: 0\npause: {jitter: 0s}\n"
		       "poll: {fast: 200ms, rejoin: 400ms, idle: 800ms}\n"
		       "limits: {reelection: 20s, rejoin: 30s, gate: 15s}\n");
	add_cluster(&sim->scenario, &plan);
	write_plan(&plan);
}

void scenario_choose(uint64_t seed)
{
	struct scenario *s = &sim->scenario;
	str_auto struct str plan = STR_INIT;

	s->seed = seed;
	rng_seed(&sim->rng, seed, 0);
	choose_cluster(s);
	choose_events(s);
	if (one_in(16)) {
		choose_watch(s);
		return;
	}
	s->is_always_yellow = one_in(4);
	str_add(&plan, "schema: 3\nstudy: {rto: 10m}\ntrials: 2\nhooks: {guard: guard}\n"
		       "poll: {fast: 200ms, rejoin: 400ms, idle: 800ms}\n");
	str_addf(&plan, "allow: [quorum_loss, unavailable_indices, shared_disk%s]\n",
		 s->is_always_yellow ? ", unassigned_shards" : "");
	str_addf(&plan, "order: {seed: %d}\n", (int)scenario_random_below(1000));
	add_factors(s, &plan);
	add_probes(s, &plan);
	s->needs_password = one_in(3);
	add_cluster(s, &plan);
	write_plan(&plan);
	if (sim->tells_story)
		fputs(plan.s, stdout);
}
