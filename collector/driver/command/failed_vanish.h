/* failed_vanish: finds out whether a vanish command with {block} has worked despite its error.
 *
 * systemd 255 can report an error after it has killed a service, which also skips the stop that
 * should prevent a restart. Such a command has worked if {block} has added its table, and status
 * then shows twice that the process is gone. Only after that does the plan's stop run, because it
 * would end a process that the kill has missed. The node's URL cannot help, because it is blocked.
 */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_FAILED_VANISH_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_FAILED_VANISH_H

#include "collector/driver/command/command.h"

/* Call this when such a command has been started. It asks for the node's pid meanwhile, because a
 * supervisor may replace the process before anybody can see it gone. */
void failed_vanish_prepare(struct command_node *node);

/* Gets the result. error is NULL if the fault has worked. may_come is as in struct driver_event. */
typedef void failed_vanish_fn(struct command_node *node, const char *error, bool may_come);
/* Call this if the command has failed on its host with this error, and has added the table. */
void failed_vanish_examine(struct command_node *node, const char *error, failed_vanish_fn *fn);

/* Ends all of it without a result. It is harmless if nothing was prepared. */
void failed_vanish_end(struct command_node *node);

#endif
