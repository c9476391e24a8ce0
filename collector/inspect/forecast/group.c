#include "collector/inspect/forecast/group.h"
#include "collector/inspect/forecast/scope.h"
#include "lib/keep.h"
#include <string.h>

enum { MAX_NODES = 10000, MAX_GROUPS = 2000 };

const char *group_cite_line(int line)
{
	return line ? textf(" (line %d)", line) : "";
}

/* ---- which scopes describe servers ----------------------------------------------------------- */

/* What a scope's own settings prove. */
enum proof { PROOF_NONE, PROOF_COMMON, PROOF_VARIABLE, PROOF_SETTING };

static enum proof proof_in(const struct scope *scope)
{
	bool has_common = false, has_variable = false;

	vec_for (fact, &scope->facts) {
		/* Other programs discover their peers too. */
		if (fact->setting->kind == SETTING_DISCOVERY_TYPE && !fact->is_at_top &&
		    !strstr(fact->value->text, "-node"))
			continue;
		if (setting_proves_server(fact->setting) && !fact->variable)
			return PROOF_SETTING;
		if (setting_proves_server(fact->setting))
			has_variable = true;
		else if (fact->setting->kind != SETTING_KERNEL)
			has_common |= fact->is_at_top;
	}
	if (has_variable)
		return PROOF_VARIABLE;
	return has_common && !scope->is_foreign ? PROOF_COMMON : PROOF_NONE;
}

static bool command_mentions(const struct tree *command, const char *word)
{
	vec_for (item, &command->items)
		if (strstr(item->value->text, word))
			return true;
	return strstr(command->text, word) != NULL;
}

/* The server's image is also used to make certificates, set passwords and wait. */
static bool runs_something_else(const struct scope *scope)
{
	const struct tree *command = scope->command;
	const char *program;

	if (!command || command_mentions(command, "entrypoint") ||
	    command_mentions(command, "eswrapper"))
		return false;
	program = command->items.n ? command->items.v[0].value->text : command->text;
	program = keep(mem_strndup(program, strcspn(program, " ")));
	if (name_likeness(str_base_name(program)) == LIKENESS_SERVER)
		return false;
	if (scope->kind == SCOPE_SERVICE && command_mentions(command, "certutil"))
		return true;
	return proof_in(scope) < PROOF_VARIABLE && !scope->attached.n;
}

static bool is_unit_of_servers(const struct scope *scope)
{
	if (scope->kind == SCOPE_MEMBER)
		return true;
	if (runs_something_else(scope))
		return false;
	if (scope->image == LIKENESS_SERVER || proof_in(scope) == PROOF_SETTING)
		return true;
	if (scope->image == LIKENESS_SIMILAR && scope->attached.n)
		return true;
	if (scope->image == LIKENESS_SIMILAR || scope->image == LIKENESS_NONE)
		return scope->is_named || proof_in(scope) == PROOF_VARIABLE;
	return false;
}

static bool is_about_servers(const struct scope *scope)
{
	return scope->is_server || scope->is_named || scope->image == LIKENESS_SERVER;
}

/* True for the key that a chart or an operator keeps nodes under, such as master or nodePools. */
static bool is_pool_of_servers(const struct scope *scope)
{
	static const char *const keys[] = {"spec", "values", "valuesObject", "nodePools", "nodes",
					   "hot",  "warm",   "cold",	     NULL};
	bool is_role = name_role(scope->key) != ROLE_NONE;

	if (!is_role && str_find(keys, scope->key) < 0)
		return false;
	for (const struct scope *outer = scope->parent; outer; outer = outer->parent) {
		if (is_about_servers(outer) || proof_in(outer) == PROOF_SETTING)
			return true;
		if (is_role && outer->has_master_and_data && outer->image != LIKENESS_OTHER)
			return true;
	}
	return false;
}

static bool describes_servers(const struct scope *scope)
{
	const struct tree *map = scope->map;

	if (scope_is_unit(scope))
		return is_unit_of_servers(scope);
	if (proof_in(scope) >= PROOF_VARIABLE || scope->is_server ||
	    scope->image == LIKENESS_SERVER)
		return true;
	if (!scope->count)
		return proof_in(scope) == PROOF_COMMON;
	/* A client's settings name the server too, and count the replicas of its indices. */
	if (tree_get(map, "host") || tree_get(map, "hosts") || tree_get(map, "url") ||
	    tree_get(map, "shards"))
		return false;
	return scope->is_named || proof_in(scope) == PROOF_COMMON || is_pool_of_servers(scope);
}

static bool is_config_map_of_servers(const struct scope *scope)
{
	return scope->kind == SCOPE_CONFIG_MAP && proof_in(scope) != PROOF_NONE;
}

