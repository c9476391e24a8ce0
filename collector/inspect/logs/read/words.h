/* words: finds the next of several words in a text, in one go. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_WORDS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_WORDS_H

#include <stddef.h>
#include <stdint.h>

struct words {
	const char *const *list; /* ends with NULL */
	size_t shortest;	 /* bytes of the shortest; at least 4 */
	/* If these two characters end the next `shortest` bytes: how many bytes can be skipped,
	 * because no word begins there. */
	uint8_t skip[1 << 16];
	bool is_head[1 << 16]; /* by a hash of four characters: a word may begin with them */
};

void words_init(struct words *words, const char *const *list);
/* Returns the first place at or after at that has one of the words; end if there is none. */
const char *words_next(const struct words *words, const char *at, const char *end);

#endif
