/* What the transcript of a script shows of rejoin's output, and of its recording. */
#include "collector/trial/progress.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- times ---- */

#define TENTH_US (100 * US_PER_MS)
/* Many times are multiples of 50 ms. If they were rounded at the half, a shift of 1 ms would change
 * them all. Few times lie near this point. */
#define ROUNDED_UP_FROM_US 48600

/* Returns seconds, rounded to a tenth. */
static double round_time(int64_t us)
{
	int64_t n_tenths = (llabs(us) + TENTH_US - ROUNDED_UP_FROM_US) / TENTH_US;

	return (double)(us < 0 ? -n_tenths : n_tenths) / 10;
}

void transcript_add_line(const char *text, int node)
{
	static const char *const reactions[] = {"no master", "elected", "removed", "joined",
						"yellow",    "green",	NULL};

	if (script->is_terse && str_find(reactions, text) >= 0)
		return;
	if (script->is_brief && (str_starts(text, "phase ") || str_same(text, "exited")))
		return;
	dprintf(STDOUT_FILENO, "%+9.1f %s", round_time(sim->world.now_us - script->last_line_us),
		text);
	dprintf(STDOUT_FILENO, node == NO_NODE ? "\n" : " n%d\n", node + 1);
	script->last_line_us = sim->world.now_us;
}

/* A fault follows a poll at once, and the cluster's times are multiples of the polls' periods. This
 * delay keeps polls and events apart, so that a shift of 1 ms does not change their order. */
#define FAULT_DELAY_US 4500

static void place_first_fault(const struct trial *trial)
{
	if (trial->trial_id >= MAX_TRIALS) {
		dprintf(STDERR_FILENO, "simulate: raise MAX_TRIALS\n");
		abort();
	}
	/* A case may remove its recording, so an id can occur again. */
	if (trial->state == TRIAL_GATE)
		script->fault_us[trial->trial_id] = 0;
	if (trial->state != TRIAL_FAULT || script->fault_us[trial->trial_id])
		return;
	world_advance(sim->world.now_us + FAULT_DELAY_US);
	script->fault_us[trial->trial_id] = sim->world.now_us;
}

/* ---- output ---- */

void __real_progress_phase(struct trial *trial);
void __real_progress_trial(const struct trial *trial, const struct derived *derived);

void __wrap_progress_phase(struct trial *trial)
{
	static const char *const notes[N_TRIAL_STATES] = {
		[TRIAL_GATE] = "phase gate",	 [TRIAL_BASELINE] = "phase baseline",
		[TRIAL_FAULT] = "phase fault",	 [TRIAL_WATCH] = "phase watch",
		[TRIAL_HEAL] = "phase heal",	 [TRIAL_REJOIN] = "phase rejoin",
		[TRIAL_SETTLE] = "phase settle", [TRIAL_PROBE] = "phase probe"};

	events_note_aim((int)trial->state);
	sweep_note(notes[trial->state], NO_NODE);
	if (script) {
		place_first_fault(trial);
		world_note(notes[trial->state], NO_NODE);
	}
	__real_progress_phase(trial);
}

/* The line of a trial only repeats the recording, so only a script with a terminal shows it. */
void __wrap_progress_trial(const struct trial *trial, const struct derived *derived)
{
	events_note_aim(AIM_TRIAL_END);
	if (script)
		script_note("trial ends");
	if (!script || script->has_terminal)
		__real_progress_trial(trial, derived);
}

/* No verb has a terminal for its messages, so the real function would show nothing. */
__attribute__((format(printf, 1, 2))) void __wrap_log_status(const char *format, ...)
{
	va_list args;
	char *text;

	if (!script || !script->shows_status)
		return;
	va_start(args, format);
	text = mem_vprintf(format, args);
	va_end(args);
	dprintf(STDOUT_FILENO, "%9s | [%s]\n", "", text);
	free(text);
}

bool __wrap_log_is_terminal(void)
{
	return script && script->has_terminal;
}

