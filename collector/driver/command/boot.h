/* command_boot: tells from the results of status whether a node has exited after its start.
 *
 * "Down" only counts after status has seen a process, because it may not recognize a node that has
 * just begun to start. Pids do not count, because a launcher may hand over to the server. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_BOOT_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_BOOT_H

#include "collector/driver/command/run.h"

enum boot_exit { BOOT_NO_EXIT, BOOT_EXIT_OF_ANY, BOOT_EXIT_OF_NEW };

/* Takes a result that was true at some time during call. Calls may overlap. With BOOT_EXIT_OF_ANY,
 * the process may have been the old one. */
enum boot_exit boot_note_status(struct command_boot *boot, enum command_status status,
				struct interval call, struct interval *ret_gone);

#endif
