/* Feeds the trials of tests/cases/track/lanes.txt to a track, and compares all that it says with
 * that file, which explains its notation. UPDATE=1 writes the results anew. */
#include "lib/mem.h"
#include "lib/str.h"
#include "schema/track/counts.h"
#include "schema/track/gaps.h"
#include "schema/track/metrics.h"
#include "schema/track/track.h"
#include "tests/unit/snapshot_rig.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CASES "tests/cases/track/lanes.txt"
#define MS INT64_C(1000)
enum { N_NODES = 3, MAX_COLUMNS = 40, LABEL_WIDTH = 16 };

static const char *const names[N_NODES] = {"n0", "n1", "n2"};

struct lanes {
	const struct snapshot *views[128]; /* by letter */
	const char *states[N_NODES], *healths[N_NODES];
	const char *steps, *options;
};

/* ---- views ---- */

/* processes has a digit for each node, a dash if it is not listed, or a question mark if it has no
 * ephemeral id. voters lists ordinals. */
static const struct snapshot *make_view(struct snapshot_set *set, char master, int term,
					int version, const char *processes, const char *voters)
{
	str_auto struct str json = STR_INIT;
	struct err err = ERR_INIT;
	struct snapshot *view;

	str_addf(&json, "{\"version\":%d,", version);
	if (master != '-')
		str_addf(&json, "\"master_node\":\"id%c\",", master);
	str_add(&json, "\"nodes\":{");
	for (int i = 0; processes[i]; i++) {
		if (processes[i] == '-')
			continue;
		str_addf(&json, "%s\"id%d\":{\"name\":\"n%d\",\"roles\":[\"master\"]",
			 str_ends(json.s, "{") ? "" : ",", i, i);
		if (processes[i] != '?')
			str_addf(&json, ",\"ephemeral_id\":\"e%d-%c\"", i, processes[i]);
		str_add(&json, "}");
	}
	str_addf(&json, "},\"metadata\":{\"cluster_coordination\":{\"term\":%d,", term);
	str_add(&json, "\"last_committed_config\":[");
	for (int i = 0; voters[i]; i++)
		str_addf(&json, "%s\"id%c\"", i ? "," : "", voters[i]);
	str_add(&json, "]}}}");
	view = snapshot_parse(json.s, json.n, &err);
	assert_non_null(view);
	return snapshot_set_take(set, view);
}

/* ---- feeding ---- */

static int64_t column_us(size_t column)
{
	return (int64_t)(column + 1) * 1000 * MS;
}

static bool has(const struct lanes *lanes, const char *option)
{
	return strstr(lanes->options, option) != NULL;
}

static void set_options(const struct lanes *lanes, struct track_steps *steps)
{
	const char *end = strchr(lanes->steps, 'X');

	steps->came_back = has(lanes, "came_back");
	if (steps->came_back && end)
		steps->came_back_from =
			(struct interval){column_us((size_t)(end - lanes->steps)) - 300 * MS,
					  column_us((size_t)(end - lanes->steps))};
	steps->moved = has(lanes, "moved");
	steps->proxied = has(lanes, "proxied");
	steps->noop = has(lanes, "noop");
	steps->watched = has(lanes, "watched");
	steps->fault_slack_us = steps->watched ? 400 * MS : 0;
	steps->stay_alive = has(lanes, "stay_alive");
	steps->brief = has(lanes, "brief");
	steps->awaits_rebuild = has(lanes, "awaits_rebuild");
	steps->is_rebuild_given_up = has(lanes, "given_up");
	steps->none_lasted = has(lanes, "none_lasted");
	steps->is_start_in_doubt = has(lanes, "in_doubt");
	steps->fault_failed = has(lanes, "fault_failed");
}

/* victims has a bit for each node. */
static void take_nodes(struct track *t, int victims, int64_t us)
{
	struct track_steps *steps = track_steps(t);
	bool is_victim[TRACK_MAX_NODES] = {false};

	for (int i = 0; i < N_NODES; i++)
		is_victim[i] = victims >> i & 1;
	track_begin_fault(t, victims ? is_victim : NULL);
	if (steps->fault_issued_us == TRACK_NEVER)
		steps->fault_issued_us = us;
	steps->fault_done_us = us + 20 * MS;
}

static void end_victims(struct track *t, struct interval at)
{
	for (int i = 0; i < N_NODES; i++)
		if (track_is_victim(t, i))
			track_add_process_end(t, i, at);
	track_steps(t)->process_gone = at;
}

