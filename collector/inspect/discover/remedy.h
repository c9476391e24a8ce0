/* remedy: what follows an error at a user's first contact with a cluster: the steps to take, and
 * then the user's own command with what it lacked. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_REMEDY_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_REMEDY_H

#include "collector/inspect/discover/contact.h"
#include "lib/str.h"

struct remedy {
	const struct contact *contact;
	plan_texts steps;	/* one line each */
	struct str hosts;	/* the new value of --hosts; empty: it stays */
	struct str options;	/* to add, each with a blank before it */
	bool omits_server_name; /* the option, which the user has given */
	int last_port;		/* that was last forwarded */
};

void remedy_add_step(struct remedy *remedy, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
void remedy_add_host(struct remedy *remedy, const char *url);
/* Adds a host with the scheme of url, at a port of this machine that the user has not named yet.
 * Also adds the step that forwards it: an ssh tunnel that logs in to `machine`, and ends at
 * `address` and the port of url. */
void remedy_add_tunnel(struct remedy *remedy, const char *url, const char *machine,
		       const char *address);

/* Adds the step that defines the shell function `forward`, for pods of this context and namespace.
 * Both may be NULL. Then call remedy_forward_pod for each pod, with a URL that has its port. */
void remedy_begin_pod_forwards(struct remedy *remedy, const char *context, const char *namespace);
void remedy_forward_pod(struct remedy *remedy, const char *url, const char *pod);

/* Adds the steps and the command to err. A command that is cut short must not be pasted, so if they
 * do not fit, it adds the sentence `otherwise` instead. Frees what the remedy holds. */
void remedy_append(struct remedy *remedy, const char *otherwise, struct err *err);

/* Adds a line to err with the command that checks the user's hosts, if it fits. */
void remedy_append_check(const struct contact *contact, struct err *err);
/* Adds a line that continues the error. */
void remedy_append_line(struct err *err, const char *text);

#endif
