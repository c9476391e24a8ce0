/* nodes: makes the folders of a cluster's nodes, and writes their configuration. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_NODES_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_NODES_H

#include "collector/driver/local/state.h"

/* Makes the folders and local->nodes for a cluster, but starts nothing. */
int nodes_make(struct local *local, int cluster, struct err *err);
void nodes_done(struct local *local);
/* Writes the files that the node reads when it starts. */
int nodes_write_config(struct local_node *node, struct err *err);
/* ERR_USAGE for a setting that only the driver may choose, such as node.name. */
int config_check_settings(const plan_settings *settings, struct err *err);
/* first_boot: the cluster has never been formed, so the nodes need their initial masters. */
void config_yml(const struct local_node *node, bool first_boot, struct str *ret_text);
/* default_text is the distribution's own jvm.options. */
void config_jvm_options(const char *default_text, const char *node_dir, int64_t heap_bytes,
			struct str *ret_text);

#endif
