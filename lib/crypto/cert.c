#include "lib/crypto/cert.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>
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
	return n ? 0
		 : err_set(err, ERR_ENV, "contains no certificate; expected a file in PEM format");
}

int cert_refuse_binary(const char *path, bool needs_key, struct err *err)
{
	BIO *in = BIO_new_file(path, "r");
	PKCS12 *store = in ? d2i_PKCS12_bio(in, NULL) : NULL;
	X509 *cert = in && BIO_reset(in) == 0 ? d2i_X509_bio(in, NULL) : NULL;
	str_auto struct str word = STR_INIT;

	str_add_quoted(&word, path, strlen(path));
	if (store)
		err_set(err, ERR_ENV,
			"expected PEM, got PKCS #12; convert it with: openssl pkcs12 -in %s %s "
			"-out %s.pem",
			word.s, needs_key ? "-nodes" : "-nokeys", word.s);
	else if (cert)
		err_set(err, ERR_ENV,
			"expected PEM, got DER; convert it with: openssl x509 -inform DER -in %s "
			"-out %s.pem",
			word.s, word.s);
	PKCS12_free(store);
	X509_free(cert);
	BIO_free(in);
	ERR_clear_error();
	return err->code;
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
			"contains no private key; pass the key's PEM file with --key or "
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

enum failure_cause cert_failure_of(long verify_result)
{
	switch (verify_result) {
	case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
	case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
	case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
	case X509_V_ERR_CERT_SIGNATURE_FAILURE: /* The CA of another cluster has the same name. */
		return FAILURE_UNTRUSTED;
	case X509_V_ERR_CERT_HAS_EXPIRED:
		return FAILURE_EXPIRED;
	default:
		return FAILURE_CERTIFICATE;
	}
}

/* ---- names ----------------------------------------------------------------------------------- */

static X509 *parse_pem(const char *pem)
{
	BIO *in = BIO_new_mem_buf(pem, -1);
	X509 *cert = in ? PEM_read_bio_X509(in, NULL, NULL, NULL) : NULL;

	BIO_free(in);
	ERR_clear_error();
	return cert;
}

bool cert_is_for_host(const char *pem, const char *host)
{
	X509 *cert = parse_pem(pem);
	bool is_for_host = cert && (X509_check_ip_asc(cert, host, 0) == 1 ||
				    X509_check_host(cert, host, 0, 0, NULL) == 1);

	X509_free(cert);
	ERR_clear_error();
	return is_for_host;
}

/* Says how well a name tells the servers of one cluster from others. Higher is better. */
static int rank_name(const char *name)
{
	if (str_starts(name, "localhost"))
		return 1;
	return str_starts(name, "*.") ? 2 : 3;
}

static void keep_better_name(char **best, const ASN1_STRING *text, const char *part)
{
	char *name = mem_strndup((const char *)ASN1_STRING_get0_data(text),
				 (size_t)ASN1_STRING_length(text));

	if (!strstr(name, part) || (*best && rank_name(name) <= rank_name(*best))) {
		free(name);
		return;
	}
	free(*best);
	*best = name;
}

char *cert_choose_name(const char *pem, const char *part)
{
	X509 *cert = parse_pem(pem);
	GENERAL_NAMES *names =
		cert ? X509_get_ext_d2i(cert, NID_subject_alt_name, NULL, NULL) : NULL;
	mem_auto char *best = NULL;
	char common[256];

	for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
		const GENERAL_NAME *one = sk_GENERAL_NAME_value(names, i);

		if (one->type == GEN_DNS)
			keep_better_name(&best, one->d.dNSName, part);
	}
	/* The common name only counts if there are no alternative names. */
	if (cert && !names &&
	    X509_NAME_get_text_by_NID(X509_get_subject_name(cert), NID_commonName, common,
				      sizeof common) > 0 &&
	    strstr(common, part))
		best = mem_strdup(common);
	GENERAL_NAMES_free(names);
	X509_free(cert);
	ERR_clear_error();
	/* A wildcard stands for any label. */
	return best && str_starts(best, "*.") ? mem_printf("node%s", best + 1) : mem_strdup(best);
}
