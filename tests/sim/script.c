/* simulate --script: runs the commands of a script, which are its lines that begin with "$ ". It
 * keeps comments and empty lines, and replaces all others with what happens now. */
#include "tests/sim/script.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

enum { MAX_WORDS = 40 };

struct script *script;

/* What the case has shown so far. Later commands only print what differs. */
static struct str first_check, last_recording;
static int n_overrides_of_first_check, n_requests_of_first_check;
static int64_t first_check_took_us;
static bool is_recording_altered;

static void fail(const char *what, const char *word)
{
	fprintf(stderr, "simulate: %s '%s'\n", what, word ? word : "");
	exit(2);
}

/* ---- words ---- */

/* Takes the first word off the line. Single quotes keep its spaces. NULL: there is none. */
static char *take_word(char **line)
{
	if (!*line)
		return NULL;
	*line += strspn(*line, " ");
	if (!**line)
		return NULL;
	if (**line != '\'')
		return strsep(line, " ");
	++*line;
	return strsep(line, "'");
}

static char *need_word(char **line)
{
	char *word = take_word(line);

	if (!word)
		fail("a word is missing", NULL);
	return word;
}

/* Takes a word such as n2, if the line begins with one. */
static int take_node(char **line)
{
	if (!*line)
		return NO_NODE;
	*line += strspn(*line, " ");
	if (**line != 'n' || atoi(*line + 1) < 1)
		return NO_NODE;
	return atoi(take_word(line) + 1) - 1;
}

static int64_t us_of(const char *seconds)
{
	return (int64_t)(atof(seconds) * 1000 + 0.5) * US_PER_MS;
}

/* ---- the cluster ---- */

static void end_events(char *line)
{
	events_end();
	script->n_overrides = script->n_delayed = 0;
	script->failing_sql[0] = '\0';
}

static void note_true(sqlite3_stmt *row, void *flag)
{
	*(bool *)flag = true;
}

/* The rules of seeds expect generous limits, and know no overrides. These two hold all the same. */
static void end_case(void)
{
	bool is_unsealed = false;
	sqlite3 *db = NULL;

	if (!last_recording.n || is_recording_altered)
		return;
	sim->tells_story = false;
	script->shown = SHOWN_NOTHING;
	end_events(NULL);
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	evidence_each_row(db, "SELECT 1 FROM session WHERE ended_by IS NULL", note_true,
			  &is_unsealed);
	if (!script->is_beyond_rules)
		intervals_check(db);
	sqlite3_close(db);
	if (!is_unsealed)
		rules_require(operator_run((const char *[]){"rejoin", "verify", RECORDING, NULL}) ==
				      0,
			      RULE_VERIFIES);
}

static void set_study(const char *kind)
{
	if (str_find(variants_kinds, kind) < 0)
		fail("there is no study of the kind", kind);
	script->is_brief = script->is_terse = true;
	scenario_make_plain_study((enum study_kind)str_find(variants_kinds, kind));
}

/* Returns false if a study has no such property. */
static bool set_study_property(struct scenario *s, const char *key, const char *value)
{
	if (str_same(key, "study"))
		set_study(value);
	else if (str_same(key, "found_other"))
		s->study.found_value = 3;
	else if (str_same(key, "restore_hook"))
		s->study.has_restore_hook = true;
	else if (str_same(key, "failure") && str_find(variant_hooks_failures, value) >= 0)
		s->study.failure = (enum hook_failure)str_find(variant_hooks_failures, value);
	else if (str_same(key, "last_copy"))
		s->study.copy_us = us_of(value);
	else if (str_same(key, "reconfiguration"))
		s->study.reconfiguration_us = us_of(value);
	else if (str_same(key, "ctrl_c"))
		s->study.is_signal_ctrl_c = true;
	else
		return false;
	return true;
}

