#include "collector/plan/probes/probes.h"
#include "collector/plan/probes/alert_match.h"
#include "collector/plan/probes/search_request.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

enum { MAX_CHECKS = 20, MAX_NAME = 40, MAX_QUERY = 16000 };

static const char *const sections[N_PROBE_KINDS] = {
	[PROBE_SEARCH] = "probe.search",
	[PROBE_ALERTS] = "probe.alerts",
	[PROBE_CHECK] = "probe.checks.NAME",
};
static const char *const whens[] = {"during", "after", NULL};

static const struct plan_type type_query, type_url;

#define AT(member) .offset = offsetof(struct plan_probe, member)
#define MS US_PER_MS
#define HOUR (3600 * US_PER_S)

/* clang-format off */
const struct plan_key plan_probe_keys[] = {
	{"probe.search.every", &plan_type_duration, AT(every_us), 10 * MS, 60000 * MS, "200ms"},
	{"probe.search.index", &plan_type_text, AT(index), 1, 1000, NULL},
	{"probe.search.query", &type_query, AT(query), 1, MAX_QUERY, NULL},
	{"probe.search.slow", &plan_type_duration, AT(slow_us), MS, 600000 * MS, "1s"},
	{"probe.search.timeout", &plan_type_duration, AT(timeout_us), 10 * MS, 600000 * MS, "5s"},
	{"probe.search.required", &plan_type_bool, AT(required), 0, 0, "false"},
	{"probe.alerts.prometheus", &type_url, AT(prometheus), 1, 1000, NULL},
	{"probe.alerts.alertmanager", &type_url, AT(alertmanager), 1, 1000, NULL},
	{"probe.alerts.match", &plan_type_texts, AT(match), 1, 1000, NULL},
	{"probe.alerts.every", &plan_type_duration, AT(every_us), 50 * MS, 60000 * MS, "1s"},
	{"probe.alerts.timeout", &plan_type_duration, AT(timeout_us), 10 * MS, 60000 * MS, "5s"},
	{"probe.alerts.wait", &plan_type_duration, AT(wait_us), 0, HOUR, "180s"},
	{"probe.alerts.keep_down", &plan_type_duration, AT(keep_down_us), 100 * MS, HOUR, NULL},
	{"probe.alerts.required", &plan_type_bool, AT(required), 0, 0, "false"},
	{"probe.checks.NAME.url", &type_url, AT(url), 1, 1000, NULL},
	{"probe.checks.NAME.command", &plan_type_text, AT(command), 1, 4000, NULL},
	{"probe.checks.NAME.when", &plan_type_text, AT(when), 1, 20, "during", whens},
	/* fill_check_defaults has the defaults of these two, which depend on `when`. */
	{"probe.checks.NAME.every", &plan_type_duration, AT(every_us), 50 * MS, HOUR, NULL},
	{"probe.checks.NAME.timeout", &plan_type_duration, AT(timeout_us), 10 * MS, HOUR, NULL},
	{"probe.checks.NAME.required", &plan_type_bool, AT(required), 0, 0, "false"},
	{0},
};
/* clang-format on */

/* ---- the keys of one kind -------------------------------------------------------------------- */

/* Each path is relative to the probe: "every", "auth.user". */
typedef VEC(struct plan_key) key_list;

/* Returns what follows "section." in path, "" if path is the section, or NULL. */
static const char *below_section(const char *path, const char *section)
{
	size_t n = strlen(section);

	if (!str_starts(path, section))
		return NULL;
	if (!path[n])
		return path + n;
	return path[n] == '.' ? path + n + 1 : NULL;
}

