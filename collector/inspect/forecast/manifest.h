/* manifest: the keys around the settings that say what a part of a file is: images, counts, roles,
 * versions, and references to other files. All that the forecast knows of compose, Kubernetes,
 * operators, charts and Ansible is in the tables of manifest.c. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_MANIFEST_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_MANIFEST_H

#include "collector/inspect/forecast/scope.h"

/* Where a map stands. */
struct position {
	struct scope *scope;	  /* around it; NULL for a document */
	const char *key;	  /* its own, or that of its list; "" if there is none */
	const struct tree *outer; /* the map or list that holds it; NULL for a document */
	const char *outer_key;	  /* the key of that; "" if there is none */
	int line;
};

/* True if nothing below this key is about the servers. */
bool manifest_is_aside(const char *key, const struct tree *value);
/* True if what is below this key runs before the server, so it can only set the kernel. */
bool manifest_runs_before(const char *key);
/* True if this map is a container beside the server's, which can only set the kernel, too. */
bool manifest_is_sidecar(const struct tree *container, const struct position *position);

/* Returns the scope that begins with this map, or NULL if none does. */
struct scope *manifest_new_scope(const struct tree *map, const struct position *position);

/* Records in the scope what the map's own keys say. path leads from the scope to the map: "" or
 * "spec.general.". */
void manifest_record(struct scope *scope, const char *path, const struct tree *map);

/* Returns the service of the same file that this one extends, or NULL. */
const struct tree *manifest_extended_service(const struct tree *service,
					     const struct tree *services);

#endif
