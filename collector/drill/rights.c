#include "collector/drill/rights.h"
#include "collector/cluster/api/ask.h"
#include "collector/plan/access.h"
#include "collector/trial/amounts.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/mem.h"

#define LIMIT_US (10 * US_PER_S)

enum right_use { TO_READ, TO_DRILL, TO_HAND_OVER, TO_WRITE, TO_FIND_WRITES };

/* The actions that rejoin asks of a cluster. Any role that grants them will do, however narrow. */
static const struct right {
	const char *action;
	enum right_use use;
	/* What to add to a role that lacks the action. NULL: the privileges on an index cover it.
	 */
	const char *elasticsearch, *opensearch;
	const char *purpose;
} rights[] = {
	{"cluster:monitor/state", TO_READ, "monitor", "cluster_monitor",
	 "to read the cluster state"},
	{"cluster:monitor/health", TO_READ, "monitor", "cluster_monitor",
	 "to read the cluster's health"},
	{"cluster:monitor/nodes/info", TO_READ, "monitor", "cluster_monitor", "to list the nodes"},
	{"cluster:monitor/nodes/stats", TO_READ, "monitor", "cluster_monitor",
	 "to read the nodes' statistics"},
	{"cluster:admin/settings/update", TO_DRILL, "cluster:admin/settings/update",
	 "cluster:admin/settings/update", "to lock out other drills"},
	{"cluster:admin/voting_config/add_exclusions", TO_HAND_OVER,
	 "cluster:admin/voting_config/*", "cluster:admin/voting_config/*",
	 "for the 'handover' fault"},
	{"cluster:admin/voting_config/clear_exclusions", TO_HAND_OVER,
	 "cluster:admin/voting_config/*", "cluster:admin/voting_config/*",
	 "for the 'handover' fault"},
	{"indices:data/write/bulk", TO_WRITE, NULL, "indices:data/write/bulk",
	 "to write to its own index"},
	{"indices:data/read/mget", TO_FIND_WRITES, NULL, "indices:data/read/mget",
	 "to look for lost writes"},
};
enum { N_RIGHTS = sizeof rights / sizeof *rights };

/* What a probe needs on an index of its own. OpenSearch accepts delete_index in a role, but grants
 * nothing for it. */
enum { N_INDEX_RIGHTS = 4 };
static const char *const elasticsearch_index_rights[N_INDEX_RIGHTS] = {"create_index", "index",
								       "read", "delete_index"};
static const char *const opensearch_index_rights[N_INDEX_RIGHTS] = {"create_index", "index", "read",
								    "indices:admin/delete"};

static bool is_opensearch(const struct plan_cluster *cluster)
{
	return str_same(cluster->hosts.v[0].process.product, "opensearch");
}

/* Without security, Elasticsearch 7 takes the question for a document to index, and logs a
 * deprecation. */
static bool may_ask_privileges(const struct session *s, const struct plan_cluster *cluster)
{
	const struct plan_host *host = &cluster->hosts.v[0];

	if (is_opensearch(cluster))
		return false;
	if (!host->process.version || !str_starts(host->process.version, "7."))
		return true;
	return ask(s->loop, s->http, host->url, "/_security/_authenticate", NULL, LIMIT_US, NULL,
		   &(struct err)ERR_INIT) == 0;
}

/* Frees question. Returns NULL if the cluster does not tell. */
static json_t *ask_privileges(const struct session *s, const struct plan_cluster *cluster,
			      json_t *question)
{
	mem_auto char *body = json_compact(question);
	json_t *json = NULL;

	if (may_ask_privileges(s, cluster))
		ask(s->loop, s->http, cluster->hosts.v[0].url, "/_security/user/_has_privileges",
		    body, LIMIT_US, &json, &(struct err)ERR_INIT);
	return json;
}

/* Returns how many privileges a part of that response grants. */
static size_t count_granted(json_t *privileges)
{
	const char *name;
	const json_t *value;
	size_t n = 0;

	json_object_foreach (privileges, name, value)
		n += json_is_true(value);
	return n;
}

/* ---- rejoin's own indices -------------------------------------------------------------------- */

static void say_index_needs(const char *probe, const struct plan_cluster *cluster,
			    ready_lines *lines)
{
	str_auto struct str list = STR_INIT;

	str_add_list(&list,
		     is_opensearch(cluster) ? opensearch_index_rights : elasticsearch_index_rights,
		     N_INDEX_RIGHTS, N_INDEX_RIGHTS);
	ready_say(lines, READY_INFO,
		  "%s creates and deletes an index; with security enabled, it needs the privileges "
		  "%s on " RIGHTS_OWN_INDICES,
		  probe, list.s);
}

