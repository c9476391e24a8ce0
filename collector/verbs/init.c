/* init: writes a plan for a running cluster, from the address of one of its nodes. */
#include "collector/inspect/discover/contact.h"
#include "collector/inspect/discover/login.h"
#include "collector/inspect/discover/remedy.h"
#include "collector/inspect/discover/survey.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/out.h"
#include "lib/cli/self.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* A plan for the cluster that survey has found. */
struct proposal {
	const struct survey *found;
	VEC(struct plan_line) lines;
	bool logs_in_by_address; /* so cluster.addresses must have that of each host */
	plan_texts todo;	 /* what the user must still do or check before a drill can work */
	char *gap;		 /* why check would refuse this plan as it is; NULL: it need not */
};

/* Adds "key=value", or a key that only gets a comment. comment may be NULL. */
#define add(p, comment, ...) add_line(p, comment, mem_printf(__VA_ARGS__))
static void add_line(struct proposal *p, const char *comment, char *set)
{
	vec_push(&p->lines, (struct plan_line){.set = set, .comment = mem_strdup(comment)});
}

#define add_todo(p, ...) vec_push(&(p)->todo, mem_printf(__VA_ARGS__))

/* Notes why check would refuse the plan, and takes over `why`. edit is what the user must change in
 * the plan; NULL: `why` says what to do. */
static void add_gap(struct proposal *p, char *why, const char *edit)
{
	add_todo(p, "%s%s%s", why, edit ? "; " : "", edit ? edit : "");
	free(p->gap);
	p->gap = why;
}

/* ---- machines -------------------------------------------------------------------------------- */

/* Returns a text that nodes of one machine have in common: "" for this one. */
static char *machine_of(const struct plan_host *host)
{
	const char *address = host->process.address;

	if (address)
		return mem_strdup(address_is_own(address) ? "" : address);
	return address_is_loopback(host->url) ? mem_strdup("") : address_host(host->url);
}

struct machines {
	bool all_here;	 /* all nodes are on this machine */
	bool shared;	 /* two nodes are on one */
	bool behind_url; /* the URL of a node is this machine's, but the node is not here */
};

static struct machines compare_machines(const struct survey *found)
{
	struct machines result = {.all_here = true};
	char **names = mem_alloc(found->hosts.n * sizeof *names);

	for (size_t i = 0; i < found->hosts.n; i++) {
		names[i] = machine_of(&found->hosts.v[i]);
		result.all_here &= !*names[i];
		result.behind_url |= *names[i] && address_is_loopback(found->hosts.v[i].url);
		for (size_t k = 0; k < i; k++)
			result.shared |= strcmp(names[k], names[i]) == 0;
	}
	for (size_t i = 0; i < found->hosts.n; i++)
		free(names[i]);
	free(names);
	return result;
}

/* ---- services -------------------------------------------------------------------------------- */

/* Stands in the plan for a service that only the user can name. */
#define UNKNOWN_UNIT "SERVICE"

/* Nothing may be stopped together with a node, so a service that may run more is not used. */
static char *refuse_unit(struct proposal *p)
{
	const struct hosting_signs *signs = &p->found->signs;

	if (signs->other)
		add_gap(p,
			mem_printf("the nodes run in the service %s, and so does %s", signs->unit,
				   signs->other),
			"replace the commands that contain " UNKNOWN_UNIT
			" with commands that stop only the node");
	else
		add_gap(p,
			mem_printf("the nodes run in the service %s, which may also run other "
				   "programs",
				   signs->unit),
			"if it runs only the node, replace " UNKNOWN_UNIT
			" in the plan with its name");
	return mem_strdup(UNKNOWN_UNIT);
}

/* Returns the name of each node's service: what is known, else a guess. One service never stands
 * for two nodes. */
static char *choose_unit(struct proposal *p, bool is_shared)
{
	const struct survey *found = p->found;
	const struct hosting_signs *signs = &found->signs;
	bool has_name = signs->unit && strstr(signs->unit, "{node}");

	if (signs->unit && !is_shared && signs->is_proven)
		return mem_strdup(signs->unit);
	/* A service that is named after its node is taken to be that node's own. */
	if (is_shared && has_name && (signs->is_proven || !signs->other))
		return mem_strdup(signs->unit);
	if (signs->unit && !signs->is_proven)
		return refuse_unit(p);
	if (!signs->services && found->no_container)
		add_todo(p,
			 "the nodes do not report whether they run as services or containers, so "
			 "this plan assumes services. If they are containers: %s",
			 found->no_container);
	if (is_shared)
		add_todo(p,
			 "several nodes run on one host; if the service of %s is not called %s@%s, "
			 "correct the plan",
			 found->hosts.v[0].name, found->product, found->hosts.v[0].name);
	else if (!signs->packages)
		add_todo(p,
			 "these nodes were not installed from a package; if their service is not "
			 "called %s, correct the plan",
			 found->product);
	return mem_printf(is_shared ? "%s@{node}" : "%s", found->product);
}

