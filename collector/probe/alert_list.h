/* alert_list: reads the alerts that Prometheus (/api/v1/alerts) or Alertmanager (/api/v2/alerts)
 * lists, one at a time; pure.
 *
 * Call alert_list_begin, then alert_list_next until it returns ALERT_LIST_END or ALERT_LIST_BROKEN.
 * Each call takes a short time, however long the text is. Only ALERT_LIST_END says that the list
 * was whole: whatever is not understood breaks it, since it may hide an alert. */
#ifndef REJOIN_COLLECTOR_PROBE_ALERT_LIST_H
#define REJOIN_COLLECTOR_PROBE_ALERT_LIST_H

#include "collector/plan/probes/alert_match.h"
#include "lib/str.h"

/* The path prefixes at which Grafana serves its own alerts. */
#define ALERT_LIST_GRAFANA_PROMETHEUS "/api/prometheus/grafana"
#define ALERT_LIST_GRAFANA_ALERTMANAGER "/api/alertmanager/grafana"

enum alert_source { ALERTS_OF_PROMETHEUS, ALERTS_OF_ALERTMANAGER };

enum alert_list_step {
	ALERT_LIST_FIRING,     /* an alert that counts; see name and labels */
	ALERT_LIST_SUPPRESSED, /* it would count, but is silenced or inhibited, so it told nobody */
	ALERT_LIST_OTHER,      /* one that is pending, or does not match */
	ALERT_LIST_END,
	ALERT_LIST_BROKEN, /* see why */
};

struct alert_list {
	/* Valid until the next call; see alert_text.h. */
	struct str name, labels;
	const char *why; /* one line, a constant */

	/* Private: */
	enum alert_source source;
	const struct alert_match *match;
	const char *at, *end;
	bool is_in_list, is_list_null, has_succeeded;
};

/* list is {0} or was used before. text and match must stay until the list is read. */
void alert_list_begin(struct alert_list *list, enum alert_source source,
		      const struct alert_match *match, const char *text, size_t n);
enum alert_list_step alert_list_next(struct alert_list *list);
void alert_list_done(struct alert_list *list);

/* Returns the URL of the list. url is that already, or the server's own, perhaps with a prefix or a
 * query. The caller frees it. */
char *alert_list_url(enum alert_source source, const char *url);

/* ---- alert_text.c ---------------------------------------------------------------------------- */

/* Makes an alert's labels, which may hold anything, fit for a recording.
 *
 * Secrets are masked, control characters become spaces, invalid UTF-8 becomes U+FFFD, long texts
 * are cut, and labels are left out once there are 4 KB of them. Different alerts must stay
 * different, or an old one would hide a new one. So an alert that has lost anything but secrets
 * gets the label __digest__, a hash of what it had. */

/* Sorts labels. Replaces ret_name with the alert's name, and ret_labels with canonical JSON. */
void alert_text_make(struct alert_label *labels, size_t n, struct str *ret_name,
		     struct str *ret_labels);

#endif