static void feed_step(struct track *t, char step, int64_t us)
{
	struct track_steps *steps = track_steps(t);

	if (step >= '0' && step <= '7')
		take_nodes(t, step - '0', us);
	else if (step == 'X')
		end_victims(t, (struct interval){us - 300 * MS, us});
	else if (step == 'x')
		end_victims(t, interval_not_until(us));
	else if (step == 'S' || step == 's')
		steps->start_issued_us = step == 'S' ? us : us + 100 * MS;
	else if (step == 'N')
		steps->noop_end_us = us + 150 * MS;
	if (step == 'S' && steps->watched)
		steps->silent_until_us = us - 1500 * MS;
}

static void feed_poll(struct track *t, const struct lanes *lanes, int node, size_t column)
{
	static const char healths[] = "-ryg";
	char state = lanes->states[node][column];
	char health = lanes->healths[node] ? lanes->healths[node][column] : 'g';
	int64_t sent_us = column_us(column) + (node + 1) * 100 * MS;
	struct sample_row sample = {.node = (uint8_t)node,
				    .view = lanes->views[(int)state],
				    .took_us = state == '-' ? 0 : 50 * MS};

	sample.done_us = sent_us + sample.took_us;
	if (state == '-')
		sample.outcome = SAMPLE_NET_ERROR;
	else if (state == '~')
		sample.outcome = SAMPLE_TIMEOUT;
	else if (state == '!')
		sample.outcome = SAMPLE_HTTP_ERROR;
	if (state != '.')
		track_add_sample(t, 0, &sample);
	if (health != '.')
		track_add_health(t, node, sent_us + 60 * MS, sent_us + 70 * MS,
				 (enum health)(strchr(healths, health) - healths));
}

/* ---- questions, after each column ---- */

static char yes(bool holds)
{
	return holds ? '#' : '.';
}

static char ordinal(int node)
{
	return (char)(node == -1 ? '.' : '0' + node);
}

/* Returns a digit with a bit for each node of which it holds. */
static char nodes_with(const struct track *t, bool (*holds)(const struct track *, int),
		       bool only_victims)
{
	int bits = 0;

	for (int i = 0; i < N_NODES; i++)
		if (!only_victims || track_is_victim(t, i))
			bits |= holds(t, i) << i;
	return (char)(bits ? '0' + bits : '.');
}

static bool is_proxied(const struct track *t, int node)
{
	return track_is_proxied(t, node, column_us(3) + 100 * MS);
}

static char side_master(const struct track *t, bool of_victims)
{
	const char *name = track_side_master(t, of_victims);

	return name ? name[1] : '.';
}

struct answers {
	struct {
		const char *question;
		char lane[MAX_COLUMNS + 1];
	} all[32];
	size_t n, column;
};

static void note(struct answers *a, const char *question, char answer)
{
	a->all[a->n].question = question;
	a->all[a->n++].lane[a->column] = answer;
}

static void ask_questions(const struct track *t, struct answers *a)
{
	a->n = 0;
	note(a, "at rest", yes(track_is_at_rest(t)));
	note(a, "healths differ", yes(!track_has_one_health(t)));
	note(a, "master", ordinal(track_master(t)));
	note(a, "of survivors", ordinal(track_survivors_master(t)));
	note(a, "of victims", side_master(t, true));
	note(a, "new master at", nodes_with(t, track_has_new_master, false));
	note(a, "first of them", ordinal(track_node_with_new_master(t)));
	note(a, "agreed", yes(track_agreed(t)));
	note(a, "masterless", yes(track_is_masterless(t)));
	note(a, "outage", yes(track_is_in_outage(t)));
	note(a, "survivors go on", yes(track_is_partitioned(t, false)));
	note(a, "victims go on", yes(track_is_partitioned(t, true)));
	note(a, "proxied", nodes_with(t, is_proxied, true));
	note(a, "lost", nodes_with(t, track_is_lost, true));
	note(a, "listed anew", nodes_with(t, track_is_listed_anew, true));
	note(a, "voters shrunk",
	     track_voters_shrunk(t) ? '#' : (track_victims_removed(t) ? 'r' : '.'));
	note(a, "victims back", yes(track_victims_back(t)));
	note(a, "redundant", track_redundant(t) ? '#' : (track_rejoined(t) ? 'r' : '.'));
	note(a, "lost survivor", ordinal(track_lost_survivor(t)));
	note(a, "dropped out", nodes_with(t, track_dropped_out, false));
	note(a, "went away", nodes_with(t, track_went_away, false));
	note(a, "restarted", nodes_with(t, track_restarted_unasked, false));
}

/* ---- results, at the end ---- */

static void add_interval(struct str *text, const char *name, struct interval at)
{
	if (at.lo_us == TRACK_NEVER && at.hi_us == TRACK_NEVER)
		return;
	str_addf(text, "%s %s ", str_ends(text->s, ":") ? "" : ",", name);
	if (at.lo_us != TRACK_NEVER)
		str_addf(text, "%.9g", (double)at.lo_us / 1e6);
	str_add(text, "..");
	if (at.hi_us != TRACK_NEVER)
		str_addf(text, "%.9g", (double)at.hi_us / 1e6);
}

