/* forecast: estimates from a cluster's settings how much downtime each kind of master failure would
 * cause. It sends no requests and prints nothing. The verb forecast passes it a file, and check
 * --connect passes it the nodes' responses.
 *
 * Begin with forecast.c, which calls these modules in order:
 *
 *   tree        parses the text
 *   scan        finds the settings and their scopes, using setting, manifest and name
 *   group       decides which scopes are nodes, and reads their roles and settings
 *   place       checks whether a setting is in a place where it takes effect
 *   topology    assigns the groups to clusters, and counts their master-eligible nodes
 *   model       computes the times
 *   state_cost  adds the cost of a large cluster state
 *   advice      recommends settings that shorten the times
 *
 * Memory in this folder is never freed (lib/keep.h). */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_FORECAST_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_FORECAST_H

#include "collector/inspect/forecast/advice.h"
#include "collector/inspect/forecast/model.h"
#include "collector/inspect/forecast/scope.h"
#include "collector/inspect/forecast/state_cost.h"

/* Stands above the lines. */
#define FORECAST_HEAD                                                                              \
	"typical failover time if the master fails (individual failovers can take longer)"

/* What would shorten the failover of a drill that silences the master and misses its RTO. */
struct forecast_cure {
	const char *text; /* whole sentences for reports; NULL: there is no such advice */
	struct forecast_advice advice;
};

/* What a drill is going to do. */
struct forecast_drill {
	unsigned losses; /* bits 1U << enum model_loss, for each fault that may hit the master */
	unsigned judged_losses;	   /* those that last longer than the RTO, and leave a quorum */
	int64_t rto_us;		   /* 0: none */
	const char *how_to_vanish; /* how to drill a dead machine; NULL: there is no way */
	struct forecast_cure *ret_cure; /* is set if the forecast exceeds the RTO, and has advice */
};

/* What is known besides the settings. It overrides them. */
struct forecast_options {
	int64_t n_retries;	   /* net.ipv4.tcp_retries2 of every node; -1: not known */
	int64_t n_master_eligible; /* 0: not known */
	struct state_size state;
	/* Unless this is NULL, the forecast is a brief one for that drill, and needs no head. */
	const struct forecast_drill *drill;
};
#define FORECAST_OPTIONS_INIT                                                                      \
	{                                                                                          \
		.n_retries = -1, .state = STATE_SIZE_UNKNOWN                                       \
	}

/* Adds the lines for each cluster that the documents describe. ERR_ENV if they describe none, if
 * the model does not know a version, or if a value cannot be used. */
int forecast_documents(const struct tree *documents, const struct forecast_options *options,
		       texts *ret_lines, struct err *err);
/* The same for the text of a file. name is for errors. */
int forecast_text(const char *name, const char *text, size_t n,
		  const struct forecast_options *options, texts *ret_lines, struct err *err);

#endif
