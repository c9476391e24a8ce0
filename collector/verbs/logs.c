/* logs: reads past elections out of log files. solve.h says which file does what. */
#include "collector/drill/next_steps.h"
#include "collector/inspect/logs/print/print_data.h"
#include "collector/inspect/logs/print/print_lines.h"
#include "collector/inspect/logs/print/print_text.h"
#include "collector/inspect/logs/print/record.h"
#include "collector/inspect/logs/solve/copies.h"
#include "collector/inspect/logs/solve/solve.h"
#include "collector/plan/parse/value.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/cli/when.h"
#include "lib/format/timezone.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <string.h>

static const char *const formats[] = {"text", "json", "csv", "md", NULL};

/* ---- options ---- */

struct asked {
	struct opt_args paths;
	struct opt_list nodes;
	const char *since, *until, *timezone, *clock_error, *format, *db;
};

static int read_options(const struct asked *asked, struct past *past, struct err *err)
{
	past->since_us = 0;
	past->until_us = INT64_MAX;
	past->clock_error_us = -1;
	if (asked->timezone && !timezone_use(asked->timezone))
		err_set(err, ERR_USAGE,
			"--timezone: expected an offset such as +01:00 or a known time zone such "
			"as Europe/Berlin, got '%s'",
			asked->timezone);
	if (asked->since)
		when_read("since", asked->since, asked->timezone != NULL, &past->since_us, err);
	if (asked->until)
		when_read("until", asked->until, asked->timezone != NULL, &past->until_us, err);
	if (asked->clock_error && !plan_value_duration(asked->clock_error, &past->clock_error_us))
		err_set(err, ERR_USAGE, "--clock-error: expected a duration such as 50ms, got '%s'",
			asked->clock_error);
	if (asked->db && past->hides_names)
		err_set(err, ERR_USAGE,
			"--anonymize cannot be combined with --db; save the anonymized output to a "
			"file, then read that file with --db");
	if (!asked->paths.n && !asked->nodes.n)
		err_set(err, ERR_USAGE, "specify a log file, a folder, or - for standard input");
	return err->code;
}

/* ---- files ---- */

#define WHERE_LOGS_ARE                                                                             \
	"try /var/log/elasticsearch/ or /var/log/opensearch/, because a packaged server does not " \
	"log to the journal"

static int read_named_log(struct input *input, const char *named, struct err *err)
{
	const char *equals = strchr(named, '=');
	mem_auto char *node = NULL;

	if (!equals || equals == named || !equals[1])
		return err_set(err, ERR_USAGE, "--node: expected NAME=FILE, got '%s'", named);
	node = mem_strndup(named, (size_t)(equals - named));
	return input_read(input, equals + 1, node, err);
}

static int read_logs(struct input *input, const struct asked *asked, struct err *err)
{
	for (size_t i = 0; i < asked->nodes.n && !err->code; i++)
		read_named_log(input, asked->nodes.v[i], err);
	for (size_t i = 0; i < asked->paths.n && !err->code; i++)
		input_read(input, asked->paths.v[i], NULL, err);
	if (err->code || input->n_logs)
		return err->code;
	/* What could not be read is more likely the log than what could. */
	if (input->unread.code)
		return err_set(err, ERR_ENV, "%s", input->unread.text);
	/* journalctl -o cat prints nothing for a unit without entries. */
	if (!input->others.n && asked->paths.n && str_same(asked->paths.v[0], "-"))
		return err_set(err, ERR_ENV, "-: the input is empty; " WHERE_LOGS_ARE);
	if (!input->others.n)
		return err_set(err, ERR_ENV, "%s: the input is empty",
			       asked->paths.n ? asked->paths.v[0] : asked->nodes.v[0]);
	if (input->too_old)
		return err_set(err, ERR_ENV,
			       "%s: written by version 6 or older; rejoin supports Elasticsearch 7 "
			       "and later, and OpenSearch",
			       input->too_old);
	if (!input->first_line || !*input->first_line || input->past->hides_names)
		err_set(err, ERR_ENV, "%s: no Elasticsearch or OpenSearch log lines found",
			input->others.v[0]);
	else
		err_set(err, ERR_ENV,
			"%s: no Elasticsearch or OpenSearch log lines found; the file begins with: "
			"%s",
			input->others.v[0], input->first_line);
	return err_advise(err, WHERE_LOGS_ARE "; if this is such a log, save it as UTF-8");
}

/* ---- time zones ---- */

#define TIMEZONE_ADVICE "add --timezone with the server's zone, such as Europe/Berlin or UTC"

static const char *option_that_needs_zone(const struct asked *asked)
{
	if (asked->since)
		return "--since";
	if (asked->until)
		return "--until";
	return asked->db ? "--db" : NULL;
}

static bool has_line_with_zone(const struct past *past)
{
	vec_for (stretch, &past->stretches)
		if (!stretch->lacks_zone)
			return true;
	return false;
}

