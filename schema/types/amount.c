#include "schema/types/amount.h"

#define NAME(id, name, title, is_bytes) name,
#define TITLE(id, name, title, is_bytes) title,
#define IS_BYTES(id, name, title, is_bytes) is_bytes,
const char *const amount_names[N_AMOUNTS + 1] = {AMOUNTS(NAME)};
const char *const amount_titles[N_AMOUNTS] = {AMOUNTS(TITLE)};
const bool amount_is_bytes[N_AMOUNTS] = {AMOUNTS(IS_BYTES)};
