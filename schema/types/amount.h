/* amount: how much data a cluster held before a trial, and how much it copied because of it. Code,
 * reports and documents all use the rows of AMOUNTS. */
#ifndef REJOIN_SCHEMA_TYPES_AMOUNT_H
#define REJOIN_SCHEMA_TYPES_AMOUNT_H

#include <stdbool.h>

/* A row has: id; the name in SQL and JSON; the head of its column in reports; whether it counts
 * bytes; and a meaning. */
/* clang-format off */
#define AMOUNTS(ROW) \
	ROW(DOCUMENTS,    "documents",     "documents",           false, "documents in the primary shards before the fault") \
	ROW(SHARDS,       "shards",        "shard copies",        false, "primaries and replicas in use before the fault") \
	ROW(HELD_BYTES,   "held_bytes",    "held",                true,  "size of all shard copies on disk before the fault") \
	ROW(REUSED,       "shards_reused", "shard copies reused", false, "shard copies that recovered from their node's own disk") \
	ROW(REUSED_BYTES, "reused_bytes",  "reused",              true,  "size of the files that the recoveries reused from disk") \
	ROW(COPIED,       "shards_copied", "shard copies copied", false, "shard copies whose files were sent from another node") \
	ROW(COPIED_BYTES, "copied_bytes",  "copied",              true,  "size of the files that were sent")
/* clang-format on */

#define AMOUNT_ID(id, name, title, is_bytes, meaning) AMOUNT_##id,
enum amount { AMOUNTS(AMOUNT_ID) N_AMOUNTS };

extern const char *const amount_names[N_AMOUNTS + 1]; /* ends with NULL */
extern const char *const amount_titles[N_AMOUNTS];
extern const bool amount_is_bytes[N_AMOUNTS];
extern const char *const amount_meanings[N_AMOUNTS];

#endif
