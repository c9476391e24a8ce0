/* alert_text: makes an alert's labels, which may hold anything, fit for a recording.
 *
 * Secrets are masked, control characters become spaces, invalid UTF-8 becomes U+FFFD, long texts
 * are cut, and labels are left out once there are 4 KB of them. Different alerts must stay
 * different, or an old one would hide a new one. So an alert that has lost anything but secrets
 * gets the label __digest__, a hash of what it had. */
#ifndef REJOIN_COLLECTOR_PROBE_ALERT_TEXT_H
#define REJOIN_COLLECTOR_PROBE_ALERT_TEXT_H

#include "collector/plan/probes/alert_match.h"
#include "lib/str.h"

/* Sorts labels. Replaces ret_name with the alert's name, and ret_labels with canonical JSON. */
void alert_text_make(struct alert_label *labels, size_t n, struct str *ret_name,
		     struct str *ret_labels);

#endif