static void set_property(struct scenario *s, const char *key, const char *value)
{
	if (str_same(key, "nodes"))
		s->n_nodes = atoi(value);
	else if (str_same(key, "eligible"))
		s->n_eligible = atoi(value);
	else if (str_same(key, "election"))
		s->election_us = us_of(value);
	else if (str_same(key, "boot"))
		s->boot_us = us_of(value);
	else if (str_same(key, "exit"))
		script->exit_us = us_of(value);
	else if (str_same(key, "queued"))
		s->n_queued = atoi(value);
	else if (str_same(key, "drain"))
		s->drain_us = us_of(value);
	else if (str_same(key, "update"))
		s->update_us = us_of(value);
	else if (str_same(key, "arp"))
		s->arp_us = us_of(value);
	else if (str_same(key, "early"))
		s->early_us = us_of(value);
	else if (str_same(key, "late"))
		s->late_us = us_of(value);
	else if (str_same(key, "removal"))
		s->removal_us = us_of(value);
	else if (str_same(key, "lag"))
		s->most_lag_us = us_of(value);
	else if (str_same(key, "driver") && str_find(scenario_drivers, value) >= 0)
		s->platform = (enum platform)str_find(scenario_drivers, value);
	else if (str_same(key, "login"))
		s->login_us = us_of(value);
	else if (str_same(key, "runbook"))
		s->runbook_us = us_of(value);
	else if (str_same(key, "copy"))
		s->copy_us = us_of(value);
	else if (str_same(key, "move"))
		s->move_us = us_of(value);
	else if (str_same(key, "stall"))
		s->stall_us = us_of(value);
	else if (str_same(key, "always_moves"))
		s->always_moves = true;
	else if (str_same(key, "narrow_role"))
		s->has_narrow_role = true;
	else if (str_same(key, "rebuilds"))
		s->rebuilds = true;
	else if (str_same(key, "until_rebuilt"))
		s->rebuilds = s->awaits_rebuild = true;
	else if (str_same(key, "brief"))
		script->is_brief = true;
	else if (str_same(key, "terse"))
		script->is_brief = script->is_terse = true;
	else if (str_same(key, "first_move"))
		s->first_move_us = us_of(value);
	else if (str_same(key, "move_gap"))
		s->move_gap_us = us_of(value);
	else if (str_same(key, "detours"))
		s->has_detours = true;
	else if (str_same(key, "churn"))
		s->churn_us = us_of(value);
	else if (str_same(key, "default_limits"))
		s->has_default_limits = true;
	else if (str_same(key, "default_polls"))
		s->has_default_polls = true;
	else if (str_same(key, "limited_logins"))
		s->limits_logins = true;
	else if (str_same(key, "unlimited_logins"))
		s->limits_logins = false;
	else if (str_same(key, "probing"))
		s->probing_us = us_of(value);
	else if (str_same(key, "broken_probe"))
		s->has_broken_probe = true;
	else if (str_same(key, "broken_probes"))
		s->has_only_broken_probes = true;
	else if (str_same(key, "filtered"))
		sim->world.has_filter = true;
	else if (str_same(key, "ordered"))
		s->is_ordered = true;
	else if (str_same(key, "pre_stop"))
		s->pre_stop_us = us_of(value);
	else if (str_same(key, "back_off"))
		s->back_off_us = us_of(value);
	else if (str_same(key, "block"))
		s->uses_block = true;
	else if (str_same(key, "kill_errs"))
		s->kill_errs = true;
	else if (str_same(key, "start_waits"))
		s->start_waits = true;
	else if (str_same(key, "crash_repeats"))
		s->crash_repeats = true;
	else if (str_same(key, "status_errs"))
		s->status_errs = true;
	else if (str_same(key, "logs_crash"))
		s->logs_crash = true;
	else if (str_same(key, "moves"))
		s->moves_nodes = true;
	else if (str_same(key, "enrolled"))
		s->is_enrolled = true;
	else if (str_same(key, "dedicated"))
		s->has_dedicated_masters = true;
	else if (str_same(key, "cut_hides"))
		s->cut_hides_node = true;
	else if (str_same(key, "supervised"))
		s->restarts_by_itself = true;
	else if (str_same(key, "yellow"))
		s->is_always_yellow = true;
	else if (str_same(key, "password"))
		s->needs_password = true;
	else if (str_same(key, "no_status"))
		s->missing_command = "status";
	else if (str_same(key, "no_kill"))
		s->missing_command = "kill";
	else if (str_same(key, "no_vanish"))
		s->missing_command = "vanish";
	else if (str_same(key, "no_zones"))
		s->plan_lacks_zones = true;
	else if (str_same(key, "pods"))
		script->has_pods = true;
	else if (str_same(key, "owned"))
		script->is_owned = true;
	else if (str_same(key, "upgraded"))
		script->is_upgraded = true;
	else if (str_same(key, "show_status"))
		script->shows_status = true;
	else if (str_same(key, "terminal"))
		script->has_terminal = true;
	else if (str_same(key, "late_updates"))
		script->has_late_updates = true;
	else if (str_same(key, "show_requests"))
		script->shows_requests = true;
	else if (str_same(key, "show_counts"))
		script->shows_counts = true;
	else if (str_same(key, "exact"))
		script->shows_counts = script->shows_exact_times = true;
	else if (!set_study_property(s, key, value))
		fail("a cluster has no property", key);
}