/* The commands for a host share one login, because a firewall may limit logins, and each takes
 * time. The keep-alives end that connection if the machine dies. ~/.ssh need not exist. */
#define SSH                                                                                        \
	"ssh, -oBatchMode=yes, -oConnectTimeout=10, -oServerAliveInterval=5, "                     \
	"-oControlMaster=auto, -oControlPersist=5m, -oControlPath=~/.rejoin-ssh-%C, "

/* Returns the beginning of a command that runs on a node's machine. */
static const char *choose_login(struct proposal *p, const struct machines *machines)
{
	const struct survey *found = p->found;
	enum login_by by = LOGIN_BY_NODE;

	if (machines->all_here)
		return "sh, -c";
	if (!machines->behind_url)
		by = login_choose(found->hosts.v, found->hosts.n, &found->addresses);
	p->logs_in_by_address = by == LOGIN_BY_ADDRESS;
	return by == LOGIN_BY_NODE ? SSH "\"{node}\"" : SSH "\"{host}\"";
}

static void add_services(struct proposal *p)
{
	static const char *const verbs[][2] = {
		{"stop", "stop"},
		{"kill", "kill --signal=KILL"},
		{"start", "start"},
		{"pause", "kill --signal=STOP"},
		{"resume", "kill --signal=CONT"},
	};
	const struct machines machines = compare_machines(p->found);
	mem_auto char *unit = choose_unit(p, machines.shared);
	const char *first = choose_login(p, &machines);
	bool is_known = str_same(unit, p->found->signs.unit) || strcmp(unit, UNKNOWN_UNIT) == 0;
	mem_auto char *comment = mem_printf(is_known ? "assumes passwordless sudo"
						     : "assumes passwordless sudo, and that the "
						       "service is called %s on every host",
					    unit);

	add(p, NULL, "cluster.driver=command");
	add(p, comment, "cluster.command={}");
	if (!machines.all_here)
		add(p, NULL, "cluster.command.env=[SSH_AUTH_SOCK]");
	add(p, NULL, "cluster.command.timeout=120s");
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		add(p, NULL, "cluster.command.%s=[%s, \"sudo -n systemctl %s %s\"]", verbs[i][0],
		    first, verbs[i][1], unit);
	add(p, NULL,
	    "cluster.command.status=[%s, \"systemctl show --property=MainPID --value %s | grep -vx "
	    "0\"]",
	    first, unit);
	/* journalctl reads times in RFC 3339 only since systemd 254. */
	add(p, "the journal shows why a node failed to start",
	    "cluster.command.logs=[%s, \"sudo -n journalctl --quiet --output=cat --unit=%s "
	    "--since=@$(date -d {since} +%%s)\"]",
	    first, unit);
}

/* ---- containers and pods --------------------------------------------------------------------- */

/* The engine of this machine does not have the containers, and each answers on a host of its own.
 */
static bool are_on_other_hosts(const struct survey *found)
{
	const struct machines machines = compare_machines(found);

	return found->no_container && !machines.all_here && !machines.shared &&
	       !machines.behind_url;
}

static void add_containers(struct proposal *p)
{
	const char *why = p->found->no_container;

	add(p, why ? "the nodes are containers" : "the nodes are containers on this machine",
	    "cluster.driver=docker");
	vec_for (pair, &p->found->containers)
		add(p, NULL, "cluster.docker.containers.%s=%s", pair->key, pair->value);
	if (why)
		add_gap(p,
			mem_printf("the nodes are containers that rejoin cannot stop yet: %s", why),
			NULL);
}