/* Shows the first two lines of the progress when they change, as far as they fit in 80 columns. */
void __wrap_log_lines(const char *const *lines, size_t n)
{
	char progress[sizeof script->progress];

	if (!__wrap_log_is_terminal() || n < 2)
		return;
	snprintf(progress, sizeof progress, "[%.79s] [%.79s]", lines[0], lines[1]);
	if (str_same(progress, script->progress))
		return;
	snprintf(script->progress, sizeof script->progress, "%s", progress);
	dprintf(STDOUT_FILENO, "%9s | %s\n", "", progress);
}

/* The uuid of a study is random. */
static void hide_uuid(char *line, const char *before)
{
	for (char *at = line; (at = strstr(at, before));) {
		at += strlen(before);
		memset(at, 'x', strspn(at, "0123456789abcdef-"));
	}
}

/* The mark of a drill names its account, host, pid and folder. */
static void hide_mark(char *line)
{
	for (char *at = line; (at = strstr(at, "plan, run by ")); at++) {
		char *end = at + strcspn(at, "\n");

		memmove(at + strlen("plan"), end, strlen(end) + 1);
	}
}

static void hide_what_varies(char *line)
{
	hide_mark(line);
	hide_uuid(line, "metadata.rejoin.");
	hide_uuid(line, "rejoin-drill-");
}

static void print_line(char *line)
{
	const char *label = line + strspn(line, " ");
	bool is_step = str_starts(label, "Next: ") || str_starts(label, "Then: ");
	/* The folder of the program varies. */
	const char *command = is_step ? strstr(label, "rejoin ") : NULL;

	if (str_starts(line, "sealed; ") || str_starts(line, "Save this hash"))
		return;
	if (script->is_brief && (str_starts(line, "waiting for ") || str_starts(line, "checking ")))
		return;
	hide_what_varies(line);
	if (command)
		dprintf(STDOUT_FILENO, "%9s | %.4s: %s\n", "", label, command);
	else
		dprintf(STDOUT_FILENO, "%9s | %s\n", "", line);
}

/* Shows each request of a verb once, without its query. Most bodies have the drill's mark. */
void transcript_add_request(const struct request *request)
{
	static struct str shown;
	bool asks_for_privileges = str_starts(request->path, "/_security");
	mem_auto char *line = mem_printf("%9s > n%d %s %.*s%s%s\n", "", request->node + 1,
					 request->method, (int)strcspn(request->path, "?"),
					 request->path, asks_for_privileges ? " " : "",
					 asks_for_privileges ? request->body : "");

	hide_what_varies(line);
	if (shown.n && strstr(shown.s, line))
		return;
	str_add(&shown, line);
	dprintf(STDOUT_FILENO, "%s", line);
}

void transcript_add_output(const char *bytes, size_t n, bool is_error)
{
	static struct str error_line, output_line;
	struct str *line = is_error ? &error_line : &output_line;
	size_t n_kept = strlen(script->messages);

	snprintf(script->messages + n_kept, sizeof script->messages - n_kept, "%.*s", (int)n,
		 bytes);
	if (script->is_terse && !getenv("SHOW_MESSAGES"))
		return;
	if (script->shown == SHOWN_NOTHING || (script->shown == SHOWN_MESSAGES && !is_error))
		return;
	for (size_t i = 0; i < n; i++) {
		if (bytes[i] != '\n') {
			str_add_n(line, bytes + i, 1);
			continue;
		}
		if (line->n)
			print_line(line->s);
		str_clear(line);
	}
}

void transcript_print_new_lines(const char *prefix, const char *text, const char *other)
{
	mem_auto char *known = mem_printf("\n%s", other);
	mem_auto char *copy = mem_strdup(text);
	char *rest = copy;

	while (rest) {
		const char *line = strsep(&rest, "\n");
		mem_auto char *whole = mem_printf("\n%s\n", line);

		if (*line && !strstr(known, whole))
			printf("%s%s\n", prefix, line);
	}
}

/* Leaves out the plan, the forecast and the conclusion, which have their own tests. */
void transcript_describe_check(struct str *ret_text)
{
	mem_auto char *copy = mem_strdup(sim->output);
	bool is_shown = false;

	str_add(ret_text, "");
	for (char *rest = copy; rest;) {
		const char *line = strsep(&rest, "\n");
		bool is_heading = *line && *line != ' ';

		if (is_heading)
			is_shown = str_same(line, "connected") || str_same(line, "not checked") ||
				   str_same(line, "during the drill");
		if (is_shown || str_starts(line, "time ") ||
		    str_starts(line, "typical failover time") || str_starts(line, "forecast "))
			str_addf(ret_text, "%s\n", line);
	}
}