/* alternative says what the user can do instead of granting the privileges. */
static void check_own_index(const struct session *s, const struct plan_cluster *cluster,
			    const char *probe, const char *alternative, ready_lines *lines)
{
	const char *const *needed = elasticsearch_index_rights;
	json_auto_t *json = ask_privileges(s, cluster,
					   json_build("{s:[{s:[s], s:[ssss]}]}", "index", "names",
						      RIGHTS_OWN_INDICES, "privileges", needed[0],
						      needed[1], needed[2], needed[3]));
	json_t *granted = json_object_get(json_object_get(json, "index"), RIGHTS_OWN_INDICES);
	const char *lacking[N_INDEX_RIGHTS];
	size_t n_lacking = 0;
	str_auto struct str list = STR_INIT;

	for (size_t i = 0; i < N_INDEX_RIGHTS; i++)
		if (json_is_false(json_object_get(granted, needed[i])))
			lacking[n_lacking++] = needed[i];

	if (n_lacking) {
		str_add_list(&list, lacking, n_lacking, N_INDEX_RIGHTS);
		ready_say(lines, READY_WRONG,
			  "%s: these credentials lack %s on " RIGHTS_OWN_INDICES
			  "; grant the missing privileges, or %s",
			  probe, list.s, alternative);
	} else if (count_granted(granted) >= N_INDEX_RIGHTS) {
		str_add_list(&list, needed, N_INDEX_RIGHTS, N_INDEX_RIGHTS);
		ready_say(lines, READY_OK, "%s: these credentials have %s on " RIGHTS_OWN_INDICES,
			  probe, list.s);
	} else {
		say_index_needs(probe, cluster, lines);
	}
}

void rights_check_search_index(const struct session *s, const struct plan_cluster *cluster,
			       ready_lines *lines)
{
	check_own_index(s, cluster, "probe.search", "set probe.search.index to an existing index",
			lines);
}

/* ---- the cluster ----------------------------------------------------------------------------- */

static bool has_handover(const struct plan *plan)
{
	vec_for (arm, &plan->arms)
		if (arm->fault == FAULT_HANDOVER)
			return true;
	return false;
}

static bool is_needed(const struct plan *plan, enum right_use use)
{
	const struct plan_probe *search = plan_probe_of(plan, PROBE_SEARCH);

	switch (use) {
	case TO_READ:
		return true;
	case TO_DRILL:
		return !plan_watches_only(plan);
	case TO_HAND_OVER:
		return has_handover(plan);
	case TO_WRITE:
		return plan->write_probe_us || (search && !search->index);
	case TO_FIND_WRITES:
		return plan->write_probe_us;
	}
	return false;
}

/* Without credentials or a client certificate, there is no role to which they could be added. */
static void say_cluster_needs(const struct plan *plan, const struct plan_cluster *cluster,
			      ready_lines *lines)
{
	const char *names[N_RIGHTS];
	size_t n = 0;
	str_auto struct str list = STR_INIT;

	if (!plan_access_has_role(&plan->access))
		return;
	for (const struct right *right = rights; right < rights + N_RIGHTS; right++) {
		const char *name =
			is_opensearch(cluster) ? right->opensearch : right->elasticsearch;

		if (!name || !is_needed(plan, right->use))
			continue;
		if (!n || !str_same(name, names[n - 1]))
			names[n++] = name;
	}
	str_add_list(&list, names, n, n);
	ready_say(lines, READY_UNCHECKED,
		  "cluster privileges: the cluster does not report them; the drill needs %s",
		  list.s);
}

void rights_check(const struct session *s, const struct plan_cluster *cluster, ready_lines *lines)
{
	json_t *actions = json_array();
	json_auto_t *json = NULL;
	json_t *granted;
	const char *lacking = NULL;
	size_t n_asked;

	for (size_t i = 0; i < N_RIGHTS; i++)
		if (rights[i].elasticsearch && is_needed(s->plan, rights[i].use))
			json_array_append_new(actions, json_from_text(rights[i].action));
	n_asked = json_array_size(actions);
	json = ask_privileges(s, cluster, json_build("{s:o}", "cluster", actions));
	granted = json_object_get(json, "cluster");
	for (size_t i = 0; i < N_RIGHTS; i++) {
		if (!json_is_false(json_object_get(granted, rights[i].action)) ||
		    str_same(lacking, rights[i].elasticsearch))
			continue;
		lacking = rights[i].elasticsearch;
		ready_say(lines, READY_WRONG,
			  "these credentials lack the privilege '%s', which rejoin needs %s",
			  lacking, rights[i].purpose);
	}
	if (plan_watches_only(s->plan))
		return;
	if (count_granted(granted) >= n_asked)
		ready_say(lines, READY_OK,
			  "these credentials have the cluster privileges that the drill needs");
	else if (!lacking)
		say_cluster_needs(s->plan, cluster, lines);
	if (is_opensearch(cluster) && plan_access_has_role(&s->plan->access))
		ready_say(lines, READY_INFO,
			  "to record how much data is copied, the role needs the privilege %s on "
			  "all indices",
			  amounts_privilege("opensearch"));
	if (s->plan->write_probe_us)
		check_own_index(s, cluster, "probe.write", "remove probe.write", lines);
}
