/* scope: a part of a file that may describe nodes, with what was found in it. A setting holds for
 * its scope and for those inside, unless they have their own.
 *
 * scan.c makes the scopes. The functions here look values up in them. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_SCOPE_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_SCOPE_H

#include "collector/inspect/forecast/name.h"
#include "collector/inspect/forecast/tree.h"

/* Where the nodes' settings are kept, and so how advice has to look. */
enum deployment {
	DEPLOYMENT_UNKNOWN, /* in a file of each node, for all we know */
	DEPLOYMENT_CONFIG_MAP,
	DEPLOYMENT_CONTAINER,	  /* in an environment that is a list */
	DEPLOYMENT_CONTAINER_MAP, /* in one that is a map */
	DEPLOYMENT_POD,
	DEPLOYMENT_CHART, /* Elastic's or OpenSearch's */
	DEPLOYMENT_OTHER_CHART,
	DEPLOYMENT_ECK,
	DEPLOYMENT_OPERATOR, /* of OpenSearch */
	DEPLOYMENT_OTHER_OPERATOR,
};

/* A later level overrides an earlier one. */
enum level {
	LEVEL_DEFAULTS, /* of a server's answer, which has the node's own settings there too */
	LEVEL_FILE,	/* a file inside the file, or a service that another extends */
	LEVEL_PLAIN,
	LEVEL_PERSISTENT,
	LEVEL_TRANSIENT,
};

/* How a setting is written. Each is a bit, so that they form sets. */
enum form {
	FORM_KEY = 1 << 0,	      /* NAME: VALUE */
	FORM_KEY_IN_TEXT = 1 << 1,    /* the same, in a file inside the file */
	FORM_ASSIGNMENT = 1 << 2,     /* - NAME=VALUE */
	FORM_NAME_AND_VALUE = 1 << 3, /* - {name: NAME, value: VALUE} */
	FORM_COMMAND = 1 << 4,	      /* anywhere in a text */
	FORM_ANSWER = 1 << 5,	      /* by a server that runs with it */
};

/* A setting with its value. */
struct fact {
	const struct setting *setting;
	const struct tree *value;
	int line;
	enum level level;
	enum form form;
	const struct scope *scope; /* in which it stands */
	const char *keys;	   /* before its name, each with a dot: "config.opensearch.yml." */
	const char *variable;	   /* "es_node_roles": only its name says what it sets; or NULL */
	bool is_at_top;		   /* nothing stands before the setting's name */
};

struct scope {
	enum scope_kind {
		SCOPE_DOCUMENT,
		SCOPE_CONFIG_MAP, /* It holds for those that refer to it. */
		SCOPE_PLAY,	  /* of Ansible */
		SCOPE_PART,	  /* a map that has a count, or names the server */
		/* These have one node unless they say otherwise, and no scopes inside. */
		SCOPE_WORKLOAD, /* of Kubernetes */
		SCOPE_SERVICE,	/* of compose */
		SCOPE_MEMBER,	/* a node in the answer to GET _nodes */
	} kind;
	struct scope *parent; /* NULL for a document */
	const struct tree *map;
	const char *key;  /* under which it stands, also as an item of a list; "" if none */
	const char *name; /* may be NULL */
	int line;

	bool is_named;	 /* Its key, or its chart, has the name of a server. */
	bool is_server;	 /* Its kind, or a key that only servers have, proves what it is about. */
	bool is_cluster; /* It is an operator's resource, so it is one whole cluster. */
	bool is_foreign; /* It has a key of Kibana, Logstash or a Beat. */
	bool has_master_and_data;	      /* as keys */
	enum likeness image;		      /* the best of its images */
	enum image_variables image_variables; /* of that image */
	const struct tree *command;	      /* of that image's container; NULL: the image's own */
	const struct tree *count;	      /* NULL: it has none */
	const struct tree *roles;	      /* under the bare key "roles"; NULL: none */
	const struct tree *version;	      /* NULL: not known */
	enum product product;
	enum deployment deployment;

	VEC(struct fact) facts;
	VEC(struct tree_item) variables;    /* every text that has a key */
	VEC(struct tree_item) config_maps;  /* each by its name, with the map that refers to it */
	VEC(struct tree_item) other_files;  /* that it takes settings from, as keys */
	VEC(const struct scope *) attached; /* the ConfigMaps that hold for it */
};
typedef VEC(struct scope *) scopes;

bool scope_is_unit(const struct scope *scope); /* a workload, a service or a member */

typedef VEC(const struct fact *) facts;
/* Returns all facts that hold for the scope, also those that others override. */
facts scope_facts(const struct scope *scope);

/* Returns the fact that decides a setting for the scope, or NULL. candidates are some or all of
 * scope_facts, in that order. ret_rival gets one that has as much right and another value, or
 * NULL. */
const struct fact *scope_decisive_fact(const struct scope *scope, const facts *candidates,
				       const struct setting *setting,
				       const struct fact **ret_rival);

/* A value with its variables filled in. */
struct resolved {
	const char *text;      /* The items of a list are joined by commas. */
	const char *missing;   /* a variable without a value, as it is written; NULL: none */
	const char *defaulted; /* the name of a variable whose default was taken; NULL: none */
};
/* Knows ${X}, ${X:default}, ${X:-default}, $X, $(X) and {{ x }}. */
struct resolved scope_resolve(const struct scope *scope, const struct tree *value);

typedef VEC(const char *) texts;
/* Splits "a,b", "a b" or "['a', 'b']". */
texts scope_split_list(const char *text);

/* ---- place.c --------------------------------------------------------------------------------- */

/* Returns how the nodes of a scope are deployed, according to it and the scopes around it. */
enum deployment place_deployment(const struct scope *nodes);

/* Returns what the image of these nodes does with settings in its environment. */
enum image_variables place_image_variables(const struct scope *nodes);
bool place_is_environment(const struct fact *fact);

/* Returns true if a setting that holds for these nodes stands where it takes effect, or if the kind
 * of file does not tell. */
bool place_takes_effect(const struct scope *nodes, const struct fact *fact);

#endif
