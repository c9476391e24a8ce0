#include "collector/probe/alert_list.h"
#include "collector/probe/alert_text.h"
#include "lib/net/address.h"
#include "lib/vec.h"
#include <string.h>
#include <strings.h>

/* These bound the time of one step. */
enum { MAX_STEP_BYTES = 4 << 20, MAX_LABELS = 500, MAX_TEXT_BYTES = 4096 };

enum alert_state {
	STATE_UNKNOWN,
	STATE_WAITING,
	STATE_FIRING,
	STATE_SUPPRESSED,
	/* Grafana then sends an alert of another name, which only its Alertmanager lists. */
	STATE_NOT_EVALUATED,
};

static const struct {
	const char *path;
	const char *is_no_list;
} sources[] = {
	[ALERTS_OF_PROMETHEUS] = {"/api/v1/alerts",
				  "the response is not Prometheus's list of alerts"},
	[ALERTS_OF_ALERTMANAGER] = {"/api/v2/alerts",
				    "the response is not Alertmanager's list of alerts"},
};

static const struct {
	const char *word;
	enum alert_source source;
	enum alert_state state;
} states[] = {
	{"firing", ALERTS_OF_PROMETHEUS, STATE_FIRING},
	{"pending", ALERTS_OF_PROMETHEUS, STATE_WAITING},
	{"inactive", ALERTS_OF_PROMETHEUS, STATE_WAITING},
	{"active", ALERTS_OF_ALERTMANAGER, STATE_FIRING},
	{"suppressed", ALERTS_OF_ALERTMANAGER, STATE_SUPPRESSED},
	{"unprocessed", ALERTS_OF_ALERTMANAGER, STATE_WAITING},
	/* These are Grafana's. An alert that is recovering has not been resolved yet. */
	{"Alerting", ALERTS_OF_PROMETHEUS, STATE_FIRING},
	{"Recovering", ALERTS_OF_PROMETHEUS, STATE_FIRING},
	{"Normal", ALERTS_OF_PROMETHEUS, STATE_WAITING},
	{"NoData", ALERTS_OF_PROMETHEUS, STATE_NOT_EVALUATED},
	{"Error", ALERTS_OF_PROMETHEUS, STATE_NOT_EVALUATED},
};

typedef VEC(struct alert_label) alert_labels;

/* The first reason stays. */
static void break_list(struct alert_list *list, const char *why)
{
	if (!list->why)
		list->why = why;
}

static bool next_member(struct alert_list *list, struct json_cursor *cursor)
{
	return json_cursor_next_member(cursor, MAX_TEXT_BYTES, &list->key);
}

static bool key_is(const struct alert_list *list, const char *key)
{
	return strcmp(list->key.s, key) == 0;
}

/* Reads the next value. Returns "" unless it is a string. */
static const char *take_word(struct alert_list *list)
{
	if (json_cursor_take_text(&list->cursor, MAX_TEXT_BYTES, &list->text))
		return list->text.s;
	json_cursor_skip_value(&list->cursor);
	return "";
}

/* ---- one alert ---- */

/* Grafana may add a reason, as in "Alerting (NoData)". Older versions of Thanos say "FIRING". */
static enum alert_state take_state(struct alert_list *list)
{
	const char *text = take_word(list), *reason = strstr(text, " (");
	mem_auto char *word = mem_strndup(text, reason ? (size_t)(reason - text) : strlen(text));

	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		if (states[i].source == list->source && strcasecmp(states[i].word, word) == 0)
			return states[i].state;
	return STATE_UNKNOWN;
}

static bool take_list_has_items(struct json_cursor *cursor)
{
	struct json_cursor inside = *cursor;

	json_cursor_skip_value(cursor);
	return json_cursor_enter_array(&inside) && json_cursor_next_item(&inside);
}

/* Alertmanager's: {"state": "active", "silencedBy": [], "inhibitedBy": [], "mutedBy": []} */
static enum alert_state take_status(struct alert_list *list)
{
	enum alert_state state = STATE_UNKNOWN;
	bool is_muted = false;