static void set_properties(char *line)
{
	for (char *word; (word = take_word(&line));) {
		const char *key = strsep(&word, "=");

		set_property(&sim->scenario, key, word ? word : "");
	}
}

static void begin_case(char *line)
{
	struct scenario *s = &sim->scenario;

	end_case();
	layout_clear();
	main_empty_folder(".");
	memset(sim, 0, sizeof *sim);
	*script = (struct script){.exit_us = 250 * US_PER_MS};
	str_clear(&first_check);
	str_clear(&last_recording);
	is_recording_altered = false;
	scenario_begin_plain();
	set_properties(line);
	if (!s->n_eligible)
		s->n_eligible = s->n_nodes;
	s->restarts_by_itself |= s->platform == PLATFORM_KUBERNETES;
	scenario_write_plain_plan(1);
	setenv(PASSWORD_VARIABLE, PASSWORD, 1);
	if (s->rebuilds)
		layout_begin_routing();
	world_begin();
	script->begun_us = script->last_line_us = sim->world.now_us;
	sim->tells_story = true;
}

/* ---- what happens to it ---- */

static void begin_event(char *line)
{
	const char *name = need_word(&line);
	int node = take_node(&line);
	const char *length = take_word(&line);

	for (int i = 0; i < N_EVENTS; i++) {
		if (!str_same(event_names[i], name))
			continue;
		sim->events[i] = (struct event_state){.due_us = sim->world.now_us,
						      .length_us = length ? us_of(length) : 0,
						      .node = node};
		return;
	}
	fail("there is no event", name);
}

static void change_node(char *line)
{
	int node = take_node(&line);
	const char *verb = need_word(&line);

	if (node == NO_NODE || node >= sim->scenario.n_nodes)
		fail("expected a node before", verb);
	script->is_beyond_rules = true;
	commands_act_by_hand(verb, node);
}

static void add_override(int node, const char *subject, const char *value)
{
	if (!value || script->n_overrides == MAX_OVERRIDES)
		fail("cannot override", subject);
	script->is_beyond_rules = true;
	overrides_add(node, subject, value);
}

static void change_answer(char *line)
{
	int node = take_node(&line);
	const char *path = need_word(&line);

	add_override(node, path, line);
}

static void change_command(char *line)
{
	const char *name = need_word(&line);
	int node = take_node(&line);

	add_override(node, name, line);
}

static void break_store(char *line)
{
	script->is_beyond_rules = true;
	snprintf(script->failing_sql, sizeof script->failing_sql, "%s", line ? line : "");
}

static void set_clock(char *line)
{
	script->clock_step_us += us_of(need_word(&line));
}

static void delay_command(char *line)
{
	struct delayed_command *delayed;

	if (script->n_delayed == MAX_DELAYED)
		fail("too many commands wait, such as", line);
	delayed = &script->delayed[script->n_delayed++];
	delayed->delay_us = us_of(need_word(&line));
	snprintf(delayed->note, sizeof delayed->note, "%s", need_word(&line));
	snprintf(delayed->line, sizeof delayed->line, "%s", line ? line : "");
}

/* ---- what the operator does ---- */

static void let_time_pass(char *line)
{
	world_advance(sim->world.now_us + us_of(need_word(&line)));
}

static void type_answer(char *line)
{
	snprintf(script->typed, sizeof script->typed, "%s", need_word(&line));
}

static void set_variable(char *line)
{
	const char *name = need_word(&line), *value = take_word(&line);

	script->is_beyond_rules = true;
	if (value)
		setenv(name, value, 1);
	else
		unsetenv(name);
}

static void remove_file(char *line)
{
	if (remove(line))
		fail("cannot remove", line);
}

static void alter_recording(char *line)
{
	sqlite3 *db = NULL;

	is_recording_altered = true;
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READWRITE, NULL);
	if (sqlite3_exec(db, line, NULL, NULL, NULL))
		fail(sqlite3_errmsg(db), line);
	sqlite3_close(db);
}

static void print_rows(char *line)
{
	mem_auto char *sql = mem_printf("SELECT %s", line);
	str_auto struct str rows = STR_INIT;

	transcript_describe_query(sql, &rows);
	transcript_print_new_lines("  ", rows.s, "");
}

