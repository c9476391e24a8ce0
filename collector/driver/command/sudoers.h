/* sudoers: reads the rules that "sudo -l" prints. It does no I/O.
 *
 * One rule with NOPASSWD lets "sudo -l COMMAND" approve all allowed commands, even those that need
 * a password. Only the list tells them apart: the last rule that matches decides. */
#ifndef REJOIN_COLLECTOR_DRIVER_COMMAND_SUDOERS_H
#define REJOIN_COLLECTOR_DRIVER_COMMAND_SUDOERS_H

#define SUDOERS_HEADING " may run the following commands"

enum sudoers_password { PASSWORD_NEEDED, PASSWORD_UNKNOWN, PASSWORD_NOT_NEEDED };

/* sudo must have printed the list without a password, and must have approved the command, which is
 * a path with its arguments. user is the value of -u, or NULL. */
enum sudoers_password sudoers_password_need(const char *list, const char *command,
					    const char *user);

#endif
