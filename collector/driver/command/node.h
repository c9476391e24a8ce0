/* command_node: actions on a node, and the watch for its end. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_NODE_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_NODE_H

#include "collector/driver/command/command.h"

int command_begin(struct driver *driver, int index, enum action action, struct err *err);
void command_node_ignore(struct command_node *node); /* stops the watch for its end */
void command_node_done(struct command_node *node);
void command_describe_kill(struct driver *driver, int index, struct str *ret_text);

#endif
