/* contact: what init, check, run and watch have in common at a user's first contact with a cluster.
 * It applies the options for TLS and credentials. If the cluster then does not let rejoin in, it
 * names all that is missing, with the command to run instead.
 *
 *	struct contact contact = {.argc = argc, .argv = argv};
 *	const struct opt opts[] = {..., ACCESS_OPTS(&contact.access), OPT_END};
 *	... opt_parse(...) ... contact_apply(&contact, &adhoc, err) ...
 *	... after a failure: contact_explain(&contact, plan, err)
 *	... contact_done(&contact); */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTACT_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_CONTACT_H

#include "collector/plan/access.h"

struct contact {
	int argc; /* the verb's command line */
	char **argv;
	struct access_options access;
	bool needs_every_node; /* so one forwarded port of a Service will not be enough */

	const struct adhoc *adhoc;
	const char *typed_hosts; /* the address or --hosts in argv; NULL: a plan names the hosts */
	char *hosts;		 /* the same with https://, if the options imply that */
	size_t n_typed_sets;	 /* adhoc->sets begins with these */
	plan_texts sets;
};

/* True if an argument can only be meant as an address, or a list of them: no file has that name,
 * and it has a scheme or a port, or is localhost or an IP address. Any other word may be a mistyped
 * plan, which must not lead to a connection or a name lookup. */
bool contact_is_address(const char *argument);
/* For a verb without plans: takes its argument, if it has one, as the value of --hosts. ERR_USAGE
 * unless there is then exactly one such value. */
int contact_take_address(const struct opt_args *args, struct adhoc *adhoc, struct err *err);
/* If the argument is not a file but could be a host name, adds to err how to pass one. */
void contact_advise_hosts(const char *argument, struct err *err);

/* Adds the options to adhoc->sets. With an option for TLS, hosts without a scheme get https://.
 * adhoc then points into contact. ERR_USAGE if the options do not go together, or if an address
 * contains credentials. */
int contact_apply(struct contact *contact, struct adhoc *adhoc, struct err *err);

/* If err is about a host that turned rejoin away, asks that host what it demands (security.h), and
 * replaces err by the advice. Returns false if it has left err as it is. plan is NULL if there is
 * none yet. */
bool contact_explain(const struct contact *contact, const struct plan *plan, struct err *err);

void contact_done(struct contact *contact);

#endif
