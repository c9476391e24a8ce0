/* variants: how the variants of a study differ, as far as rejoin has seen. The collector and the
 * reports both decide that here.
 *
 * Each variant is represented by what rejoin saw after its first application. Only settings that
 * an application has changed count, so what others change between two applications does not. */
#ifndef REJOIN_SCHEMA_STORE_VARIANTS_H
#define REJOIN_SCHEMA_STORE_VARIANTS_H

#include "schema/store/store.h"
#include <jansson.h>

/* The label of the rows of cluster that hold what a run has found: see schema/README.md. */
#define VARIANTS_AS_FOUND "(as found)"
/* The name of the nodes' heap size among the settings of a variant. */
#define VARIANTS_HEAP "heap"
/* In a study of sizes, this is the only "setting": the names of the spares that are down. */
#define VARIANTS_STOPPED "stopped nodes"

struct variant_seen {
	char *label;	    /* of its clusters: its name or value */
	json_t *settings;   /* name -> text, also of "heap" and "version"; see variants_value */
	int64_t held_bytes; /* of all shard copies; -1: not known */
	/* Its hook has changed an index in a way that settings does not show. */
	bool differs_by_index;
};

/* {0} is empty. */
struct variants {
	VEC(struct variant_seen) seen;
	json_t *changed; /* Its keys are the settings that any application has changed. */
};

/* Adds the variants that have had a trial, in the plan's order. A study without variants has none.
 * Call variants_done after a failure, too. */
int variants_read(struct store *store, int64_t study_id, struct variants *ret_variants,
		  struct err *err);
/* For a session that has not restored its cluster. Returns 'the variant "x" may still be in force',
 * or NULL if the session has applied none. The caller frees the text, and cleans it. */
char *variants_describe_left(struct store *store, int64_t session_id, struct err *err);
/* Adds an application that is not stored yet. The keys of changes are the settings that it has
 * changed. Takes over nothing. */
void variants_add(struct variants *variants, const char *label, json_t *settings, json_t *changes,
		  int64_t held_bytes);
void variants_done(struct variants *variants);

/* Returns NULL if the variant has not been seen. */
const struct variant_seen *variants_find(const struct variants *variants, const char *label);
/* Returns NULL if the setting is not set. */
const char *variants_value(const json_t *settings, const char *name);
/* True if two of the variants have different values for this key of variants->changed. */
bool variants_differ_in(const struct variants *variants, const char *name);
/* True if both amounts are known, and further apart than merges and restarts would explain. */
bool variants_amounts_differ(int64_t a_bytes, int64_t b_bytes);
/* True if the two differ neither in a setting nor in their amount of data. */
bool variants_look_alike(const struct variants *variants, const struct variant_seen *a,
			 const struct variant_seen *b);

#endif
