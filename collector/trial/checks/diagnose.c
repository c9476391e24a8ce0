#include "collector/trial/checks/diagnose.h"
#include "collector/cluster/api/response.h"
#include "collector/nodelog/relevant.h"
#include "collector/nodelog/symptom.h"
#include "collector/trial/state.h"
#include "lib/utf8.h"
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

/* The first rule that matches counts, so causes come before what may follow from them. */
static const struct {
	enum diagnosis diagnosis;
	enum symptom symptom;
	const char *meaning;
} rules[] = {
	{DIAGNOSIS_DISK_FULL, SYMPTOM_FULL_DISK, "its disk is full"},
	{DIAGNOSIS_LOCKED_DATA, SYMPTOM_LOCKED_DATA,
	 "its data directory is in use by another process"},
	{DIAGNOSIS_PORT_IN_USE, SYMPTOM_PORT_IN_USE, "one of its ports is in use"},
	{DIAGNOSIS_PORT_IN_USE, SYMPTOM_HTTP_NOT_BOUND, "its HTTP port cannot be bound"},
	{DIAGNOSIS_PORT_IN_USE, SYMPTOM_TRANSPORT_NOT_BOUND, "its transport port cannot be bound"},
	{DIAGNOSIS_BOOTSTRAP_CHECK, SYMPTOM_BOOTSTRAP_CHECK, "a bootstrap check failed"},
	{DIAGNOSIS_BOOTSTRAP_CHECK, SYMPTOM_BOOTSTRAP_SUMMARY, "bootstrap checks failed"},
	{DIAGNOSIS_BAD_SETTING, SYMPTOM_UNKNOWN_SETTING,
	 "its configuration contains an unknown setting"},
	{DIAGNOSIS_BAD_SETTING, SYMPTOM_INVALID_SETTING, "a setting has an invalid value"},
	{DIAGNOSIS_MEMORY, SYMPTOM_NO_MEMORY, "there is not enough memory"},
	{DIAGNOSIS_MEMORY, SYMPTOM_HEAP_NOT_RESERVED, "too little memory for its heap"},
	{DIAGNOSIS_MEMORY, SYMPTOM_HEAP_FULL, "its heap is too small"},
	{DIAGNOSIS_VERSION, SYMPTOM_NEWER_NODES, "the other nodes are too new for it"},
	{DIAGNOSIS_VERSION, SYMPTOM_OLDER_NODES, "the other nodes are too old for it"},
	{DIAGNOSIS_VERSION, SYMPTOM_NEWER_DATA,
	 "its data directory has been used by a newer version"},
	{DIAGNOSIS_VERSION, SYMPTOM_NEWER_CONFIG,
	 "its configuration has been used by a newer version"},
	{DIAGNOSIS_OTHER_CLUSTER, SYMPTOM_OTHER_CLUSTER,
	 "its data directory belongs to another cluster"},
	{DIAGNOSIS_CLUSTER_NAME, SYMPTOM_CLUSTER_NAME,
	 "the other nodes have a different cluster.name"},
	{DIAGNOSIS_CERTIFICATE, SYMPTOM_EXPIRED_CERTIFICATE, "a certificate has expired"},
	{DIAGNOSIS_CERTIFICATE, SYMPTOM_UNTRUSTED_CERTIFICATE,
	 "a transport certificate is not trusted"},
};

/* Adds the log line that contains at, cut to MOST bytes. */
static void add_log_line(const char *log, const char *at, struct str *ret_text)
{
	enum { MOST = 300 };
	const char *begin = at;
	size_t n;

	while (begin > log && begin[-1] != '\n')
		begin--;
	/* Within a message, its indentation would be taken for the start of a column. */
	begin += strspn(begin, " \t");
	n = strcspn(begin, "\n");
	str_add(ret_text, ": ");
	str_add_n(ret_text, begin, n < MOST ? n : utf8_fitting(begin, MOST));
}

static bool explain_if_logged(const char *log, enum symptom symptom, const char *meaning,
			      struct str *ret_text)
{
	const char *at = symptom_find_line(symptom, log);
	if (!at)
		return false;
	str_add(ret_text, meaning);
	add_log_line(log, at, ret_text);
	return true;
}

static enum diagnosis diagnose_by_rules(const char *log, struct str *ret_text)
{
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (explain_if_logged(log, rules[i].symptom, rules[i].meaning, ret_text))
			return rules[i].diagnosis;
	return DIAGNOSIS_NONE;
}

/* Diagnoses a node that is up but has found no master. Its log lists the nodes that it found,
 * itself included. If it is alone there although others are up, it looks for them in the wrong
 * place. */
static enum diagnosis diagnose_discovery(const char *log, bool others_up, bool versions_differ,
					 struct str *ret_text)
{
	struct symptom_discovery found;
	enum diagnosis diagnosis;
	bool alone;

	if (!symptom_find_discovery(log, &found))
		return DIAGNOSIS_NONE;
	alone = found.nodes.s && !memchr(found.nodes.s, ',', found.nodes.n);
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
	add_log_line(log, found.words.s, ret_text);
	return diagnosis;
}

enum diagnosis diagnose(const char *log, const char *others, bool others_up, bool versions_differ,
			struct str *ret_text)
{
	enum diagnosis diagnosis = diagnose_by_rules(log, ret_text);

	if (diagnosis)
		return diagnosis;
	if (explain_if_logged(others, SYMPTOM_CLUSTER_NAME,
			      "its cluster.name differs from that of the other nodes", ret_text))
		return DIAGNOSIS_CLUSTER_NAME;
	return diagnose_discovery(log, others_up, versions_differ, ret_text);
}

/* ---- a node of the open cluster -------------------------------------------------------------- */

/* Adds the relevant lines that a node has logged since the trial began, because a diagnosis is
 * recorded with its line. Reads with a copy of the witness's mark, which must not move. */
static void read_log(const struct trial *t, int node, struct str *text)
{
	struct driver *driver = t->session->driver;
	struct tail_mark mark;
	str_auto struct str one = STR_INIT;

	if (!driver->ops->read_log || (size_t)node >= t->witness.marks.n)
		return;
	mark = t->witness.marks.v[node];
	driver->ops->read_log(driver, node, &mark, &one, &(struct err)ERR_INIT);
	relevant_select(&one);
	str_add_n(text, one.s, one.n);
}

/* True if the node answers as a member of another cluster. Its log shows nothing wrong then. */
static bool explain_other_cluster(const struct trial *t, int node, struct str *ret_text)
{
	const char *recorded = t->session->clusters[t->session->cluster].uuid;
	const struct snapshot *view = track_view(trial_track(t), node);

	if (!recorded || !track_answers(trial_track(t), node))
		return false;
	if (!view->cluster_uuid || str_same(view->cluster_uuid, UUID_BEFORE_JOINING))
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

enum diagnosis diagnose_crash(const struct trial *t, int node, struct str *ret_text,
			      struct str *ret_explanation)
{
	struct driver *driver = t->session->driver;
	str_auto struct str log = STR_INIT;
	enum diagnosis diagnosis;

	if (driver->ops->explain_crash)
		driver->ops->explain_crash(driver, node, &log, ret_explanation);
	else if (track_is_member(trial_track(t), node))
		read_log(t, node, &log);
	/* A healthy boot also logs that it has found no master yet, so discovery is left out. */
	diagnosis = diagnose_by_rules(log.s ? log.s : "", ret_text);
	if (diagnosis)
		str_clear(ret_explanation);
	return diagnosis;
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
