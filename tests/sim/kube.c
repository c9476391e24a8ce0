/* The API of Kubernetes and kubectl, with one pod of a StatefulSet for each node. Only the fields
 * that rejoin reads are there. */
#include "collector/driver/subprocess.h"
#include "lib/format/json.h"
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

/* After a container has exited: until its machine tells that, and until a deleted pod is gone. Its
 * successor is there from PENDING_US on, and runs after SUPERVISOR_US. */
#define STALE_US (300 * US_PER_MS)
#define GONE_US (500 * US_PER_MS)
#define PENDING_US (700 * US_PER_MS)
#define HANG_US (5 * US_PER_S)
#define LATE_US (20 * US_PER_S) /* until a deletion that has hung comes after all */
#define PODS "/api/v1/namespaces/shop/pods"
enum { OK = 200, CREATED = 201, FORBIDDEN = 403, NOT_FOUND = 404, CONFLICT = 409 };
enum { SERVER_ERROR = 500, EXIT_KILLED_INSIDE = 137 };

static int refuse(struct str *body, int status, const char *message)
{
	str_addf(body, "{\"kind\":\"Status\",\"message\":\"%s\"}", message);
	return status;
}

/* ---- pods ---- */

static bool has_exited_for(int node, int64_t us)
{
	return !sim->world.nodes[node].is_up &&
	       sim->world.now_us >= sim->world.hosts[node].exited_us + us;
}

static bool is_pending(int node)
{
	return sim->world.hosts[node].is_deleted && has_exited_for(node, PENDING_US);
}

static bool pod_exists(int node)
{
	return !sim->world.hosts[node].is_deleted || !has_exited_for(node, GONE_US) ||
	       is_pending(node);
}

/* Returns a static text. */
static const char *uid_of(int node)
{
	static char text[32];

	snprintf(text, sizeof text, "uid-%d-%d.", node + 1,
		 sim->world.hosts[node].n_pods + is_pending(node));
	return text;
}

static void add_spec(struct str *body, int node)
{
	const struct scenario *s = &sim->scenario;

	str_addf(body,
		 "\"spec\":{\"nodeName\":\"machine\",\"hostname\":\"n%d\",\"subdomain\":\"es\","
		 "\"volumes\":[{\"name\":\"data\",\"persistentVolumeClaim\":{}},"
		 "{\"name\":\"config\",\"configMap\":{}}],\"containers\":["
		 "{\"name\":\"exporter\",\"image\":\"elasticsearch-exporter:1\"},"
		 "{\"name\":\"elasticsearch\",\"image\":\"elasticsearch:8.19.0\","
		 "\"ports\":[{\"containerPort\":9300}],\"volumeMounts\":["
		 "{\"name\":\"config\",\"mountPath\":\"/etc/es\"},"
		 "{\"name\":\"data\",\"mountPath\":\"/srv/es\"}],"
		 "\"env\":[{\"name\":\"ELASTIC_PASSWORD\",\"value\":\"" JVM_PASSWORD "\"}%s]",
		 node + 1,
		 s->is_enrolled ? ",{\"name\":\"ENROLLMENT_TOKEN\",\"valueFrom\":{}}" : "");
	if (s->probing_us)
		str_add(body, ",\"readinessProbe\":{\"periodSeconds\":10,\"successThreshold\":3}");
	if (s->pre_stop_us)
		str_add(body, ",\"lifecycle\":{\"preStop\":{}}");
	str_add(body, "}]}");
}

static void add_status(struct str *body, int node)
{
	str_addf(body, "\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"%s\"}]",
		 platform_is_ready(node) ? "True" : "False");
	if (is_pending(node)) {
		str_add(body, "}");
		return;
	}
	str_addf(body,
		 ",\"hostIP\":\"192.0.2.1\",\"podIPs\":[{\"ip\":\"%s\"}],\"containerStatuses\":["
		 "{\"name\":\"elasticsearch\",\"restartCount\":%d,\"state\":{",
		 platform_address(node), sim->world.hosts[node].n_restarts);
	if (has_exited_for(node, STALE_US))
		str_add(body,
			"\"waiting\":{\"reason\":\"CrashLoopBackOff\",\"message\":\"back-off\"}");
	else
		str_addf(body, "\"running\":{\"startedAt\":\"%s\"}",
			 platform_time(sim->world.nodes[node].started_us));
	str_add(body, "}}]}");
}

