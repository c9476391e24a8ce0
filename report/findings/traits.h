/* traits: questions about a recording on which both the findings and the headline depend. */
#ifndef REJOIN_REPORT_FINDINGS_TRAITS_H
#define REJOIN_REPORT_FINDINGS_TRAITS_H

#include "report/aggregate/selection.h"

/* Returns the group that took longest. NULL: none has the metric, or a trial timed out, so that the
 * longest time is not known. */
const struct group *traits_slowest_group(const struct recording *r, enum metric metric);
/* Returns what the times of METRIC_LASTING are: "without a lasting master", unless they may also
 * hold time with a master, or leave out some without. */
const char *traits_lasting_words(const struct model *model);
/* Whether a time may hold several gaps, and what was between them. A watch before 1.2 did not
 * record each time without a master for itself. */
bool traits_may_hold_gaps(const struct model *model);
/* In how many trials there was no master until a stopped node came back: too many were down. */
size_t traits_n_quorum_lost(const struct model *model);
/* Returns the first trial of an upgrade in which the others refused a node because of its version.
 * NULL: there is none. */
const struct model_trial *traits_refused_upgrade(const struct model *model);
/* Whether every trial belongs to a restart of all nodes, so that whole rounds count. */
bool traits_is_rolling(const struct model *model);

/* The trials without a fault, and how often the master changed in them. */
struct noop_counts {
	size_t n_trials;
	int64_t n_false_changes;
};
struct noop_counts traits_count_noops(const struct recording *r);

#endif
