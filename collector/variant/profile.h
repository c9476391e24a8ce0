/* profile: what rejoin can see of a variant: the settings of the cluster, its nodes and its
 * indices, the heap, the version, and the amount of data. Kernels, disks and networks stay
 * invisible. */
#ifndef REJOIN_COLLECTOR_VARIANT_PROFILE_H
#define REJOIN_COLLECTOR_VARIANT_PROFILE_H

#include "collector/cluster/session.h"

/* {0} has not been read. */
struct profile {
	/* name -> text, as in struct variant_seen. It may be stored, because secrets are masked. */
	json_t *settings;
	json_t *dynamic;    /* Its keys are the settings that can change without a restart. */
	json_t *starts;	    /* name of each node -> start time of its process */
	int64_t held_bytes; /* -1: not known */
	int64_t term;	    /* -1: not known */
};

/* Replaces *ret_profile. ERR_ENV unless at least n_nodes nodes have reported their settings. */
int profile_read(const struct session *session, int n_nodes, struct profile *ret_profile,
		 struct err *err);
void profile_done(struct profile *profile);

/* Asks the nodes of the present variant until one responds, for at most limits.gate. */
int profile_ask(const struct session *session, const char *path, json_t **ret_json,
		struct err *err);

/* Returns name -> [before, after] for each setting that differs; null stands for "not set". The
 * arguments are members `settings`. */
json_t *profile_changes(json_t *before, json_t *after);
int64_t profile_count_restarts(const struct profile *before, const struct profile *after);
/* Adds "heap from 256 MiB to 512 MiB, x from not set to 5", and ends a long list early. */
void profile_add_changes(json_t *changes, struct str *text);
/* Returns a value of `settings` for a sentence. */
const char *profile_value_text(const json_t *settings, const char *name);

#endif
