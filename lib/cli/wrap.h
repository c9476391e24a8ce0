/* wrap: breaks lines between words where a terminal would break them anywhere. out and log do this
 * with all that people read, so verbs print whole lines. Pipes and files get these as they are.
 *
 * What people paste is never broken, even if it is longer than the terminal:
 *  - a word, such as a hash or a path, and an option with the word after it
 *  - a text in quotes, and a time with its unit
 *  - a command, "rejoin VERB ...", that begins a line or follows a colon. It ends with the line.
 *  - the rest of a line that begins with "Next: " */
#ifndef REJOIN_LIB_CLI_WRAP_H
#define REJOIN_LIB_CLI_WRAP_H

#include "lib/str.h"

/* is_verb tells the command "rejoin check" from the sentence "rejoin cannot". Until this is called,
 * nothing counts as a command. */
void wrap_init(bool (*is_verb)(const char *word));

/* Returns the width of the terminal on fd; 0 if it is none. */
size_t wrap_columns(int fd);

/* Adds line, which has no line end, in pieces that fit text_room(columns). With 0 columns, it stays
 * whole. The later pieces are aligned with the text after a label ("label  text"). Without a label,
 * they are indented by indent, or by a little more than the line if that is indented. */
void wrap_add(struct str *str, const char *line, size_t columns, size_t indent);

#endif
