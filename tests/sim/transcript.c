/* What the transcript of a script shows of rejoin's output, and of its recording. */
#include "collector/trial/progress.h"
#include "lib/mem.h"
#include "tests/sim/script.h"
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- output ---- */

void __real_progress_phase(struct trial *trial);
void __real_progress_trial(const struct trial *trial, const metric_values *values);

void __wrap_progress_phase(struct trial *trial)
{
	static const char *const notes[N_TRIAL_STATES] = {
		[TRIAL_GATE] = "phase gate",	 [TRIAL_BASELINE] = "phase baseline",
		[TRIAL_FAULT] = "phase fault",	 [TRIAL_WATCH] = "phase watch",
		[TRIAL_HEAL] = "phase heal",	 [TRIAL_REJOIN] = "phase rejoin",
		[TRIAL_SETTLE] = "phase settle", [TRIAL_PROBE] = "phase probe"};

	if (script)
		world_note(notes[trial->state], NO_NODE);
	__real_progress_phase(trial);
}

/* The line of a trial only repeats the recording. */
void __wrap_progress_trial(const struct trial *trial, const metric_values *values)
{
	if (!script)
		__real_progress_trial(trial, values);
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
	for (char *at = line; (at = strstr(at, "plan of ")); at++) {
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
	const char *program = str_starts(line, "Next: ") ? line + strlen("Next: ") : NULL;

	if (str_starts(line, "sealed; hash") || str_starts(line, "Copy the hash"))
		return;
	hide_what_varies(line);
	if (program && strrchr(program, '/'))
		program = strrchr(program, '/') + 1;
	if (program)
		dprintf(STDOUT_FILENO, "%9s | Next: rejoin%s\n", "", strchr(program, ' '));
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
		if (is_shown || str_starts(line, "time ") || str_starts(line, "if the master"))
			str_addf(ret_text, "%s\n", line);
	}
}

/* ---- the recording ---- */

#define NAME(id) "(SELECT name FROM node n WHERE n.node_id = " id ")"
#define OF_TRIAL "'trial ' || trial_id || ': ' || "

/* Each row becomes a line: its first column, then the name and value of each other one that is not
 * NULL. */
/* clang-format off */
static const char *const queries[] = {
	"SELECT 'study', trials_planned AS planned, s(finished_utc_us - 18e14) AS finished, "
	"iif(operator IS NULL, 'nobody', NULL) AS operator, ticket "
	"FROM study",
	"SELECT 'session ' || session_id, trials, ended_by, reason FROM session",
	"SELECT " OF_TRIAL "ifnull(outcome, 'open'), position, nullif(warmup, 0) AS warmup, "
	"s(base_us, end_us) AS during, "
	"nullif(s(start_utc_us - 18e14, end_utc_us - 18e14), s(base_us, end_us)) AS wall_clock, "
	"diagnosis, reason FROM trial",
	"SELECT " OF_TRIAL "'victim ' || " NAME("victim_node_id") ", "
	NAME("old_master_node_id") " AS old_master, " NAME("new_master_node_id") " AS new_master, "
	"term_before || '..' || ifnull(term_after, '') AS terms, masters, deposed, masters_after, "
	"joins, drops FROM trial WHERE victim_node_id",
	"SELECT " OF_TRIAL "action || ' ' || " NAME("step.node_id") ", "
	"s(issued_us, done_us) AS call, s(gone_lo_us, gone_hi_us) AS gone, s(undone_us) AS undone, "
	"error FROM step",
	"SELECT " OF_TRIAL "'loss ' || round, taken, n_lost, voters_before AS voters, "
	"nullif(left_out, '[]') AS left_out, predicted, worst, survived, voters_after AS after, "
	"s(reelection_lo_us, reelection_hi_us) AS reelection, cut_off_master, other_master "
	"FROM loss",
	"SELECT " OF_TRIAL
	"group_concat(printf('%s %s, copies %d+%d+%d, %d nodes', moment, health, "
	"copies_started, copies_recovering, copies_unassigned, "
	"(SELECT count(1) FROM json_each(nodes))) || "
	"ifnull(', n1 in zone ' || (nodes ->> '$.n1.zone'), ''), '; ') "
	"FROM (SELECT * FROM cluster_state ORDER BY moment DESC) GROUP BY trial_id",
	"SELECT " OF_TRIAL "'polls', sum(due) AS due, sum(ok) AS ok, sum(health) AS health "
	"FROM poll_count GROUP BY trial_id",
	"SELECT " OF_TRIAL "'changes', count(1) AS asked, s(min(sent_us), max(done_us)) AS during, "
	"sum(acked) AS accepted FROM change_probe GROUP BY trial_id",
	"SELECT " OF_TRIAL "'writes', due, sent, ok, found, lost, s(end_us) AS until "
	"FROM write_count",
	"SELECT " OF_TRIAL "'counter ' || name, value FROM discovery_stat",
	"SELECT " OF_TRIAL "'log of ' || " NAME("log_event.node_id") ", line, kind, term, "
	"s(lo_us, hi_us) AS written FROM log_event",
	"SELECT " OF_TRIAL "'probe ' || name, required, due, sent, s(end_us) AS until FROM probe",
	"SELECT " OF_TRIAL "probe || ' ' || state, alert, s(begin_lo_us, begin_hi_us) AS began, "
	"s(end_lo_us, end_hi_us) AS ended, detail FROM probe_interval",
	"SELECT " OF_TRIAL
	"group_concat(trim(metric || ' ' || observer) || ' ' || s(lo_us, hi_us), "
	"', ') FROM (SELECT * FROM metric WHERE origin IN ('fault_issued', 'start_issued', '') "
	"ORDER BY metric, observer) GROUP BY trial_id, origin",
	/* Seals have their own tests. What is declared by hand begins with the name of the account.
	 */
	"SELECT ifnull(" OF_TRIAL "'', '') || 'incident ' || kind, n, s(at_us) AS at, "
	"iif(kind IN ('earlier_head', 'seal_reopened', 'sealed_later'), NULL, "
	"substr(detail, max(1, instr(detail, 'declared at')))) AS detail FROM incident",
};
/* clang-format on */

/* s(US) and s(FROM_US, UNTIL_US) are times in seconds. They are NULL if all arguments are. */
static void seconds(sqlite3_context *result, int n_values, sqlite3_value **values)
{
	str_auto struct str text = STR_INIT;
	bool is_known = false;

	for (int i = 0; i < n_values; i++) {
		str_add(&text, i ? ".." : "");
		if (sqlite3_value_type(values[i]) == SQLITE_NULL)
			continue;
		str_addf(&text, "%.10g", sqlite3_value_double(values[i]) / US_PER_S);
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

void transcript_describe_recording(struct str *ret_text)
{
	sqlite3 *db = NULL;

	str_add(ret_text, "");
	if (access(RECORDING, F_OK))
		return;
	sqlite3_open_v2(RECORDING, &db, SQLITE_OPEN_READONLY, NULL);
	sqlite3_create_function(db, "s", -1, SQLITE_UTF8, NULL, seconds, NULL, NULL);
	for (size_t i = 0; i < sizeof queries / sizeof *queries; i++)
		evidence_each_row(db, queries[i], describe_row, ret_text);
	sqlite3_close(db);
	hide_what_varies(ret_text->s);
	ret_text->n = strlen(ret_text->s);
}
