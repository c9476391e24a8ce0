#include "collector/probe/alert_list.h"
#include "lib/format/json.h"
#include "lib/net/address.h"
#include "lib/vec.h"
#include <ctype.h>
#include <string.h>
#include <strings.h>

#define CUT_OFF "the response is cut off"
#define NOT_UTF8 "the response is not UTF-8; does a proxy change its encoding?"
#include "lib/utf8.h"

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

static void skip_space(struct alert_list *list)
{
	while (list->at < list->end && isspace((unsigned char)*list->at))
		list->at++;
}

/* Takes c off the text if it comes next. */
static bool take_sign(struct alert_list *list, char c)
{
	uint32_t next;

	skip_space(list);
	if (list->at == list->end)
		break_list(list, CUT_OFF);
	else if (!utf8_char(list->at, (size_t)(list->end - list->at), &next) || !next)
		break_list(list, NOT_UTF8);
	if (list->why || *list->at != c)
		return false;
	list->at++;
	return true;
}

/* Takes the next value off the text. Returns NULL if that breaks the list. */
static json_t *take_value(struct alert_list *list)
{
	const size_t flags =
		JSON_DECODE_ANY | JSON_DISABLE_EOF_CHECK | JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL;
	size_t n_left = (size_t)(list->end - list->at);
	size_t n = n_left < MAX_STEP_BYTES ? n_left : MAX_STEP_BYTES;
	json_error_t error;
	json_t *value;

	if (list->why)
		return NULL;
	value = json_loadb(list->at, n, flags, &error);
	if (value)
		list->at += error.position;
	else if (json_error_code(&error) == json_error_premature_end_of_input)
		break_list(list, n < n_left ? "an alert is larger than 4 MiB" : CUT_OFF);
	else if (json_error_code(&error) == json_error_invalid_utf8)
		break_list(list, NOT_UTF8);
	else
		break_list(list, sources[list->source].is_no_list);
	return value;
}

/* Goes to the next item of the list or object that ends with closing. False at that end. */
static bool next_item(struct alert_list *list, char closing, bool is_first)
{
	if (take_sign(list, closing))
		return false;
	if (!is_first && !take_sign(list, ','))
		break_list(list, sources[list->source].is_no_list);
	return !list->why;
}

/* ---- one alert ---- */

/* Grafana may add a reason, as in "Alerting (NoData)". Older versions of Thanos say "FIRING". */
static enum alert_state state_of(enum alert_source source, const json_t *alert)
{
	const json_t *status =
		source == ALERTS_OF_PROMETHEUS ? alert : json_object_get(alert, "status");
	const char *text = json_text_or_empty(status, "state"), *reason = strstr(text, " (");
	mem_auto char *word = mem_strndup(text, reason ? (size_t)(reason - text) : strlen(text));
	bool is_muted = json_array_size(json_object_get(status, "mutedBy"));
	enum alert_state state = STATE_UNKNOWN;

	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		if (states[i].source == source && strcasecmp(states[i].word, word) == 0)
			state = states[i].state;
	return state == STATE_FIRING && is_muted ? STATE_SUPPRESSED : state;
}

/* A NUL would end the text, so that a matcher would see only its beginning. */
static char *copy_label_text(const char *text, size_t n)
{
	char *copy;

	n = n < MAX_TEXT_BYTES ? n : MAX_TEXT_BYTES;
	copy = memcpy(mem_alloc(n + 1), text, n);
	for (size_t i = 0; i < n; i++)
		if (!copy[i])
			copy[i] = ' ';
	return copy;
}

static void read_labels(struct alert_list *list, json_t *labels, alert_labels *ret_labels)
{
	const char *name;
	json_t *value;

	if (!json_is_object(labels))
		break_list(list, "an alert has no labels");
	if (json_object_size(labels) > MAX_LABELS)
		break_list(list, "an alert has too many labels");
	json_object_foreach (labels, name, value) {
		struct alert_label label;

		if (!json_is_string(value))
			break_list(list, "an alert has a label that is not text");
		if (list->why)
			return;
		label.name = copy_label_text(name, strlen(name));
		label.value = copy_label_text(json_string_value(value), json_string_length(value));
		vec_push(ret_labels, label);
	}
}

