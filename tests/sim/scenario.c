/* What a seed chooses: a cluster, a plan, and one event. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>

const char *const scenario_faults[] = {"stop",	   "kill", "pause", "partition",
				       "handover", "noop", NULL};
const char *const scenario_targets[] = {"master",  "non_master", "random",    "majority", "cascade",
					"rolling", "zone",	 "each_zone", NULL};

enum { N_ZONES = 3 };

int64_t scenario_random_below(int64_t n)
{
	return (int64_t)rng_below(&sim->rng, (uint64_t)n);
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

static void choose_cluster(struct scenario *s)
{
	static const int sizes[] = {3, 3, 4, 5, 5, 7};

	s->n_eligible = sizes[scenario_random_below(sizeof sizes / sizeof *sizes)];
	s->n_nodes = s->n_eligible + (one_in(4) ? 2 : 0);
	s->election_us = random_us(100, 1600);
	s->boot_us = random_us(2000, 10000);
	s->removal_us = random_us(3000, 11000);
	s->own_notice_us = random_us(3000, 11000);
}

static void choose_event(struct scenario *s)
{
	s->event = (enum event)(one_in(5) ? EVENT_NONE : scenario_random_below(N_EVENTS));
	/* Most happens in the first seconds of a fault. */
	s->counts_from_fault = !one_in(5);
	s->event_delay_us = random_us(0, one_in(2) ? 4000 : 40000);
	s->ssh_fails_us = random_us(1000, 20000);
	s->ssh_fails_in_heal = one_in(2);
}

static void add_factors(struct scenario *s, struct str *plan)
{
	bool silences, ends_process, has_length;

	s->fault = pick(scenario_faults);
	s->target = pick(scenario_targets);
	silences = str_same(s->fault, "pause") || str_same(s->fault, "partition");
	ends_process = str_same(s->fault, "stop") || str_same(s->fault, "kill");
	has_length = silences && one_in(2);
	s->restarts_by_itself = ends_process && one_in(5);

	str_addf(plan, "factors: {fault: %s, target: %s", s->fault, s->target);
	if (has_length)
		str_addf(plan, ", for: %s", PICK("2s", "20s"));
	str_addf(plan, "}\nwarmup: %s\n", PICK("0", "1"));
	str_addf(plan, "return: %s\n", PICK("together", "one_by_one"));
	str_addf(plan, "pause: {jitter: %s}\n", one_in(12) ? "90s" : PICK("1s", "1s", "15s"));
	str_addf(plan, "limits: {%s}\n", PICK("", "max_downtime: 20m"));
}

/* An event gets the probe that can notice it. */
static void add_probes(struct scenario *s, struct str *plan)
{
	s->requires_check = s->event == EVENT_CHECK_FAILS || one_in(5);
	str_addf(plan, "probe: {usable: %s", PICK("true", "true", "false"));
	if (one_in(4))
		str_add(plan, ", search: 1s");
	if (s->event == EVENT_WRITES_LOST || one_in(5))
		str_add(plan, ", write: 500ms");
	if (s->requires_check)
		str_add(plan, ", checks: {shop: {command: shop, every: 1s, required: true}}");
	if (s->event == EVENT_OUTAGE || one_in(5))
		str_add(plan, ", alerts: {prometheus: 'http://monitor:9090', wait: 20s, "
			      "keep_down: 1m}");
	str_add(plan, "}\n");
}

/* The hosts have no address, and only network.c knows their names. */
static void add_cluster(struct scenario *s, struct str *plan)
{
	static const char *const verbs[] = {"stop", "kill", "pause", "resume",
					    "cut",  "mend", "status"};

	s->needs_password = one_in(3);
	str_add(plan, "cluster:\n  driver: command\n");
	if (s->needs_password)
		str_add(plan, "  auth: {user: drill, password_env: " PASSWORD_VARIABLE "}\n");
	str_addf(plan, "  sizes: {%d: {hosts: [", s->n_eligible);
	for (int i = 0; i < s->n_nodes; i++)
		str_addf(plan, "'https://n%d:9200', ", i + 1);
	str_add(plan, "]}}\n  zones: {nodes: {");
	for (int zone = 0; zone < N_ZONES; zone++) {
		str_addf(plan, "%c: [", 'a' + zone);
		for (int i = zone; i < s->n_nodes; i += N_ZONES)
			str_addf(plan, "n%d, ", i + 1);
		str_add(plan, "], ");
	}
	str_add(plan, "}}\n  command:\n");
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		str_addf(plan, "    %s: [node, %s, '{node}']\n", verbs[i], verbs[i]);
	str_addf(plan, "    start: %s\n",
		 s->restarts_by_itself ? "auto" : "[node, start, '{node}']");
}

void scenario_choose(uint64_t seed)
{
	struct scenario *s = &sim->scenario;
	str_auto struct str plan = STR_INIT;
	FILE *file = fopen("plan.yml", "w");

	s->seed = seed;
	rng_seed(&sim->rng, seed, 0);
	choose_cluster(s);
	choose_event(s);
	str_add(&plan, "schema: 3\nstudy: {rto: 10m}\ntrials: 2\nallow: [quorum_loss, "
		       "unavailable_indices]\n"
		       "hooks: {guard: guard}\npoll: {fast: 100ms, rejoin: 200ms, idle: 500ms}\n");
	str_addf(&plan, "order: {seed: %d}\n", (int)scenario_random_below(1000));
	add_factors(s, &plan);
	add_probes(s, &plan);
	add_cluster(s, &plan);
	if (!file || fputs(plan.s, file) < 0 || fclose(file)) {
		perror("simulate: plan.yml");
		exit(2);
	}
	if (sim->tells_story)
		fputs(plan.s, stdout);
}
