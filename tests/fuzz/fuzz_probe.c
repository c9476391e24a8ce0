/* Any answer of a monitoring system or to a search, then any item of probe.alerts.match and any
 * query: what comes of them is fit for a recording, or is refused in one line. */
#include "collector/plan/probes/search_request.h"
#include "collector/probe/alert_list.h"
#include "collector/probe/search_answer.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "tests/fuzz/fuzz.h"

/* regcomp takes very long for some long expressions, which only a plan's author can give it. */
enum { MAX_ITEM_BYTES = 40 };

static void check_alert(const struct alert_list *list)
{
	json_t *labels = json_loads(list->labels.s, 0, NULL);
	json_auto_t *name = json_string(list->name.s);
	mem_auto char *canonical = NULL;

	if (!json_is_object(labels) || !name || strchr(list->name.s, '\n'))
		fuzz_stop("an alert that is not clean text");
	canonical = json_compact(labels);
	if (strcmp(canonical, list->labels.s) != 0)
		fuzz_stop("labels that are not canonical");
}

static void read_alerts(enum alert_source source, const struct alert_match *match,
			const struct str *text)
{
	struct alert_list list = {0};
	enum alert_list_step step;

	alert_list_begin(&list, source, match, text->s, text->n);
	while ((step = alert_list_next(&list)) != ALERT_LIST_END && step != ALERT_LIST_BROKEN)
		if (step == ALERT_LIST_FIRING)
			check_alert(&list);
	if (step == ALERT_LIST_BROKEN && !list.why)
		fuzz_stop("a broken list without a reason");
	alert_list_done(&list);
}

static void judge_search(long status, const struct str *text)
{
	const struct http_answer answer = {.status = status, .body = text->s, .n = text->n};
	struct search_verdict verdict = search_answer_judge(&answer, 100);

	if (verdict.state != PROBE_OK && !verdict.detail[0])
		fuzz_stop("a search that went wrong without a reason");
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct fuzz_list parts = {(const char *)data, size};
	str_auto struct str answer = STR_INIT, item = STR_INIT, query = STR_INIT;
	struct err match_err = ERR_INIT, query_err = ERR_INIT;
	mem_auto char *body = NULL;
	struct alert_match *match;
	bool has_item;

	fuzz_next(&parts, &answer);
	has_item = fuzz_next(&parts, &item) && item.n <= MAX_ITEM_BYTES;
	fuzz_next(&parts, &query);

	judge_search(200, &answer);
	judge_search(503, &answer);
	if (alert_match_new(&item.s, has_item ? 1 : 0, &match, &match_err) == 0) {
		read_alerts(ALERTS_OF_PROMETHEUS, match, &answer);
		read_alerts(ALERTS_OF_ALERTMANAGER, match, &answer);
	}
	alert_match_free(match);
	if (search_request_body(query.s, &body, &query_err) == 0)
		search_request_check_index(query.s, &query_err);
	fuzz_check_err(&match_err);
	fuzz_check_err(&query_err);
	return 0;
}
