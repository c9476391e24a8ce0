/* answers: a server made of the fuzzer's input. Stands in for lib/net/http_call.c, so that
 * everything that asks over HTTP can be run on any answer, without a network.
 *
 * The input is a list of answers (see fuzz.h). Each begins with its status in three digits and a
 * space; 000 is a connection that is lost, 999 an answer that is too long. Every request gets the
 * next one, whatever it asks. After the last one nobody answers any more. */
#ifndef REJOIN_TESTS_FUZZ_ANSWERS_H
#define REJOIN_TESTS_FUZZ_ANSWERS_H

#include "lib/str.h"
#include <stdint.h>

/* What is answered from now on. data is kept by reference. */
void answers_are(const uint8_t *data, size_t size);

/* Takes the next one, as a request would; false: there is none. */
bool answers_take(struct str *ret_body, long *ret_status);

#endif
