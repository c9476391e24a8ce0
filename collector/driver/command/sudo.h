/* command_sudo: asks sudo whether it would run the commands of the plan, without running them.
 *
 * It understands one sudo with its arguments, which may be inside "sh -c" and ssh. Any other
 * command is not tried, because no part of it is known to be harmless. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_SUDO_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_SUDO_H

#include "collector/driver/driver.h"

/* The driver's try_rights. It logs in to the node's host at most once. */
int command_try_sudo(struct driver *driver, int index, enum driver_rights *ret_rights,
		     struct err *err);

#endif
