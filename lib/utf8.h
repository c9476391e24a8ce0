/* utf8: reads text that may not be valid UTF-8. */
#ifndef REJOIN_LIB_UTF8_H
#define REJOIN_LIB_UTF8_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Reads the first character of text into ret_c and returns its length in bytes. 0: the first size
 * bytes do not begin with a valid one. size may be SIZE_MAX if a NUL ends text. */
size_t utf8_char(const char *text, size_t size, uint32_t *ret_c);

/* True for characters that a terminal obeys instead of showing: C0 and C1 controls, DEL, and those
 * that change the direction of the text. */
bool utf8_is_control(uint32_t c);

#endif
