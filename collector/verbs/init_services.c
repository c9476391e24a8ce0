/* The commands of init's plan for nodes that are systemd services. */
#include "collector/plan/template.h"
#include "collector/verbs/init_proposal.h"
#include <string.h>

/* ---- which service --------------------------------------------------------------------------- */

/* Stands in the plan for a service that only the user can name. */
#define UNKNOWN_UNIT "SERVICE"

static void mention_other_platforms(struct proposal *p)
{
	const struct survey *found = p->found;

	if (found->engine_failure == ENGINE_NOT_ASKED)
		add_todo(p, "if the nodes are containers on this machine: %s", found->no_container);
	if (found->no_api)
		add_todo(p, "if the nodes are pods: %s", found->no_api);
}

/* Returns the likely name of each node's service, and tells the user who could not be asked. */
static char *assume_unit(struct proposal *p)
{
	const struct survey *found = p->found;
	const char *package = owners_usual_service(found);
	char *unit = proposal_name_of_owners(p);

	if (!unit)
		unit = mem_printf(p->login.is_host_shared ? "%s@{node}" : "%s", package);
	add_todo(p, "this plan assumes that each node is the systemd service %s, because %s", unit,
		 p->owners.unknown.text);
	if (p->owners.unknown.cause)
		add_todo(p, "once ssh works for every host, remove the plan and run init again");
	if (!p->owners.hosting && (!found->signs.services || found->signs.root_group))
		mention_other_platforms(p);
	return unit;
}

/* Returns the name of each node's service. The caller frees it. */
static char *choose_unit(struct proposal *p)
{
	const char *reported = p->found->signs.unit;

	if (p->owners.obstacle.code) {
		proposal_add_gap(p, "command", mem_strdup(p->owners.obstacle.text),
				 "replace the commands that contain " UNKNOWN_UNIT
				 " with commands that stop and start only the node");
		return mem_strdup(UNKNOWN_UNIT);
	}
	if (proposal_has_own_service(p))
		return mem_strdup(reported);
	if (!p->owners.unknown.code)
		return proposal_name_of_owners(p);
	if (!reported || signs_is_product_service(reported))
		return assume_unit(p);
	/* Among several on one host, a service that is named after its node is that node's own. */
	if (p->login.is_host_shared && strstr(reported, "{node}"))
		return mem_strdup(reported);
	proposal_add_gap(
		p, "command",
		mem_printf(
			"the nodes run in the service %s, which may also run other programs (%s)",
			reported, p->owners.unknown.text),
		"if it runs only the node, replace " UNKNOWN_UNIT " in the plan with its name");
	return mem_strdup(UNKNOWN_UNIT);
}

typedef VEC(const char *) service_list;

static void add_if_foreign(service_list *list, const char *service)
{
	vec_for (listed, list)
		if (str_same(*listed, service))
			return;
	if (!signs_is_product_service(service))
		vec_push(list, service);
}

/* A node also runs in the service of whatever has launched it, such as cloud-init or a supervisor.
 * Returns the warning about such services, or NULL. The caller frees it. */
static char *describe_foreign_services(const struct proposal *p, const char *unit)
{
	vec_auto service_list foreign = {0};
	str_auto struct str names = STR_INIT;

	if (str_same(unit, "{service}")) {
		vec_for (pair, &p->owners.names)
			add_if_foreign(&foreign, pair->value);
	} else {
		add_if_foreign(&foreign, unit);
	}
	if (!foreign.n)
		return NULL;
	vec_for (service, &foreign)
		str_addf(&names, "%s%s", names.n ? ", " : "", *service);
	return mem_printf("this plan stops %s that may only have launched a node: %s; make sure "
			  "that stopping %s stops nothing but the node, and that starting it "
			  "starts the node again",
			  foreign.n > 1 ? "services" : "a service", names.s,
			  foreign.n > 1 ? "each" : "it");
}

/* Tells the user what to make sure of. Returns the same as a comment for the plan, which somebody
 * else may run. The caller frees it. */
static char *add_service_doubts(struct proposal *p, const char *unit)
{
	mem_auto char *foreign = describe_foreign_services(p, unit);
	struct str comment = STR_INIT;

	str_add(&comment, "assumes passwordless sudo");
	if (p->todo.n)
		str_add(&comment, "; check the name of the service");
	if (!p->gap && foreign) {
		add_todo(p, "%s", foreign);
		str_addf(&comment, "; %s", foreign);
	}
	if (p->owners.has_session)
		str_add(&comment,
			"; 'systemctl kill' may miss a node that was started with 'su -'");
	return str_take(&comment);
}

/* ---- a dead machine or a broken network ------------------------------------------------------ */

/* Nodes with addresses of their own may still be on one host, unless their services have the same
 * name. Also returns true if a host does not tell. */
static bool may_share_host(const struct proposal *p, const char *unit)
{
	static const char script[] =
		"cat /proc/sys/kernel/random/boot_id; readlink /proc/self/ns/net";
	plan_texts networks = {};
	bool may_share = p->login.is_host_shared || p->login.by == LOGIN_NONE;

	for (size_t i = 0; i < p->found->hosts.n && strchr(unit, '{') && !may_share; i++) {
		char *own =
			login_run(&p->login, &p->found->hosts.v[i], script, &(struct err)ERR_INIT);

		may_share = !own || vec_has_text(&networks, own);
		vec_push(&networks, own);
	}
	plan_texts_done(&networks);
	return may_share;
}