static int add_pod(struct str *body, int node)
{
	str_addf(body,
		 "{\"metadata\":{\"name\":\"n%d\",\"namespace\":\"shop\",\"uid\":\"%s\","
		 "\"labels\":{\"controller-revision-hash\":\"r1\"},\"ownerReferences\":["
		 "{\"kind\":\"StatefulSet\",\"name\":\"es\",\"controller\":true}]",
		 node + 1, uid_of(node));
	if (sim->world.hosts[node].is_deleted && !is_pending(node))
		str_add(body, ",\"deletionTimestamp\":\"2027-01-15T08:00:00Z\"");
	str_add(body, "},");
	add_spec(body, node);
	str_add(body, ",");
	add_status(body, node);
	str_add(body, "}");
	return OK;
}

static int list_pods(const char *selector, struct str *body)
{
	const char *value = strrchr(selector, '=') + 1;
	bool is_there = true;
	int node = value[0] == 'n' ? atoi(value + 1) - 1 : platform_node_at(value, &is_there);

	str_add(body, "{\"items\":[");
	if (is_there && pod_exists(node))
		add_pod(body, node);
	str_add(body, "]}");
	return OK;
}

/* A log that is followed ends with its container. */
static int read_log(const struct request *request, int node, struct str *body)
{
	const struct node *n = &sim->world.nodes[node];

	if (!*request->progress)
		*request->progress = n->life;
	if (strstr(request->path, "follow=true") && n->is_up && n->life == *request->progress)
		return STATUS_WAITS_LONG;
	platform_add_log(node, body);
	if (strstr(request->path, "previous=true") && sim->scenario.logs_crash)
		str_add(body, "java.lang.IllegalArgumentException: unknown setting [node.nmae]\n");
	return OK;
}

/* ---- acting ---- */

/* A pod whose container is down is replaced at once, even if it has crashed for good. */
void kube_delete_pod(int node, int64_t exit_us)
{
	struct node *n = &sim->world.nodes[node];

	sim->world.hosts[node].is_deleted = true;
	if (n->is_up) {
		world_end_node(node, sim->scenario.pre_stop_us + exit_us);
	} else {
		events_note_start(node);
		sim->world.hosts[node].exited_us = sim->world.now_us;
		n->starts_us = sim->world.now_us + SUPERVISOR_US;
		world_touch();
	}
}

static void stop_for_rejoin(int node)
{
	struct node *n = &sim->world.nodes[node];
	int64_t exit_us;

	commands_act("stop", node);
	exit_us = n->ends_us - sim->world.now_us;
	n->ends_us = 0;
	kube_delete_pod(node, exit_us);
}

static int delete_pod(const struct request *request, int node, struct str *body)
{
	bool hangs;

	if (*request->progress)
		return request->waited_us < HANG_US
			       ? STATUS_WAITS
			       : refuse(body, SERVER_ERROR, "request timed out");
	if (!strstr(request->body, uid_of(node)))
		return refuse(body, CONFLICT, "Precondition failed");
	if (platform_take_request("stop", node, &hangs))
		stop_for_rejoin(node);
	else if (scenario_random_below(2))
		sim->world.nodes[node].late_end_us =
			sim->world.now_us + HANG_US + scenario_random_below(LATE_US);
	world_touch();
	*request->progress = hangs;
	return hangs ? STATUS_WAITS : add_pod(body, node);
}

/* The namespace of the user's context is not that of the pods. */
static int print_config(char *const *argv, struct str *ret_out)
{
	if (str_same(argv[2], "view") && str_same(argv[3], "--raw"))
		str_add(ret_out, "{\"contexts\":[{\"name\":\"prod\",\"context\":{}},"
				 "{\"name\":\"lab\",\"context\":{\"namespace\":\"prod\"}}]}");
	else
		str_add(ret_out, "lab\n");
	return 0;
}

