/* init_proposal: the plan that init writes, while its lines are collected. init.c has the verb, and
 * init_services.c the commands for nodes that are services. */
#ifndef REJOIN_COLLECTOR_VERBS_INIT_PROPOSAL_H
#define REJOIN_COLLECTOR_VERBS_INIT_PROPOSAL_H

#include "collector/inspect/discover/owners.h"
#include "collector/inspect/discover/survey.h"
#include "lib/cli/opt.h"
#include "lib/mem.h"

/* A plan for the cluster that survey has found. */
struct proposal {
	const struct survey *found;
	const struct opt_list *sets; /* of the user */
	struct login login;
	struct owners owners;
	enum hosting hosting;
	VEC(struct plan_line) lines;
	bool logs_in_by_address;  /* so cluster.addresses must have that of each host */
	plan_texts todo;	  /* what the user must still do or check before a drill can work */
	char *gap;		  /* why check would refuse this plan as it is; NULL: it need not */
	const char *draft_driver; /* with which the user gets a draft despite that */
	/* Why the user's faults get no firewall commands; NULL: they get them, or need none. */
	const char *no_firewall;
	char *no_logs; /* why the commands record no logs; NULL: they do, or it goes without saying
			*/
};

void proposal_done(struct proposal *p);

/* Adds "key=value", or a key that only gets a comment. comment may be NULL. */
#define add(p, comment, ...) proposal_add_line(p, comment, mem_printf(__VA_ARGS__))
void proposal_add_line(struct proposal *p, const char *comment, char *set);
#define add_todo(p, ...) vec_push(&(p)->todo, mem_printf(__VA_ARGS__))
/* Notes why check would refuse the plan, and takes over `why`. edit is what the user must change in
 * the plan; NULL: `why` says what to do. */
void proposal_add_gap(struct proposal *p, const char *draft_driver, char *why, const char *edit);
/* Adds the keys that all commands on the hosts share, including via. */
void proposal_add_login(struct proposal *p, const char *comment);

bool proposal_has_user_set(const struct proposal *p, const char *key);
/* True if the user wants vanish or partition, and has not given its commands. A fault and its undo
 * must match, so the user gets either both commands or none. */
bool proposal_needs_commands_for(const struct proposal *p, enum fault fault);
/* Have the nodes named a service that runs nothing else? One service never stands for two nodes. */
bool proposal_has_own_service(const struct proposal *p);
/* Returns what stands for each node's service or container in a command, or NULL. Where only some
 * hosts have told, the others are taken to be alike. The caller frees it. */
char *proposal_name_of_owners(const struct proposal *p);

/* ---- init_services.c ------------------------------------------------------------------------- */

void init_add_services(struct proposal *p);

#endif