	if (!json_cursor_enter_object(&list->cursor)) {
		json_cursor_skip_value(&list->cursor);
		return STATE_UNKNOWN;
	}
	while (next_member(list, &list->cursor)) {
		if (key_is(list, "state"))
			state = take_state(list);
		else if (key_is(list, "mutedBy"))
			is_muted = take_list_has_items(&list->cursor);
		else
			json_cursor_skip_value(&list->cursor);
	}
	return state == STATE_FIRING && is_muted ? STATE_SUPPRESSED : state;
}

static void read_labels(struct alert_list *list, struct json_cursor cursor,
			alert_labels *ret_labels)
{
	if (!json_cursor_enter_object(&cursor)) {
		break_list(list, "an alert has no labels");
		return;
	}
	while (!list->why && next_member(list, &cursor)) {
		if (ret_labels->n == MAX_LABELS)
			break_list(list, "an alert has too many labels");
		else if (!json_cursor_take_text(&cursor, MAX_TEXT_BYTES, &list->text))
			break_list(list, "an alert has a label that is not text");
		else
			vec_push(ret_labels, (struct alert_label){mem_strdup(list->key.s),
								  mem_strdup(list->text.s)});
	}
}

static enum alert_list_step judge_alert(struct alert_list *list, enum alert_state state,
					struct json_cursor at_labels)
{
	enum alert_list_step step = ALERT_LIST_OTHER;
	vec_auto alert_labels labels = {0};

	read_labels(list, at_labels, &labels);
	if (!list->why && alert_match_holds(list->match, labels.v, labels.n)) {
		if (state == STATE_FIRING) {
			alert_text_make(labels.v, labels.n, &list->name, &list->labels);
			step = ALERT_LIST_FIRING;
		} else if (state == STATE_SUPPRESSED) {
			step = ALERT_LIST_SUPPRESSED;
		} else if (state == STATE_NOT_EVALUATED) {
			break_list(
				list,
				"a Grafana rule is in the NoData or Error state; to see the alerts "
				"that it sends in that state, set probe.alerts.alertmanager to "
				"Grafana's " ALERT_LIST_GRAFANA_ALERTMANAGER);
		} else {
			break_list(list, "an alert has no state, or one that rejoin does not know");
		}
	}
	vec_for (label, &labels) {
		free((char *)label->name);
		free((char *)label->value);
	}
	return step;
}

static enum alert_list_step take_alert(struct alert_list *list)
{
	struct json_cursor at_labels = {.at = list->end, .end = list->end};
	enum alert_state state = STATE_UNKNOWN;

	if (!json_cursor_enter_object(&list->cursor)) {
		break_list(list, sources[list->source].is_no_list);
		return ALERT_LIST_BROKEN;
	}
	while (next_member(list, &list->cursor)) {
		if (key_is(list, "labels"))
			at_labels = list->cursor;
		if (list->source == ALERTS_OF_PROMETHEUS && key_is(list, "state"))
			state = take_state(list);
		else if (list->source == ALERTS_OF_ALERTMANAGER && key_is(list, "status"))
			state = take_status(list);
		else
			json_cursor_skip_value(&list->cursor);
	}
	if (list->cursor.is_broken || state == STATE_WAITING)
		return ALERT_LIST_OTHER;
	return judge_alert(list, state, at_labels);
}

/* ---- what stands around the alerts ---- */

/* Reads the outer object of Prometheus, up to its member "data" or its end. True: "data" is next.
 */
static bool read_up_to_data(struct alert_list *list)
{
	while (next_member(list, &list->cursor)) {
		if (key_is(list, "data"))
			return true;
		if (key_is(list, "status"))
			list->has_succeeded = strcmp(take_word(list), "success") == 0;
		else if (!key_is(list, "warnings"))
			json_cursor_skip_value(&list->cursor);
		/* That is how Thanos says that one of its sources did not respond. */
		else if (take_list_has_items(&list->cursor))
			break_list(list,
				   "the response has warnings, so alerts may be missing from it");
	}
	return false;
}

