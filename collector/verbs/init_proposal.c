#include "collector/verbs/init_proposal.h"
#include "collector/plan/template.h"
#include "lib/format/json.h"
#include <string.h>

void proposal_done(struct proposal *p)
{
	struct plan_line *line;

	vec_each (line, &p->lines) {
		free((char *)line->set);
		free((char *)line->comment);
	}
	vec_done(&p->lines);
	login_done(&p->login);
	owners_done(&p->owners);
	plan_texts_done(&p->todo);
	free(p->gap);
	free(p->no_logs);
}

void proposal_add_line(struct proposal *p, const char *comment, char *set)
{
	vec_push(&p->lines, (struct plan_line){.set = set, .comment = mem_strdup(comment)});
}

void proposal_add_gap(struct proposal *p, const char *draft_driver, char *why, const char *edit)
{
	add_todo(p, "%s%s%s", why, edit ? "; " : "", edit ? edit : "");
	free(p->gap);
	p->gap = why;
	p->draft_driver = draft_driver;
}

bool proposal_has_user_set(const struct proposal *p, const char *key)
{
	return plan_sets_have_key(p->sets->v, p->sets->n, key);
}

bool proposal_needs_commands_for(const struct proposal *p, enum fault fault)
{
	enum action action = fault_rows[fault].action, undo = action_rows[action].undo;

	return plan_sets_have_value(p->sets->v, p->sets->n, "factors.fault", fault_names[fault]) &&
	       !proposal_has_user_set(p, command_key(command_template_of(action))) &&
	       !proposal_has_user_set(p, command_key(command_template_of(undo)));
}

bool proposal_has_own_service(const struct proposal *p)
{
	const char *unit = p->found->signs.unit;

	return signs_is_product_service(unit) &&
	       (!p->login.is_host_shared || strstr(unit, "{node}"));
}

/* Is there no pattern for the names of the nodes' services or containers? */
static bool needs_list_of_owners(const struct proposal *p)
{
	mem_auto char *common = signs_common_name(&p->owners.names);

	return !common && p->owners.names.n == p->found->hosts.n;
}

char *proposal_name_of_owners(const struct proposal *p)
{
	return needs_list_of_owners(p) ? mem_strdup("{service}")
				       : signs_common_name(&p->owners.names);
}

static void add_map(struct proposal *p, const char *key, const plan_settings *map)
{
	mem_auto char *text = json_compact(plan_map_json(map));

	add(p, NULL, "%s=%s", key, text);
}

void proposal_add_login(struct proposal *p, const char *comment)
{
	mem_auto char *via = login_template(&p->login);
	str_auto struct str variables = STR_INIT;

	vec_for (name, &p->login.variables)
		str_addf(&variables, "%s%s", variables.n ? ", " : "", *name);
	add(p, NULL, "cluster.driver=command");
	add(p, comment, "cluster.command={}");
	if (variables.n)
		add(p, NULL, "cluster.command.env=[%s]", variables.s);
	add(p, NULL, "cluster.command.timeout=120s");
	if (p->login.aliases.n)
		add_map(p, "cluster.command.logins", &p->login.aliases);
	if (needs_list_of_owners(p))
		add_map(p, "cluster.command.services", &p->owners.names);
	add(p, NULL, "cluster.command.via=[%s]", via);
	p->logs_in_by_address = p->login.by == LOGIN_BY_ADDRESS;
}
