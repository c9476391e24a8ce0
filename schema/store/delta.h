/* delta: stores the body of a snapshot as its difference from another one.
 *
 * The members are nearly all of a large cluster's state, and hardly change from one state to the
 * next. A delta is {"base":DIGEST,"delta":BODY}. In the lists of BODY, [first, n] stands for n
 * items of the same list in the base. The base is the snapshot with that digest, and is never a
 * delta itself. Everything outside the store sees whole bodies. */
#ifndef REJOIN_SCHEMA_STORE_DELTA_H
#define REJOIN_SCHEMA_STORE_DELTA_H

#include "lib/crypto/hash.h"
#include "schema/track/snapshot.h"

/* Returns the delta that makes the body of s out of base; NULL if base is not a whole body. The
 * caller frees it. */
char *delta_make(const struct snapshot *s, const char *base);
/* Returns false if text is not a delta. */
bool delta_base_digest(const char *text, char ret_digest[HASH_HEX_SIZE]);
/* Returns the whole body; NULL if the delta is malformed, or base has another digest. The caller
 * frees it. */
char *delta_apply(const char *delta, const char *base);

#endif