static key_list keys_of(enum probe_kind kind)
{
	key_list keys = {0};

	for (size_t i = 0; plan_probe_keys[i].path; i++) {
		struct plan_key key = plan_probe_keys[i];

		key.path = below_section(key.path, sections[kind]);
		if (key.path)
			vec_push(&keys, key);
	}
	if (kind == PROBE_SEARCH)
		return keys; /* it uses the cluster's credentials */
	for (size_t i = 0; i < plan_n_keys; i++) {
		struct plan_key key = plan_keys[i];

		if (!str_starts(key.path, "cluster.auth.") && !str_starts(key.path, "cluster.tls."))
			continue;
		key.path += strlen("cluster.");
		key.offset -= offsetof(struct plan_draft, plan.access);
		key.offset += offsetof(struct plan_probe, access);
		key.preset = NULL;
		vec_push(&keys, key);
	}
	return keys;
}

/* Returns the names in a section of the probe ("" for its top), with NULL at the end. The list
 * is empty if there is no such section. */
static plan_texts names_in(const key_list *keys, const char *section)
{
	plan_texts names = {0};

	vec_for (key, keys) {
		const char *rest = section[0] ? below_section(key->path, section) : key->path;
		mem_auto char *name = rest ? mem_strndup(rest, strcspn(rest, ".")) : NULL;

		if (name && !(names.n && strcmp(names.v[names.n - 1], name) == 0))
			vec_push(&names, mem_strdup(name));
	}
	vec_push(&names, NULL);
	names.n--;
	return names;
}

static void add_names(struct str *text, const plan_texts *names)
{
	for (size_t i = 0; i < names->n; i++)
		str_addf(text, "%s%s", i ? ", " : "", names->v[i]);
}

char *plan_probe_section(const struct plan_probe *probe)
{
	if (probe->kind == PROBE_CHECK)
		return mem_printf("probe.checks.%s", probe->name);
	return mem_strdup(sections[probe->kind]);
}

const struct plan_probe *plan_probe_of(const struct plan *plan, enum probe_kind kind)
{
	vec_for (probe, &plan->probes)
		if (probe->kind == kind)
			return probe;
	return NULL;
}

char *plan_own_search_index(const struct plan *plan, const char *of_writes)
{
	const struct plan_probe *search = plan_probe_of(plan, PROBE_SEARCH);

	return search && !search->index ? mem_printf("%s-search", of_writes) : NULL;
}

/* ---- URLs and queries ------------------------------------------------------------------------ */

/* True if a parameter of the URL has a name such as token or api_key. */
static bool has_secret_parameter(const char *url)
{
	static const char *const signs[] = {"token", "key",  "secret", "pass",
					    "pwd",   "auth", "sig",    "credential"};

	for (const char *at = strchr(url, '?'); at; at = strpbrk(at + 1, "&;")) {
		mem_auto char *name = mem_strndup(at + 1, strcspn(at + 1, "=&;"));

		for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
			if (strcasestr(name, signs[i]))
				return true;
	}
	return false;
}

/* The errors do not quote the URL, because it may hold a secret. */
static int read_url(const struct plan_node *value, const struct plan_key *key, void *to,
		    struct err *err)
{
	const char *url = value->text;
	int n_section = (int)(strrchr(key->path, '.') - key->path);

	if (value->kind != NODE_TEXT)
		return plan_wrong_type(value, key, err);
	/* A password may contain a slash, so any @ before the query counts. */
	if (memchr(url, '@', strcspn(url, "?")))
		return plan_fail(value, key->path, err,
				 "a URL cannot contain credentials; use %.*s.auth, or if the @ is "
				 "part of the path, encode it as %%40",
				 n_section, key->path);
	if (has_secret_parameter(url))
		return plan_fail(value, key->path, err,
				 "a parameter in this URL looks like a secret and would end up in "
				 "the recording; use %.*s.auth, or use a command check that reads "
				 "it from a variable listed in hooks.env",
				 n_section, key->path);
	if (!plan_url_base_bytes(url) || strpbrk(url, " \t\n") || (int64_t)strlen(url) > key->max)
		return plan_fail(value, key->path, err,
				 "expected a URL that begins with http:// or https:// and has no "
				 "spaces, e.g. http://localhost:9090/");
	return plan_type_text.read(value, key, to, err);
}