/* What only the user can name is called "container-of-es1" and so on. Nothing has that name. */
static void add_container_commands(struct proposal *p)
{
	static const char *const verbs[][2] = {{"stop", "stop"},      {"kill", "kill"},
					       {"start", "start"},    {"pause", "pause"},
					       {"resume", "unpause"}, {"status", "top"}};
	const char *name = p->found->container;
	const struct machines machines = compare_machines(p->found);
	bool uses_ssh = are_on_other_hosts(p->found);
	mem_auto char *login =
		uses_ssh ? mem_printf("%s, ", choose_login(p, &machines)) : mem_strdup("");

	add(p, NULL, "cluster.driver=command");
	add(p, NULL, "cluster.command.env=[%s]", uses_ssh ? "SSH_AUTH_SOCK" : "DOCKER_HOST");
	add(p, NULL, "cluster.command.timeout=120s");
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		add(p, NULL, "cluster.command.%s=[%sdocker, %s, \"%s\"]", verbs[i][0], login,
		    verbs[i][1], name ? name : "container-of-{node}");
	if (!name)
		add_todo(p, "the container names are unknown; replace container-of-{node} in the "
			    "plan with the actual names");
}

static void add_pods(struct proposal *p)
{
	const struct survey *found = p->found;

	add(p, "the nodes are pods: a stop deletes one, and Kubernetes replaces it",
	    "cluster.driver=kubernetes");
	if (found->namespace)
		add(p, NULL, "cluster.kubernetes.namespace=%s", found->namespace);
	vec_for (pod, &found->pods)
		add(p, NULL, "cluster.kubernetes.pods.%s=%s", pod->key, pod->value);
	if (found->no_api)
		add_gap(p,
			mem_printf("the nodes are pods that rejoin cannot stop yet: %s",
				   found->no_api),
			NULL);
}

static void add_pod_commands(struct proposal *p)
{
	const struct survey *found = p->found;
	const char *namespace = found->namespace ? found->namespace : "NAMESPACE";
	const char *pod = found->pods.n ? "pod-of-{node}" : "{node}";

	add(p, "a deleted pod is recreated automatically", "cluster.driver=command");
	add(p, NULL, "cluster.command.env=[KUBECONFIG]");
	add(p, NULL, "cluster.command.timeout=150s");
	add(p, NULL, "cluster.command.stop=[kubectl, --namespace=%s, delete, pod, \"%s\"]",
	    namespace, pod);
	add(p, NULL, "cluster.command.start=auto");
	add(p, NULL,
	    "cluster.command.logs=[kubectl, --namespace=%s, logs, \"%s\", "
	    "\"--since-time={since}\"]",
	    namespace, pod);
	if (!found->namespace)
		add_todo(p, "the pods' namespace is unknown; replace NAMESPACE in the plan with "
			    "the actual namespace");
	if (found->pods.n)
		add_todo(p, "the pods are not named after their nodes; replace pod-of-{node} in "
			    "the plan with the actual pod names");
	if (found->has_pod_addresses)
		add_todo(p, "the pods are listed by IP address, and custom commands cannot track a "
			    "pod when its address changes; run init somewhere that can resolve "
			    "their DNS names, or use the kubernetes driver");
}

/* ---- the whole plan -------------------------------------------------------------------------- */

static bool has_key(const plan_settings *map, const char *key)
{
	vec_for (pair, map)
		if (str_same(pair->key, key))
			return true;
	return false;
}

/* {host} stands for what cluster.addresses has for the host of a URL. */
static void add_login_addresses(struct proposal *p)
{
	if (!p->found->addresses.n)
		add(p, "ssh knows these hosts only by their addresses", "cluster.addresses");
	vec_for (host, &p->found->hosts) {
		mem_auto char *name = address_host(host->url);

		if (!address_is_ip(name) && !has_key(&p->found->addresses, name))
			add(p, NULL, "cluster.addresses.%s=\"%s\"", name, host->process.address);
	}
}

static void add_hosts(struct proposal *p)
{
	const struct survey *found = p->found;
	const char *comment =
		"number of master-eligible nodes; list every node of the cluster below";
	json_t *urls = json_array();
	char *hosts;

	for (size_t i = 0; i < found->hosts.n; i++)
		json_array_append_new(urls, json_string(found->hosts.v[i].url));
	hosts = json_compact(urls);
	if (found->hosts.n < found->n_nodes)
		comment = "number of master-eligible nodes; list them below, plus a few other "
			  "nodes to watch";
	add(p, comment, "cluster.sizes.%d={hosts: %s}", found->n_eligible, hosts);
	for (size_t i = 0; i < found->hosts.n; i++)
		add(p, found->hosts.v[i].name, "cluster.sizes.%d.hosts.%zu", found->n_eligible, i);
	if (found->addresses.n)
		add(p,
		    "the certificates use these host names, but this machine cannot resolve them",
		    "cluster.addresses");
	vec_for (pair, &found->addresses) {
		mem_auto char *address = json_compact(json_string(pair->value));

		add(p, NULL, "cluster.addresses.%s=%s", pair->key, address);
	}
	if (p->logs_in_by_address)
		add_login_addresses(p);
	if (found->server_name)
		add(p, "the nodes' certificates are issued for this name, not for their host names",
		    "cluster.tls.server_name=\"%s\"", found->server_name);
	free(hosts);
}