/* Attaches the ConfigMaps that the scope refers to. Others become files that are not at hand. */
static void attach_config_maps(struct scope *scope, const scopes *config_maps, bool with_settings)
{
	vec_for (reference, &scope->config_maps) {
		bool is_found = false;

		for (size_t i = 0; i < config_maps->n; i++) {
			if (!str_same(config_maps->v[i]->name, reference->key))
				continue;
			is_found = true;
			if (is_config_map_of_servers(config_maps->v[i]) == with_settings)
				keep_push(&scope->attached, config_maps->v[i]);
		}
		if (!is_found && with_settings)
			keep_push(&scope->other_files,
				  (struct tree_item){textf("the ConfigMap %s", reference->key),
						     reference->line, NULL});
	}
}

static bool is_inside(const struct scope *inner, const struct scope *outer)
{
	for (inner = inner->parent; inner; inner = inner->parent)
		if (inner == outer)
			return true;
	return false;
}

/* Beside nodes that are counted, a bare image is that of a helper, such as a test. */
static void drop_bare_images(scopes *chosen)
{
	bool has_count = false;
	size_t n = 0;

	for (size_t i = 0; i < chosen->n; i++)
		has_count |= chosen->v[i]->count != NULL;
	for (size_t i = 0; i < chosen->n; i++) {
		const struct scope *scope = chosen->v[i];
		bool is_bare = scope->kind == SCOPE_PART && !scope->count && !scope->is_server &&
			       !scope->is_named && proof_in(scope) == PROOF_NONE;

		if (!has_count || !is_bare)
			chosen->v[n++] = chosen->v[i];
	}
	chosen->n = n;
}

/* Returns the innermost scopes that describe servers. A ConfigMap only stands for nodes if nothing
 * else does. */
static scopes choose_scopes(const scopes *all)
{
	scopes config_maps = {0}, chosen = {0}, with_settings = {0};

	for (size_t i = 0; i < all->n; i++) {
		if (all->v[i]->kind == SCOPE_CONFIG_MAP)
			keep_push(&config_maps, all->v[i]);
		if (is_config_map_of_servers(all->v[i]))
			keep_push(&with_settings, all->v[i]);
	}
	for (size_t i = 0; i < all->n; i++) {
		struct scope *scope = all->v[i];

		attach_config_maps(scope, &config_maps, true);
		if (scope->kind == SCOPE_CONFIG_MAP || !describes_servers(scope))
			continue;
		/* These say nothing of what runs, but may have its variables. */
		attach_config_maps(scope, &config_maps, false);
		if (chosen.n && is_inside(scope, chosen.v[chosen.n - 1]))
			chosen.n--;
		keep_push(&chosen, scope);
	}
	drop_bare_images(&chosen);
	/* The mount may be added elsewhere, as by kustomize. */
	if (chosen.n == 1 && with_settings.n == 1 && !chosen.v[0]->attached.n)
		keep_push(&chosen.v[0]->attached, with_settings.v[0]);
	return chosen.n ? chosen : with_settings;
}

/* ---- how many nodes, with which roles -------------------------------------------------------- */

static void assume_default(struct forecast_group *group, const struct resolved *value, int line)
{
	if (value->defaulted)
		keep_push(&group->assumptions, textf("the variable %s%s has its default",
						     value->defaulted, group_cite_line(line)));
}

static int fail_for_variable(const struct tree *at, const char *key, const struct resolved *value,
			     struct err *err)
{
	return tree_fail(at, err,
			 "%s: %s is a variable or a template whose value is not in this file; "
			 "replace it with its value",
			 key, value->missing);
}

static int read_count(struct forecast_group *group, struct err *err)
{
	const struct scope *scope = group->scope;
	struct resolved count;

	group->n_nodes = scope_is_unit(scope) ? 1 : GROUP_UNCOUNTED;
	group->count_line = scope->line;
	/* These run once on each machine. */
	if (str_same(tree_text(scope->map, "kind"), "DaemonSet") ||
	    str_same(tree_text(tree_get(scope->map, "deploy"), "mode"), "global"))
		group->n_nodes = GROUP_UNCOUNTED;
	/* In the values of another program's chart, the count is that program's. */
	if (!scope->count || (!scope_is_unit(scope) && !scope->is_server && !scope->is_named &&
			      scope->image == LIKENESS_OTHER))
		return 0;
	count = scope_resolve(scope, scope->count);
	group->count_line = scope->count->line;
	assume_default(group, &count, group->count_line);
	if (count.missing)
		return fail_for_variable(scope->count, "the number of nodes", &count, err);
	if (!setting_parse_number(count.text, &group->n_nodes) || group->n_nodes < 0 ||
	    group->n_nodes > MAX_NODES)
		return tree_fail(scope->count, err, "expected a number of nodes, got '%s'",
				 count.text);
	return 0;
}

