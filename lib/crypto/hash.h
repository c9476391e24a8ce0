/* hash: SHA-256 (libcrypto) of a text, a file, or a stream of values. */
#ifndef REJOIN_LIB_CRYPTO_HASH_H
#define REJOIN_LIB_CRYPTO_HASH_H

#include "lib/err.h"
#include <stddef.h>
#include <stdint.h>

#define HASH_SIZE 32
#define HASH_HEX_SIZE 65

/* Both write lower-case hexadecimal. */
void hash_sha256_hex(const void *data, size_t size_bytes, char ret_hex[HASH_HEX_SIZE]);
void hash_hex(const unsigned char hash[HASH_SIZE], char ret_hex[HASH_HEX_SIZE]);

/* A stream of values: call hash_begin, then the hash_add functions, then hash_end. Small values are
 * buffered, so adding one only costs a copy. */
struct hash {
	void *ctx; /* libcrypto's */
	size_t n;  /* bytes gathered */
	unsigned char gathered[8192];
};

void hash_begin(struct hash *hash);
void hash_add(struct hash *hash, const void *data, size_t size_bytes);
void hash_add_byte(struct hash *hash, unsigned char byte);
/* Adds eight bytes, big-endian. */
void hash_add_u64(struct hash *hash, uint64_t value);
/* LEB128: seven bits a byte, the lowest first; the top bit says that more follow. */
void hash_add_varint(struct hash *hash, uint64_t value);
/* Frees what hash_begin allocated. hash_begin may then be called again. */
void hash_end(struct hash *hash, unsigned char ret_hash[HASH_SIZE]);

/* Returns data in base64. The caller frees it. */
char *hash_base64(const unsigned char *data, size_t size_bytes);

/* Hashes a file's content; ret_size gets its size in bytes. ERR_ENV if the file cannot be read. */
int hash_file_hex(const char *path, char ret_hex[HASH_HEX_SIZE], int64_t *ret_size,
		  struct err *err);

/* Reads a hash as people paste it: in either case, and either within a line of text or split by
 * blanks and line breaks. ret_hex gets it in lower case. Returns false unless the text has exactly
 * one hash. */
bool hash_read_pasted(const char *text, char ret_hex[HASH_HEX_SIZE]);

#endif
