/* probes: runs the searches, alert queries and checks of a drill. Begin with this file.
 *
 *   probes     opens the plan's probes for the current cluster
 *   prober     schedules the requests of one probe, and writes its rows to the recording
 *   intervals  turns a probe's responses into intervals, without I/O
 *   leftovers  tracks the alerts that an earlier trial raised
 *   kind.h     is the interface that search.c, alerts.c and check.c implement
 *
 * collector/trial/probing.h explains when probes run during a trial, and what the trial waits
 * for. */
#ifndef REJOIN_COLLECTOR_PROBE_PROBES_H
#define REJOIN_COLLECTOR_PROBE_PROBES_H

#include "collector/cluster/session.h"
#include "collector/probe/leftovers.h"
#include "collector/probe/prober.h"

struct probes {
	struct prober *all; /* in the order of plan->probes */
	size_t n;
	struct prober *alerts; /* one of them; NULL: the plan has none */
	struct leftovers leftovers;

	/* What struct probe points to: */
	bool is_victim[TRACK_MAX_NODES];
	struct user_env env;
	char *own_index; /* NULL unless a search without an index is open */
};

const struct probe_ops *probes_ops_of(enum probe_kind kind);

/* Sets s->probes, which stays NULL if the plan has none. Call it once the session is stored. */
int probes_new(struct session *s, bool resumes, struct err *err);
/* These do nothing if s->probes is NULL. */
void probes_free(struct session *s);
/* Opens the probes for the cluster that has just been opened. */
int probes_open(struct session *s, struct err *err);
/* Call this before the cluster is closed or resized. It removes rejoin's own index, and stores an
 * incident if it cannot. Harmless if nothing is open. */
void probes_close(struct session *s);

#endif