/* A pod's node is killed from inside its container, where no signal reaches process 1. */
static bool can_be_killed(const struct survey *found)
{
	vec_for (host, &found->hosts)
		if (found->hosting == HOSTING_PODS && host->process.pid == 1)
			return false;
	return true;
}

/* driver: which one the user has set; NULL: the one that fits the nodes. */
static void add_keys(struct proposal *p, const char *driver)
{
	static const struct {
		void (*own)(struct proposal *p);      /* for the driver that fits */
		void (*commands)(struct proposal *p); /* for driver command */
	} kinds[] = {[HOSTING_NONE] = {add_services, add_services},
		     [HOSTING_SERVICES] = {add_services, add_services},
		     [HOSTING_CONTAINERS] = {add_containers, add_container_commands},
		     [HOSTING_PODS] = {add_pods, add_pod_commands}};
	const struct driver_ops *fitting = driver_ops_for(p->found->hosting);
	const struct driver_ops *wanted = driver ? driver_ops_by_name(driver) : fitting;
	mem_auto char *name = json_compact(json_string(p->found->cluster));

	add(p, NULL, "schema=4");
	add(p, NULL, "study.name=%s", name);
	add(p, "the objective: each failover must finish within this time", "study.rto=30s");
	if (wanted == fitting)
		kinds[p->found->hosting].own(p);
	else if (wanted == &driver_command_ops)
		kinds[p->found->hosting].commands(p);
	add_hosts(p);
	add(p,
	    can_be_killed(p->found)
		    ? "stops the elected master; use [stop, kill] to compare the two faults"
		    : "stops the elected master; kill does not work, because each node is PID 1 in "
		      "its container",
	    "factors.fault=stop");
	add(p, "to add trials later: rejoin run ... --resume --set trials=30", "trials=3");
	add(p, NULL, "warmup=0");
	add(p, "the most time that the whole drill may leave the cluster without a master",
	    "limits.max_downtime=30m");
}

static void proposal_done(struct proposal *p)
{
	struct plan_line *line;

	vec_each (line, &p->lines) {
		free((char *)line->set);
		free((char *)line->comment);
	}
	vec_done(&p->lines);
	plan_texts_done(&p->todo);
	free(p->gap);
}

/* ---- the verb -------------------------------------------------------------------------------- */

struct init_args {
	const char *out;
	struct adhoc adhoc;
};

/* Returns a file name made of the cluster's name. It never looks like an option, a hidden file, or
 * the configuration of a server. */
