/* What the nodes and Prometheus respond. Only the fields that rejoin reads are there. Like
 * Elasticsearch, and unlike OpenSearch, a node does not say in its health whether it has a master.
 */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MASTER_TIMEOUT_US (30 * US_PER_S)
#define REFUSAL_US (200 * US_PER_MS)
#define ALERT_US (30 * US_PER_S) /* the rule's "for" */
enum { WAITS = 0, OK = 200, BAD_REQUEST = 400, UNAVAILABLE = 503 };

/* ---- reading ---- */

/* Leaves the node's object open. */
static void begin_node(struct str *body, int node, int life)
{
	bool is_eligible = node < sim->scenario.n_eligible;

	str_addf(body,
		 "%s\"id%d\":{\"name\":\"n%d\",\"ephemeral_id\":\"e%d-%d\",\"version\":\"8.19.0\","
		 "\"roles\":[\"data\"%s]",
		 str_ends(body->s, "{") ? "" : ",", node + 1, node + 1, node + 1, life,
		 is_eligible ? ",\"master\"" : "");
}

static void add_ids(struct str *body, const char *key, voter_set nodes, bool has_names)
{
	str_addf(body, ",\"%s\":[", key);
	for (int i = 0; i < sim->scenario.n_eligible; i++) {
		const char *comma = str_ends(body->s, "[") ? "" : ",";

		if (nodes & VOTER_BIT(i) && has_names)
			str_addf(body, "%s{\"node_id\":\"id%d\",\"node_name\":\"n%d\"}", comma,
				 i + 1, i + 1);
		else if (nodes & VOTER_BIT(i))
			str_addf(body, "%s\"id%d\"", comma, i + 1);
	}
	str_add(body, "]");
}

static void add_members(struct str *body, const struct view *view)
{
	str_add(body, "\"nodes\":{");
	each_node (i) {
		if (!view->lives[i])
			continue;
		begin_node(body, i, view->lives[i]);
		str_add(body, "}");
	}
	str_add(body, "},");
}

static void add_state(struct str *body, const struct request *request)
{
	struct node *n = &sim->world.nodes[request->node];
	const struct view *view = &n->view;

	n->is_polled |= strstr(request->path, "metadata") != NULL;
	str_addf(body, "{\"cluster_uuid\":\"sim\",\"version\":%d,\"state_uuid\":\"s%d\",",
		 view->version, view->version);
	if (view->master == NO_NODE)
		str_add(body, "\"master_node\":null,");
	else
		str_addf(body, "\"master_node\":\"id%d\",", view->master + 1);
	if (strstr(request->path, "nodes"))
		add_members(body, view);
	str_addf(body, "\"metadata\":{\"cluster_coordination\":{\"term\":%d", view->term);
	add_ids(body, "last_committed_config", view->voters, false);
	add_ids(body, "last_accepted_config", view->voters, false);
	add_ids(body, "voting_config_exclusions", view->excluded, true);
	str_add(body, "}}}");
}

static void add_health(struct str *body, const struct view *view)
{
	const char *status = "green";
	int n_listed = 0;

	each_node (i)
		n_listed += view->lives[i] != 0;
	if (view->master == NO_NODE)
		status = "red";
	else if (view->n_unassigned || view->n_initializing)
		status = "yellow";
	str_addf(body,
		 "{\"status\":\"%s\",\"number_of_nodes\":%d,\"number_of_data_nodes\":%d,"
		 "\"active_shards\":%d,\"initializing_shards\":%d,\"unassigned_shards\":%d}",
		 status, n_listed, n_listed, view->n_started, view->n_initializing,
		 view->n_unassigned);
}

/* Closes the node's object. */
static void add_description(struct str *body, int node)
{
	int64_t uptime_us = sim->world.now_us - sim->world.nodes[node].started_us;

	str_addf(body, ",\"host\":\"n%d\",\"ip\":\"2001:db8::%d\"", node + 1, node + 1);
	str_addf(body, ",\"http\":{\"publish_address\":\"n%d:9200\"}", node + 1);
	str_add(body, ",\"build_flavor\":\"default\",\"build_type\":\"tar\"");
	str_add(body, ",\"fs\":{\"data\":[{\"mount\":\"/srv/es (/dev/sdb)\",\"type\":\"ext4\"}]}");
	str_add(body, ",\"settings\":{\"path\":{\"home\":\"/opt/es\",\"logs\":\"/var/log\"}}");
	str_addf(body, ",\"jvm\":{\"version\":\"21\",\"pid\":%d,\"uptime_in_millis\":%lld}}",
		 world_pid(node), (long long)(uptime_us / US_PER_MS));
}

/* A node asks the members that it knows. */
static void add_nodes(struct str *body, int asked, bool is_local)
{
	const struct world *w = &sim->world;

	str_add(body, "{\"cluster_name\":\"sim\",\"nodes\":{");
	each_node (i) {
		bool is_known = w->nodes[asked].view.lives[i] == w->nodes[i].life;

		if (i != asked && (is_local || !is_known || !world_reaches(asked, i)))
			continue;
		begin_node(body, i, w->nodes[i].life);
		add_description(body, i);
	}
	str_add(body, "}}");
}

