/* The probe that asks Prometheus or Alertmanager which alerts fire. Any answer but a whole list is
 * PROBE_UNKNOWN with its reason, never a list without alerts. */
#include "collector/cluster/api/credentials.h"
#include "collector/probe/alert_list.h"
#include "collector/probe/kind.h"
#include "lib/clock.h"
#include <string.h>

#define SECTION "probe.alerts"

enum {
	MAX_ANSWER_MIB = 16,
	/* A list is read for this long, and then the loop has as long for the polls. */
	READING_US = PROBE_SLICE_US / 2,
};

struct alerts {
	enum alert_source source;
	struct alert_match *match;
	char *url;
	struct http *http;
	struct http_call *call; /* NULL after a cancel; holds the text while it is read */
	struct alert_list list;
	size_t n_suppressed;
	struct loop_timer next_slice;
};

/* ---- a list ---------------------------------------------------------------------------------- */

static void answer_with_list(struct probe *probe)
{
	const struct alerts *alerts = probe->state;
	mem_auto char *remark = NULL;

	if (alerts->n_suppressed)
		remark = mem_printf("silenced or inhibited alerts are ignored (found %zu)",
				    alerts->n_suppressed);
	probe_answer(probe, 0, PROBE_OK, remark);
}

static void read_slice(void *arg)
{
	struct probe *probe = arg;
	struct alerts *alerts = probe->state;
	int64_t until_us = clock_us() + READING_US;

	do {
		switch (alert_list_next(&alerts->list)) {
		case ALERT_LIST_FIRING:
			probe_add_alert(probe, alerts->list.name.s, alerts->list.labels.s);
			break;
		case ALERT_LIST_SUPPRESSED:
			alerts->n_suppressed++;
			break;
		case ALERT_LIST_OTHER:
			break;
		case ALERT_LIST_END:
			answer_with_list(probe);
			return;
		case ALERT_LIST_BROKEN:
			probe_answer(probe, 0, PROBE_UNKNOWN, alerts->list.why);
			return;
		}
	} while (clock_us() < until_us);
	loop_timer_set(probe->loop, &alerts->next_slice, clock_us() + READING_US);
}

/* ---- no list --------------------------------------------------------------------------------- */

/* The body and the target of a redirect are left out: a login page may put a token into them. */
static const char *explain_status(const struct alerts *alerts, long status)
{
	if (status == 401 && !http_auth_scheme(alerts->http))
		return "; the server requires credentials, so set " SECTION ".auth";
	if (status == 401 || status == 403)
		return "; the server refuses access, so check " SECTION ".auth";
	if (status / 100 == 3)
		return "; rejoin does not follow redirects, so use the direct URL of the API";
	if (status == 404 || status == 410)
		return alerts->source == ALERTS_OF_PROMETHEUS
			       ? "; check that this is Prometheus and that the URL includes any "
				 "path prefix; for Grafana, the prefix "
				 "is " ALERT_LIST_GRAFANA_PROMETHEUS
			       : "; check that this is Alertmanager and that the URL includes any "
				 "path prefix; for Grafana, the prefix "
				 "is " ALERT_LIST_GRAFANA_ALERTMANAGER;
	return "";
}

static char *explain_failure(const struct alerts *alerts, const struct http_answer *answer)
{
	if (answer->too_long)
		return mem_printf("the response is larger than %d MiB", MAX_ANSWER_MIB);
	if (answer->result == HTTP_TIMEOUT)
		return mem_strdup("no response within " SECTION ".timeout");
	if (answer->result == HTTP_NET_ERROR)
		return mem_strdup(answer->why);
	return mem_printf("HTTP status %ld%s", answer->status,
			  explain_status(alerts, answer->status));
}

/* ---- the kind -------------------------------------------------------------------------------- */

static void on_answer(void *arg, const struct http_answer *answer)
{
	struct probe *probe = arg;
	struct alerts *alerts = probe->state;

	if (answer->status != 200) {
		mem_auto char *why = explain_failure(alerts, answer);

		probe_answer(probe, 0, PROBE_UNKNOWN, why);
		return;
	}
	alerts->n_suppressed = 0;
	alert_list_begin(&alerts->list, alerts->source, alerts->match, answer->body, answer->n);
	read_slice(probe);
}

static void alerts_ask(struct probe *probe, int lane)
{
	struct alerts *alerts = probe->state;

	if (!alerts->call)
		alerts->call = http_call_new(alerts->http, alerts->url, probe->spec->timeout_us,
					     (size_t)MAX_ANSWER_MIB << 20, on_answer, probe);
	http_send(alerts->call);
}

static void alerts_cancel(struct probe *probe, int lane)
{
	struct alerts *alerts = probe->state;

	loop_timer_stop(probe->loop, &alerts->next_slice);
	http_call_free(alerts->call);
	alerts->call = NULL;
}

static int alerts_open(struct probe *probe, struct err *err)
{
	const struct plan_probe *spec = probe->spec;
	struct alerts *alerts = mem_alloc(sizeof *alerts);
	const char *url = spec->prometheus ? spec->prometheus : spec->alertmanager;
	/* A query may hold a token, and errors name the URL. */
	mem_auto char *shown_url = mem_strndup(url, strcspn(url, "?#"));

	probe->state = alerts;
	probe->n_lanes = 1;
	alerts->source = spec->prometheus ? ALERTS_OF_PROMETHEUS : ALERTS_OF_ALERTMANAGER;
	alerts->url = alert_list_url(alerts->source, url);
	alerts->next_slice = (struct loop_timer){.fn = read_slice, .arg = probe};
	if (alert_match_new(spec->match.v, spec->match.n, &alerts->match, err))
		return err_wrap(err, SECTION ".match");
	/* Not http_open_like, which would bring the cluster's credentials along. */
	if (http_open(probe->loop, &alerts->http, err))
		return err->code;
	return credentials_apply_to(&spec->access, SECTION, shown_url, alerts->http, err);
}

static void alerts_close(struct probe *probe)
{
	struct alerts *alerts = probe->state;

	if (!alerts)
		return;
	http_call_free(alerts->call);
	http_close(alerts->http);
	alert_list_done(&alerts->list);
	alert_match_free(alerts->match);
	free(alerts->url);
	free(alerts);
}

const struct probe_ops alerts_ops = {
	.open = alerts_open, .ask = alerts_ask, .cancel = alerts_cancel, .close = alerts_close};