void transcript_print_capacity(void)
{
	mem_auto char *copy = mem_strdup(sim->output);
	bool is_in_section = false;

	for (char *rest = copy; rest;) {
		const char *line = strsep(&rest, "\n");
		bool is_unchecked = str_starts(line, "  room for large shards") ||
				    str_starts(line, "  the loss of a data node");

		if (*line != ' ' && *line != '!')
			is_in_section = strstr(line, "data node") != NULL;
		if (is_unchecked)
			printf("  not checked:%s\n", line + 1);
		else if (is_in_section || strstr(line, "! "))
			printf("  %s\n", line);
	}
}

/* ---- the recording ---- */

#define NAME(id) "(SELECT name FROM node n WHERE n.node_id = " id ")"
#define OF_TRIAL "'trial ' || trial_id || ': ' || "
#define GB(bytes) "round(" bytes " / 1e9, 1)"
/* Instants of a row that has a trial_id. */
#define AT(us) us " - origin(trial_id)"
#define SPAN(from_us, until_us) AT(from_us) ", " AT(until_us)
#define METRIC_LINES(format)                                                                       \
	"group_concat(trim(metric || ' ' || observer) || ' ' || " format "(lo_us, hi_us), ', ') "  \
	"FROM (SELECT * FROM metric WHERE origin IN ('fault_issued', 'start_issued', '') "         \
	"ORDER BY metric, observer) GROUP BY trial_id, origin"

/* Each row becomes a line: its first column, then the name and value of each other one that is not
 * NULL. */
/* clang-format off */
static const char *const queries[] = {
	"SELECT 'study', trials_planned AS planned, "
	"s(finished_utc_us - 18e14 - origin((SELECT max(trial_id) FROM trial))) AS finished, "
	"iif(operator IS NULL, 'nobody', NULL) AS operator, ticket "
	"FROM study",
	"SELECT 'session ' || session_id, trials, ended_by, reason FROM session",
	"SELECT " OF_TRIAL "ifnull(outcome, 'open'), position, nullif(warmup, 0) AS warmup, "
	"s(" SPAN("base_us", "end_us") ") AS during, "
	"nullif(nullif(exact(start_utc_us - 18e14 - base_us, end_utc_us - 18e14 - end_us), '0..0'), "
	"iif(end_us IS NULL, '0..', NULL)) AS wall_clock_ahead, "
	"diagnosis, reason FROM trial",
	"SELECT " OF_TRIAL "'victim ' || " NAME("victim_node_id") ", "
	NAME("old_master_node_id") " AS old_master, " NAME("new_master_node_id") " AS new_master, "
	"term_before || '..' || ifnull(term_after, '') AS terms, masters, deposed, masters_after, "
	"joins, drops FROM trial WHERE victim_node_id",
	"SELECT ifnull(" OF_TRIAL "'', '') || action || ' ' || " NAME("step.node_id") ", "
	"s(" SPAN("issued_us", "done_us") ") AS call, "
	"s(" SPAN("gone_lo_us", "gone_hi_us") ") AS gone, s(" AT("undone_us") ") AS undone, "
	"error FROM step",
	"SELECT " OF_TRIAL "'loss ' || round, taken, n_lost, voters_before AS voters, "
	"nullif(left_out, '[]') AS left_out, predicted, worst, survived, voters_after AS after, "
	"s(reelection_lo_us, reelection_hi_us) AS reelection, cut_off_master, other_master "
	"FROM loss",
	"SELECT " OF_TRIAL
	"group_concat(printf('%s %s, copies %d+%d+%d, %d nodes', moment, health, "
	"copies_started, copies_recovering, copies_unassigned, "
	"(SELECT count(1) FROM json_each(nodes))) || "
	"ifnull(', n1 in zone ' || json_extract(nodes, '$.n1.zone'), ''), '; ') "
	"FROM (SELECT * FROM cluster_state ORDER BY moment DESC) GROUP BY trial_id",
	"SELECT " OF_TRIAL "'changes', count(1) AS asked, "
	"s(" SPAN("min(sent_us)", "max(done_us)") ") AS during, "
	"sum(acked) AS accepted FROM change_probe GROUP BY trial_id",
	"SELECT " OF_TRIAL "'changes for the old master', count(1) AS asked, "
	"s(" SPAN("min(sent_us)", "max(done_us)") ") AS during, "
	"sum(acked) AS accepted FROM old_master_probe GROUP BY trial_id",
	"SELECT " OF_TRIAL "'writes', due, sent, ok, found, lost, s(" AT("end_us") ") AS until "
	"FROM write_count",
	"SELECT " OF_TRIAL "'counter ' || name, value FROM discovery_stat",
	"SELECT " OF_TRIAL "'log of ' || " NAME("log_event.node_id") ", line, kind, term, "
	"s(" SPAN("lo_us", "hi_us") ") AS written FROM log_event",
	"SELECT " OF_TRIAL "'probe ' || name, required, due, sent, s(" AT("end_us") ") AS until "
	"FROM probe",
	"SELECT " OF_TRIAL "probe || ' ' || state, alert, "
	"s(" SPAN("begin_lo_us", "begin_hi_us") ") AS began, "
	"s(" SPAN("end_lo_us", "end_hi_us") ") AS ended, detail FROM probe_interval",
	"SELECT " OF_TRIAL METRIC_LINES("s"),
	NULL
};

