#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/str.h"
#include "report/export/dir.h"
#include "report/export/to.h"
#include "report/out/interrupt.h"
#include "report/verbs/verbs.h"
#include <string.h>
#include <strings.h>

/* wanted ends with NULL. */
static int check_names(const struct store_views *views, const char *const *wanted, struct err *err)
{
	vec_auto VEC(const char *) names = {0};

	vec_for (view, views)
		vec_push(&names, view->name);
	vec_push(&names, NULL);
	for (; *wanted; wanted++)
		if (str_find(names.v, *wanted) < 0) {
			const char *near = str_nearest(*wanted, names.v);

			return err_set(err, ERR_USAGE, "--view %s: no such view%s%s%s", *wanted,
				       near ? "; did you mean " : "", near ? near : "",
				       near ? "?" : "");
		}
	return 0;
}

/* Removes the views that were not asked for. If none was named, all stay. */
static int choose(struct store_views *views, const char *const *wanted, struct err *err)
{
	struct store_views chosen = {0}, others = {0};

	if (!*wanted || check_names(views, wanted, err))
		return err->code;
	vec_for (view, views)
		if (str_find(wanted, view->name) >= 0)
			vec_push(&chosen, *view);
		else
			vec_push(&others, *view);
	vec_done(views);
	*views = chosen;
	store_views_done(&others);
	return 0;
}

static bool is_url(const char *to)
{
	return strncasecmp(to, "http://", 7) == 0 || strncasecmp(to, "https://", 8) == 0;
}

/* True for "ftp://host" or a misspelt http URL: it is not meant as a folder. */
static bool is_other_url(const char *to)
{
	size_t n = strspn(to, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+.-");

	/* HOST:PORT or USER:PASSWORD@HOST is a URL without its scheme, but ./a:1 is a folder */
	const char *colon = strrchr(to, ':');
	bool is_host = colon && !strchr(to, '/') && colon[1] &&
		       !colon[1 + strspn(colon + 1, "0123456789")];

	return is_host || (!strchr(to, '/') && strchr(to, '@')) ||
	       (n && to[n] == ':' && !is_url(to) &&
		(to[n + 1] == '/' || strncasecmp(to, "http:", 5) == 0 ||
		 strncasecmp(to, "https:", 6) == 0));
}

static int check_auth(const char *to, const struct access_options *access, struct err *err)
{
	if (is_other_url(to)) /* do not print it, as it may contain a password */
		return err_set(
			err, ERR_USAGE,
			"--to: name a folder, or a URL that begins with http:// or https://");
	if (!is_url(to) && (access_has_credentials(access) || access_has_tls(access)))
		return err_set(err, ERR_USAGE,
			       "credentials and --ca only work with --to https://...");
	if (is_url(to) && strpbrk(to, "@?#"))
		return err_set(err, ERR_USAGE,
			       "--to: the URL cannot contain a user, a query or a fragment");
	return access_check(access, err);
}

static int to_cluster(struct store *store, const struct store_views *views, bool are_named,
		      const char *to, const struct client_access *access, struct err *err)
{
	struct client *client = NULL;
	struct export_count count = {0};
	int64_t done;

	if (!client_open(to, access, &client, err))
		export_to(store, views, are_named, client, &count, err);
	client_close(client);
	done = count.created + count.updated + count.there;
	if (err->code && done)
		return err_wrap(err,
				"export incomplete (%lld documents exported so far; run the same "
				"command to continue)",
				(long long)done);
	if (err->code)
		return err_wrap(err, "export failed");
	log_info("%lld documents created, %lld updated, %lld already present, %lld failed",
		 (long long)count.created, (long long)count.updated, (long long)count.there,
		 (long long)count.failed);
	if (!count.failed)
		return 0;
	log_error("%lld documents were rejected", (long long)count.failed);
	return 1;
}

static int run_on(const char *path, const char *to, const char *const *wanted,
		  const struct client_access *access, struct err *err)
{
	struct store_views views = {0};
	struct store *store = NULL;
	int r = 0;

	if (!to)
		return err_set(err, ERR_USAGE, "export needs --to DIR or --to https://...");
	if (check_auth(to, &access->options, err) || interrupt_open(path, STORE_READ, &store, err))
		return err->code;
	if (!store_begin_reading(store, err) && !store_views_load(store, &views, err) &&
	    !choose(&views, wanted, err)) {
		report_warn_if_changed(path, store);
		r = is_url(to) ? to_cluster(store, &views, *wanted != NULL, to, access, err)
			       : export_dir(store, &views, to, err);
	}
	store_views_done(&views);
	store_close(store, err);
	return err->code ? err->code : r;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	const char *to = NULL;
	struct opt_args args = {0};
	vec_auto struct opt_list views = {0};
	struct client_access access = {.first_pause_us = US_PER_S / 2};
	const struct opt opts[] = {
		OPT_TEXT(0, "to", &to, "DIR|URL", "a new or empty folder, or http(s)://HOST:PORT"),
		OPT_TEXTS(0, "view", &views, "NAME", "only this view; may be repeated"),
		ACCESS_OPTS(&access.options),
		OPT_END,
	};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	vec_push(&views, NULL);
	return r ? r : run_on(args.v[0], to, views.v, &access, err);
}

const struct opt_verb verb_export = {
	.name = "export",
	.args = "RECORDING --to DIR|URL [--view NAME]...",
	.summary = "Exports a recording as CSV and NDJSON, or to Elasticsearch or OpenSearch.",
	.text = "Each view becomes VIEW.csv and VIEW.ndjson; datapackage.json has the types, units "
		"and meanings of all columns. In CSV, an empty field is NULL and \"\" is an empty "
		"string. The folder is created only if the export succeeds.\n"
		"\n"
		"In Elasticsearch or OpenSearch, each view goes to its own index, such as "
		"rejoin-trial or rejoin-metric. The large views v_sample and v_write are exported "
		"only if --view names them. Unfinished trials are skipped. It is safe to repeat an "
		"export, or to resume an interrupted one. The exit code is 1 if the cluster "
		"rejected documents.\n",
	.example = "rejoin export drill.sqlite --to drill-export\n"
		   "rejoin export drill.sqlite --to figures --view v_trial --view v_metric\n"
		   "rejoin export drill.sqlite --to https://es.example.com:9200 "
		   "\\\n"
		   "    --api-key-env ES_KEY\n",
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
