#include "lib/cli/self.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define NAME "rejoin"

static bool find_program(const char *path, struct stat *ret_file)
{
	return access(path, X_OK) == 0 && stat(path, ret_file) == 0 && S_ISREG(ret_file->st_mode);
}

/* The first one in PATH counts, as in the shell. It may be another version. */
static bool is_found_by_name(const struct stat *own)
{
	mem_auto char *folders = mem_strdup(getenv("PATH"));
	char *rest = folders, *folder;

	while ((folder = strsep(&rest, ":"))) {
		mem_auto char *path = mem_printf("%s/" NAME, folder[0] ? folder : ".");
		struct stat found;

		if (find_program(path, &found))
			return found.st_dev == own->st_dev && found.st_ino == own->st_ino;
	}
	return false;
}

char *self_command(void)
{
	const char *started = program_invocation_name;
	int folder_length = (int)(str_base_name(started) - started);
	/* It may have been started as rejoin-report, which is a link beside it. */
	mem_auto char *path = mem_printf("%.*s" NAME, folder_length, started);
	struct str quoted = STR_INIT;
	struct stat own;

	if (folder_length == 0 || !find_program(path, &own) || is_found_by_name(&own))
		return mem_strdup(NAME);
	str_add_quoted(&quoted, path, strlen(path));
	return str_take(&quoted);
}
