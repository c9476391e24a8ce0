#include "collector/trial/checks/diagnose.h"
#include "collector/trial/state.h"
#include <string.h>

const char *const diagnosis_names[N_DIAGNOSES] = {
	[DIAGNOSIS_NONE] = "",
	[DIAGNOSIS_CLUSTER_NAME] = "cluster_name",
	[DIAGNOSIS_SEED_HOSTS] = "seed_hosts",
	[DIAGNOSIS_OTHER_CLUSTER] = "other_cluster",
	[DIAGNOSIS_LOCKED_DATA] = "locked_data",
	[DIAGNOSIS_PORT_IN_USE] = "port_in_use",
	[DIAGNOSIS_NO_QUORUM] = "no_quorum",
	[DIAGNOSIS_BOOTSTRAP_CHECK] = "bootstrap_check",
	[DIAGNOSIS_DISK_FULL] = "disk_full",
	[DIAGNOSIS_BAD_SETTING] = "bad_setting",
	[DIAGNOSIS_MEMORY] = "memory",
	[DIAGNOSIS_CERTIFICATE] = "certificate",
	[DIAGNOSIS_VERSION] = "version",
	[DIAGNOSIS_ALONE] = "version",
};

/* The first rule that matches counts, so causes come before what may follow from them. The texts
 * are Elasticsearch's. OpenSearch has the same ones, except for the word master. */
static const struct {
	enum diagnosis diagnosis;
	const char *line; /* part of a line in the node's log */
	const char *meaning;
} rules[] = {
	{DIAGNOSIS_DISK_FULL, "No space left on device", "its disk is full"},
	{DIAGNOSIS_LOCKED_DATA, "failed to obtain node lock",
	 "its data directory is in use by another process"},
	{DIAGNOSIS_PORT_IN_USE, "Address already in use", "one of its ports is in use"},
	{DIAGNOSIS_PORT_IN_USE, "BindHttpException", "its HTTP port cannot be bound"},
	{DIAGNOSIS_PORT_IN_USE, "BindTransportException", "its transport port cannot be bound"},
	{DIAGNOSIS_BOOTSTRAP_CHECK, "bootstrap check failure", "a bootstrap check failed"},
	{DIAGNOSIS_BOOTSTRAP_CHECK, "bootstrap checks failed", "bootstrap checks failed"},
	{DIAGNOSIS_BAD_SETTING, "unknown setting [",
	 "its configuration contains an unknown setting"},
	{DIAGNOSIS_BAD_SETTING, "failed to parse value", "a setting has an invalid value"},
	{DIAGNOSIS_BAD_SETTING, "failed to parse setting", "a setting has an invalid value"},
	{DIAGNOSIS_MEMORY, "insufficient memory for the Java Runtime",
	 "there is not enough memory"},
	{DIAGNOSIS_MEMORY, "Could not reserve enough space", "too little memory for its heap"},
	/* with its package, since the JVM arguments in the log name the error without it */
	{DIAGNOSIS_MEMORY, "java.lang.OutOfMemoryError", "its heap is too small"},
	{DIAGNOSIS_VERSION, "may not join a cluster comprising only nodes of version",
	 "the other nodes are too new for it"},
	{DIAGNOSIS_VERSION, "All nodes in the cluster are of a higher major",
	 "the other nodes are too new for it"},
	{DIAGNOSIS_VERSION, "Received message from unsupported version",
	 "the other nodes are too old for it"},
	{DIAGNOSIS_VERSION, "indexCreatedVersionMajor is in the future",
	 "its data directory has been used by a newer version"},
	{DIAGNOSIS_VERSION, "format is too new. Are you trying to downgrade",
	 "its configuration has been used by a newer version"},
	{DIAGNOSIS_OTHER_CLUSTER, "belongs to a different cluster",
	 "its data directory belongs to another cluster"},
	{DIAGNOSIS_OTHER_CLUSTER, "different cluster uuid",
	 "its data directory belongs to another cluster"},
	{DIAGNOSIS_CLUSTER_NAME, "does not match local cluster name",
	 "the other nodes have a different cluster.name"},
	{DIAGNOSIS_CLUSTER_NAME, "has a different cluster name",
	 "the other nodes have a different cluster.name"},
	{DIAGNOSIS_CERTIFICATE, "CertificateExpiredException", "a certificate has expired"},
	{DIAGNOSIS_CERTIFICATE, "certificate_expired", "a certificate has expired"},
};

/* Adds the log line that contains at, cut to MOST bytes. */
static void add_log_line(const char *log, const char *at, struct str *ret_text)
{
	enum { MOST = 300 };
	const char *begin = at;
	size_t n;

	while (begin > log && begin[-1] != '\n')
		begin--;
	n = strcspn(begin, "\n");
	str_add(ret_text, ": ");
	str_add_n(ret_text, begin, n < MOST ? n : MOST);
}

static bool explain_if_logged(const char *log, const char *line, const char *meaning,
			      struct str *ret_text)
{
	const char *at = strstr(log, line);
	if (!at)
		return false;
	str_add(ret_text, meaning);
	add_log_line(log, at, ret_text);
	return true;
}