static void add_network_faults(struct proposal *p, const char *unit)
{
	bool has_vanish = proposal_needs_commands_for(p, FAULT_VANISH);
	bool has_partition = proposal_needs_commands_for(p, FAULT_PARTITION);

	if ((has_vanish || has_partition) && may_share_host(p, unit))
		p->no_firewall = "several nodes may be on one host, and its firewall would cut off "
				 "all of them";
	if (has_vanish)
		add(p,
		    "firewall rules silence the node until they expire; the stop prevents a "
		    "restart",
		    "cluster.command.vanish=\"{block} && sudo -n systemctl kill --signal=KILL %s "
		    "&& sudo -n systemctl stop %s\"",
		    unit, unit);
	if (has_partition) {
		add(p, "firewall rules drop the node's transport traffic until they expire",
		    "cluster.command.cut=\"{block}\"");
		add(p, NULL, "cluster.command.mend=\"{unblock}\"");
	}
}

/* ---- logs ------------------------------------------------------------------------------------ */

#define TAIL "tail -c 8M "

enum log_access { LOG_UNREADABLE, LOG_READABLE, LOG_NEEDS_SUDO };

/* Sets p->no_logs if it is unreadable. sudo may report a refusal, so it is only tried if needed. */
static enum log_access try_tail(struct proposal *p, const struct plan_host *host,
				const char *pattern, bool needs_sudo)
{
	str_auto struct str file = STR_INIT, script = STR_INIT;
	struct err why = ERR_INIT;

	command_fill(pattern, (const char *const[N_WORDS]){[WORD_NODE] = host->name}, false, &file);
	if (!needs_sudo)
		str_addf(&script, "if " TAIL "%s > /dev/null 2>&1; then echo plain; exit; fi; ",
			 file.s);
	str_addf(&script, "if sudo -n " TAIL "%s > /dev/null 2>&1; then echo sudo; fi", file.s);
	mem_auto char *output = login_run(&p->login, host, script.s, &why);

	if (!output)
		p->no_logs =
			mem_printf("the host of %s could not be asked: %s", host->name, why.text);
	else if (str_ends(output, "plain\n"))
		return LOG_READABLE;
	else if (str_ends(output, "sudo\n"))
		return LOG_NEEDS_SUDO;
	else
		p->no_logs = mem_printf("'sudo -n " TAIL "%s' fails on the host of %s", file.s,
					host->name);
	return LOG_UNREADABLE;
}

/* Returns what works on every host. */
static enum log_access try_tail_everywhere(struct proposal *p, const char *pattern, bool needs_sudo)
{
	for (size_t i = 0; i < p->found->hosts.n; i++) {
		enum log_access access = try_tail(p, &p->found->hosts.v[i], pattern, needs_sudo);

		if (access == LOG_UNREADABLE)
			return access;
		/* The earlier hosts have not been asked with sudo. */
		if (access == LOG_NEEDS_SUDO && !needs_sudo && i > 0)
			return try_tail_everywhere(p, pattern, true);
		needs_sudo |= access == LOG_NEEDS_SUDO;
	}
	return needs_sudo ? LOG_NEEDS_SUDO : LOG_READABLE;
}

/* Returns why no command for the logs can be tried, or NULL. */
static const char *why_not_try_logs(const struct proposal *p)
{
	const struct survey *found = p->found;

	/* Another failed login could lock the account. */
	if (p->owners.unknown.cause)
		return "ssh does not work for every host";
	if (!found->signs.log_folder || !command_is_plain(found->cluster))
		return "the nodes have not named a log file that one command could read";
	vec_for (host, &found->hosts)
		if (strchr(found->signs.log_folder, '{') && !command_is_plain(host->name))
			return "a node's name cannot be used in a command";
	return NULL;
}

/* Unlike the plain log, the JSON log has a time zone. */
static void add_logs(struct proposal *p)
{
	if (proposal_has_user_set(p, "cluster.command.logs"))
		return;
	p->no_logs = mem_strdup(why_not_try_logs(p));
	if (p->no_logs)
		return;
	mem_auto char *file =
		mem_printf("%s/%s_server.json", p->found->signs.log_folder, p->found->cluster);
	enum log_access access = try_tail_everywhere(p, file, false);

	if (access != LOG_UNREADABLE)
		add(p, NULL, "cluster.command.logs=\"%s" TAIL "%s\"",
		    access == LOG_NEEDS_SUDO ? "sudo -n " : "", file);
}

/* ---- all commands ---------------------------------------------------------------------------- */

void init_add_services(struct proposal *p)
{
	mem_auto char *unit = choose_unit(p);
	mem_auto char *comment = add_service_doubts(p, unit);

	proposal_add_login(p, comment);
	add(p, NULL, "cluster.command.stop=\"sudo -n systemctl stop %s\"", unit);
	add(p, NULL, "cluster.command.kill=\"sudo -n systemctl kill --signal=KILL %s\"", unit);
	/* The node is started even if its firewall table cannot be removed. */
	add(p, NULL, "cluster.command.start=\"%ssudo -n systemctl start %s\"",
	    proposal_needs_commands_for(p, FAULT_VANISH) ? "{unblock}; " : "", unit);
	add(p, NULL, "cluster.command.pause=\"sudo -n systemctl kill --signal=STOP %s\"", unit);
	add(p, NULL, "cluster.command.resume=\"sudo -n systemctl kill --signal=CONT %s\"", unit);
	add_network_faults(p, unit);
	add(p, NULL,
	    "cluster.command.status=\"systemctl show --property=MainPID --value %s | grep -vx 0\"",
	    unit);
	add_logs(p);
}