/* Without --timezone, only a JSON twin can tell the zone of a plain log. */
static int find_zones(struct input *input, const struct asked *asked, struct err *err)
{
	size_t file = copies_place_in_time(input->past);

	if (file == COPIES_NO_FILE)
		return 0;
	if (option_that_needs_zone(asked)) {
		err->omits_usage = true;
		return err_set(err, ERR_USAGE,
			       "%s: the timestamps in %s have no time zone; " TIMEZONE_ADVICE,
			       option_that_needs_zone(asked), input->files.v[file]);
	}
	input->past->lacks_zone = true;
	if (has_line_with_zone(input->past))
		past_warn(input->past,
			  "%s: the timestamps have no time zone, so they may not line up with "
			  "those that have one; " TIMEZONE_ADVICE,
			  input->files.v[file]);
	return 0;
}

/* ---- the verb ---- */

static void print_answer(const struct input *input, const struct clusters *clusters,
			 const char *format)
{
	str_auto struct str text = STR_INIT;
	bool is_data = strcmp(format, "json") == 0 || strcmp(format, "csv") == 0;

	if (strcmp(format, "json") == 0)
		print_json(input, clusters, &text);
	else if (strcmp(format, "csv") == 0)
		print_csv(clusters, &text);
	else if (strcmp(format, "md") == 0)
		print_markdown(input, clusters, &text);
	else
		print_text(input, clusters, &text);
	if (!is_data && input->past->hides_names) {
		str_add(&text, "\n");
		for (size_t i = 0; i < clusters->n; i++)
			print_lines(&clusters->v[i], &text);
	}
	out_in_format(text.s, format);
}

/* CSV has no place for warnings, but what the readers have left out must not go unnoticed. */
static void warn_of_input(const struct input *input)
{
	str_auto struct str others = STR_INIT;

	for (size_t i = 0; i < input->past->warnings.n; i++)
		log_warn("%s", input->past->warnings.v[i]);
	if (!input->unexpected.n)
		return;
	print_others(input->unexpected.v, input->unexpected.n, &others);
	log_warn("%s", others.s);
}

static void print_kept(const struct clusters *clusters, const char *db)
{
	mem_auto char *command = next_steps_report_command("page", db, ".html", false);
	size_t n = 0;

	for (size_t i = 0; i < clusters->n; i++)
		n += clusters->v[i].elections.n;
	log_info("saved %zu election%s to %s", n, plural(n), db);
	log_info("Next: %s", command);
}

static int run_logs(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct asked asked = {.format = "text"};
	struct past past = {0};
	struct input input = {.past = &past};
	struct clusters clusters = {0};
	const struct opt opts[] = {
		OPT_TEXT(0, "since", &asked.since, "TIME",
			 "ignore lines before this time, e.g. 30d, 12h or 2026-11-14T03:00"),
		OPT_TEXT(0, "until", &asked.until, "TIME", "ignore lines after this time"),
		OPT_TEXTS(0, "node", &asked.nodes, "NAME=FILE",
			  "read FILE as the log of this node; may be repeated"),
		OPT_TEXT(0, "timezone", &asked.timezone, "ZONE",
			 "time zone of the logs, --since and --until, e.g. Europe/Berlin"),
		OPT_TEXT(0, "clock-error", &asked.clock_error, "TIME",
			 "maximum clock skew between nodes, to compare their logs", OPT_ADVANCED),
		OPT_TEXT(0, "db", &asked.db, "FILE",
			 "also save the elections in a new recording, for use with the reports"),
		OPT_CHOICE(0, "format", &asked.format, "FORMAT", formats, "output format"),
		OPT_BOOL(0, "anonymize", &past.hides_names,
			 "replace all names, and append the master-related log lines"),
		OPT_END,
	};
	int code = opt_parse(verb, opts, argc, argv, &asked.paths, err);

	if (!code)
		code = read_options(&asked, &past, err);
	input.is_local = asked.timezone != NULL;
	if (!code)
		code = read_logs(&input, &asked, err);
	if (!code && !asked.timezone)
		code = find_zones(&input, &asked, err);
	if (!code) {
		if (strcmp(asked.format, "csv") == 0)
			warn_of_input(&input);
		solve_clusters(&past, input.files.n, &clusters);
		print_answer(&input, &clusters, asked.format);
		code = asked.db ? record_past(&clusters, asked.db, argc, argv, err) : 0;
		if (asked.db && !code)
			print_kept(&clusters, asked.db);
	}
	clusters_done(&clusters);
	input_done(&input);
	past_done(&past);
	vec_done(&asked.nodes);
	return code;
}

const struct opt_verb verb_logs = {
	.name = "logs",
	.args = "FILE|FOLDER|-... [OPTION...]",
	.summary = "Finds past elections in the logs of Elasticsearch or OpenSearch.",
	.text = "Reads plain and JSON logs, rotated and compressed ones, the output of kubectl "
		"logs and docker compose logs, and exports from log collectors. The output of "
		"journalctl works only if the server logs to the console, which a packaged server "
		"does not. One node's log is enough, but the result is more complete with the logs "
		"of all nodes. It warns if elections may be missing, and exits with code 3 if none "
		"of the lines can be parsed.\n",
	.example = "rejoin logs /var/log/elasticsearch/\n"
		   "kubectl logs es-0 | rejoin logs -\n"
		   "rejoin logs es1.log es2.log --timezone UTC --since 30d --format json\n",
	.min_args = 0,
	.max_args = -1,
	.run = run_logs,
};
