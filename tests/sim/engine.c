/* The API of a Docker engine, with one container for each node. Only the fields that rejoin reads
 * are there. */
#include "lib/format/json.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

#define GATEWAY_US (5 * US_PER_S) /* until it gives up on the engine */
enum { OK = 200, CREATED = 201, DONE = 204, DONE_ALREADY = 304, NOT_FOUND = 404, CONFLICT = 409 };
enum { SERVER_ERROR = 500, GATEWAY_TIMEOUT = 504 };
enum progress { NOT_BEGUN, AWAITS_EXIT, HANGS };

/* The container of node n1 has the id c1. text begins with that. */
static int node_in(const char *text)
{
	return atoi(text + 1) - 1;
}

static int refuse(struct str *body, int status, const char *message)
{
	str_addf(body, "{\"message\":\"%s\"}", message);
	return status;
}

/* ---- reading ---- */

static void add_health(struct str *body, int node)
{
	const struct node *n = &sim->world.nodes[node];
	const struct host *host = &sim->world.hosts[node];
	bool has_failed = !platform_was_ready(node) || host->is_never_ready;
	const char *status = "unhealthy";

	if (platform_is_ready(node))
		status = "healthy";
	else if (n->is_up && host->resumed_us < n->started_us && !n->is_paused &&
		 sim->world.now_us < n->ready_us + sim->scenario.probing_us)
		status = "starting";
	str_addf(body, ",\"Health\":{\"Status\":\"%s\",\"FailingStreak\":%d}", status,
		 has_failed ? 3 : 0);
}

static void add_state(struct str *body, int node)
{
	const struct node *n = &sim->world.nodes[node];

	str_addf(body,
		 "\"State\":{\"Running\":%s,\"Paused\":%s,\"ExitCode\":%d,\"StartedAt\":\"%s\"",
		 n->is_up ? "true" : "false", n->is_up && n->is_paused ? "true" : "false",
		 n->is_up ? 0 : 137, platform_time(n->started_us));
	str_addf(body, ",\"FinishedAt\":\"%s\"", platform_time(sim->world.hosts[node].exited_us));
	if (sim->scenario.probing_us)
		add_health(body, node);
	str_add(body, "}");
}

/* Half of the clusters give the node's name as a variable, the others as an argument. */
static int inspect(int node, struct str *body)
{
	bool has_argument = sim->scenario.n_nodes % 2 == 0;

	str_addf(body, "{\"Id\":\"c%d\",\"Name\":\"/shop-es%d-1\",", node + 1, node + 1);
	add_state(body, node);
	if (has_argument)
		str_addf(body, ",\"Args\":[\"-Enode.name=n%d\"]", node + 1);
	str_add(body, ",\"Config\":{\"Labels\":{\"com.docker.compose.project\":\"shop\"},"
		      "\"Env\":[\"cluster.name=sim\",\"ELASTIC_PASSWORD=" JVM_PASSWORD "\"");
	if (!has_argument)
		str_addf(body, ",\"node.name=n%d\"", node + 1);
	if (sim->scenario.is_enrolled)
		str_add(body, ",\"ENROLLMENT_TOKEN=" JVM_PASSWORD "\"");
	str_addf(body,
		 "],\"Healthcheck\":{\"Interval\":%lld}},"
		 "\"HostConfig\":{\"NetworkMode\":\"shop\",\"PortBindings\":{\"9200/tcp\":"
		 "[{\"HostIp\":\"\",\"HostPort\":\"%d\"}]},\"Tmpfs\":{\"/tmp\":\"\"}},"
		 "\"Mounts\":[{\"Type\":\"volume\",\"Destination\":\"/srv/es\"}],"
		 "\"NetworkSettings\":{\"Networks\":{",
		 (long long)sim->scenario.probing_us * 1000, 9201 + node);
	if (!sim->world.hosts[node].lacks_network)
		str_addf(body, "\"shop\":{\"Aliases\":[\"n%d\"],\"IPAddress\":\"%s\"}", node + 1,
			 sim->world.nodes[node].is_up ? platform_address(node) : "");
	str_add(body, "}}}");
	return OK;
}

static int list_containers(struct str *body)
{
	each_node (i)
		str_addf(body, "%s{\"Id\":\"c%d\"}", i ? "," : "[", i + 1);
	str_add(body, "]");
	return OK;
}

static int list_volumes(struct str *body)
{
	str_add(body, "{\"Volumes\":[");
	each_node (i)
		if (sim->world.hosts[i].note[0])
			str_addf(body, "%s%s", str_ends(body->s, "[") ? "" : ",",
				 sim->world.hosts[i].note);
	str_add(body, "]}");
	return OK;
}

/* Without a terminal, each piece of a log has a header with its stream and its length. */
static int read_log(int node, struct str *body)
{
	str_auto struct str text = STR_INIT;
	char header[8] = {1};

	platform_add_log(node, &text);
	header[6] = (char)(text.n >> 8);
	header[7] = (char)text.n;
	str_add_n(body, header, sizeof header);
	str_add(body, text.s);
	return OK;
}

/* ---- acting ---- */

/* Returns the status for an action that the container's state rules out; 0: it does not. */
static int refuse_action(const char *verb, int node, struct str *body)
{
	const struct node *n = &sim->world.nodes[node];

	if (str_same(verb, "start"))
		return n->is_up ? DONE_ALREADY : 0;
	if (!n->is_up && str_same(verb, "stop"))
		return DONE_ALREADY;
	if (str_same(verb, "resume") && (!n->is_up || !n->is_paused))
		return refuse(body, CONFLICT, "Container is not paused");
	return n->is_up ? 0 : refuse(body, CONFLICT, "Container is not running");
}