/* Returns the fact that decides a setting, with its value. NULL if there is none, or if its value
 * cannot be known; the group then assumes what `otherwise` says. */
static const struct fact *find_known_fact(struct forecast_group *group, const char *name,
					  const char *otherwise, const char **ret_text)
{
	const struct fact *rival;
	const struct fact *fact =
		scope_decisive_fact(group->scope, &group->facts, setting_at_end_of(name), &rival);
	struct resolved value;

	if (!fact)
		return NULL;
	value = scope_resolve(group->scope, fact->value);
	if (value.missing || rival) {
		keep_push(&group->assumptions,
			  textf("%s, though %s%s %s", otherwise, name, group_cite_line(fact->line),
				rival ? "has several values" : "depends on a variable"));
		return NULL;
	}
	assume_default(group, &value, fact->line);
	*ret_text = value.text;
	return fact;
}

static void set_roles(struct forecast_group *group, const char *list)
{
	texts roles = scope_split_list(list);

	group->is_master_eligible = false;
	for (size_t i = 0; i < roles.n; i++) {
		group->is_master_eligible |= name_role(roles.v[i]) == ROLE_MASTER;
		group->only_votes |= name_role(roles.v[i]) == ROLE_VOTING_ONLY;
		if (str_same(roles.v[i], "cluster_manager"))
			group->product = PRODUCT_OPENSEARCH;
	}
}

#define ARE_ELIGIBLE "the nodes are master-eligible"

/* Reads the key "roles": a list, or a map of switches in which master is on by default. */
static void read_bare_roles(struct forecast_group *group, const struct tree *roles)
{
	struct resolved value = scope_resolve(group->scope, roles);
	int64_t is_on;

	if (roles->kind == TREE_MAP) {
		if (tree_text(roles, "master") &&
		    setting_parse_switch(tree_text(roles, "master"), &is_on))
			group->is_master_eligible = is_on;
	} else if (value.missing) {
		keep_push(&group->assumptions,
			  textf(ARE_ELIGIBLE ", though their roles%s depend on a variable",
				group_cite_line(roles->line)));
	} else {
		set_roles(group, value.text);
	}
}

static void read_roles(struct forecast_group *group)
{
	const struct scope *scope = group->scope;
	const char *text;
	int64_t is_on;

	group->is_master_eligible = true;
	if (scope->roles) {
		read_bare_roles(group, scope->roles);
		return;
	}
	/* A chart gives its pools their roles, whatever the shared configuration says. */
	if (scope->kind == SCOPE_PART && name_role(scope->key) != ROLE_NONE) {
		group->is_master_eligible = name_role(scope->key) == ROLE_MASTER;
		return;
	}
	if (find_known_fact(group, "node.roles", ARE_ELIGIBLE, &text)) {
		set_roles(group, text);
		return;
	}
	if (find_known_fact(group, "node.master", ARE_ELIGIBLE, &text) &&
	    setting_parse_switch(text, &is_on))
		group->is_master_eligible = is_on;
	if (find_known_fact(group, "node.voting_only", "the nodes can become master", &text) &&
	    setting_parse_switch(text, &is_on))
		group->only_votes = is_on;
}

static void read_cluster(struct forecast_group *group)
{
	const struct fact *fact, *rival;
	const char *type;

	fact = find_known_fact(group, "discovery.type", "the nodes form a cluster", &type);
	if (fact && str_same(type, "single-node"))
		group->single_node = fact;
	fact = scope_decisive_fact(group->scope, &group->facts, setting_at_end_of("cluster.name"),
				   &rival);
	if (fact && scope_is_unit(group->scope))
		group->cluster_name = scope_resolve(group->scope, fact->value).text;
}

/* ---- what runs, and where -------------------------------------------------------------------- */

static void read_version(struct forecast_group *group, const struct scope *scope)
{
	/* Files have versions of their own, and so have the programs that use the cluster. */
	bool is_believed = is_about_servers(scope) || scope->image == LIKENESS_SIMILAR;
	struct resolved version;

	if (group->version || !scope->version || !is_believed)
		return;
	version = scope_resolve(scope, scope->version);
	if (version.missing || strspn(version.text, "0123456789") != strcspn(version.text, ".-"))
		return;
	group->version = tree_new_text(scope->version, scope->version->line, version.text);
	group->major = strtol(version.text, NULL, 10);
}

