/* forecast: says what the failures of a master would cost, from a file of settings. */
#include "collector/preflight/forecast_text.h"
#include "collector/verbs.h"
#include "lib/cli/out.h"
#include "lib/mem.h"
#include <errno.h>
#include <stdio.h>
#include <string.h>

enum { MAX_BYTES = 4 << 20, MAX_RETRIES = 255 }; /* Linux allows no more retries */

static int read_file(const char *file, struct forecast_settings *settings, struct err *err)
{
	bool is_input = strcmp(file, "-") == 0;
	FILE *in = is_input ? stdin : fopen(file, "re");
	mem_auto char *text = mem_alloc(MAX_BYTES);
	size_t n = in ? fread(text, 1, MAX_BYTES, in) : 0;

	if (!in || ferror(in))
		err_set(err, ERR_ENV, "%s: cannot read the settings: %s", file, strerror(errno));
	else
		forecast_read(is_input ? "standard input" : file, text, n, settings, err);
	if (in && !is_input)
		fclose(in);
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct forecast_settings settings = {.tcp_retries2 = FORECAST_LINUX_RETRIES};
	const struct opt opts[] = {
		OPT_NUMBER(0, "tcp-retries", &settings.tcp_retries2, "N", 0, MAX_RETRIES,
			   "net.ipv4.tcp_retries2 of every node"),
		OPT_END,
	};
	struct opt_args args = {0};
	ready_lines lines = {0};
	int code = opt_parse(verb, opts, argc, argv, &args, err);

	if (!code && read_file(args.v[0], &settings, err) == 0) {
		outlook_say(&settings, "", &lines);
		out_line(OUTLOOK_HEAD);
		vec_for (line, &lines)
			out_line("  %s", line->text);
	}
	ready_done(&lines);
	return code ? code : err->code;
}

const struct opt_verb verb_forecast = {
	.name = "forecast",
	.args = "FILE [--tcp-retries N]",
	.summary = "Says how long a cluster would be down if its master failed.",
	.text = "FILE has the cluster's settings, so nothing is asked or touched. It is the saved "
		"answer to GET _cluster/settings?include_defaults=true, or the elasticsearch.yml "
		"or opensearch.yml of a node; - is standard input. A setting that is missing has "
		"its "
		"default. 'rejoin check --connect' says the same about a running cluster.\n",
	.example = "rejoin forecast /etc/elasticsearch/elasticsearch.yml\n"
		   "rejoin forecast settings.json --tcp-retries 5\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
