/* roster: the members of a large cluster that are not watched, as one cluster state lists them.
 *
 * Snapshots hold only their number and a digest (snapshot.h), because thousands of states would
 * each repeat thousands of names. A roster has the names. It never changes, and is shared by
 * counting references. Wherever a roster is taken, NULL stands for an empty one. */
#ifndef REJOIN_COLLECTOR_CLUSTER_OBSERVE_ROSTER_H
#define REJOIN_COLLECTOR_CLUSTER_OBSERVE_ROSTER_H

#include "lib/crypto/hash.h"
#include "lib/str.h"
#include <jansson.h>

struct roster_member {
	const char *name;
	const char *ephemeral_id; /* "": not shown */
};

struct roster {
	int n_references;
	char digest[HASH_HEX_SIZE]; /* of all names and ephemeral ids */
	size_t n;
	struct roster_member *members; /* sorted by name */
	struct str texts;	       /* what the members point to */
};

/* Makes a roster of copies of these members, and sorts the array. If it would be equal to like, it
 * returns another reference to that. Returns NULL if n is 0. */
struct roster *roster_new(struct roster_member *members, size_t n, struct roster *like);
struct roster *roster_ref(struct roster *roster);
void roster_unref(struct roster *roster);
/* Makes *at another reference to roster, and gives up the one that it was. */
void roster_set(struct roster **at, struct roster *roster);

enum roster_fate { ROSTER_SAME, ROSTER_MISSING, ROSTER_RESTARTED };
/* Tells what has become of a member of an earlier roster. */
enum roster_fate roster_fate_of(const struct roster_member *member, const struct roster *now);

/* Adds "d1", "d1 and d2" or "d1 and 7 other nodes". names has the first two of the n. */
void roster_add_names(const char *const names[2], size_t n, struct str *text);
/* Adds "d1 is missing" or "d1 and d2 restarted", after "; " unless text is empty. Adds nothing if
 * no member of before has had this fate. */
void roster_add_fate(const struct roster *before, const struct roster *now, enum roster_fate fate,
		     struct str *text);

#endif
