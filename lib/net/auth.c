#include "lib/net/auth.h"
#include "lib/crypto/cert.h"
#include "lib/crypto/hash.h"
#include "lib/file.h"
#include "lib/format/secret.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include "lib/utf8.h"
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_SECRET = 8192 };

void auth_wipe(char *secret)
{
	if (secret)
		explicit_bzero(secret, strlen(secret));
	free(secret);
}

bool auth_is_variable(const char *name)
{
	static const char letters[] =
		"_ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

	return name[0] && !(name[0] >= '0' && name[0] <= '9') &&
	       strspn(name, letters) == strlen(name);
}

/* Editors on Windows begin a file with a byte order mark, and $(cat FILE) keeps it. */
static const char *after_utf8_mark(const char *text)
{
	static const char mark[] = "\xef\xbb\xbf";

	return str_starts(text, mark) ? text + strlen(mark) : text;
}

/* Returns the first line of a file's n bytes, without a byte order mark. PowerShell writes UTF-16.
 * The caller calls auth_wipe. */
static char *copy_first_line(const char *bytes, size_t n)
{
	enum utf16_order order = utf16_order_of_mark(bytes, n);
	mem_auto char *text = mem_alloc(2 * n + 1);
	const char *start;
	char *line;
	size_t n_left;

	if (order == UTF16_NONE)
		memcpy(text, bytes, n);
	else
		utf8_from_utf16(order, bytes, n, text, &n_left);
	start = after_utf8_mark(text);
	line = mem_strndup(start, strcspn(start, "\r\n"));
	explicit_bzero(text, 2 * n);
	return line;
}

static int from_env(const char *name, char **ret_secret, struct err *err)
{
	const char *value;
	if (!auth_is_variable(name))
		return err_set(err, ERR_ENV,
			       "expected the name of an environment variable, e.g. ES_PASSWORD");
	value = getenv(name);
	if (!value || !*after_utf8_mark(value))
		return err_set(err, ERR_ENV, "environment variable %s is not set", name);
	*ret_secret = mem_strdup(after_utf8_mark(value));
	return 0;
}

static int from_file(const char *path, bool may_be_open, char **ret_secret, struct err *err)
{
	char *secret = NULL;
	struct stat st;
	int fd = file_open(path, !may_be_open, &st, err);

	if (fd < 0)
		return err->code;
	if (st.st_size == 0 || st.st_size > MAX_SECRET) {
		err_set(err, ERR_ENV,
			"%s: the file is empty or too long; a secret must be 1 to %d bytes", path,
			MAX_SECRET);
	} else {
		char bytes[MAX_SECRET];
		ssize_t n = read(fd, bytes, sizeof bytes);

		secret = copy_first_line(bytes, n > 0 ? (size_t)n : 0);
		explicit_bzero(bytes, sizeof bytes);
		if (!*secret)
			err_set(err, ERR_ENV, "%s: the first line is empty; put the secret there",
				path);
	}
	close(fd);
	*ret_secret = secret;
	return err->code;
}

static int read_one(const struct auth *a, const char *env, const char *file, char **ret_secret,
		    struct err *err)
{
	if (env)
		return from_env(env, ret_secret, err);
	return file ? from_file(file, a->may_be_open, ret_secret, err) : 0;
}

/* A line end in the secret would begin another HTTP header. */
static int check_secret(const char *secret, struct err *err)
{
	for (const char *c = secret; *c; c++)
		if ((unsigned char)*c < ' ' || *c == 0x7f)
			return err_set(err, ERR_ENV, "the secret contains a control character");
	return 0;
}

static char *make_basic(const char *user, const char *password)
{
	char *pair = mem_printf("%s:%s", user, password);
	char *encoded = hash_base64((const unsigned char *)pair, strlen(pair));
	char *header = mem_printf("Basic %s", encoded);
	secret_note(encoded);
	auth_wipe(pair);
	auth_wipe(encoded);
	return header;
}

char *auth_secret(const struct auth *a)
{
	struct err ignored = ERR_INIT;
	char *secret = NULL;

	read_one(a, a->password_env, a->password_file, &secret, &ignored);
	if (!secret)
		read_one(a, a->api_key_env, a->api_key_file, &secret, &ignored);
	if (!secret)
		read_one(a, a->bearer_env, a->bearer_file, &secret, &ignored);
	return secret;
}

int auth_header(const struct auth *a, char **ret_header, struct err *err)
{
	char *password = NULL, *api_key = NULL, *bearer = NULL;
	const char *secret;

	*ret_header = NULL;
	if (a->user && strchr(a->user, ':'))
		return err_set(err, ERR_ENV, "a user name cannot contain a colon");
	if (read_one(a, a->password_env, a->password_file, &password, err) == 0 &&
	    read_one(a, a->api_key_env, a->api_key_file, &api_key, err) == 0)
		read_one(a, a->bearer_env, a->bearer_file, &bearer, err);
	secret = password ? password : api_key ? api_key : bearer;
	secret_note(secret);
	if (!err->code && secret && check_secret(secret, err) == 0)
		*ret_header = password	? make_basic(a->user, password)
			      : api_key ? mem_printf("ApiKey %s", api_key)
					: mem_printf("Bearer %s", bearer);
	auth_wipe(password);
	auth_wipe(api_key);
	auth_wipe(bearer);
	return err->code;
}

static int check_readable(const char *path, bool is_secret, struct err *err)
{
	struct stat st;
	int fd = file_open(path, is_secret, &st, err);

	if (fd < 0)
		return err->code;
	close(fd);
	return 0;
}

static int check_certificate(const char *path, bool needs_key, struct err *err)
{
	int64_t end_us;

	if (check_readable(path, false, err))
		return err->code;
	if (cert_refuse_binary(path, needs_key, err) || cert_read_end(path, &end_us, err))
		return err_wrap(err, "%s", path);
	return 0;
}

int auth_check_ca(const char *path, struct err *err)
{
	return check_certificate(path, false, err);
}

int auth_check_client_cert(const char *cert_path, const char *key_path, struct err *err)
{
	if (!key_path)
		key_path = cert_path;
	if (check_certificate(cert_path, true, err) || check_readable(key_path, false, err))
		return err->code;
	if (cert_refuse_binary(key_path, true, err) || cert_check_key(cert_path, key_path, err))
		return err_wrap(err, "%s", key_path);
	/* This comes last, because a file without a key need not be kept secret. */
	return check_readable(key_path, true, err);
}

int auth_check_url(const char *url, struct err *err)
{
	if (address_is_tls(url) || (str_starts(url, "http://") && address_is_loopback(url)))
		return 0;
	if (err->code)
		return err->code;
	err_set(err, ERR_ENV, "credentials would cross the network unencrypted");
	err_advise(err, "use https");
	return err_wrap_url(err, url);
}
