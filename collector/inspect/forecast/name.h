/* name: what the name of an image, a key, a kind or a role says. Pure. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_NAME_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_NAME_H

#include "collector/inspect/forecast/setting.h"

/* In the order of how much they speak for a server. */
enum likeness {
	LIKENESS_NONE,	    /* There is no name. */
	LIKENESS_COMPANION, /* kibana, opensearch-dashboards, elasticsearch-exporter */
	LIKENESS_OTHER,	    /* busybox */
	LIKENESS_SIMILAR,   /* shop-elasticsearch, ${ES_IMAGE} */
	LIKENESS_SERVER,    /* elasticsearch, opensearch-master, OpenSearchCluster */
};

/* name may be NULL. */
enum likeness name_likeness(const char *name);
enum product name_product(const char *name);

/* Returns "elasticsearch" for "docker.elastic.co/elasticsearch/elasticsearch:8.19.0". */
const char *name_of_image(const char *image);
/* Returns the image's tag if it is likely to be the server's version; else NULL. */
const char *name_version_of_image(const char *image, const char *tag);

enum role { ROLE_NONE, ROLE_OTHER, ROLE_MASTER, ROLE_VOTING_ONLY };
/* ROLE_NONE if the word names no role of a node. */
enum role name_role(const char *word);

/* Whether an image passes environment variables such as node.name on to the server as settings. */
enum image_variables { VARIABLES_UNKNOWN, VARIABLES_PASSED, VARIABLES_IGNORED };
/* tag is NULL if it is part of image. */
enum image_variables name_variables_of_image(const char *image, const char *tag);

#endif
