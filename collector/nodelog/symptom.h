/* symptom: the words by which a node's log shows that something is wrong with the node.
 *
 * A drill uses them to tell why a node has not come back, and 'rejoin logs' to find past problems.
 * That verb only reads lines that have one of the words in inspect/logs/read/scan.c. */
#ifndef REJOIN_COLLECTOR_NODELOG_SYMPTOM_H
#define REJOIN_COLLECTOR_NODELOG_SYMPTOM_H

#include "collector/nodelog/events.h"

enum symptom {
	SYMPTOM_NONE, /* No line shows it. */
	SYMPTOM_FULL_DISK,
	SYMPTOM_LOCKED_DATA,
	SYMPTOM_PORT_IN_USE,
	SYMPTOM_HTTP_NOT_BOUND,
	SYMPTOM_TRANSPORT_NOT_BOUND,
	SYMPTOM_BOOTSTRAP_CHECK,
	SYMPTOM_BOOTSTRAP_SUMMARY,
	SYMPTOM_UNKNOWN_SETTING,
	SYMPTOM_INVALID_SETTING,
	SYMPTOM_NO_MEMORY,
	SYMPTOM_HEAP_NOT_RESERVED,
	SYMPTOM_HEAP_FULL,
	SYMPTOM_NEWER_NODES,
	SYMPTOM_OLDER_NODES,
	SYMPTOM_NEWER_DATA,
	SYMPTOM_NEWER_CONFIG,
	SYMPTOM_OTHER_CLUSTER,
	SYMPTOM_CLUSTER_NAME,
	SYMPTOM_EXPIRED_CERTIFICATE,
	SYMPTOM_UNTRUSTED_CERTIFICATE,
	SYMPTOM_NO_SEEDS,
	SYMPTOM_UNHEALTHY,
	N_SYMPTOMS
};

/* A message with these words is about connections between nodes. */
#define SYMPTOM_TRANSPORT "transport layer"

/* True if the entry is about connections between nodes, as opposed to those of clients. */
bool symptom_is_about_transport(struct log_slice logger, struct log_slice message);
/* Returns the words by which the line shows the symptom, or NULL. is_about_transport describes the
 * entry that the line is in. */
const char *symptom_sign_in_line(enum symptom symptom, struct log_slice line,
				 bool is_about_transport);
/* Returns the first line of the log that shows the symptom, or NULL. */
const char *symptom_find_line(enum symptom symptom, const char *log);

/* What a node logs while it finds no master. */
struct symptom_discovery {
	struct log_slice words; /* "not discovered yet" */
	struct log_slice
		nodes; /* "have discovered [{n1}", without the bracket at its end; s may be NULL */
};

/* Finds such a line in the log, and returns false if there is none. */
bool symptom_find_discovery(const char *log, struct symptom_discovery *ret_found);

#endif