static char *file_name(const char *cluster)
{
	static const char usual[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
	static const char *const taken[] = {
		"elasticsearch", "opensearch",	   "kibana", "opensearch_dashboards",
		"compose",	 "docker-compose", NULL};
	struct str name = STR_INIT;

	for (const char *c = cluster; *c && name.n < 60; c++) {
		bool is_usual = strchr(usual, *c);

		if (is_usual && (name.n || !strchr("-.", *c)))
			str_add_n(&name, c, 1);
		else if (!is_usual && name.n && name.s[name.n - 1] != '-')
			str_add(&name, "-");
	}
	if (!name.n)
		str_add(&name, "cluster");
	for (size_t i = 0; taken[i]; i++)
		if (strcasecmp(name.s, taken[i]) == 0)
			str_add(&name, "-drill");
	str_add(&name, ".yml");
	return str_take(&name);
}

static int write_new(const char *path, const char *text, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
	bool failed;

	if (fd < 0 && errno == EEXIST)
		return err_set(err, ERR_USAGE, "%s already exists; choose another name with -o",
			       path);
	if (fd < 0)
		return err_set(err, ERR_ENV, "cannot write %s: %s", path, strerror(errno));
	failed = dprintf(fd,
			 "# Run 'rejoin check' to see what this plan would do, 'rejoin help plan' "
			 "for "
			 "all keys.\n%s",
			 text) < 0;
	failed |= close(fd) != 0;
	if (failed)
		unlink(path);
	return failed ? err_set(err, ERR_ENV, "cannot write %s", path) : 0;
}

static void print_proposal(const struct proposal *p, const char *path)
{
	const struct survey *s = p->found;
	static const char *const kinds[] = {[HOSTING_SERVICES] = "services",
					    [HOSTING_CONTAINERS] = "containers",
					    [HOSTING_PODS] = "pods"};
	mem_auto char *program = self_command();
	str_auto struct str quoted = STR_INIT;

	out_line("%s: %zu nodes running %s %s, %d of them master-eligible; deployed as %s", path,
		 s->n_nodes, s->product, s->version, s->n_eligible, kinds[s->hosting]);
	for (size_t i = 0; i < p->todo.n; i++)
		out_line("!! %s", p->todo.v[i]);
	str_add_quoted(&quoted, path, strlen(path));
	out_line("Next: %s check %s --connect", program, quoted.s);
}

static int refuse_gap(const struct contact *contact, const struct proposal *p, struct err *err)
{
	struct remedy remedy = {.contact = contact};

	if (p->found->hosting != HOSTING_CONTAINERS || !are_on_other_hosts(p->found))
		return err_set(
			err, ERR_ENV,
			"%s. To write a draft of the plan anyway, add --set cluster.driver=%s",
			p->gap, driver_ops_for(p->found->hosting)->name);
	err_set(err, ERR_ENV,
		"the nodes are containers on other hosts, so rejoin must stop them over ssh, and "
		"you must put the container names in the plan");
	str_add(&remedy.options, " --set cluster.driver=command");
	remedy_append(&remedy, "Add --set cluster.driver=command.", err);
	return err->code;
}

static int write_plan(const struct contact *contact, struct init_args *args, struct err *err)
{
	struct opt_list *sets = &args->adhoc.sets;
	struct survey found;
	struct proposal p = {.found = &found};
	mem_auto char *text = NULL, *name = NULL;

	vec_for (set, sets)
		if (str_starts(*set, "cluster.command"))
			args->adhoc.driver = "command";
	vec_for (set, sets)
		if (str_starts(*set, "cluster.driver="))
			args->adhoc.driver = strchr(*set, '=') + 1;
	if (survey_for_init(contact, &args->adhoc, &found, err) == 0)
		add_keys(&p, args->adhoc.driver);
	/* Whoever names a driver gets the plan anyway, to complete it or use it elsewhere. */
	if (p.gap && !args->adhoc.driver)
		refuse_gap(contact, &p, err);
	if (!err->code &&
	    plan_write(p.lines.v, p.lines.n, "this cluster", sets->v, sets->n, &text, err) == 0) {
		name = args->out ? mem_strdup(args->out) : file_name(found.cluster);
		if (write_new(name, text, err) == 0)
			print_proposal(&p, name);
	}
	proposal_done(&p);
	survey_done(&found);
	return err->code;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct init_args args = {.adhoc = {.name = "init", .trials = 1}};
	struct contact contact = {.argc = argc, .argv = argv, .needs_every_node = true};
	struct opt_args rest = {0};
	const struct opt opts[] = {
		OPT_TEXT(0, "hosts", &args.adhoc.hosts, "URL,...",
			 "one or more nodes of the cluster"),
		OPT_TEXT('o', "output", &args.out, "FILE",
			 "write the plan to FILE (default: <cluster name>.yml)"),
		OPT_TEXTS(0, "set", &args.adhoc.sets, "KEY=VALUE",
			  "put this key into the plan, e.g. trials=10"),
		ACCESS_OPTS(&contact.access),
		OPT_END,
	};
	int code = opt_parse(verb, opts, argc, argv, &rest, err);

	if (!code && !args.adhoc.hosts)
		code = err_set(err, ERR_USAGE,
			       "specify a node with --hosts, e.g. --hosts localhost:9200");
	if (!code)
		code = contact_apply(&contact, &args.adhoc, err);
	if (!code)
		code = write_plan(&contact, &args, err);
	contact_explain(&contact, NULL, err);
	contact_done(&contact, err);
	vec_done(&args.adhoc.sets);
	return code;
}

const struct opt_verb verb_init = {
	.name = "init",
	.args = "--hosts URL [-o PLAN]",
	.summary = "Writes a plan for a running cluster.",
	.text = "Connects to one node, discovers the others, and detects whether they run as "
		"containers, pods or services. Nothing in the cluster is changed. If the cluster "
		"needs TLS or credentials, init prints the command to run instead.\n",
	.example = "rejoin init --hosts localhost:9200 -o drill.yml\n"
		   "rejoin init --hosts https://es1:9200 --ca http_ca.crt --user elastic "
		   "\\\n"
		   "    --password-env ES_PASSWORD\n",
	.min_args = 0,
	.max_args = 0,
	.run = run,
};