static const char *const brief_queries[] = {
	"SELECT " OF_TRIAL "ifnull(outcome, 'open'), position, reason FROM trial",
	"SELECT " OF_TRIAL "group_concat(metric || ' ' || s(lo_us, hi_us), ', ') FROM "
	"(SELECT * FROM metric WHERE metric IN ('lasting', 'node_away', 'rebuild') AND "
	"origin = 'fault_issued' ORDER BY metric) GROUP BY trial_id",
	NULL
};

static const char *const terse_queries[] = {
	"SELECT " OF_TRIAL "ifnull(outcome, 'open') FROM trial",
	"SELECT " OF_TRIAL "'application', nullif(restarted, 0) AS restarted, nullif(changes, '{}') AS changes "
	"FROM variant_application WHERE restarted OR changes <> '{}'",
	"SELECT 'incident ' || kind || ifnull(' in trial ' || trial_id, ''), nullif(count(1), 1) AS times "
	"FROM incident WHERE kind NOT IN ('earlier_head', 'seal_reopened', 'sealed_later') GROUP BY 1",
	NULL
};

/* These follow the full and the brief ones. Sizes are in GB. */
static const char *const last_queries[] = {
	"SELECT " OF_TRIAL "'rebuild of ' || " NAME("rebuild.node_id") ", shards, "
	GB("held_bytes") " AS held, receivers, s(delay_us) AS delay, s(least_us) AS least, "
	GB("expected_used_bytes") " || '/' || " GB("total_bytes") " AS expected, "
	"had_write_copy, s(waited_us) AS waited, " GB("used_bytes") " AS used, "
	"fullest_node || ' ' || " GB("fullest_used_bytes") " || '/' || " GB("fullest_total_bytes")
	" AS fullest FROM rebuild",
	/* Seals have their own tests. What is declared by hand begins with the name of the account.
	 */
	"SELECT ifnull(" OF_TRIAL "'', '') || 'incident ' || kind, n, "
	"s(" AT("at_us") ") AS at, "
	"iif(kind IN ('earlier_head', 'seal_reopened', 'sealed_later'), NULL, "
	"substr(detail, max(1, instr(detail, 'declared at')))) AS detail FROM incident",
	NULL
};

static const char *const count_queries[] = {
	"SELECT " OF_TRIAL "'polls', sum(due) AS due, sum(ok) AS ok, sum(health) AS health "
	"FROM poll_count GROUP BY trial_id",
	NULL
};

