/* diagnose: finds out why a node does not come back, from its own log and its neighbours' logs.
 *
 * Every rule is a line that Elasticsearch 7.17 to 9.2 or OpenSearch 2 to 3 really writes;
 * tests/campaign/diagnose.bats makes real nodes write them. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_DIAGNOSE_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_DIAGNOSE_H

#include "lib/str.h"

enum diagnosis {
	DIAGNOSIS_NONE,		 /* no known cause */
	DIAGNOSIS_CLUSTER_NAME,	 /* its neighbours have another cluster.name */
	DIAGNOSIS_SEED_HOSTS,	 /* discovery.seed_hosts lead nowhere */
	DIAGNOSIS_OTHER_CLUSTER, /* its data directory belongs to another cluster (uuid) */
	DIAGNOSIS_LOCKED_DATA,	 /* its data directory is in use by another process */
	DIAGNOSIS_PORT_IN_USE,
	DIAGNOSIS_NO_QUORUM, /* it is up, but too few voters are */
	DIAGNOSIS_BOOTSTRAP_CHECK,
	DIAGNOSIS_DISK_FULL,
	DIAGNOSIS_BAD_SETTING, /* a setting is unknown or has an invalid value */
	DIAGNOSIS_MEMORY,      /* too little memory for the JVM, or too small a heap */
	DIAGNOSIS_CERTIFICATE, /* a transport certificate has expired, or is not trusted */
	DIAGNOSIS_VERSION,     /* its version does not go with that of the others, or of its data */
	/* It finds none of the others, which have another version. Stored as "version", too. */
	DIAGNOSIS_ALONE,
	N_DIAGNOSES
};
extern const char
	*const diagnosis_names[N_DIAGNOSES]; /* as in the store: "cluster_name", ...; NONE: "" */

/* Pure. log is what the node has written since it was started (its log file, or its stdout), oldest
 * first; others is what its neighbours wrote meanwhile. Either may be "". others_up: at least one
 * neighbour answers now. versions_differ: the nodes do not all have the same version. Adds to
 * ret_text the cause in plain words and the log line that shows it; nothing for DIAGNOSIS_NONE. */
enum diagnosis diagnose(const char *log, const char *others, bool others_up, bool versions_differ,
			struct str *ret_text);

struct trial;
/* Diagnoses a node of the open cluster, from what the nodes have written since the trial began, as
 * far as the driver can read it. */
enum diagnosis diagnose_node(const struct trial *trial, int node, struct str *ret_text);
/* The same for a node that has crashed during its boot, and runs again. If the cause is unknown,
 * the driver may add what it knows of that crash to ret_explanation, which must be empty. */
enum diagnosis diagnose_crash(const struct trial *trial, int node, struct str *ret_text,
			      struct str *ret_explanation);

/* During an upgrade: true if the node will never join, because of its version. */
bool diagnose_is_refused(const struct trial *trial, int node);

#endif