static void read_surroundings(struct forecast_group *group)
{
	bool has_defaults = false;

	group->deployment = place_deployment(group->scope);
	for (const struct scope *scope = group->scope; scope; scope = scope->parent) {
		read_version(group, scope);
		if (!group->product)
			group->product = scope->product;
		if (!group->resource && scope->is_cluster)
			group->resource = scope;
	}
	for (size_t i = 0; i < group->facts.n; i++) {
		const struct fact *fact = group->facts.v[i];

		if (!group->product)
			group->product = fact->setting->product;
		if (fact->setting->kind == SETTING_OF_OPERATOR)
			group->deployment = DEPLOYMENT_ECK;
		has_defaults |= fact->level == LEVEL_DEFAULTS && setting_is_modeled(fact->setting);
	}
	/* OpenSearch's defaults have a setting of its own, and its versions are still low. */
	if (!group->product && group->major)
		group->product = group->major > 4 ? PRODUCT_ELASTICSEARCH : PRODUCT_OPENSEARCH;
	if (!group->product && has_defaults)
		group->product = PRODUCT_ELASTICSEARCH;
}

static void read_facts(struct forecast_group *group)
{
	facts all = scope_facts(group->scope);

	for (size_t i = 0; i < all.n; i++) {
		const struct fact *fact = all.v[i];

		if (!place_takes_effect(group->scope, fact))
			keep_push(&group->misplaced, fact);
		else
			keep_push(&group->facts, fact);
	}
}

int group_find_all(const scopes *all, groups *ret_groups, struct err *err)
{
	scopes chosen = choose_scopes(all);

	if (chosen.n > MAX_GROUPS)
		return tree_fail(chosen.v[MAX_GROUPS]->map, err,
				 "too many nodes; include only the master-eligible ones");
	for (size_t i = 0; i < chosen.n; i++) {
		struct forecast_group *group = keep_alloc(sizeof *group);

		group->scope = chosen.v[i];
		read_facts(group);
		read_roles(group);
		read_cluster(group);
		read_surroundings(group);
		/* How many other nodes there are does not matter. */
		if (read_count(group, group->is_master_eligible ? err : &(struct err)ERR_INIT) &&
		    !group->is_master_eligible)
			group->n_nodes = GROUP_UNCOUNTED;
		if (err->code)
			return err->code;
		if (group->n_nodes)
			keep_push(ret_groups, group);
	}
	if (chosen.n && !ret_groups->n)
		return tree_fail(chosen.v[0]->count, err,
				 "the number of nodes is 0, so there is nothing to forecast");
	return 0;
}

/* ---- settings -------------------------------------------------------------------------------- */

/* Forgets a setting that only stood in for this one, as network.tcp.* does for transport.tcp.*. */
static void drop_stand_in(struct forecast_group *group, const struct setting *setting)
{
	size_t n = 0;

	for (size_t i = 0; i < group->used.n; i++)
		if (group->used.v[i].fact->setting->offset != setting->offset)
			group->used.v[n++] = group->used.v[i];
	group->used.n = n;
}

/* A server's answer lists every setting, so only those that differ from the default were set. */
static bool is_worth_naming(const struct forecast_group *group, const struct fact *fact,
			    int64_t value)
{
	int64_t preset;

	if (fact->level != LEVEL_DEFAULTS)
		return true;
	if (group->product != PRODUCT_OPENSEARCH && str_starts(fact->setting->name, "monitor."))
		return false;
	return !setting_parse(fact->setting, fact->setting->preset, &preset) || value != preset;
}

static int read_setting(struct forecast_group *group, const struct setting *setting,
			struct err *err)
{
	const struct fact *rival;
	const struct fact *fact = scope_decisive_fact(group->scope, &group->facts, setting, &rival);
	int64_t *member = setting_member(setting, &group->settings);
	struct resolved value;

	if (!fact)
		return 0;
	if (rival)
		return tree_fail(rival->value, err,
				 "%s: conflicts with an earlier value%s; remove one of the two",
				 setting->name, group_cite_line(fact->line));
	if (fact->value->kind != TREE_TEXT)
		return tree_fail(fact->value, err, "%s: expected %s, got a list", setting->name,
				 setting_expectation(setting));
	value = scope_resolve(group->scope, fact->value);
	if (value.missing)
		return fail_for_variable(fact->value, setting->name, &value, err);
	if (!setting_parse(setting, value.text, member))
		return tree_fail(fact->value, err, "%s: expected %s, got '%s'", setting->name,
				 setting_expectation(setting), value.text);
	assume_default(group, &value, fact->line);
	if (fact->variable)
		keep_push(&group->assumptions, textf("%s%s sets %s", fact->variable,
						     group_cite_line(fact->line), setting->name));
	drop_stand_in(group, setting);
	if (is_worth_naming(group, fact, *member))
		keep_push(&group->used, (struct used_setting){fact, value});
	return 0;
}

int group_read_settings(struct forecast_group *group, struct err *err)
{
	setting_fill_defaults(&group->settings);
	for (const struct setting *setting = settings; setting->name; setting++)
		if (setting_is_modeled(setting) && read_setting(group, setting, err))
			return err->code;
	return 0;
}