/* {"status": "success", "data": {"alerts": [ */
static bool enter_prometheus_list(struct alert_list *list)
{
	struct json_cursor *cursor = &list->cursor;

	if (!json_cursor_enter_object(cursor) || !read_up_to_data(list) ||
	    !json_cursor_enter_object(cursor))
		return false;
	while (next_member(list, cursor)) {
		/* Thanos Ruler writes the key with a capital. */
		if (key_is(list, "alerts") || key_is(list, "Alerts")) {
			/* Go writes a list that was never added to as null. */
			list->is_list_null = json_cursor_take_null(cursor);
			return list->is_list_null || json_cursor_enter_array(cursor);
		}
		json_cursor_skip_value(cursor);
	}
	return false;
}

static bool enter_list(struct alert_list *list)
{
	if (list->source == ALERTS_OF_PROMETHEUS)
		return enter_prometheus_list(list);
	return json_cursor_enter_array(&list->cursor);
}

static bool read_after_list(struct alert_list *list)
{
	if (list->source == ALERTS_OF_PROMETHEUS) {
		while (next_member(list, &list->cursor))
			json_cursor_skip_value(&list->cursor);
		if (read_up_to_data(list) || !list->has_succeeded)
			return false;
	}
	return json_cursor_finish(&list->cursor) && list->cursor.end == list->end;
}

/* ---- the list ---- */

static enum alert_list_step take_step(struct alert_list *list)
{
	if (!list->is_in_list) {
		list->is_in_list = enter_list(list);
		if (!list->is_in_list)
			return ALERT_LIST_BROKEN;
	}
	if (!list->is_list_null && json_cursor_next_item(&list->cursor))
		return take_alert(list);
	return read_after_list(list) ? ALERT_LIST_END : ALERT_LIST_BROKEN;
}

static const char *why_broken(const struct alert_list *list)
{
	const struct json_cursor *cursor = &list->cursor;

	if (list->begin == list->end)
		return "the response is empty";
	if (!list->is_in_list && cursor->at < cursor->end && *cursor->at == '<')
		return "the response is a web page; is there a login page in front of the API?";
	if (cursor->is_broken && cursor->at == list->end)
		return "the response is cut off";
	if (cursor->is_broken && cursor->at == cursor->end)
		return "an alert is larger than 4 MiB";
	return list->why ? list->why : sources[list->source].is_no_list;
}

enum alert_list_step alert_list_next(struct alert_list *list)
{
	struct json_cursor *cursor = &list->cursor;
	enum alert_list_step step;

	cursor->end =
		list->end - cursor->at > MAX_STEP_BYTES ? cursor->at + MAX_STEP_BYTES : list->end;
	step = take_step(list);
	if (step != ALERT_LIST_BROKEN && !list->why && !cursor->is_broken)
		return step;
	list->why = why_broken(list);
	return ALERT_LIST_BROKEN;
}

void alert_list_begin(struct alert_list *list, enum alert_source source,
		      const struct alert_match *match, const char *text, size_t n)
{
	alert_list_done(list);
	*list = (struct alert_list){.source = source,
				    .match = match,
				    .cursor = {.at = text},
				    .begin = text,
				    .end = text + n};
}

void alert_list_done(struct alert_list *list)
{
	str_done(&list->name);
	str_done(&list->labels);
	str_done(&list->key);
	str_done(&list->text);
}

char *alert_list_url(enum alert_source source, const char *url)
{
	const char *path = address_path(url), *query = path + strcspn(path, "?#");
	const char *missing = sources[source].path;
	size_t n_path = (size_t)(query - path);

	while (n_path && path[n_path - 1] == '/')
		n_path--;
	/* The URL may end with all of the API's path, or with "/api/v1". */
	for (size_t n = strlen(missing); n >= strlen("/api/v1"); n--) {
		bool is_whole_part = missing[n] == '/' || !missing[n];

		if (is_whole_part && n <= n_path && memcmp(path + n_path - n, missing, n) == 0) {
			missing += n;
			break;
		}
	}
	/* A browser shows Alertmanager as /#/alerts, which is not for the server. */
	return mem_printf("%.*s%s%.*s", (int)(path - url) + (int)n_path, url, missing,
			  (int)strcspn(query, "#"), query);
}
