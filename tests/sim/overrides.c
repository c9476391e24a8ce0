/* What a script makes nodes answer, and commands do. Through the linker's --wrap, this also lets
 * statements of SQLite fail, and stands in for lib/net/handshake.h. */
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/net/handshake.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

enum { OK = 200, BAD_REQUEST = 400 };

void overrides_add(int node, const char *subject, const char *value)
{
	struct override *override = &script->overrides[script->n_overrides++];

	override->node = node;
	snprintf(override->subject, sizeof override->subject, "%s", subject);
	snprintf(override->value, sizeof override->value, "%s", value + strspn(value, " "));
}

static bool is_for_node(const struct override *override, int node)
{
	return override->node == NO_NODE || override->node == node;
}

const char *overrides_of_command(const char *name, int node)
{
	for (int i = script->n_overrides - 1; i >= 0; i--) {
		const struct override *override = &script->overrides[i];

		if (is_for_node(override, node) && str_same(override->subject, name))
			return override->value;
	}
	return "works";
}

/* ---- responses ---- */

/* Returns a copy in which each % is the last character of the key, as in "n%" for "id2". */
static json_t *copy_for_key(const json_t *patch, const char *key)
{
	mem_auto char *text = json_dumps(patch, JSON_ENCODE_ANY);

	for (char *at = text; (at = strchr(at, '%'));)
		*at = key[strlen(key) - 1];
	return json_loads(text, JSON_DECODE_ANY, NULL);
}

/* Applies a merge patch (RFC 7386), in which the key * stands for every key that is there. Takes
 * over the target, and returns the result. */
static json_t *merge(json_t *target, json_t *patch)
{
	const char *key;
	json_t *value;

	if (!json_is_object(patch) || !json_is_object(target)) {
		json_decref(target);
		if (!json_is_object(patch))
			return json_incref(patch);
		target = json_object();
	}
	json_object_foreach (json_object_get(patch, "*") ? target : NULL, key, value) {
		json_auto_t *own = copy_for_key(json_object_get(patch, "*"), key);

		json_object_set_new(target, key, merge(json_incref(value), own));
	}
	json_object_foreach (patch, key, value) {
		if (json_is_null(value))
			json_object_del(target, key);
		else if (!str_same(key, "*"))
			json_object_set_new(
				target, key,
				merge(json_incref(json_object_get(target, key)), value));
	}
	return target;
}

static void patch_body(struct str *body, const char *patch_text)
{
	json_auto_t *patch = json_loads(patch_text, 0, NULL);
	json_auto_t *result = NULL;
	mem_auto char *text = NULL;

	if (!patch) {
		dprintf(2, "simulate: expected JSON, got '%s'\n", patch_text);
		abort();
	}
	result = merge(body->n ? json_loads(body->s, 0, NULL) : NULL, patch);
	text = json_dumps(result, JSON_COMPACT);
	str_clear(body);
	str_add(body, text);
}

static bool is_for_request(const struct override *override, const struct request *request)
{
	const char *path = override->subject;

	if (str_starts(path, request->method))
		path += strlen(request->method) + strlen(" ");
	return is_for_node(override, request->node) && path[0] == '/' &&
	       str_starts(request->path, path);
}

int overrides_apply(const struct request *request, int status, struct str *body)
{
	mem_auto char *of_layout = status == OK ? layout_patch(request) : NULL;

	if (of_layout)
		patch_body(body, of_layout);
	for (int i = 0; script && i < script->n_overrides; i++) {
		const struct override *override = &script->overrides[i];
		char first = override->value[0];

		if (!is_for_request(override, request))
			continue;
		if (str_same(override->value, "refused")) {
			status = STATUS_REFUSED;
		} else if (str_same(override->value, "too long")) {
			status = STATUS_TOO_LONG;
		} else if (first != '{' && first != '[') {
			status = atoi(override->value);
		} else if (status == OK || status == BAD_REQUEST) {
			patch_body(body, override->value);
			status = OK;
		}
	}
	return status;
}

/* ---- the recording ---- */

static bool must_fail(const char *sql)
{
	return script->failing_sql[0] && sql && strstr(sql, script->failing_sql);
}

int __real_sqlite3_step(sqlite3_stmt *statement);

int __wrap_sqlite3_step(sqlite3_stmt *statement)
{
	if (script && must_fail(sqlite3_sql(statement)))
		return SQLITE_FULL;
	if (sim && events_has_lasted(EVENT_DISK_FULL, 0) && !sqlite3_stmt_readonly(statement))
		return SQLITE_FULL;
	return __real_sqlite3_step(statement);
}

int __real_sqlite3_exec(sqlite3 *db, const char *sql, sqlite3_callback fn, void *arg,
			char **ret_error);

int __wrap_sqlite3_exec(sqlite3 *db, const char *sql, sqlite3_callback fn, void *arg,
			char **ret_error)
{
	if (script && must_fail(sql))
		return SQLITE_FULL;
	if (shortcuts_replace_sql(db, sql))
		return SQLITE_OK;
	return __real_sqlite3_exec(db, sql, fn, arg, ret_error);
}

/* ---- transport ports, at 192.0.2.N or 127.0.0.N ---- */

struct handshake {
	int node;
};

struct handshake *__wrap_handshake_begin(struct loop *loop, const char *ip, const char *port)
{
	struct handshake *handshake = mem_alloc(sizeof *handshake);
	const char *dot = strrchr(ip, '.');

	if (!script)
		abort(); /* The nodes of a seed have no TLS. */
	handshake->node = dot ? atoi(dot + 1) - 1 : NO_NODE;
	script->n_requests++;
	world_note("handshake with", handshake->node);
	return handshake;
}

bool __wrap_handshake_is_over(const struct handshake *handshake)
{
	return !str_same(overrides_of_command("handshake", handshake->node), "hangs");
}

struct handshake_result __wrap_handshake_end(struct handshake *handshake)
{
	struct handshake_result result = {
		.expires_utc_us =
			atoll(overrides_of_command("handshake", handshake->node)) * US_PER_S};

	if (!result.expires_utc_us)
		snprintf(result.why, sizeof result.why, "%s",
			 __wrap_handshake_is_over(handshake) ? "Connection refused" : "timed out");
	free(handshake);
	return result;
}
