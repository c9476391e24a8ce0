/* inquiry: one pass over the checks of comeback.c. It holds what the cluster has said, and collects
 * what a check finds. The checks are in certificates.c, membership.c, shards.c and hosting.c. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_INQUIRY_H
#define REJOIN_COLLECTOR_PREFLIGHT_INQUIRY_H

#include "collector/cluster/session.h"
#include "collector/driver/risk.h"
#include <jansson.h>

/* A request that any node can respond to for the whole cluster. inquiry.c has their paths. */
enum request {
	REQUEST_NONE,
	REQUEST_NODES,	  /* each node's version, roles, address and own settings */
	REQUEST_SETTINGS, /* of the cluster, for shard allocation */
	REQUEST_BLOCKS,
	REQUEST_DISKS,
	REQUEST_SHUTDOWNS,
	REQUEST_ROUTING, /* It may be large, so ask only once something has been found. */
	N_REQUESTS
};

struct response {
	json_t *json;  /* NULL if the request failed */
	char *why_not; /* then the reason: "these credentials may not GET /_nodes/shutdown" */
};

struct inquiry_node {
	const char *name;
	const char *id;		      /* NULL if it is not known */
	const struct plan_host *host; /* NULL for a member that the plan leaves out */
	const json_t *info;	      /* its part of REQUEST_NODES; NULL if that lacks it */
	bool may_be_hit;	      /* by a fault of the plan */
	bool may_be_restarted;	      /* by a fault that ends its process */
	struct risks risks;	      /* see hosting_ask_driver */
};

struct finding {
	enum finding_kind {
		FINDING_FINE,	   /* text replaces the row's line for a check that has passed */
		FINDING_UNCHECKED, /* text says why */
		FINDING_ADVICE,	   /* text is the whole sentence */
		FINDING_WARNING,   /* text is the whole sentence */
		FINDING_RISK,	   /* text is the cause; the row says what would happen */
	} kind;
	const struct inquiry_node *node; /* NULL: it is about the cluster */
	char *text;			 /* without the node's name */
	const char *remedy;		 /* of a risk; NULL: the row's */
};

struct inquiry {
	const struct session *session;
	const struct plan_cluster *cluster;
	struct http *http; /* its own, so that it takes no connection from the polls */
	bool has_master;
	/* There is no drill: the user asks whether any one node may be restarted. */
	bool is_planless;
	int n_down;			/* the most nodes that are down at the same time */
	VEC(struct inquiry_node) nodes; /* the plan's hosts in their order, then other members */
	struct response responses[N_REQUESTS];
	json_t *handshakes;	      /* borrowed; what certificates.c remembers between passes */
	VEC(struct finding) findings; /* of the check that is running */
};

/* Asks the open cluster for its nodes. Call inquiry_done in any case. */
int inquiry_init(struct inquiry *inquiry, const struct session *session, bool has_master,
		 json_t *handshakes, struct err *err);
void inquiry_done(struct inquiry *inquiry);

/* Sends the request unless that was done before. The response belongs to the inquiry. */
const struct response *inquiry_ask(struct inquiry *inquiry, enum request request);
/* GETs path from these nodes at the same time, and fills one response for each. Each node must have
 * a host. The caller calls response_done. */
void inquiry_ask_each(const struct inquiry *inquiry, const struct inquiry_node *const *nodes,
		      size_t n, const char *path, struct response *ret_responses);
void response_done(struct response *response);

/* Adds a finding. The pointer is valid until the next one is added. */
struct finding *inquiry_report(struct inquiry *inquiry, enum finding_kind kind,
			       const struct inquiry_node *node, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
void inquiry_drop_findings(struct inquiry *inquiry);

/* Returns the value at a path such as "settings.discovery.seed_hosts", or NULL. The servers nest
 * some parts of a setting's name and keep the dots in others; both are found. */
const json_t *inquiry_value(const json_t *object, const char *path);
const char *inquiry_text(const json_t *object, const char *path);
/* Returns the node's part of a response that has "nodes" by id, or NULL. */
const json_t *inquiry_part_of(const json_t *response, const struct inquiry_node *node);
/* False if the node's own settings are hidden, as by a managed service, or if it did not respond.
 * A setting that is missing then means nothing. */
bool inquiry_shows_settings(const struct inquiry_node *node);
#define INQUIRY_NOT_TOLD "the cluster does not tell"
bool inquiry_has_role(const struct inquiry_node *node, const char *role);
bool inquiry_is_master_eligible(const struct inquiry_node *node);
bool inquiry_is_opensearch(const struct inquiry *inquiry);

#endif
