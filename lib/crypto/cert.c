#include "lib/crypto/cert.h"
#include "lib/clock.h"
#include <openssl/err.h>
#include <openssl/pem.h>
#include <stdbool.h>
#include <time.h>

static int64_t end_of(const X509 *cert)
{
	struct tm tm = {0};

	return ASN1_TIME_to_tm(X509_get0_notAfter(cert), &tm) ? timegm(&tm) * US_PER_S : 0;
}

int cert_read_end(const char *path, int64_t *ret_end_utc_us, struct err *err)
{
	BIO *in = BIO_new_file(path, "r");
	X509 *cert;
	int n = 0;

	*ret_end_utc_us = 0;
	while (in && (cert = PEM_read_bio_X509_AUX(in, NULL, NULL, NULL))) {
		int64_t end_us = end_of(cert);

		if (end_us > *ret_end_utc_us)
			*ret_end_utc_us = end_us;
		X509_free(cert);
		n++;
	}
	BIO_free(in);
	ERR_clear_error(); /* the end of the file counts as one */
	return n ? 0 : err_set(err, ERR_ENV, "holds no certificate; expected a file in PEM format");
}

/* Without this callback, libcrypto would ask for the passphrase on the terminal. */
static int refuse_passphrase(char *passphrase, int size, int is_writing, void *ret_was_asked)
{
	*passphrase = '\0';
	*(bool *)ret_was_asked = true;
	return -1;
}

int cert_check_key(const char *cert_path, const char *key_path, struct err *err)
{
	bool is_encrypted = false;
	BIO *cert_in = BIO_new_file(cert_path, "r"), *key_in = BIO_new_file(key_path, "r");
	X509 *cert = cert_in ? PEM_read_bio_X509_AUX(cert_in, NULL, NULL, NULL) : NULL;
	EVP_PKEY *key = NULL;

	if (key_in)
		key = PEM_read_bio_PrivateKey(key_in, NULL, refuse_passphrase, &is_encrypted);
	if (is_encrypted)
		err_set(err, ERR_ENV,
			"the private key is encrypted; make an unencrypted copy with 'openssl "
			"pkey'");
	else if (!key)
		err_set(err, ERR_ENV,
			"holds no private key; name the key's PEM file with --key or "
			"cluster.tls.key");
	else if (!cert || X509_check_private_key(cert, key) != 1)
		err_set(err, ERR_ENV, "this is not the key of the certificate in %s", cert_path);
	EVP_PKEY_free(key);
	X509_free(cert);
	BIO_free(key_in);
	BIO_free(cert_in);
	ERR_clear_error();
	return err->code;
}
