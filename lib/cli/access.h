/* access: the options with which a verb is told how to get into a cluster: TLS and credentials.
 *
 *	struct access_options access = {0};
 *	const struct opt opts[] = {ACCESS_OPTS(&access), OPT_END};
 *	... opt_parse(...) ... access_check(&access, err) ...
 *
 * They name variables and files. No option takes a secret itself, because ps would show it. */
#ifndef REJOIN_LIB_CLI_ACCESS_H
#define REJOIN_LIB_CLI_ACCESS_H

#include "lib/cli/opt.h"
#include "lib/net/auth.h"

/* A text is NULL if its option was not given. */
struct access_options {
	struct auth auth;
	const char *ca_file, *cert_file, *key_file;
	const char *server_name;
	bool insecure;
};

/* Entries for a verb's table of options. a is a struct access_options *. */
/* clang-format off */
#define ACCESS_OPTS(a) \
	OPT_TEXT(0, "ca", &(a)->ca_file, "FILE", "trust this CA certificate (PEM), e.g. http_ca.crt", OPT_ACCESS), \
	OPT_TEXT(0, "user", &(a)->auth.user, "NAME", "log in as this user", OPT_ACCESS), \
	OPT_TEXT(0, "password-env", &(a)->auth.password_env, "VAR", "read the password from this environment variable", OPT_ACCESS), \
	OPT_TEXT(0, "api-key-env", &(a)->auth.api_key_env, "VAR", "read an API key from this environment variable", OPT_ACCESS), \
	OPT_TEXT(0, "cert", &(a)->cert_file, "FILE", "present this client certificate (PEM)", OPT_ACCESS), \
	OPT_TEXT(0, "key", &(a)->key_file, "FILE", "its private key (default: in the --cert file)", OPT_ACCESS), \
	OPT_TEXT(0, "password-file", &(a)->auth.password_file, "FILE", "read the password from a file that only you can read", OPT_ACCESS), \
	OPT_TEXT(0, "api-key-file", &(a)->auth.api_key_file, "FILE", "read an API key from a file that only you can read", OPT_ACCESS), \
	OPT_TEXT(0, "bearer-env", &(a)->auth.bearer_env, "VAR", "read a bearer token from this environment variable", OPT_ACCESS), \
	OPT_TEXT(0, "bearer-file", &(a)->auth.bearer_file, "FILE", "read a bearer token from a file that only you can read", OPT_ACCESS), \
	OPT_TEXT(0, "server-name", &(a)->server_name, "NAME", "check certificates against this name, not the host's", OPT_ACCESS), \
	OPT_BOOL(0, "insecure", &(a)->insecure, "do not check the servers' certificates", OPT_ACCESS)
/* clang-format on */

extern const struct opt_topic access_topic; /* 'help credentials' */

/* Returns ERR_USAGE if the options do not go together. Reads no variable and no file. */
int access_check(const struct access_options *access, struct err *err);

bool access_has_credentials(const struct access_options *access); /* a user, key or token */
bool access_has_tls(const struct access_options *access); /* an option that only TLS has use for */

#endif
