/* The types of keys that hold lists of texts, maps of texts, or clusters by size. */
#include "collector/plan/impl.h"
#include "collector/plan/parse/value.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include "schema/types/limits.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int check_one(const struct plan_node *value, const char *path, struct err *err)
{
	if (plan_check_text(value, path, "text", err))
		return err->code;
	/* Newlines and tabs are fine, because the text may be a shell script. */
	for (const char *c = value->text; *c; c++)
		if (((unsigned char)*c < ' ' && *c != '\n' && *c != '\t') || *c == 0x7f)
			return plan_fail(value, path, err, "control characters are not allowed");
	return 0;
}

/* Like check_one, but the text must be one line and not empty. */
static int check_name(const struct plan_node *value, const char *path, struct err *err)
{
	if (value->kind == NODE_TEXT && (!value->text[0] || strpbrk(value->text, "\n\t")))
		return plan_unexpected(value, path, "one line of text", err);
	return check_one(value, path, err);
}

static int read_texts(const struct plan_node *value, const struct plan_key *key, void *to,
		      struct err *err)
{
	size_t n = value->kind == NODE_TEXT ? 1 : value->items.n;

	if (value->kind == NODE_MAP || !n)
		return plan_wrong_type(value, key, err);
	for (size_t i = 0; i < n; i++) {
		if (check_one(plan_node_item(value, i), key->path, err))
			return err->code;
		vec_push((plan_texts *)to, mem_strdup(plan_node_item(value, i)->text));
	}
	return 0;
}

json_t *plan_texts_json(const plan_texts *texts)
{
	json_t *list = json_array();

	for (size_t i = 0; i < texts->n; i++)
		json_array_append_new(list, json_from_text(texts->v[i]));
	return list;
}

static json_t *texts_json(const struct plan_key *key, const void *at)
{
	return plan_texts_json(at);
}

void plan_texts_done(void *at)
{
	vec_free((plan_texts *)at);
}

const struct plan_type plan_type_texts = {read_texts, texts_json, plan_texts_done,
					  .expected = "text or a list of texts",
					  .range = "text or a list"};

static int read_pair(const struct plan_node *value, const struct plan_key *key, void *to,
		     struct err *err)
{
	if (check_name(value, key->path, err))
		return err->code;
	vec_push((plan_settings *)to,
		 (struct plan_setting){mem_strdup(value->key), mem_strdup(value->text)});
	return 0;
}

static int read_map(const struct plan_node *value, const struct plan_key *key, void *to,
		    struct err *err)
{
	return plan_read_entries(value, key, read_pair, to, err);
}

json_t *plan_map_json(const plan_settings *map)
{
	json_t *object = json_object();

	vec_for (pair, map)
		json_set_new(object, pair->key, json_from_text(pair->value));
	return object;
}

static json_t *map_json(const struct plan_key *key, const void *at)
{
	return plan_map_json(at);
}

void plan_map_done(void *at)
{
	struct plan_setting *pair;

	vec_each (pair, (plan_settings *)at) {
		free(pair->key);
		free(pair->value);
	}
	vec_done((plan_settings *)at);
}

const char *plan_map_get(const plan_settings *map, const char *key)
{
	vec_for (pair, map)
		if (str_same(pair->key, key))
			return pair->value;
	return NULL;
}

const struct plan_type plan_type_map = {read_map, map_json, plan_map_done, .expected = "a map",
					.range = "a map of texts"};

/* Accepts ":9200", or nothing for the scheme's own port. */
static bool is_port(const char *s)
{
	int64_t port;

	return !*s || (*s == ':' && plan_value_int(s + 1, &port) && port > 0 && port < 65536);
}

static bool is_host_and_port(const char *s)
{
	size_t n = s[0] == '[' ? strspn(s + 1, "0123456789abcdefABCDEF:.") : strcspn(s, ":");

	if (s[0] == '[')
		return n && s[1 + n] == ']' && is_port(s + n + 2);
	return n && is_port(s + n);
}

/* Returns how many bytes of a wrong URL an error may show. A password may follow the host. */
static int shown_bytes(const char *url)
{
	size_t n = (size_t)(address_after_scheme(url) - url);

	n += url[n] == '[' ? strspn(url + n, "[0123456789abcdefABCDEF:.]")
			   : strcspn(url + n, ":/?#\n\t ");
	if (url[n] == ':')
		n += 1 + strspn(url + n + 1, "0123456789");
	n += strcmp(url + n, "/") == 0;
	return (int)n;
}

size_t plan_url_base_bytes(const char *url)
{
	size_t scheme = str_starts(url, "http://") ? 7 : str_starts(url, "https://") ? 8 : 0;
	size_t n = scheme + strcspn(url + scheme, "/");
	mem_auto char *host = mem_strndup(url + scheme, n - scheme);
	bool ok = scheme && !strpbrk(host, "?# \"\\\n\t") && is_host_and_port(host);

	return ok ? n : 0;
}

