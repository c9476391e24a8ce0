/* deflate: compresses bytes and restores them (zlib, RFC 1950). */
#ifndef REJOIN_LIB_FORMAT_DEFLATE_H
#define REJOIN_LIB_FORMAT_DEFLATE_H

#include "lib/err.h"
#include "lib/str.h"
#include <stddef.h>

/* Adds the packed bytes to ret_packed. */
void deflate_pack(const void *data, size_t size_bytes, struct str *ret_packed);

/* Unpacks size_bytes bytes and adds them to ret_data. ERR_ENV if the data is damaged or has another
 * size; nothing is added then. size_bytes may come from an untrusted file: a size that cannot be
 * true is refused before any memory is allocated. */
int deflate_unpack(const void *packed, size_t packed_bytes, size_t size_bytes, struct str *ret_data,
		   struct err *err);

/* zlib's version, such as "1.2.13". Another version may pack the same bytes differently. */
const char *deflate_library(void);

#endif