static void add_metrics(const struct track *t, struct str *text)
{
	vec_auto metric_values values = {0};

	track_metrics(t, &values);
	for (enum origin origin = 0; origin < N_ORIGINS; origin++) {
		str_auto struct str line = STR_INIT;

		str_addf(&line, "  %s:", *origin_names[origin] ? origin_names[origin] : "own");
		vec_for (v, &values) {
			struct interval at = {v->censored == CENSORED_LEFT ? TRACK_NEVER : v->lo_us,
					      v->censored == CENSORED_RIGHT ? TRACK_NEVER
									    : v->hi_us};

			if (v->origin != origin)
				continue;
			add_interval(&line, metric_names[v->metric], at);
			if (v->observer >= 0)
				str_addf(&line, " at n%d", v->observer);
		}
		if (!str_ends(line.s, ":"))
			str_addf(text, "%s\n", line.s);
	}
}

static void add_events(const struct track *t, struct str *text)
{
	struct track_counts counts = track_count(t);
	struct interval length;
	int64_t term;
	int master = track_new_master(t, &term);

	str_addf(text, "  masters %d+%d, joins %d, drops %d, changes %zu", counts.masters,
		 counts.masters_after, counts.joins, counts.drops, track_master_changes(t)->n);
	if (master != -1 || term != -1)
		str_addf(text, ", n%d stayed in term %d", master, (int)term);
	add_interval(text, "reelection", track_reelection(t));
	add_interval(text, "agreed", interval_not_until(track_agreed_since_us(t)));
	for (int i = 0; i < N_NODES; i++)
		add_interval(text, "served", track_served_until(t, i));
	if (track_later_outage(t, TRACK_NEVER, &length))
		add_interval(text, "later outage", length);
	if (track_later_outage(t, column_us(5) + 250 * MS, &length))
		add_interval(text, "outage after 6.25 s", length);
	str_add(text, "\n");
}

/* Lists when each node fell silent, or began to name another master or term. */
static void list_namings(const struct lanes *lanes, naming_changes *ret_changes)
{
	for (int node = N_NODES - 1; node >= 0; node--) {
		struct naming_change last = {.master = -2};

		for (size_t column = 0; lanes->steps[column]; column++) {
			char state = lanes->states[node][column];
			const struct snapshot *view = lanes->views[(int)state];
			struct naming_change now = {
				.node = node,
				.at = {column_us(column) - 500 * MS, column_us(column)},
				.is_silent = !view,
				.master = snapshot_master_among(view, names, N_NODES),
				.term = view ? view->term : -1};

			if (state == '.' || (now.master == last.master && now.term == last.term))
				continue;
			vec_push(ret_changes, now);
			last = now;
		}
	}
}

static void add_gaps(const struct lanes *lanes, struct str *text)
{
	int64_t end_us = column_us(strlen(lanes->steps));
	vec_auto naming_changes changes = {0};
	vec_auto master_gaps gaps = {0}, absences = {0};
	str_auto struct str line = STR_INIT;

	list_namings(lanes, &changes);
	gaps_find(&changes, end_us, &gaps);
	gaps_find_absences(&changes, end_us, &absences);
	str_add(&line, "  in a watch:");
	vec_for (gap, &gaps)
		add_interval(&line, "gap", gap_length(gap));
	vec_for (absence, &absences)
		add_interval(&line,
			     absence == gaps_longest(&absences) ? "longest absence" : "absence",
			     gap_length(absence));
	if (!str_ends(line.s, ":"))
		str_addf(text, "%s\n", line.s);
}

/* Adds each reason only once. */
static void note_why_not_whole(const struct track *t, struct str *reasons)
{
	char why[100] = "stale";

	if (track_is_whole(t, N_NODES, HEALTH_GREEN, why, sizeof why))
		assert_string_equal(why, "");
	else if (!strstr(reasons->s, why + strlen("n0")))
		str_addf(reasons, "%s %s", str_ends(reasons->s, ":") ? "" : ";", why);
}

static int version_of(const struct lanes *lanes)
{
	if (has(lanes, "before_1_4"))
		return 10300;
	return has(lanes, "before_1_5") ? 10400 : VERSION_LATEST;
}