int plan_check_url(const struct plan_node *value, const char *path, struct err *err)
{
	const char *url = value->text;
	size_t n = plan_url_base_bytes(url);
	int n_shown = shown_bytes(url);

	if (strchr(url, '@'))
		return plan_fail(value, path, err,
				 "a URL cannot contain credentials; use cluster.auth");
	if (!n)
		return plan_fail(value, path, err,
				 "'%.*s%s' is not a node address; expected a scheme, host and "
				 "port, e.g. http://es1:9200",
				 n_shown, url, url[n_shown] ? "..." : "");
	if (url[n] && url[n + 1])
		return plan_fail(value, path, err,
				 "'%.*s/...' contains a path, but rejoin connects to each node "
				 "directly; use only the scheme, host and port",
				 (int)n, url);
	return 0;
}

static int read_hosts(const struct plan_node *value, const char *path, plan_texts *hosts,
		      struct err *err)
{
	const struct plan_key key = {.path = path, .type = &plan_type_texts};

	if (read_texts(value, &key, hosts, err))
		return err->code;
	for (size_t i = 0; i < hosts->n; i++) {
		const struct plan_node *at = plan_node_item(value, i);
		char *url = hosts->v[i];

		if (plan_check_url(at, path, err))
			return err->code;
		url[plan_url_base_bytes(url)] = '\0'; /* drops a slash at the end */
		for (size_t k = 0; k < i; k++)
			if (strcmp(hosts->v[k], url) == 0)
				return plan_fail(at, path, err, "%s is listed twice", url);
	}
	return 0;
}

static int read_size_entry(const struct plan_node *value, const struct plan_key *key, void *to,
			   struct err *err)
{
	struct plan_size *size = to;

	if (strcmp(value->key, "hosts") == 0)
		return read_hosts(value, key->path, &size->hosts, err);
	if (strcmp(value->key, "uuid") != 0)
		return plan_fail_key(value, key->path, err,
				     "unknown key; valid keys are hosts and uuid");
	if (check_name(value, key->path, err) == 0)
		size->uuid = mem_strdup(value->text);
	return err->code;
}

static int read_size(const struct plan_node *value, const struct plan_key *key, void *to,
		     struct err *err)
{
	plan_sizes *sizes = to;
	struct plan_size *size;

	vec_push(sizes, (struct plan_size){.where = value});
	size = &sizes->v[sizes->n - 1];
	if (!plan_value_int(value->key, &size->masters) || size->masters < 1 ||
	    size->masters > LIMIT_NODES)
		return plan_fail_key(
			value, key->path, err,
			"this key must be the number of master-eligible nodes, e.g. 3");
	if (value->kind != NODE_MAP)
		return plan_unexpected(value, key->path, "a map (hosts, uuid)", err);
	if (plan_read_entries(value, key, read_size_entry, size, err))
		return err->code;
	if ((int64_t)size->hosts.n < size->masters)
		return plan_fail(value, key->path, err,
				 "too few hosts (%zu) for %d master-eligible nodes; list every "
				 "node in the cluster",
				 size->hosts.n, (int)size->masters);
	return 0;
}

static int by_masters(const void *a, const void *b)
{
	const struct plan_size *x = a, *y = b;

	return (x->masters > y->masters) - (x->masters < y->masters);
}

static int read_sizes(const struct plan_node *value, const struct plan_key *key, void *to,
		      struct err *err)
{
	plan_sizes *sizes = to;

	if (!value->items.n)
		return plan_wrong_type(value, key, err);
	plan_read_entries(value, key, read_size, sizes, err);
	vec_sort(sizes, by_masters);
	return err->code;
}

static json_t *sizes_json(const struct plan_key *key, const void *at)
{
	json_t *map = json_object();

	vec_for (size, (const plan_sizes *)at) {
		char name[24];

		str_format(name, sizeof name, "%d", (int)size->masters);
		json_set_new(map, name,
			     json_build("{s:o, s:s*}", "hosts", plan_texts_json(&size->hosts),
					"uuid", size->uuid));
	}
	return map;
}

static void sizes_done(void *at)
{
	struct plan_size *size;

	vec_each (size, (plan_sizes *)at) {
		plan_texts_done(&size->hosts);
		free(size->uuid);
	}
	vec_done((plan_sizes *)at);
}

const struct plan_type plan_type_sizes = {
	read_sizes, sizes_json, sizes_done,
	.expected = "the hosts for each cluster size, e.g. {3: {hosts: [http://es1:9200, ...]}}",
	.range = "a map of clusters by their number of master-eligible nodes"};
