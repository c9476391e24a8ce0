#include "schema/types/amount.h"

#define NAME(id, name, title, is_bytes, meaning) name,
#define TITLE(id, name, title, is_bytes, meaning) title,
#define IS_BYTES(id, name, title, is_bytes, meaning) is_bytes,
#define MEANING(id, name, title, is_bytes, meaning) meaning,
const char *const amount_names[N_AMOUNTS + 1] = {AMOUNTS(NAME)};
const char *const amount_titles[N_AMOUNTS] = {AMOUNTS(TITLE)};
const bool amount_is_bytes[N_AMOUNTS] = {AMOUNTS(IS_BYTES)};
const char *const amount_meanings[N_AMOUNTS] = {AMOUNTS(MEANING)};
