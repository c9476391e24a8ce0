/* The search of Wu and Manber: it looks at two characters, and skips as far as no word can be. Each
 * step has to wait for the one before, so the text is searched in several places in turns. */
#include "collector/inspect/logs/read/words.h"
#include <string.h>

enum { LANES = 4, LANE_BYTES = 8192, HEAD_BYTES = 4 };

static size_t pair_at(const char *s)
{
	uint16_t pair;

	memcpy(&pair, s, sizeof pair);
	return pair;
}

/* Returns 16 bits that depend on the next HEAD_BYTES. */
static size_t head_hash(const char *s)
{
	uint32_t head;

	memcpy(&head, s, HEAD_BYTES);
	return (uint32_t)(head * 2654435761U) >> 16;
}

void words_init(struct words *words, const char *const *list)
{
	words->list = list;
	words->shortest = UINT8_MAX;
	for (; *list; list++)
		if (strlen(*list) < words->shortest)
			words->shortest = strlen(*list);
	memset(words->skip, (int)words->shortest - 1, sizeof words->skip);
	memset(words->is_head, 0, sizeof words->is_head);
	for (list = words->list; *list; list++)
		words->is_head[head_hash(*list)] = true;
	for (list = words->list; *list; list++)
		for (size_t i = 0; i + 2 <= words->shortest; i++) {
			uint8_t *skip = &words->skip[pair_at(*list + i)];
			uint8_t left = (uint8_t)(words->shortest - 2 - i);

			*skip = left < *skip ? left : *skip;
		}
}

static bool is_word(const struct words *words, const char *at, const char *end)
{
	for (const char *const *word = words->list; *word; word++) {
		size_t n;

		if (memcmp(at, *word, HEAD_BYTES) != 0) /* a single instruction */
			continue;
		n = strlen(*word);
		if ((size_t)(end - at) >= n && memcmp(at, *word, n) == 0)
			return true;
	}
	return false;
}

/* Moves *at on. Returns true if a word began there. */
static inline bool step_lane(const struct words *words, const char **at, const char *end)
{
	const char *here = *at;
	uint8_t skip = words->skip[pair_at(here + words->shortest - 2)];

	*at += skip;
	if (skip)
		return false;
	*at += 1;
	return words->is_head[head_hash(here)] && is_word(words, here, end);
}

/* Returns true if a word begins in the next LANES * LANE_BYTES. */
static bool has_word(const struct words *words, const char *start, const char *end)
{
	const char *a = start, *b = a + LANE_BYTES, *c = b + LANE_BYTES, *d = c + LANE_BYTES;
	const char *const ends[LANES] = {b, c, d, d + LANE_BYTES};
	bool found = false;

	while (!found && a < ends[0] && b < ends[1] && c < ends[2] && d < ends[3]) {
		found |= step_lane(words, &a, end);
		found |= step_lane(words, &b, end);
		found |= step_lane(words, &c, end);
		found |= step_lane(words, &d, end);
	}
	while (!found && a < ends[0])
		found = step_lane(words, &a, end);
	while (!found && b < ends[1])
		found = step_lane(words, &b, end);
	while (!found && c < ends[2])
		found = step_lane(words, &c, end);
	while (!found && d < ends[3])
		found = step_lane(words, &d, end);
	return found;
}

const char *words_next(const struct words *words, const char *at, const char *end)
{
	const size_t all = LANES * LANE_BYTES, last = words->shortest - 2;

	while ((size_t)(end - at) > all + UINT8_MAX && !has_word(words, at, end))
		at += all;
	while ((size_t)(end - at) >= words->shortest) {
		uint8_t skip = words->skip[pair_at(at + last)];

		if (!skip && words->is_head[head_hash(at)] && is_word(words, at, end))
			return at;
		at += skip ? skip : 1;
	}
	return end;
}
