/* keepalive: runs the status command while a plan keeps a node down for long.
 *
 * A shared ssh connection closes when it is idle, and a new login may then be impossible, because
 * the agent has gone or a second factor is needed. The results only lead to a warning, so they
 * neither delay an undo nor fail a trial. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_KEEPALIVE_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_KEEPALIVE_H

#include "collector/driver/command/command.h"

/* Call this whenever an action begins. A fault starts these calls, and its undo stops them. */
void keepalive_note_action(struct command_node *node, enum action action);
void keepalive_stop(struct command_node *node);

#endif
