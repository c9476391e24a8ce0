/* sign: Ed25519 signatures (RFC 8032), by libcrypto. Keys are PEM files, as openssl writes them:
 *
 *   openssl genpkey -algorithm ed25519 -out seal.key       chmod 600
 *   openssl pkey -in seal.key -pubout -out seal.pub
 *
 * A private key is in memory only while somebody signs, and is never printed. */
#ifndef REJOIN_LIB_CRYPTO_SIGN_H
#define REJOIN_LIB_CRYPTO_SIGN_H

#include "lib/err.h"
#include "lib/vec.h"
#include <stddef.h>

#define SIGN_PUBLIC_SIZE 32
#define SIGN_SIZE 64

struct sign_key;

/* Reads a private key. ERR_ENV, one line that names the file, if it is not a regular file, belongs
 * to another user, is readable by others (mode & 077), is encrypted, or is not an Ed25519 key. */
int sign_key_read(const char *path, struct sign_key **ret_key, struct err *err);
void sign_key_free(struct sign_key *key); /* wipes it; NULL is fine */
void sign_key_public(const struct sign_key *key, unsigned char ret_public[SIGN_PUBLIC_SIZE]);

struct sign_public {
	unsigned char bytes[SIGN_PUBLIC_SIZE];
	const char *name; /* "seal.pub" or "key 2 in all.pub"; kept, and safe to print */
};
typedef VEC(struct sign_public) sign_publics;
/* Adds every public key in the file to keys. ERR_ENV, one line that names the file, if it has none,
 * or one that is damaged or not an Ed25519 key. */
int sign_public_read(const char *path, sign_publics *keys, struct err *err);

void sign_make(const struct sign_key *key, const void *data, size_t size_bytes,
	       unsigned char ret_signature[SIGN_SIZE]);
bool sign_holds(const unsigned char public_key[SIGN_PUBLIC_SIZE], const void *data,
		size_t size_bytes, const unsigned char signature[SIGN_SIZE]);

#endif