/* Each of these lines may change with any request before the fault, so there are few. */
static const char *const exact_queries[] = {
	"SELECT " OF_TRIAL "'exactly', exact(" SPAN("base_us", "end_us") ") AS during, "
	"(SELECT group_concat(action || ' ' || exact(" SPAN("issued_us", "done_us") ") || "
	"ifnull(' gone ' || exact(" SPAN("gone_lo_us", "gone_hi_us") "), '') || "
	"ifnull(' undone ' || exact(" AT("undone_us") "), ''), '; ') "
	"FROM step WHERE trial_id = trial.trial_id) AS steps, "
	"(SELECT exact(" SPAN("min(sent_us)", "max(done_us)") ") "
	"FROM change_probe WHERE trial_id = trial.trial_id) AS changes, "
	"(SELECT exact(reelection_lo_us, reelection_hi_us) "
	"FROM loss WHERE trial_id = trial.trial_id) AS reelection FROM trial",
	"SELECT " OF_TRIAL "'exactly, ' || " METRIC_LINES("exact"),
	NULL
};
/* clang-format on */

/* origin(TRIAL_ID) is when the trial's first fault really began. Without one, it is the beginning
 * of the case. */
static void origin(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	int trial_id = sqlite3_value_int(values[0]);
	int64_t fault_us = trial_id < MAX_TRIALS ? script->fault_us[trial_id] : 0;

	sqlite3_result_int64(result, fault_us ? fault_us : script->begun_us);
}

/* s(US) and s(FROM_US, UNTIL_US) are rounded times in seconds. They are NULL if all arguments are.
 * exact() is the same without rounding. */
static void seconds(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	const bool *is_exact = sqlite3_user_data(result);
	str_auto struct str text = STR_INIT;
	bool is_known = false;

	for (int i = 0; i < n_values; i++) {
		int64_t us = sqlite3_value_int64(values[i]);

		str_add(&text, i ? ".." : "");
		if (sqlite3_value_type(values[i]) == SQLITE_NULL)
			continue;
		str_addf(&text, "%.10g", *is_exact ? (double)us / US_PER_S : round_time(us));
		is_known = true;
	}
	if (is_known)
		sqlite3_result_text(result, text.s, -1, SQLITE_TRANSIENT);
}

static void describe_row(sqlite3_stmt *row, void *text)
{
	str_add(text, evidence_text_at(row, 0));
	for (int i = 1; i < sqlite3_column_count(row); i++)
		if (sqlite3_column_type(row, i) != SQLITE_NULL)
			str_addf(text, ", %s %s", sqlite3_column_name(row, i),
				 evidence_text_at(row, i));
	str_add(text, "\n");
}

static void describe_rows(sqlite3 *db, const char *const *statements, struct str *text)
{
	for (; *statements; statements++)
		evidence_each_row(db, *statements, describe_row, text);
}

static sqlite3 *open_recording(void)
{
	static bool no = false, yes = true;
	sqlite3 *db = NULL;

	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	sqlite3_create_function(db, "s", -1, SQLITE_UTF8, &no, seconds, NULL, NULL);
	sqlite3_create_function(db, "exact", -1, SQLITE_UTF8, &yes, seconds, NULL, NULL);
	sqlite3_create_function(db, "origin", 1, SQLITE_UTF8, NULL, origin, NULL, NULL);
	return db;
}

void transcript_describe_query(const char *sql, struct str *ret_text)
{
	sqlite3 *db = open_recording();

	str_add(ret_text, "");
	evidence_each_row(db, sql, describe_row, ret_text);
	sqlite3_close(db);
}

void transcript_describe_recording(struct str *ret_text)
{
	sqlite3 *db;

	str_add(ret_text, "");
	if (access(RECORDING, F_OK))
		return;
	db = open_recording();
	if (script->is_terse) {
		describe_rows(db, terse_queries, ret_text);
	} else {
		describe_rows(db, script->is_brief ? brief_queries : queries, ret_text);
		describe_rows(db, last_queries, ret_text);
	}
	if (script->shows_counts)
		describe_rows(db, count_queries, ret_text);
	if (script->shows_exact_times)
		describe_rows(db, exact_queries, ret_text);
	sqlite3_close(db);
	hide_what_varies(ret_text->s);
	ret_text->n = strlen(ret_text->s);
}