/* Runs rejoin with these words, and then those of the line. KEY=VALUE stands for --set KEY=VALUE.
 */
static int run_verb(const char *first_words, char *line, enum shown shown)
{
	mem_auto char *words = mem_printf("rejoin %s %s", first_words, line ? line : "");
	const char *argv[MAX_WORDS + 1] = {0};
	char *rest = words;
	int argc = 0, exit_code;

	for (char *word; argc < MAX_WORDS - 1 && (word = take_word(&rest));) {
		if (strchr(word, '=') && !str_same(argv[argc - 1], "--require"))
			argv[argc++] = "--set";
		argv[argc++] = word;
	}
	script->shown = shown;
	script->n_requests = script->n_commands = 0;
	script->messages[0] = '\0';
	exit_code = operator_run(argv);
	script->typed[0] = '\0';
	return exit_code;
}

static void print_exit(int exit_code, int n_more_requests)
{
	str_auto struct str line = STR_INIT;

	str_addf(&line, "exit code %d", exit_code);
	if (script->is_terse)
		str_add(&line, sim->world.settings[0] ? "; locked" : "");
	else
		str_addf(&line, "; commands: %d", script->n_commands);
	if (script->has_late_updates && sim->world.has_probe_setting)
		str_add(&line, "; has the probe's setting");
	if (script->shows_counts)
		str_addf(&line, "; requests: %d", script->n_requests);
	else if (n_more_requests)
		str_addf(&line, "; requests: %+d", n_more_requests);
	transcript_add_line(line.s, NO_NODE);
}

static void run_recording_verb(const char *first_words, char *line, enum shown shown)
{
	int exit_code = run_verb(first_words, line, shown);
	struct str recording = STR_INIT;

	print_exit(exit_code, 0);
	transcript_describe_recording(&recording);
	transcript_print_new_lines("  ", recording.s, last_recording.n ? last_recording.s : "");
	str_done(&last_recording);
	last_recording = recording;
}

static void run_drill(char *line)
{
	mem_auto char *words =
		mem_printf("run plan.yml --db " RECORDING "%s", script->typed[0] ? "" : " --yes");

	run_recording_verb(words, line, SHOWN_MESSAGES);
}

static void run_watch(char *line)
{
	sim->scenario.fault = "watched";
	sim->scenario.target = "none";
	run_recording_verb("watch --hosts https://n1:9200 --db " RECORDING, line, SHOWN_MESSAGES);
}

static void run_heal(char *line)
{
	run_recording_verb("heal " RECORDING, line, SHOWN_ALL);
}

static int check_silently(char *line)
{
	bool has_plan = !line || !strstr(line, "--hosts");
	int exit_code;

	sim->tells_story = false;
	exit_code = run_verb(has_plan ? "check plan.yml --connect" : "check --connect", line,
			     SHOWN_NOTHING);
	sim->tells_story = true;
	return exit_code;
}

static void show_capacity(char *line)
{
	int exit_code = check_silently(line);

	transcript_print_capacity();
	printf("  exit code %d\n", exit_code);
	script->last_line_us = sim->world.now_us;
}

/* The first check of a case is printed whole. Later ones are compared with it, and then forget the
 * overrides that have come since. */
static void run_check(char *line)
{
	str_auto struct str findings = STR_INIT;
	int64_t begun_us = sim->world.now_us;
	int exit_code = check_silently(line);

	transcript_describe_check(&findings);
	if (first_check.n) {
		transcript_print_new_lines("- ", first_check.s, findings.s);
		transcript_print_new_lines("+ ", findings.s, first_check.s);
		script->n_overrides = n_overrides_of_first_check;
		script->last_line_us = begun_us + first_check_took_us;
	} else {
		transcript_print_new_lines("  ", findings.s, "");
		str_add(&first_check, findings.s);
		n_overrides_of_first_check = script->n_overrides;
		n_requests_of_first_check = script->n_requests;
		first_check_took_us = sim->world.now_us - begun_us;
		script->last_line_us = begun_us;
	}
	print_exit(exit_code, script->n_requests - n_requests_of_first_check);
}

/* ---- reports ---- */

/* Their wording has its own tests, so the transcript only has errors and the exit code. */
static void run_report(char *line)
{
	mem_auto char *words = mem_printf("%s " RECORDING, need_word(&line));
	int exit_code;

	sim->tells_story = false;
	exit_code = run_verb(words, line, SHOWN_MESSAGES);
	sim->tells_story = true;
	printf("  exit code %d\n", exit_code);
}

