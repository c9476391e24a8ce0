/* cert: reads certificates, by libcrypto. It verifies no signature. */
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

/* Is the certificate in the text pem valid for this host name or IP address? */
bool cert_is_for_host(const char *pem, const char *host);
/* Returns a host name for which the certificate is valid, and which contains `part`; NULL if there
 * is none. It prefers other names to localhost. The name is foreign text, so check it before use.
 * The caller frees it. */
char *cert_choose_name(const char *pem, const char *part);

/* ERR_ENV, with the command that converts it to PEM, if the file is in PKCS #12 or DER format. The
 * command only exports a private key if needs_key is set. */
int cert_refuse_binary(const char *path, bool needs_key, struct err *err);

/* Returns why OpenSSL has rejected a certificate with this X509_V_ERR code. */
enum failure_cause cert_failure_of(long verify_result);

#endif