/* A hook that heal owes may run without a cluster. No other command may. */
void kube_check_binding(const struct subprocess_spec *spec, bool may_lack_cluster)
{
	const char *text = spec->private_file.text;
	json_auto_t *config = text ? json_loads(text, 0, NULL) : NULL;
	const json_t *contexts = json_object_get(config, "contexts");

	if (sim->scenario.platform != PLATFORM_KUBERNETES) {
		rules_require(!text, RULE_HOOKS_REACH_THEIR_PODS);
		return;
	}
	rules_require(str_same(spec->private_file.variable, "KUBECONFIG") && contexts,
		      RULE_HOOKS_REACH_THEIR_PODS);
	if (may_lack_cluster && !json_array_size(contexts))
		return;
	rules_require(
		str_same(json_text_at(config, "current-context"), "lab") &&
			str_same(json_text_at(json_array_get(contexts, 1), "context.namespace"),
				 "shop"),
		RULE_HOOKS_REACH_THEIR_PODS);
}

/* "kubectl wait ... --for=jsonpath={.metadata.uid}=UID pod/NAME", and "kubectl exec ... NAME -- sh
 * -c SCRIPT". */
int kube_run_kubectl(char *const *argv, struct str *ret_out)
{
	const char *verb = "kill";
	int node;

	if (str_same(argv[1], "config"))
		return print_config(argv, ret_out);
	if (platform_failure(false))
		return 1;
	if (str_same(argv[1], "get"))
		return add_pod(ret_out, atoi(argv[4] + strlen(PODS "/n")) - 1) != OK;
	if (str_same(argv[1], "wait"))
		return !strstr(argv[5], uid_of(atoi(argv[6] + strlen("pod/n")) - 1));
	node = atoi(argv[5] + 1) - 1;
	if (!sim->world.nodes[node].is_up)
		return 1;
	if (str_starts(argv[9], "kill -0 "))
		return 0;
	if (!str_starts(argv[9], "kill -KILL "))
		verb = str_starts(argv[9], "kill -STOP ") ? "pause" : "resume";
	commands_note_decision(verb, node);
	commands_act(verb, node);
	if (!str_same(verb, "kill"))
		return 0;
	return sim->scenario.kill_errs ? 1 : EXIT_KILLED_INSIDE;
}

/* ---- any request ---- */

int kube_respond(const struct request *request, struct str *ret_body)
{
	const char *path = request->path;
	int node;

	if (str_same(path, "/version")) {
		str_add(ret_body, "{\"gitVersion\":\"v1.34.4\"}");
	} else if (strstr(path, "selfsubjectaccessreviews")) {
		str_add(ret_body, "{\"status\":{\"allowed\":true}}");
		return CREATED;
	} else if (strstr(path, "/statefulsets/")) {
		str_addf(ret_body,
			 "{\"spec\":{\"replicas\":%d,\"podManagementPolicy\":\"%s\"},"
			 "\"status\":{\"updateRevision\":\"r1\"}}",
			 sim->scenario.n_nodes,
			 sim->scenario.is_ordered ? "OrderedReady" : "Parallel");
	} else if (str_starts(path, "/api/v1/nodes/")) {
		/* Half of the accounts lack this optional right. */
		if (sim->scenario.n_nodes % 2)
			return refuse(ret_body, FORBIDDEN, "nodes is forbidden");
		str_add(ret_body, "{\"spec\":{}}");
	} else if (strstr(path, "pods?")) {
		return list_pods(path, ret_body);
	}
	if (!str_starts(path, PODS "/n"))
		return OK;

	node = atoi(path + strlen(PODS "/n")) - 1;
	if (!*request->progress && !pod_exists(node))
		return refuse(ret_body, NOT_FOUND, "pod not found");
	if (strstr(path, "/log?"))
		return read_log(request, node, ret_body);
	if (str_same(request->method, "DELETE"))
		return delete_pod(request, node, ret_body);
	return add_pod(ret_body, node);
}
