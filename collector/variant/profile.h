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
	json_t *indices;    /* name of each index -> its values among these settings */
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

/* True if the setting has another value in b. An index that only one of them has does not count,
 * unless one has no member `indices`. */
bool profile_differs(const struct profile *a, const struct profile *b, const char *name);
/* Adds the old value of a setting that differs; of an index setting, that of each changed index. */
void profile_add_old_value(const struct profile *old, const struct profile *now, const char *name,
			   struct str *text);
/* Returns the value of a setting that differs in other, for a sentence. If both have the same list
 * of values for an index setting, it names the indices that differ. The caller frees the text. */
char *profile_changed_value(const struct profile *profile, const struct profile *other,
			    const char *name);
/* Returns name -> [before, after] for each setting that differs; null stands for "not set". */
json_t *profile_changes(const struct profile *before, const struct profile *after);
bool profile_has_index_setting(const json_t *changes);
int64_t profile_count_restarts(const struct profile *before, const struct profile *after);
/* Adds "heap from 256 MiB to 512 MiB, x from not set to 5, data from 1 GB to 5 GB" for the changes
 * between these two, and ends a long list early. */
void profile_add_changes(json_t *changes, const struct profile *before, const struct profile *after,
			 struct str *text);
/* Returns a value for a sentence. */
const char *profile_value_text(const struct profile *profile, const char *name);

#endif