/* Reports wrap their lines, so any run of spaces and line breaks counts as one space. */
static char *unwrapped_output(void)
{
	struct str output = STR_INIT;

	str_add(&output, " ");
	for (const char *at = sim->output; *at; at++) {
		if (*at != ' ' && *at != '\n')
			str_add_n(&output, at, 1);
		else if (!str_ends(output.s, " "))
			str_add(&output, " ");
	}
	return str_take(&output);
}

static bool output_has(const char *text)
{
	mem_auto char *output = unwrapped_output();

	return strstr(output, text) != NULL;
}

static void quote_output(char *line)
{
	mem_auto char *output = unwrapped_output();
	const char *begin = line ? strstr(output, line) : NULL;
	const char *end = begin ? strstr(begin, ". ") : NULL;

	if (end)
		printf("  > %.*s.\n", (int)(end - begin), begin);
}

/* These end the script, so that UPDATE=1 cannot approve their failure. */

static void demand_text(char *line)
{
	if (line && output_has(line))
		return;
	fputs(sim->output, stderr);
	fail("this output should have", line);
}

static void demand_message(char *line)
{
	if (line && strstr(script->messages, line))
		return;
	fputs(script->messages, stderr);
	fail("these messages should have", line);
}

static void forbid_message(char *line)
{
	if (line && script->messages[0] && !strstr(script->messages, line))
		return;
	fputs(script->messages, stderr);
	fail("these messages should lack", line);
}

static void forbid_text(char *line)
{
	if (line && sim->output[0] && !output_has(line))
		return;
	fputs(sim->output, stderr);
	fail("this output should lack", line);
}

/* ---- the script ---- */

static const struct {
	const char *name;
	void (*run)(char *line); /* gets what follows the name; NULL: nothing does */
} commands[] = {
	{"cluster", begin_case},
	{"event", begin_event},
	{"repair", end_events},
	{"node", change_node},
	{"answer", change_answer},
	{"command", change_command},
	{"after", delay_command},
	{"wait", let_time_pass},
	{"type", type_answer},
	{"env", set_variable},
	{"remove", remove_file},
	{"sql", alter_recording},
	{"run", run_drill},
	{"watch", run_watch},
	{"heal", run_heal},
	{"check", run_check},
	{"store", break_store},
	{"clock", set_clock},
	{"select", print_rows},
	{"report", run_report},
	{"has", demand_text},
	{"lacks", forbid_text},
	{"says", demand_message},
	{"omits", forbid_message},
	{"quote", quote_output},
	{"change", set_properties},
	{"data", layout_describe_nodes},
	{"index", layout_describe_index},
	{"setting", layout_describe_setting},
	{"copies", routing_show_copies},
	{"capacity", show_capacity},
};

static void run_command(char *line)
{
	const char *name = need_word(&line);

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		if (!str_same(commands[i].name, name))
			continue;
		commands[i].run(line);
		world_touch();
		return;
	}
	fail("there is no command", name);
}

void script_note(const char *what)
{
	for (int i = 0; i < script->n_delayed; i++) {
		struct delayed_command *delayed = &script->delayed[i];

		if (!str_same(delayed->note, what))
			continue;
		delayed->note[0] = '\0';
		delayed->due_us = sim->world.now_us + delayed->delay_us;
		world_touch();
	}
}

void script_tick(void)
{
	for (int i = 0; i < script->n_delayed; i++) {
		struct delayed_command *delayed = &script->delayed[i];
		mem_auto char *line = NULL;

		if (delayed->note[0] || !delayed->line[0] || !world_has_come(delayed->due_us))
			continue;
		line = mem_strdup(delayed->line);
		delayed->line[0] = '\0';
		run_command(line);
	}
}

void script_run(FILE *file)
{
	str_auto struct str text = STR_INIT;
	char block[BUFSIZ], *rest;

	/* A verb that exits would move the position of the file, which it shares. */
	for (size_t n; (n = fread(block, 1, sizeof block, file));)
		str_add_n(&text, block, n);
	rest = text.s;
	while (rest && *rest) {
		char *line = strsep(&rest, "\n");

		if (!*line || *line == '#' || *line == '$')
			puts(line);
		if (*line == '$')
			run_command(line + 1);
	}
	end_case();
	layout_clear();
	str_done(&first_check);
	str_done(&last_recording);
}