/* A text without quotes is a number, true, false or null if JSON can read it as one. */
static json_t *node_json(const struct plan_node *node)
{
	json_t *json;

	if (node->kind == NODE_TEXT) {
		json = node->plain ? json_loads(node->text, JSON_DECODE_ANY, NULL) : NULL;
		return json ? json : json_from_text(node->text);
	}
	json = node->kind == NODE_MAP ? json_object() : json_array();
	vec_for (item, &node->items) {
		if (node->kind == NODE_MAP)
			json_set_new(json, (*item)->key, node_json(*item));
		else
			json_array_append_new(json, node_json(*item));
	}
	return json;
}

static int refuse_repeated_keys(const struct plan_node *node, const char *path, struct err *err)
{
	for (size_t i = 0; i < node->items.n && !err->code; i++)
		if (node->kind != NODE_MAP || plan_repeated(node, i, path, err) == 0)
			refuse_repeated_keys(node->items.v[i], path, err);
	return err->code;
}

/* A map becomes the text of its JSON. */
static int read_query(const struct plan_node *value, const struct plan_key *key, void *to,
		      struct err *err)
{
	char **query = to;

	if (value->kind == NODE_LIST || (value->kind == NODE_TEXT && !value->text[0]))
		return plan_wrong_type(value, key, err);
	if (refuse_repeated_keys(value, key->path, err))
		return err->code;
	*query = value->kind == NODE_MAP ? json_compact(node_json(value)) : mem_strdup(value->text);
	if ((int64_t)strlen(*query) > key->max)
		return plan_fail(value, key->path, err, "too long; the limit is %d bytes",
				 MAX_QUERY);
	return 0;
}

static json_t *text_json(const struct plan_key *key, const void *at)
{
	return plan_type_text.json(key, at);
}

static void text_done(void *at)
{
	plan_type_text.done(at);
}

static const struct plan_type type_url = {read_url, text_json, text_done, .expected = "a URL",
					  .range = "a URL"};
static const struct plan_type type_query = {read_query, text_json, text_done,
					    .expected = "a query, as a map or as text",
					    .range = "a map or text"};

/* ---- reading --------------------------------------------------------------------------------- */

bool plan_probes_has_path(const char *path)
{
	return below_section(path, "probe.search") || below_section(path, "probe.alerts") ||
	       below_section(path, "probe.checks");
}

/* Returns the probe with this name, and adds it if it is new. */
static struct plan_probe *probe_named(struct plan_draft *draft, enum probe_kind kind,
				      const char *name, const struct plan_node *at)
{
	struct plan_probe *probe;
	mem_auto char *section = NULL;

	vec_each (probe, &draft->plan.probes)
		if (strcmp(probe->name, name) == 0)
			return probe;
	vec_push(&draft->plan.probes, (struct plan_probe){.name = mem_strdup(name), .kind = kind});
	probe = &draft->plan.probes.v[draft->plan.probes.n - 1];
	section = plan_probe_section(probe);
	plan_set_place(draft, section, at);
	return probe;
}

