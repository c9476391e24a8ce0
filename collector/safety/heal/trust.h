/* trust: remembers what this account has recorded on this host.
 *
 * heal runs commands and removes folders that a recording names. Anyone who can write the file can
 * put anything into it, so the file cannot prove who recorded it. Instead there is a list that only
 * this account can write: $XDG_STATE_HOME/rejoin/recorded, by default below ~/.local/state. It
 * holds a SHA-256 of the host and the members of struct trust_entry. If one of them was
 * changed in a recording, that recording is unknown. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_TRUST_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_TRUST_H

#include "lib/err.h"

struct trust_entry {
	const char *study_uuid, *plan_json;
	/* Either the folder of the run's own nodes or of a study's hooks or, for a cluster that
	 * existed before, its label and the names of its nodes in their order, one per line. */
	const char *touched;
};

/* Adds an entry, which is on disk when this returns. ERR_ENV: the list cannot be written. */
int trust_add(const struct trust_entry *what, struct err *err);
bool trust_has(const struct trust_entry *what);

#endif
