/* place: where in each kind of file a setting takes effect. scan.c finds a setting wherever it
 * stands, but only some keys of a chart, a pod or a service reach the server or its kernel. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_PLACE_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_PLACE_H

#include "collector/inspect/forecast/scope.h"

/* Returns how the nodes of a scope are deployed, according to it and the scopes around it. */
enum deployment place_deployment(const struct scope *nodes);

/* Returns true if a modeled setting that holds for these nodes stands where it takes effect, or if
 * the kind of file does not tell. */
bool place_takes_effect(const struct scope *nodes, const struct fact *fact);

#endif
