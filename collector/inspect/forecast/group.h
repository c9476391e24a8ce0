/* group: nodes that one scope describes, and that therefore have the same roles and settings. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_GROUP_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_GROUP_H

#include "collector/inspect/forecast/scope.h"

/* A modeled setting that the file sets for a group. */
struct used_setting {
	const struct fact *fact;
	struct resolved value;
};

struct forecast_group {
	const struct scope *scope;
	facts facts;	 /* all that hold for it, except the misplaced */
	facts misplaced; /* settings that stand where they have no effect */
	int64_t n_nodes; /* GROUP_UNCOUNTED if the file does not say */
	int count_line;	 /* of the count, or else of the scope */
	bool is_master_eligible, only_votes;
	const struct fact *single_node; /* the fact that makes each node a cluster; or NULL */
	const char *cluster_name;	/* NULL: not set */
	const struct scope *resource;	/* the operator's resource around it; or NULL */
	enum product product;
	const struct tree *version; /* NULL: not known */
	long major;		    /* of the version; 0: not known */
	enum deployment deployment;
	texts assumptions; /* each is a clause: "the nodes of line 7 are master-eligible" */

	/* Set by group_read_settings: */
	struct model_settings settings;
	VEC(struct used_setting) used;
};
typedef VEC(struct forecast_group *) groups;
enum { GROUP_UNCOUNTED = -1 };

/* Decides which scopes describe servers, attaches the ConfigMaps to them, and adds a group for each
 * that has nodes. ERR_ENV if a count is not a number. */
int group_find_all(const scopes *all, groups *ret_groups, struct err *err);

/* ERR_ENV if a server would refuse a value, or if it depends on a variable that is not known. */
int group_read_settings(struct forecast_group *group, struct err *err);

/* Returns " (line 7)", or "" for line 0. */
const char *group_cite_line(int line);

#endif
