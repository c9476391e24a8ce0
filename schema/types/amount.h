/* amount: how much data a cluster held before a trial, and how much it copied because of it.
 * docs/metrics.md defines each amount. */
#ifndef REJOIN_SCHEMA_TYPES_AMOUNT_H
#define REJOIN_SCHEMA_TYPES_AMOUNT_H

/* A row has: id; the name in SQL and JSON; the head of its column in reports; and whether it
 * counts bytes. */
/* clang-format off */
#define AMOUNTS(ROW) \
	ROW(DOCUMENTS,    "documents",     "documents",           false) \
	ROW(SHARDS,       "shards",        "shard copies",        false) \
	ROW(HELD_BYTES,   "held_bytes",    "held",                true) \
	ROW(REUSED,       "shards_reused", "shard copies reused", false) \
	ROW(REUSED_BYTES, "reused_bytes",  "reused",              true) \
	ROW(COPIED,       "shards_copied", "shard copies copied", false) \
	ROW(COPIED_BYTES, "copied_bytes",  "copied",              true)
/* clang-format on */

#define AMOUNT_ID(id, name, title, is_bytes) AMOUNT_##id,
enum amount { AMOUNTS(AMOUNT_ID) N_AMOUNTS };

extern const char *const amount_names[N_AMOUNTS + 1]; /* ends with NULL */
extern const char *const amount_titles[N_AMOUNTS];
extern const bool amount_is_bytes[N_AMOUNTS];

#endif