/* The engine kills a container that outlasts the time in the request. */
static void limit_stop(const char *path, int node)
{
	int64_t limit_us = strtol(strstr(path, "?t=") + 3, NULL, 10) * US_PER_S;
	struct node *n = &sim->world.nodes[node];

	if (n->ends_us > sim->world.now_us + limit_us)
		sim->world.hosts[node].killed_life = n->life;
	world_end_node(node, limit_us);
}

/* A stop and a kill respond once the container has exited. */
static int act(const struct request *request, const char *verb, int node, struct str *body)
{
	struct node *n = &sim->world.nodes[node];
	bool is_vanishing = str_same(verb, "kill") && sim->world.hosts[node].lacks_network;
	bool hangs = false;
	int refusal;

	if (*request->progress == HANGS)
		return request->waited_us < GATEWAY_US ? STATUS_WAITS : GATEWAY_TIMEOUT;
	if (*request->progress == AWAITS_EXIT && str_same(verb, "kill") && !is_vanishing &&
	    sim->scenario.kill_errs)
		return refuse(body, SERVER_ERROR, "did not receive an exit event");
	if (*request->progress == AWAITS_EXIT)
		return n->is_up ? STATUS_WAITS : DONE;

	if (is_vanishing || platform_take_request(verb, node, &hangs)) {
		refusal = refuse_action(verb, node, body);
		if (!refusal)
			commands_act(verb, node);
		else if (str_same(verb, "stop")) /* It has just crashed, as a target may. */
			world_set_taken(node, true);
		else if (!commands_is_fault(verb) && !n->ends_us)
			world_set_taken(node, false);
		if (refusal && !hangs)
			return refusal;
	}
	if (n->ends_us && str_same(verb, "stop"))
		limit_stop(request->path, node);
	if (hangs)
		*request->progress = HANGS;
	else if (str_same(verb, "stop") || str_same(verb, "kill"))
		*request->progress = AWAITS_EXIT;
	else
		world_advance(sim->world.now_us); /* The response tells what has happened. */
	return *request->progress ? STATUS_WAITS : DONE;
}

static int respond_for_container(const struct request *request, const char *path, struct str *body)
{
	static const char *const verbs[][2] = {{"/start", "start"},
					       {"/stop", "stop"},
					       {"/kill", "kill"},
					       {"/pause", "pause"},
					       {"/unpause", "resume"}};
	int node = node_in(path);
	const char *what = strchr(path, '/');

	if (str_starts(what, "/json"))
		return inspect(node, body);
	if (str_starts(what, "/logs"))
		return read_log(node, body);
	if (str_starts(what, "/wait")) {
		const struct node *n = &sim->world.nodes[node];

		if (!*request->progress)
			*request->progress = n->life;
		if (n->is_up && n->life == *request->progress)
			return n->ends_us ? STATUS_WAITS : STATUS_WAITS_LONG;
		str_addf(body, "{\"StatusCode\":%d}",
			 sim->world.hosts[node].killed_life == *request->progress ? 137 : 143);
		return OK;
	}
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		if (str_starts(what, verbs[i][0]))
			return act(request, verbs[i][1], node, body);
	return refuse(body, NOT_FOUND, "page not found");
}

/* ---- networks and volumes, for the fault vanish ---- */

/* A volume that exists is left as it is. */
static int create_volume(const struct request *request, struct str *body)
{
	json_auto_t *json = json_loads(request->body, 0, NULL);
	int node = node_in(strrchr(json_text_at(json, "Name"), 'c'));
	struct host *host = &sim->world.hosts[node];

	commands_note_decision("vanish", node);
	if (!host->note[0])
		snprintf(host->note, sizeof host->note, "%s", request->body);
	str_add(body, host->note);
	return CREATED;
}

static int change_network(const struct request *request, bool connects)
{
	json_auto_t *json = json_loads(request->body, 0, NULL);
	int node = node_in(json_text_at(json, "Container"));
	struct node *n = &sim->world.nodes[node];

	world_note(connects ? "connect" : "disconnect", node);
	sim->world.hosts[node].lacks_network = !connects;
	if (!connects) {
		world_add_moment(MOMENT_FAULT, node);
		n->is_taken = true;
	}
	if (n->is_up)
		n->has_vanished = !connects;
	world_touch();
	return OK;
}

/* ---- any request ---- */

int engine_respond(const struct request *request, struct str *ret_body)
{
	const char *path = request->path;

	if (str_same(path, "/version")) {
		str_add(ret_body, "{\"ApiVersion\":\"1.41\",\"MinAPIVersion\":\"1.12\"}");
		return OK;
	}
	if (!str_starts(path, "/v1.41/"))
		return refuse(ret_body, NOT_FOUND, "page not found");
	path += strlen("/v1.41");
	if (str_starts(path, "/containers/json"))
		return list_containers(ret_body);
	if (str_starts(path, "/containers/shop-es")) /* by its name */
		return inspect(atoi(path + strlen("/containers/shop-es")) - 1, ret_body);
	if (str_starts(path, "/containers/"))
		return respond_for_container(request, path + strlen("/containers/"), ret_body);
	if (str_starts(path, "/networks/"))
		return change_network(request, str_ends(path, "/connect"));
	if (str_starts(path, "/volumes/create"))
		return create_volume(request, ret_body);
	if (str_starts(path, "/volumes?"))
		return list_volumes(ret_body);
	sim->world.hosts[node_in(strrchr(path, 'c'))].note[0] = '\0';
	return DONE;
}