static void add_documents(struct str *body, const char *ids)
{
	bool are_lost = events_has_lasted(EVENT_WRITES_LOST, 0);

	str_add(body, "{\"docs\":[");
	for (const char *at = strchr(ids, '['); at; at = strchr(at + 1, ','))
		str_addf(body, "%s{\"found\":%s}", *at == ',' ? "," : "",
			 are_lost ? "false" : "true");
	str_add(body, "]}");
	sim->has_lost_writes |= are_lost;
}

static void add_alerts(struct str *body)
{
	bool fires = world_has_taken_node() && sim->world.now_us > sim->last_fault_us + ALERT_US;

	str_addf(body, "{\"status\":\"success\",\"data\":{\"alerts\":[%s]}}",
		 fires ? "{\"labels\":{\"alertname\":\"NodeDown\"},\"state\":\"firing\"}" : "");
}

/* ---- changing ---- */

static bool reaches_master(int node)
{
	int master = sim->world.nodes[node].view.master;

	if (master == NO_NODE || master != sim->world.state.master)
		return false;
	return world_reaches(node, master) && !sim->world.nodes[master].is_frozen;
}

/* A change is acknowledged once every member has applied it. */
static bool reaches_all_members(void)
{
	const struct view *state = &sim->world.state;

	each_node (i)
		if (state->lives[i] &&
		    (!world_reaches(state->master, i) || sim->world.nodes[i].is_frozen))
			return false;
	return true;
}

/* The response comes once the node has lost its vote. */
static int exclude(const struct request *request)
{
	struct view *state = &sim->world.state;
	int named = atoi(strstr(request->path, "node_names=n") + strlen("node_names=n")) - 1;
	/* The servers exclude a node that cannot vote, too. Here it leaves no trace. */
	voter_set node = named < sim->scenario.n_eligible ? VOTER_BIT(named) : 0;

	if (!(state->excluded & node)) {
		world_note("exclude", named);
		rules_check_fault();
		events_note_fault();
		state->excluded |= node;
		world_touch();
	}
	return state->voters & node ? WAITS : OK;
}

static int change_settings(const struct request *request, struct str *body)
{
	struct world *w = &sim->world;
	bool is_timed = strstr(request->path, "timeout=0s") && strstr(request->body, "(change");

	if (is_timed && events_has_lasted(EVENT_CHANGES_REFUSED, 0)) {
		sim->has_refused_change = true;
		return request->waited_us < REFUSAL_US ? WAITS : UNAVAILABLE;
	}
	snprintf(w->settings, sizeof w->settings, "%s",
		 strstr(request->body, "null") ? "" : request->body);
	w->state.n_changes++;
	world_touch();
	str_addf(body, "{\"acknowledged\":%s}", reaches_all_members() ? "true" : "false");
	return OK;
}

static int change(const struct request *request, struct str *body)
{
	struct view *state = &sim->world.state;

	rules_require(!scenario_is_watch(), RULE_WATCH_TOUCHES_NOTHING);
	if (!reaches_master(request->node))
		return request->waited_us < MASTER_TIMEOUT_US ? WAITS : UNAVAILABLE;
	if (str_starts(request->path, "/_cluster/settings"))
		return change_settings(request, body);
	if (!str_starts(request->path, "/_cluster/voting_config_exclusions"))
		return BAD_REQUEST;
	str_add(body, "{}");
	if (str_same(request->method, "POST"))
		return exclude(request);
	world_note("include", NO_NODE);
	state->excluded = 0;
	world_touch();
	return OK;
}

int answers_respond(const struct request *request, struct str *ret_body)
{
	const struct world *w = &sim->world;
	const char *path = request->path;

	if (request->node == NO_NODE)
		add_alerts(ret_body);
	else if (strstr(path, "/_search"))
		str_add(ret_body, "{\"timed_out\":false,\"_shards\":{\"total\":3,\"successful\":3},"
				  "\"hits\":{\"total\":{\"value\":100}}}");
	else if (strstr(path, "/_mget"))
		add_documents(ret_body, request->body);
	else if (str_starts(path, "/rejoin-drill-") || strstr(path, "/routing_table") ||
		 strstr(path, "/blocks"))
		str_add(ret_body, "{}");
	else if (!str_same(request->method, "GET"))
		return change(request, ret_body);
	else if (str_starts(path, "/_cluster/state"))
		add_state(ret_body, request);
	else if (str_starts(path, "/_cluster/health"))
		add_health(ret_body, &w->nodes[request->node].view);
	else if (str_starts(path, "/_cluster/settings"))
		str_add(ret_body, w->settings[0] ? w->settings : "{\"persistent\":{}}");
	else if (str_starts(path, "/_nodes") && !strstr(path, "/shutdown"))
		add_nodes(ret_body, request->node, strstr(path, "/_local"));
	else
		return BAD_REQUEST;
	return OK;
}
