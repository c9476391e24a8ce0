#include "collector/safety/heal/trust.h"
#include "lib/crypto/hash.h"
#include "lib/mem.h"
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* sudo may keep the HOME of the user, where root's list does not belong. */
static char *list_path(void)
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
	struct stat st;
	if (state && state[0] == '/')
		return mem_printf("%s/rejoin/recorded", state);
	if (!home || stat(home, &st) != 0 || st.st_uid != geteuid()) {
		const struct passwd *account = getpwuid(geteuid());
		home = account ? account->pw_dir : "/";
	}
	return mem_printf("%s/.local/state/rejoin/recorded", home);
}

/* Returns NULL and sets errno if there is no list, or if others may have written to it. */
static FILE *open_list(const char *path, int flags)
{
	int fd = open(path, flags | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
	struct stat st;
	if (fd < 0)
		return NULL;
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_uid == geteuid() &&
	    !(st.st_mode & (S_IWGRP | S_IWOTH)))
		return fdopen(fd, flags & O_CREAT ? "r+" : "r");
	close(fd);
	errno = EPERM;
	return NULL;
}

static void add_text(struct hash *hash, const char *text)
{
	hash_add(hash, text, strlen(text) + 1); /* the NUL separates it from the next text */
}

static void hash_entry(const struct trust_entry *what, char ret_hex[HASH_HEX_SIZE])
{
	unsigned char digest[HASH_SIZE];
	char host[256] = "";
	struct hash hash;
	gethostname(host, sizeof host - 1);
	hash_begin(&hash);
	add_text(&hash, host);
	add_text(&hash, what->study_uuid);
	add_text(&hash, what->plan_json);
	add_text(&hash, what->touched);
	hash_end(&hash, digest);
	hash_hex(digest, ret_hex);
}

static bool is_listed(FILE *list, const char *hex)
{
	char line[HASH_HEX_SIZE + 1];
	while (fgets(line, sizeof line, list))
		if (strncmp(line, hex, HASH_HEX_SIZE - 1) == 0)
			return true;
	return false;
}

int trust_add(const struct trust_entry *what, struct err *err)
{
	char *path = list_path(), hex[HASH_HEX_SIZE];
	FILE *list;

	hash_entry(what, hex);
	for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		mkdir(path, 0700); /* a failure shows when the list is opened */
		*slash = '/';
	}
	list = open_list(path, O_RDWR | O_APPEND | O_CREAT);
	if (!list || (!is_listed(list, hex) &&
		      (fprintf(list, "%s\n", hex) < 0 || fflush(list) || fsync(fileno(list)))))
		err_set(err, ERR_ENV, "cannot write %s: %s", path, strerror(errno));
	if (list)
		fclose(list);
	free(path);
	return err->code;
}

bool trust_has(const struct trust_entry *what)
{
	char *path = list_path(), hex[HASH_HEX_SIZE];
	FILE *list = open_list(path, O_RDONLY);
	bool has;

	hash_entry(what, hex);
	has = list && is_listed(list, hex);
	if (list)
		fclose(list);
	free(path);
	return has;
}