static void describe_trial(const struct lanes *lanes, struct str *text)
{
	struct track *t = track_new(N_NODES, names, version_of(lanes));
	size_t n_columns = strlen(lanes->steps);
	str_auto struct str reasons = STR_INIT;
	struct answers answers = {0};

	assert_in_range(n_columns, 1, MAX_COLUMNS);
	set_options(lanes, track_steps(t));
	str_add(&reasons, "  not whole:");
	for (; answers.column < n_columns; answers.column++) {
		feed_step(t, lanes->steps[answers.column], column_us(answers.column));
		for (int i = 0; i < N_NODES; i++)
			feed_poll(t, lanes, i, answers.column);
		ask_questions(t, &answers);
		note(&answers, "whole", yes(track_is_whole(t, 0, HEALTH_YELLOW, NULL, 0)));
		note_why_not_whole(t, &reasons);
	}
	for (size_t i = 0; i < answers.n; i++)
		if (strspn(answers.all[i].lane, ".") < n_columns)
			str_addf(text, "  %-*s%s\n", LABEL_WIDTH, answers.all[i].question,
				 answers.all[i].lane);
	str_addf(text, "%s\n", reasons.s);
	add_events(t, text);
	add_metrics(t, text);
	add_gaps(lanes, text);
	track_free(t);
}

/* ---- the file ---- */

/* Returns true if the line is the last one of a trial. The lanes point into it. */
static bool read_line(char *line, struct snapshot_set *set, struct lanes *lanes)
{
	char letter, master, processes[8], voters[8], *rest;
	int term, version;

	if (sscanf(line, "$ view %c %c %d %d %7s %7s", &letter, &master, &term, &version, processes,
		   voters) == 6) {
		lanes->views[(int)letter] =
			make_view(set, master, term, version, processes, voters);
		return false;
	}
	assert_true(strlen(line) > LABEL_WIDTH + 2);
	rest = line + LABEL_WIDTH + 2;
	if (str_starts(line, "$ health n")) {
		lanes->healths[atoi(line + strlen("$ health n"))] = rest;
	} else if (str_starts(line, "$ n")) {
		lanes->states[atoi(line + strlen("$ n"))] = rest;
	} else {
		lanes->steps = strsep(&rest, " ");
		lanes->options = rest ? rest : "";
	}
	return str_starts(line, "$ steps");
}

static void read_cases(struct str *ret_text)
{
	FILE *file = fopen(CASES, "r");
	char block[BUFSIZ];

	assert_non_null(file);
	for (size_t n; (n = fread(block, 1, sizeof block, file));)
		str_add_n(ret_text, block, n);
	fclose(file);
}

static void write_cases(const struct str *text)
{
	FILE *file = fopen(CASES, "w");

	assert_non_null(file);
	fputs(text->s, file);
	assert_int_equal(fclose(file), 0);
}

static void assert_same_lines(char *is, char *expected)
{
	for (int number = 1; is || expected; number++) {
		const char *line = strsep(&is, "\n"), *expected_line = strsep(&expected, "\n");

		if (!str_same(line, expected_line))
			fail_msg(CASES ":%d: expected '%s', got '%s'", number,
				 expected_line ? expected_line : "", line ? line : "");
	}
}

static void every_trial_has_a_title_of_its_own(void **state)
{
	str_auto struct str text = STR_INIT;
	vec_auto VEC(const char *) titles = {0};
	const char *previous = "";

	read_cases(&text);
	for (char *rest = text.s; rest;) {
		const char *line = strsep(&rest, "\n");

		if (str_starts(line, "$ n0")) {
			if (!str_starts(previous, "# "))
				fail_msg(CASES ": '%s' has no title", line);
			vec_for (title, &titles)
				if (str_same(*title, previous))
					fail_msg(CASES ": two trials are called '%s'", previous);
			vec_push(&titles, previous);
		}
		previous = line;
	}
	assert_true(titles.n > 0);
}

static void every_trial_has_its_results(void **state)
{
	str_auto struct str expected = STR_INIT, is = STR_INIT;
	struct snapshot_set *set = snapshot_set_new();
	mem_auto char *copy = NULL;
	struct lanes lanes = {0};
	int n_trials = 0;

	read_cases(&expected);
	copy = mem_strdup(expected.s);
	for (char *rest = copy; rest && *rest;) {
		char *line = strsep(&rest, "\n");

		if (*line != ' ')
			str_addf(&is, "%s\n", line);
		if (*line != '$' || !read_line(line, set, &lanes))
			continue;
		describe_trial(&lanes, &is);
		memset(lanes.healths, 0, sizeof lanes.healths);
		n_trials++;
	}
	snapshot_set_free(set);
	assert_true(n_trials > 0);
	if (getenv("UPDATE"))
		write_cases(&is);
	else
		assert_same_lines(is.s, expected.s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(every_trial_has_a_title_of_its_own),
					   cmocka_unit_test(every_trial_has_its_results)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
