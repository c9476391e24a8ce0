/* setting_names: which settings a recording has in the table effective_setting.
 *
 * Every version records those of elections. Since 1.6.0, there are also the tuning settings: those
 * of TCP, disk checks, recovery and allocation. A study has them if it has SETTING_DELAY. In any
 * other study, a tuning setting without a row was not recorded, and may have had any value. */
#ifndef REJOIN_SCHEMA_TYPES_SETTING_NAMES_H
#define REJOIN_SCHEMA_TYPES_SETTING_NAMES_H

#include <stddef.h>

/* Only the first node has this row. It lists the indices' distinct values: "0ms, 1m". */
#define SETTING_DELAY "index.unassigned.node_left.delayed_timeout"

/* A node's maximum heap size in bytes, when its cluster was first opened. Without this row, the
 * size is unknown: the drill began before 1.7.0, or the node did not report it. */
#define SETTING_HEAP "jvm.mem.heap_max_in_bytes"

/* True if it affects elections, fault detection or discovery. SQL has this function, too. */
bool setting_is_of_elections(const char *name);
/* True of the seed hosts and their providers, which start scripts often write anew each time. */
bool setting_lists_seeds(const char *name);

/* Returns what people read for a setting: the fewest last parts of its name with which no other of
 * the n names ends, such as "leader_check.timeout". The result points into name. */
const char *setting_unique_ending(const char *name, const char *const *names, size_t n);
/* The same for the labels of plans and recordings: the last part, or else the whole name. heal and
 * --resume find a variant by its label, so this rule must never change. */
const char *setting_short_name(const char *name, const char *const *names, size_t n);

#endif
