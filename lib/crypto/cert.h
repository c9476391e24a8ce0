/* cert: the certificates in a file that somebody trusts, by libcrypto. */
#ifndef REJOIN_LIB_CRYPTO_CERT_H
#define REJOIN_LIB_CRYPTO_CERT_H

#include "lib/err.h"
#include <stdint.h>

/* Reads a PEM file. ret_end_utc_us is when the last of its certificates expires. ERR_ENV if the
 * file holds none; the text does not name the file. */
int cert_read_end(const char *path, int64_t *ret_end_utc_us, struct err *err);

/* Returns ERR_ENV unless the PEM file key_path holds the unencrypted private key of the first
 * certificate in cert_path. The text does not name key_path. */
int cert_check_key(const char *cert_path, const char *key_path, struct err *err);

#endif
