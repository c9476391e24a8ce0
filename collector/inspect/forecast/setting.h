/* setting: the settings of a node and of its kernel that the forecast looks for, and their values
 * as the servers read them. setting.c has one row for each. */
#ifndef REJOIN_COLLECTOR_INSPECT_FORECAST_SETTING_H
#define REJOIN_COLLECTOR_INSPECT_FORECAST_SETTING_H

#include "collector/inspect/forecast/model.h"
#include <stddef.h>

enum product { PRODUCT_UNKNOWN, PRODUCT_ELASTICSEARCH, PRODUCT_OPENSEARCH };

struct setting {
	const char *name;
	enum setting_kind {
		/* These fill a struct model_settings. */
		SETTING_SERVER,
		SETTING_KERNEL,
		/* These tell which nodes there are. */
		SETTING_ROLES,
		SETTING_IS_MASTER,
		SETTING_ONLY_VOTES,
		SETTING_DISCOVERY_TYPE,
		SETTING_INITIAL_MASTERS,
		SETTING_SEEDS,
		SETTING_DISCOVERY, /* any other */
		/* Other programs have these too, so they prove little. */
		SETTING_CLUSTER_NAME,
		SETTING_COMMON,
		SETTING_OF_OPERATOR, /* Elastic's operator sets it. */
	} kind;
	enum setting_era { ERA_ANY, ERA_BEFORE_7, ERA_SINCE_7 } era;
	enum product product; /* the only one that has it */

	/* For SETTING_SERVER and SETTING_KERNEL. Of two rows with one offset, the later wins. */
	enum setting_type { TYPE_TIME, TYPE_NUMBER, TYPE_SWITCH } type;
	size_t offset;	    /* in struct model_settings */
	const char *preset; /* the default */
	int64_t least, most;
};

extern const struct setting settings[]; /* ends with a row without a name */

#define SETTING_RETRIES "net.ipv4.tcp_retries2"

/* Returns the setting in which a dotted path ends, or NULL. */
const struct setting *setting_at_end_of(const char *path);
/* Returns the setting in which the name of a variable ends, as ES_SETTING_DISCOVERY_SEED__HOSTS and
 * es_node_roles do; NULL if there is none. */
const struct setting *setting_respelled_as(const char *variable);

bool setting_is_modeled(const struct setting *setting);
/* True if only a server has it. */
bool setting_proves_server(const struct setting *setting);

/* These are for modeled settings. setting_parse returns false if the server would not start. */
bool setting_parse(const struct setting *setting, const char *text, int64_t *ret_value);
const char *setting_expectation(const struct setting *setting); /* "true or false" */
int64_t *setting_member(const struct setting *setting, struct model_settings *values);
void setting_fill_defaults(struct model_settings *ret_values);

/* Reads a switch as YAML may spell it. Returns false if the text is none. */
bool setting_parse_switch(const char *text, int64_t *ret_value);
/* Reads a whole number with an optional sign. */
bool setting_parse_number(const char *text, int64_t *ret_value);

#endif
