/* login: how a command gets to the host of a node. The user's ssh configuration and known hosts
 * tell that. Begin with login_choose. Only login_run connects to a host. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_LOGIN_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_LOGIN_H

#include "collector/inspect/discover/survey.h"

enum login_by {
	LOGIN_NONE,	  /* all nodes are on this machine */
	LOGIN_BY_NODE,	  /* its name, which may be an alias in ~/.ssh/config */
	LOGIN_BY_HOST,	  /* {host}: that of its URL, or what cluster.addresses has for it */
	LOGIN_BY_ADDRESS, /* its IP address, although its URL has a name */
};

struct login {
	enum login_by by;
	const plan_settings *addresses; /* cluster.addresses */
	plan_settings aliases; /* of each node; if there are any, they count instead of `by` */
	bool is_host_shared;   /* two nodes are on one host */
	bool is_forwarded;     /* the URL of a node is this machine's, but the node is not here */
	bool has_control_path; /* the user's configuration has a usable one */
	plan_texts options;    /* that ssh needs to run a command without a person */
	plan_texts variables;  /* of the environment, which ssh may need */
};

/* Chooses one way for all nodes. *ret_login points into found. */
void login_choose(const struct survey *found, struct login *ret_login);
/* The same with the aliases in the user's configuration whose HostName is a node's host. Returns
 * false unless each node has exactly one, and they add something to login_choose. Behind a jump
 * host, such an address may be another machine, so the caller must confirm that the nodes run
 * there. Call login_done in either case. */
bool login_choose_aliases(const struct survey *found, struct login *ret_login);
void login_done(struct login *login);

/* Returns the beginning of a command in a plan, to which the caller adds a script as one more item:
 * "sh, -c". The caller frees it. */
char *login_template(const struct login *login);

/* Runs a script of one line, without single quotes, and returns its output. The caller frees it. It
 * never prompts, waits a few seconds at most, and leaves neither a host key nor a connection
 * behind. Returns NULL and ERR_ENV on failure. */
char *login_run(const struct login *login, const struct plan_host *node, const char *script,
		struct err *err);

/* Would "ssh NAME", with the name of the node, connect to the node's machine? */
bool login_has_node_name(const struct plan_host *node);

#endif