static int check_name(const char *name, const struct plan_node *at, const char *path,
		      struct err *err)
{
	static const char fine[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
	size_t n = strlen(name);

	if (!n || n > MAX_NAME || strspn(name, fine) < n || name[0] == '-')
		return plan_fail_key(at, path, err,
				     "a check name must be at most %d characters long and contain "
				     "only letters, digits, _ and -, e.g. shop",
				     MAX_NAME);
	if (strcmp(name, probe_kind_names[PROBE_SEARCH]) == 0 ||
	    strcmp(name, probe_kind_names[PROBE_ALERTS]) == 0)
		return plan_fail_key(at, path, err,
				     "this name is reserved for probe.%s; choose another", name);
	return 0;
}

/* key is relative to the probe, path is the whole one. */
static int read_key(const struct plan_node *value, const char *path, struct plan_key key,
		    struct plan_probe *probe, struct plan_draft *draft, struct err *err)
{
	key.path = path;
	return plan_read_key(value, &key, (char *)probe + key.offset, draft, err);
}

static int read_entries(const struct plan_node *map, const char *path, struct plan_draft *draft,
			struct err *err)
{
	for (size_t i = 0; i < map->items.n; i++) {
		mem_auto char *below = mem_printf("%s.%s", path, map->items.v[i]->key);
		struct err one = ERR_INIT;

		if (plan_repeated(map, i, below, &one) == 0)
			plan_probes_read(map->items.v[i], below, draft, &one);
		err_add(err, &one);
	}
	return err->code;
}

static int refuse_unknown_key(const struct plan_node *at, const char *path, const char *rest,
			      const key_list *keys, struct err *err)
{
	const char *dot = strrchr(rest, '.');
	mem_auto char *section = mem_strndup(rest, dot ? (size_t)(dot - rest) : 0);
	plan_texts names = names_in(keys, section);
	str_auto struct str valid = STR_INIT;
	const char *nearest;

	if (!names.n) {
		plan_texts_done(&names);
		names = names_in(keys, "");
	}
	nearest = str_nearest(dot ? dot + 1 : rest, (const char *const *)names.v);
	add_names(&valid, &names);
	if (nearest)
		plan_fail_key(at, path, err, "unknown key; did you mean '%s'?", nearest);
	else
		plan_fail_key(at, path, err, "unknown key; valid keys are %s", valid.s);
	plan_texts_done(&names);
	return err->code;
}

/* rest is the part of path below the probe. */
static int read_part(const struct plan_node *value, const char *path, const char *rest,
		     struct plan_probe *probe, struct plan_draft *draft, struct err *err)
{
	vec_auto key_list keys = keys_of(probe->kind);
	str_auto struct str valid = STR_INIT;
	plan_texts names;

	/* "search: 200ms" is short for "search: {every: 200ms}", and reads like probe.write. */
	if (probe->kind == PROBE_SEARCH && !rest[0] && value->kind == NODE_TEXT)
		return read_key(value, "probe.search.every", keys.v[0], probe, draft, err);
	vec_for (key, &keys)
		if (strcmp(key->path, rest) == 0)
			return read_key(value, path, *key, probe, draft, err);

	names = names_in(&keys, rest);
	add_names(&valid, &names);
	plan_texts_done(&names);
	if (!valid.n)
		return refuse_unknown_key(value, path, rest, &keys, err);
	/* Do not show a text: it may be a secret, or a URL with one. */
	if (value->kind != NODE_MAP)
		return plan_fail(value, path, err, "expected a map (%s), got %s", valid.s,
				 value->kind == NODE_LIST ? "a list" : "text");
	return read_entries(value, path, draft, err);
}

int plan_probes_read(const struct plan_node *value, const char *path, struct plan_draft *draft,
		     struct err *err)
{
	const char *rest = below_section(path, "probe.checks");
	enum probe_kind kind = PROBE_CHECK;
	mem_auto char *name = NULL;

	if (strcmp(path, "probe.checks") == 0 && value->kind != NODE_MAP)
		return plan_fail(value, path, err,
				 "expected a map of checks keyed by name, e.g. {shop: {url: ...}}");
	if (strcmp(path, "probe.checks") == 0)
		return read_entries(value, path, draft, err);

