#include "lib/crypto/sign.h"
#include "lib/file.h"
#include "lib/keep.h"
#include "lib/mem.h"
#include <errno.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_KEY_FILE = 8192 };

struct sign_key {
	EVP_PKEY *pkey;
};

/* Never asks for a passphrase, because drills run unattended. */
static int no_passphrase(char *buf, int size, int writing, void *was_asked)
{
	*(bool *)was_asked = true;
	return -1;
}

static EVP_PKEY *parse(const char *text, int n, bool is_private, bool *ret_encrypted)
{
	BIO *bio = BIO_new_mem_buf(text, n);
	EVP_PKEY *pkey = NULL;

	*ret_encrypted = false;
	if (bio && is_private)
		pkey = PEM_read_bio_PrivateKey(bio, NULL, no_passphrase, ret_encrypted);
	else if (bio)
		pkey = PEM_read_bio_PUBKEY(bio, NULL, NULL, NULL);
	BIO_free(bio);
	ERR_clear_error();
	if (pkey && EVP_PKEY_get_id(pkey) != EVP_PKEY_ED25519) {
		EVP_PKEY_free(pkey);
		pkey = NULL;
	}
	return pkey;
}

/* Returns the length of the text, or a negative code. */
static int read_text(const char *path, bool is_private, char ret_text[MAX_KEY_FILE + 1],
		     struct err *err)
{
	struct stat st;
	ssize_t n = 0;
	int fd = file_open(path, is_private, &st, err);

	if (fd < 0)
		return err->code;
	if (st.st_size == 0 || st.st_size > MAX_KEY_FILE)
		err_set(err, ERR_ENV, "%s: not an Ed25519 key in PEM format", path);
	else if (is_private && st.st_uid != geteuid())
		err_set(err, ERR_ENV, "%s: belongs to another user", path);
	else if ((n = read(fd, ret_text, MAX_KEY_FILE)) < 0)
		err_set(err, ERR_ENV, "%s: %s", path, strerror(errno));
	else
		ret_text[n] = '\0';
	close(fd);
	return err->code ? err->code : (int)n;
}

static void must(int done)
{
	if (!done)
		abort(); /* a libcrypto without Ed25519, or without memory */
}

int sign_key_read(const char *path, struct sign_key **ret_key, struct err *err)
{
	char text[MAX_KEY_FILE + 1];
	int n = read_text(path, true, text, err);
	bool is_encrypted;
	EVP_PKEY *pkey;

	*ret_key = NULL;
	if (n < 0)
		return n;
	pkey = parse(text, n, true, &is_encrypted);
	explicit_bzero(text, sizeof text);
	if (!pkey && is_encrypted)
		return err_set(err, ERR_ENV,
			       "%s: the key is encrypted; use one without a passphrase", path);
	if (!pkey)
		return err_set(err, ERR_ENV, "%s: not an Ed25519 private key in PEM format", path);
	*ret_key = mem_alloc(sizeof **ret_key);
	(*ret_key)->pkey = pkey;
	return 0;
}

void sign_key_free(struct sign_key *key)
{
	if (!key)
		return;
	EVP_PKEY_free(key->pkey); /* libcrypto clears it */
	free(key);
}

static void get_public(const EVP_PKEY *pkey, unsigned char ret_public[SIGN_PUBLIC_SIZE])
{
	size_t n = SIGN_PUBLIC_SIZE;

	must(EVP_PKEY_get_raw_public_key(pkey, ret_public, &n) && n == SIGN_PUBLIC_SIZE);
}

void sign_key_public(const struct sign_key *key, unsigned char ret_public[SIGN_PUBLIC_SIZE])
{
	get_public(key->pkey, ret_public);
}

/* Returns where the next public key of any algorithm begins; end if there is none. */
static const char *find_public(const char *text, const char *end)
{
	static const char begin[] = "-----BEGIN ";

	while ((text = memmem(text, (size_t)(end - text), begin, strlen(begin)))) {
		mem_auto char *line = mem_strndup(text, strcspn(text, "\n"));

		if (strstr(line, "PUBLIC KEY"))
			return text;
		text++;
	}
	return end;
}

int sign_public_read(const char *path, sign_publics *keys, struct err *err)
{
	char text[MAX_KEY_FILE + 1];
	int n = read_text(path, false, text, err);
	mem_auto char *shown = mem_strdup(path);
	const char *end, *block;

	if (n < 0)
		return n;
	str_on_one_line(shown);
	end = text + n;
	block = find_public(text, end);
	if (block == end)
		err_set(err, ERR_ENV, "%s: not an Ed25519 public key in PEM format", path);
	for (int number = 1; block < end && !err->code; number++) {
		const char *next = find_public(block + 1, end);
		struct sign_public key = {.name = keep_copy(shown)};
		bool is_encrypted;
		EVP_PKEY *pkey = parse(block, (int)(next - block), false, &is_encrypted);

		if (number > 1 || next < end)
			key.name = textf("key %d in %s", number, key.name);
		if (pkey) {
			get_public(pkey, key.bytes);
			vec_push(keys, key);
		} else {
			err_set(err, ERR_ENV, "%s: not an Ed25519 public key in PEM format",
				key.name);
		}
		EVP_PKEY_free(pkey);
		block = next;
	}
	explicit_bzero(text, sizeof text); /* It may be a private key by mistake. */
	return err->code;
}

void sign_make(const struct sign_key *key, const void *data, size_t size_bytes,
	       unsigned char ret_signature[SIGN_SIZE])
{
	EVP_MD_CTX *ctx = EVP_MD_CTX_new();
	size_t n = SIGN_SIZE;

	must(ctx && EVP_DigestSignInit(ctx, NULL, NULL, NULL, key->pkey));
	must(EVP_DigestSign(ctx, ret_signature, &n, data, size_bytes) && n == SIGN_SIZE);
	EVP_MD_CTX_free(ctx);
}

bool sign_holds(const unsigned char public_key[SIGN_PUBLIC_SIZE], const void *data,
		size_t size_bytes, const unsigned char signature[SIGN_SIZE])
{
	EVP_PKEY *pkey =
		EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, NULL, public_key, SIGN_PUBLIC_SIZE);
	EVP_MD_CTX *ctx = EVP_MD_CTX_new();
	bool holds = pkey && ctx && EVP_DigestVerifyInit(ctx, NULL, NULL, NULL, pkey) == 1 &&
		     EVP_DigestVerify(ctx, signature, SIGN_SIZE, data, size_bytes) == 1;

	EVP_MD_CTX_free(ctx);
	EVP_PKEY_free(pkey);
	ERR_clear_error();
	return holds;
}
