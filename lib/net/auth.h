/* auth: reads credentials and checks where they may be sent.
 *
 * Whoever gets a secret wipes it with auth_wipe. Secrets are never printed and never on a command
 * line; errors name the variable or the file, not its content. */
#ifndef REJOIN_LIB_NET_AUTH_H
#define REJOIN_LIB_NET_AUTH_H

#include "lib/err.h"

/* Names the place of a secret, never the secret itself. At most one of the six places is set, the
 * others are NULL. user goes with a password. */
struct auth {
	const char *user, *password_env, *password_file; /* basic authentication */
	const char *api_key_env, *api_key_file;		 /* Authorization: ApiKey */
	const char *bearer_env, *bearer_file;		 /* Authorization: Bearer */
	bool may_be_open; /* the file's owner is a system that lets others read it, too */
};

/* Returns the value of the Authorization header, NULL if auth names no place. The caller frees it
 * with auth_wipe. ERR_ENV, one line that names the cause: the user contains a colon; the variable
 * is unset or empty; the file is missing, empty, too long or readable by other users (mode & 077);
 * or the secret contains a control character. */
int auth_header(const struct auth *auth, char **ret_header, struct err *err);
/* Returns the password, key or token itself, or NULL if there is none or it cannot be read. The
 * caller frees it with auth_wipe. */
char *auth_secret(const struct auth *auth);
void auth_wipe(char *secret); /* overwrites and frees it; NULL is fine */

/* Tells whether name can be an environment variable. If it cannot, it may be a secret that somebody
 * pasted by mistake: do not print it. */
bool auth_is_variable(const char *name);

/* Returns ERR_ENV, one line that names the file, if the CA file cannot be read or holds no
 * certificate. A pipe is refused as well: the connection would block on it. */
int auth_check_ca(const char *path, struct err *err);

/* The same for a client certificate and its private key, which is in cert_path if key_path is NULL.
 * The key must be unencrypted, fit the certificate, and be readable only by its owner. */
int auth_check_client_cert(const char *cert_path, const char *key_path, struct err *err);

/* Returns ERR_ENV if credentials for url would travel unencrypted: it is neither https nor
 * loopback. */
int auth_check_url(const char *url, struct err *err);

#endif
