/* firewall: the nftables table with which {block} silences a node, and which {unblock} removes.
 *
 * A drop in a table of its own is final, whatever the host's other rules accept. The table drops
 * only the node's own ports and the transport addresses of its peers, so it never cuts ssh. These
 * are elements of sets, which expire on the host even if rejoin's machine has died.
 *
 * The commands use only the syntax that all login shells have. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_FIREWALL_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_FIREWALL_H

#include "collector/driver/command/command.h"

/* These return the values of {block} and {unblock}. The caller frees the first. */
char *firewall_block(const struct command_node *node, enum command_template which);
const char *firewall_unblock(void);
/* Returns a command that only asks the kernel whether it would take such rules. It has fixed ports
 * and addresses, which nobody uses. The caller frees it. */
char *firewall_sample(const struct command_node *node);

/* ERR_ENV unless the rules would silence this node towards all its peers, and no other node. */
int firewall_check(const struct command_node *node, struct err *err);

/* Call this with the result of each action's command. */
void firewall_note_result(struct command_node *node, const struct subprocess_result *result);
/* True if the node's action is to remove a block, which may still be in force. */
bool firewall_is_left(const struct command_node *node);
/* Then this says what is left, and when it expires. The caller frees the text. */
char *firewall_describe_leftover(const struct command_node *node);

#endif
