/* precheck: the one check that every verb passes before it extends, seals, signs, merges or packs a
 * recording. Begin with precheck_pass.
 *
 * It checks what verify checks of the structure, the seals and the signatures. It does not work out
 * the results again: if they are wrong under an intact seal, they were recorded so, and verify goes
 * on saying it. */
#ifndef REJOIN_SCHEMA_VERIFY_PRECHECK_H
#define REJOIN_SCHEMA_VERIFY_PRECHECK_H

#include "schema/store/store.h"

/* All refuse a recording that was changed. They differ in which studies without a head they take:
 * one that was interrupted, or one that may also have lost its head (struct verify_open_study). */
enum precheck_purpose {
	PRECHECK_SIGN,	 /* neither */
	PRECHECK_PACK,	 /* neither */
	PRECHECK_EXTEND, /* interrupted ones */
	PRECHECK_MERGE,	 /* interrupted ones, which stay open in the copy */
	PRECHECK_SEAL,	 /* both, because a later seal says what it does not cover */
};

/* Opens the file for reading only, so a refused one keeps its bytes. Call it while the process has
 * no other handle of the file. ERR_ENV, in one line with the cause and what to do. stop is for
 * store_stop_when, and may be NULL. */
int precheck_pass(const char *path, enum precheck_purpose purpose, bool (*stop)(void),
		  struct err *err);

/* The same for a file that is open. The caller frees ret_verify with verify_done, also after a
 * failure. */
struct verify;
int precheck_check(struct store *store, enum precheck_purpose purpose, struct verify *ret_verify,
		   struct err *err);

#endif