	if (rest) {
		name = mem_strndup(rest, strcspn(rest, "."));
		if (check_name(name, value, path, err))
			return err->code;
		rest = below_section(rest, name);
	} else {
		kind = below_section(path, sections[PROBE_SEARCH]) ? PROBE_SEARCH : PROBE_ALERTS;
		name = mem_strdup(probe_kind_names[kind]);
		rest = below_section(path, sections[kind]);
	}
	return read_part(value, path, rest, probe_named(draft, kind, name, value), draft, err);
}

/* ---- defaults, and keys that belong together ------------------------------------------------- */

/* A probe whose keys are being checked. */
struct checking {
	struct plan_draft *draft;
	struct plan_probe *probe;
	const char *section;
};

static const struct plan_node *place_of(const struct checking *c, const char *key)
{
	mem_auto char *path = mem_printf("%s.%s", c->section, key);

	return plan_where(c->draft, path);
}

/* The error points to the key's value, or to the probe if the plan does not have the key. */
static int refuse(const struct checking *c, const char *key, const char *why, struct err *err)
{
	mem_auto char *path = mem_printf("%s.%s", c->section, key);

	return plan_fail(plan_place(c->draft, path, c->section), path, err, "%s", why);
}

static void fill_defaults(const struct checking *c)
{
	vec_auto key_list keys = keys_of(c->probe->kind);

	vec_for (key, &keys) {
		const struct plan_node preset = {
			.plain = true, .origin = "default", .text = (char *)key->preset};

		if (key->preset && !place_of(c, key->path))
			key->type->read(&preset, key, (char *)c->probe + key->offset,
					&(struct err)ERR_INIT);
	}
}

static void fill_check_defaults(struct plan_probe *check)
{
	bool is_repeated = strcmp(check->when, "during") == 0;

	if (is_repeated && !check->every_us)
		check->every_us = US_PER_S;
	if (!check->timeout_us)
		check->timeout_us = (is_repeated ? 5 : 60) * US_PER_S;
}

static int check_search(const struct checking *c, struct err *err)
{
	const struct plan_probe *search = c->probe;
	struct err why = ERR_INIT;
	mem_auto char *body = NULL;

	if (search->query && !search->index)
		return refuse(c, "query",
			      "requires probe.search.index to specify which indices to search",
			      err);
	if (search->index && search_request_check_index(search->index, &why))
		return refuse(c, "index", why.text, err);
	if (search->query && search_request_body(search->query, &body, &why))
		return refuse(c, "query", why.text, err);
	if (search->slow_us >= search->timeout_us && place_of(c, "slow"))
		return refuse(c, "slow", "must be shorter than probe.search.timeout", err);
	if (search->slow_us >= search->timeout_us)
		return refuse(c, "timeout", "must be longer than probe.search.slow", err);
	return 0;
}

static int check_alerts(const struct checking *c, struct err *err)
{
	const struct plan_probe *alerts = c->probe;
	struct alert_match *match = NULL;
	struct err why = ERR_INIT;

	if (!alerts->prometheus && !alerts->alertmanager)
		return plan_refuse(c->draft, c->section, err,
				   "needs prometheus or alertmanager, e.g. {prometheus: "
				   "http://localhost:9090}");
	if (alerts->prometheus && alerts->alertmanager)
		return refuse(c, "alertmanager", "use either prometheus or alertmanager, not both",
			      err);
	alert_match_new(alerts->match.v, alerts->match.n, &match, &why);
	alert_match_free(match);
	if (why.code)
		return refuse(c, "match", why.text, err);
	return plan_check_access(c->draft, c->section, &alerts->access, err);
}

static int check_check(const struct checking *c, struct err *err)
{
	struct plan_probe *check = c->probe;
	vec_auto key_list keys = keys_of(PROBE_CHECK);

	if (!check->url && !check->command)
		return plan_refuse(c->draft, c->section, err, "needs a url or a command");
	if (check->url && check->command)
		return refuse(c, "command", "use either url or command, not both", err);
	if (check->url && strchr(check->url, '#'))
		return refuse(c, "url",
			      "the fragment after # is never sent to the server; remove it", err);
	if (check->every_us && strcmp(check->when, "after") == 0)
		return refuse(c, "every",
			      "cannot be combined with 'when: after', which runs the check only "
			      "once; remove one of them",
			      err);
	vec_for (key, &keys)
		if (check->command && strchr(key->path, '.') && place_of(c, key->path))
			return refuse(c, key->path,
				      "only applies to url checks; to pass variables to a command, "
				      "use hooks.env",
				      err);
	fill_check_defaults(check);
	return plan_check_access(c->draft, c->section, &check->access, err);
}

static int by_kind_and_name(const void *a, const void *b)
{
	const struct plan_probe *x = a, *y = b;

	if (x->kind != y->kind)
		return x->kind < y->kind ? -1 : 1;
	return strcmp(x->name, y->name);
}

int plan_probes_check(struct plan_draft *draft, struct err *err)
{
	static int (*const checks[N_PROBE_KINDS])(const struct checking *c,
						  struct err *err) = {[PROBE_SEARCH] = check_search,
								      [PROBE_ALERTS] = check_alerts,
								      [PROBE_CHECK] = check_check};
	struct plan_probe *probe;
	int n_checks = 0;

	vec_sort(&draft->plan.probes, by_kind_and_name);
	vec_each (probe, &draft->plan.probes) {
		mem_auto char *section = plan_probe_section(probe);
		const struct checking c = {draft, probe, section};
		struct err one = ERR_INIT;

		n_checks += probe->kind == PROBE_CHECK;
		if (n_checks > MAX_CHECKS)
			return plan_refuse(draft, section, err, "a plan can have at most %d checks",
					   MAX_CHECKS);
		fill_defaults(&c);
		if (plan_watches_only(&draft->plan))
			plan_refuse(draft, section, &one,
				    "only works in a drill, but driver '%s' only watches the "
				    "cluster; remove it",
				    draft->plan.driver);
		else
			checks[probe->kind](&c, &one);
		err_add(err, &one);
	}
	return err->code;
}

/* ---- canonical JSON, and freeing ------------------------------------------------------------- */

static json_t *probe_json(const struct plan_probe *probe)
{
	vec_auto key_list keys = keys_of(probe->kind);
	json_t *map = json_object();

	vec_for (key, &keys) {
		json_t *value = key->type->json(key, (const char *)probe + key->offset);

		if (json_is_array(value) && !json_array_size(value))
			json_decref(value);
		else if (value)
			json_set_at(map, key->path, value);
	}
	return map;
}

/* `at` is the plan, which is where the three rows of plan_keys point. */
static json_t *search_json(const struct plan_key *key, const void *at)
{
	const struct plan_probe *search = plan_probe_of(at, PROBE_SEARCH);

	return search ? probe_json(search) : NULL;
}

static json_t *alerts_json(const struct plan_key *key, const void *at)
{
	const struct plan_probe *alerts = plan_probe_of(at, PROBE_ALERTS);

	return alerts ? probe_json(alerts) : NULL;
}

static json_t *checks_json(const struct plan_key *key, const void *at)
{
	const struct plan *plan = at;
	json_t *map = json_object();

	vec_for (probe, &plan->probes)
		if (probe->kind == PROBE_CHECK)
			json_set_new(map, probe->name, probe_json(probe));
	return map;
}

static void probes_done(void *at)
{
	struct plan_draft *draft = at;
	struct plan_probe *probe;

	vec_each (probe, &draft->plan.probes) {
		vec_auto key_list keys = keys_of(probe->kind);

		vec_for (key, &keys)
			if (key->type->done)
				key->type->done((char *)probe + key->offset);
		free(probe->name);
	}
	vec_done(&draft->plan.probes);
}

const struct plan_type plan_type_search = {NULL, search_json, probes_done,
					   .range = "a map, or the value of `every`"};
const struct plan_type plan_type_alerts = {NULL, alerts_json, probes_done, .range = "a map"};
const struct plan_type plan_type_checks = {NULL, checks_json, probes_done,
					   .range = "a map of checks by their names"};