/* Diagnoses a node that is up but has found no master. Its log lists the nodes that it found,
 * itself included. If it is alone there although others are up, it looks for them in the wrong
 * place. */
static enum diagnosis diagnose_discovery(const char *log, bool others_up, bool versions_differ,
					 struct str *ret_text)
{
	const char *at = strstr(log, "not discovered or elected yet");
	const char *end, *list;
	enum diagnosis diagnosis;
	bool alone;

	if (!at)
		at = strstr(log, "not discovered yet");
	if (!at)
		return DIAGNOSIS_NONE;
	end = at + strcspn(at, "\n");
	list = strstr(at, "discovered non-quorum [");
	if (!list || list > end)
		list = strstr(at, "have discovered [");
	alone = list && list < end && !memchr(list, ',', strcspn(list, "]\n"));
	if (!alone || !others_up) {
		diagnosis = DIAGNOSIS_NO_QUORUM;
		str_add(ret_text, "it cannot find enough voters to form a quorum");
	} else if (versions_differ) {
		diagnosis = DIAGNOSIS_ALONE;
		str_add(ret_text,
			"it cannot find any of the other nodes, which run a different version");
	} else {
		diagnosis = DIAGNOSIS_SEED_HOSTS;
		str_add(ret_text, "it cannot find any other node; check discovery.seed_hosts");
	}
	add_log_line(log, at, ret_text);
	return diagnosis;
}

enum diagnosis diagnose(const char *log, const char *others, bool others_up, bool versions_differ,
			struct str *ret_text)
{
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (explain_if_logged(log, rules[i].line, rules[i].meaning, ret_text))
			return rules[i].diagnosis;
	if (explain_if_logged(others, "does not match local cluster name",
			      "its cluster.name differs from that of the other nodes", ret_text))
		return DIAGNOSIS_CLUSTER_NAME;
	return diagnose_discovery(log, others_up, versions_differ, ret_text);
}

/* ---- a node of the open cluster -------------------------------------------------------------- */

/* Adds what a node has logged since the trial began. Reads with a copy of the witness's mark, which
 * must not move. */
static void read_log(const struct trial *t, int node, struct str *text)
{
	struct driver *driver = t->session->driver;
	struct tail_mark mark;
	str_auto struct str one = STR_INIT;

	if (!driver->ops->read_log || (size_t)node >= t->witness.marks.n)
		return;
	mark = t->witness.marks.v[node];
	driver->ops->read_log(driver, node, &mark, &one);
	if (one.n)
		str_add_n(text, one.s, one.n);
}

/* True if the node answers as a member of another cluster. Its log shows nothing wrong then. */
static bool explain_other_cluster(const struct trial *t, int node, struct str *ret_text)
{
	const char *recorded = t->session->clusters[t->session->cluster].uuid;
	const struct snapshot *view = track_view(trial_track(t), node);

	if (!recorded || !track_answers(trial_track(t), node))
		return false;
	if (!view->cluster_uuid || strcmp(view->cluster_uuid, "_na_") == 0)
		return false; /* the node has not joined any cluster */
	if (strcmp(view->cluster_uuid, recorded) == 0)
		return false;
	str_addf(ret_text,
		 "it has joined another cluster (uuid %s), because its data directory belongs to "
		 "that "
		 "cluster",
		 view->cluster_uuid);
	return true;
}

enum diagnosis diagnose_node(const struct trial *t, int node, struct str *ret_text)
{
	const struct session *s = t->session;
	str_auto struct str log = STR_INIT, others = STR_INIT;
	bool others_up = false, versions_differ = false;
	const struct driver_node *first = s->driver->nodes.v, *other;

	if (explain_other_cluster(t, node, ret_text))
		return DIAGNOSIS_OTHER_CLUSTER;
	read_log(t, node, &log);
	/* a node that ended before it opened its log gives the reason on its output */
	s->driver->ops->explain(s->driver, node, &log);
	for (int i = 0; i < trial_n_nodes(t); i++) {
		if (i == node)
			continue;
		read_log(t, i, &others);
		others_up |= track_answers(trial_track(t), i);
	}
	vec_each (other, &s->driver->nodes)
		versions_differ |= first->version && other->version &&
				   strcmp(first->version, other->version) != 0;
	return diagnose(log.s ? log.s : "", others.s ? others.s : "", others_up, versions_differ,
			ret_text);
}

bool diagnose_is_refused(const struct trial *t, int node)
{
	/* A node says every ten seconds that it finds nobody. At first that means nothing. */
	enum { OFTEN = 3 };
	str_auto struct str log = STR_INIT, text = STR_INIT;
	enum diagnosis diagnosis = diagnose_node(t, node, &text);
	const char *at;
	int n = 0;

	if (diagnosis != DIAGNOSIS_ALONE)
		return diagnosis == DIAGNOSIS_VERSION;
	read_log(t, node, &log);
	for (at = log.s; at && (at = strstr(at, "not discovered")); at++)
		n++;
	return n >= OFTEN;
}