static enum alert_list_step judge_alert(struct alert_list *list, enum alert_state state,
					json_t *alert)
{
	enum alert_list_step step = ALERT_LIST_OTHER;
	vec_auto alert_labels labels = {0};

	read_labels(list, json_object_get(alert, "labels"), &labels);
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
	json_auto_t *alert = take_value(list);
	enum alert_state state = state_of(list->source, alert);

	if (!json_is_object(alert))
		return ALERT_LIST_BROKEN;
	return state == STATE_WAITING ? ALERT_LIST_OTHER : judge_alert(list, state, alert);
}

/* ---- what stands around the alerts ---- */

/* Reads an object of Prometheus up to the value of this key, or with NULL to its end. Thanos Ruler
 * writes "Alerts". */
static bool read_up_to(struct alert_list *list, const char *wanted, bool is_first)
{
	for (; next_item(list, '}', is_first); is_first = false) {
		json_auto_t *key = take_value(list), *value = NULL;
		const char *name = json_string_value(key);

		if (!name || !take_sign(list, ':'))
			break_list(list, sources[list->source].is_no_list);
		else if (wanted && strcasecmp(name, wanted) == 0)
			return true;
		value = take_value(list);
		if (str_same(name, "status"))
			list->has_succeeded = str_same(json_string_value(value), "success");
		/* That is how Thanos says that one of its sources did not respond. */
		if (str_same(name, "warnings") && json_array_size(value))
			break_list(list,
				   "the response has warnings, so alerts may be missing from it");
	}
	return false;
}

/* {"status": "success", "data": {"alerts": [ */
static bool enter_list(struct alert_list *list)
{
	json_auto_t *other = NULL;

	if (list->at == list->end)
		break_list(list, "the response is empty");
	if (take_sign(list, '<'))
		break_list(
			list,
			"the response is a web page; is there a login page in front of the API?");
	if (list->source == ALERTS_OF_ALERTMANAGER)
		return take_sign(list, '[');
	if (!take_sign(list, '{') || !read_up_to(list, "data", true) || !take_sign(list, '{') ||
	    !read_up_to(list, "alerts", true))
		return false;
	if (take_sign(list, '['))
		return true;
	/* Go writes a list that was never added to as null. */
	other = take_value(list);
	list->is_list_null = json_is_null(other);
	return list->is_list_null;
}

static bool read_after_list(struct alert_list *list)
{
	if (list->source == ALERTS_OF_PROMETHEUS) {
		read_up_to(list, NULL, false);
		if (read_up_to(list, "data", false) || !list->has_succeeded)
			return false;
	}
	skip_space(list);
	return list->at == list->end;
}

/* ---- the list ---- */

static enum alert_list_step take_step(struct alert_list *list)
{
	bool is_first = !list->is_in_list;

	list->is_in_list = true;
	if (is_first && !enter_list(list))
		return ALERT_LIST_BROKEN;
	if (!list->is_list_null && next_item(list, ']', is_first))
		return take_alert(list);
	return read_after_list(list) ? ALERT_LIST_END : ALERT_LIST_BROKEN;
}

enum alert_list_step alert_list_next(struct alert_list *list)
{
	enum alert_list_step step = take_step(list);

	if (step == ALERT_LIST_BROKEN)
		break_list(list, sources[list->source].is_no_list);
	return list->why ? ALERT_LIST_BROKEN : step;
}

void alert_list_begin(struct alert_list *list, enum alert_source source,
		      const struct alert_match *match, const char *text, size_t n)
{
	alert_list_done(list);
	*list = (struct alert_list){.source = source, .match = match, .at = text, .end = text + n};
}

void alert_list_done(struct alert_list *list)
{
	str_done(&list->name);
	str_done(&list->labels);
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
