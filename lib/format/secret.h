/* secret: keeps what rejoin knows to be secret out of the texts that it prints and stores.
 *
 * Whoever reads a secret notes it with secret_note. Whoever takes in foreign text passes it through
 * one of the secret_mask functions, which put *** in place of what was noted. The list lasts as
 * long as the program, like the memory of lib/keep.h, and only the main thread may use it.
 *
 * A secret that a program has encoded, or has broken over lines, is not recognized. */
#ifndef REJOIN_LIB_FORMAT_SECRET_H
#define REJOIN_LIB_FORMAT_SECRET_H

#include "lib/str.h"

/* Notes a copy of a password, key or token; each line counts by itself. NULL is fine. */
void secret_note(const char *value);
/* Notes a variable that a plan passes to its commands. rejoin cannot tell whether it is secret, so
 * it is masked in messages. In logs it is masked only if its name suggests a secret.
 * Credentials of URLs in the value are noted by themselves, since a program may print only them. */
void secret_note_variable(const char *name, const char *value);

/* For the error output of a program: masks all that was noted, and credentials in URLs. */
void secret_mask_message(struct str *text);
/* For a node's log, which must stay readable to programs: with the password "elastic",
 * "org.elasticsearch" stays as it is. A short secret is only masked as a word of its own. It also
 * masks the values of options and variables whose names suggest a secret. */
void secret_mask_log(struct str *text);
/* Returns where a command or a plan first has this secret, or NULL. A short one only counts as a
 * whole word, and a very short one not at all, because these occur by chance. value may be NULL. */
const char *secret_find(const char *text, const char *value);

/* Notes the password of an argument such as [--option=][scheme://]user:password@host. It may have
 * any characters, because the end of the argument is known. */
void secret_note_argument(const char *argument);
/* For rejoin's own messages, which may repeat what the user has typed: returns a copy in which
 * only the credentials of URLs and of those arguments are masked. The caller frees it. */
char *secret_without_typed_credentials(const char *text);
/* Returns a copy of text in which credentials are masked, and notes them. The caller frees it. They
 * are those of URLs, and what follows one of the lead_ins of secret.c, such as curl -u, --password
 * or API_TOKEN=. A reference such as $PASSWORD stays, and so does the user of ssh://user@host. JSON
 * stays valid. */
char *secret_without_credentials(const char *text);
bool secret_has_credentials(const char *text); /* that this would mask; false for NULL */

#endif
