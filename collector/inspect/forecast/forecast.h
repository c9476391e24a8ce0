/* forecast: what the failures of a master would cost, worked out from settings. It asks nobody and
 * prints nothing. The verb gives it a file, and check --connect what the nodes have answered.
 *
 * Begin with forecast.c, which takes these steps:
 *
 *   tree        reads the text
 *   scan        finds the settings with setting, manifest and name, and makes scopes
 *   group       decides which scopes are nodes, and reads their roles and settings
 *   place       tells whether a setting stands where it takes effect
 *   topology    sorts the groups into clusters, and counts the master-eligible nodes of each
 *   model       works out the times
 *   state_cost  adds what many indices cost
 *   advice      says what would shorten them
 *
 * All memory of this folder is kept (lib/keep.h). */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_FORECAST_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_FORECAST_H

#include "collector/inspect/forecast/scope.h"
#include "collector/inspect/forecast/state_cost.h"

/* Stands above the lines. */
#define FORECAST_HEAD                                                                              \
	"if the master fails: typical time until the cluster works again (it can take longer)"

/* What is known besides the settings. It overrides them. */
struct forecast_options {
	int64_t n_retries;	   /* net.ipv4.tcp_retries2 of every node; -1: not known */
	int64_t n_master_eligible; /* 0: not known */
	enum deployment deployment;
	struct state_size state;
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
