/* self: what the user must type to run this program again. */
#ifndef REJOIN_LIB_CLI_SELF_H
#define REJOIN_LIB_CLI_SELF_H

/* Returns "rejoin" if the shell finds this program by that name, or else the path by which it was
 * started, quoted: "build/rejoin". Use it for commands that are proposed on the terminal. Files
 * travel to other machines, so they always say "rejoin". The caller frees the text. */
char *self_command(void);

/* Returns the program that the shell would run by this name, or NULL. The caller frees it. */
char *self_find_in_path(const char *name);

#endif
