/* forecast: says what the failures of a master would cost, from a file of settings. */
#include "collector/inspect/forecast/forecast.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/out.h"
#include "lib/mem.h"
#include <errno.h>
#include <stdio.h>
#include <string.h>

enum { MAX_MIB = 16, MAX_BYTES = MAX_MIB << 20, MAX_MASTERS = 99 };
enum { MAX_RETRIES = 255 }; /* Linux allows no more. */

static int forecast_file(const char *file, const struct forecast_options *options, texts *ret_lines,
			 struct err *err)
{
	bool is_input = strcmp(file, "-") == 0;
	const char *name = is_input ? "standard input" : file;
	FILE *in = is_input ? stdin : fopen(file, "re");
	mem_auto char *text = mem_alloc(MAX_BYTES + 1);
	size_t n = in ? fread(text, 1, MAX_BYTES + 1, in) : 0;

	if (!in || ferror(in))
		err_set(err, ERR_ENV, "%s: cannot read the settings: %s", name, strerror(errno));
	else if (n > MAX_BYTES)
		err_set(err, ERR_ENV,
			"%s: the file is larger than %d MiB; pass only the part that describes the "
			"Elasticsearch or OpenSearch nodes",
			name, MAX_MIB);
	else
		forecast_text(name, text, n, options, ret_lines, err);
	if (in && !is_input)
		fclose(in);
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct forecast_options options = FORECAST_OPTIONS_INIT;
	const struct opt opts[] = {
		OPT_NUMBER(0, "master-eligible", &options.n_master_eligible, "N", 1, MAX_MASTERS,
			   "number of master-eligible nodes, if FILE does not say"),
		OPT_NUMBER(0, "tcp-retries", &options.n_retries, "N", 0, MAX_RETRIES,
			   "net.ipv4.tcp_retries2 on the nodes (default: from FILE, or 15)"),
		OPT_END,
	};
	struct opt_args args = {0};
	texts lines = {0};
	int code = opt_parse(verb, opts, argc, argv, &args, err);

	if (code || forecast_file(args.v[0], &options, &lines, err))
		return code ? code : err->code;
	out_line(FORECAST_HEAD);
	for (size_t i = 0; i < lines.n; i++)
		out_line("  %s", lines.v[i]);
	return 0;
}

const struct opt_verb verb_forecast = {
	.name = "forecast",
	.args = "FILE [--master-eligible N] [--tcp-retries N]",
	.summary = "Predicts how long a cluster would be down if its master failed.",
	.text = "Reads the cluster's settings from FILE, and does not connect to the cluster. FILE "
		"can be an elasticsearch.yml or opensearch.yml, a Compose file, Kubernetes "
		"manifests, Helm values, Ansible variables, or the saved response to GET "
		"_nodes/settings or GET _cluster/settings?include_defaults=true; - is standard "
		"input. The forecast names the settings that it used, what it assumed, and what "
		"would help. 'rejoin check --hosts' makes the same forecast for a running "
		"cluster.\n",
	.example = "rejoin forecast /etc/elasticsearch/elasticsearch.yml\n"
		   "rejoin forecast compose.yml\n"
		   "helm get manifest search | rejoin forecast -\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
