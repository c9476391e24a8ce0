#include "collector/driver/local/local.h"
#include "collector/driver/local/state.h"
#include "collector/driver/subprocess.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DISK_BYTES ((off_t)1 << 30) /* the file only takes the room that is used */

#define TOOL(loop, err, ...) tool_run(loop, (const char *const[]){__VA_ARGS__, NULL}, err)

int disk_check(struct err *err)
{
	static const char *const tools[] = {"mkfs.ext4", "mount", "umount", "fsfreeze"};

	if (geteuid() != 0)
		return err_set(err, ERR_ENV,
			       "the 'disk' fault needs root to create a file system for each node");
	for (size_t i = 0; i < sizeof tools / sizeof *tools && !err->code; i++) {
		mem_auto char *tool = tool_find(tools[i]);

		if (!tool)
			err_set(err, ERR_ENV, "the 'disk' fault needs %s, which is not installed",
				tools[i]);
	}
	return err->code;
}

static int make_file(const char *path, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

	if (fd < 0 || ftruncate(fd, DISK_BYTES) != 0)
		err_set(err, ERR_ENV, "cannot make %s: %s", path, strerror(errno));
	if (fd >= 0)
		close(fd);
	return err->code;
}

int disk_mount(const struct local_node *node, struct err *err)
{
	struct loop *loop = node->local->base.loop;
	mem_auto char *file = mem_printf("%s/disk", node->dir);
	mem_auto char *data = mem_printf("%s/data", node->dir);
	mem_auto char *found = mem_printf("%s/lost+found", data);
	bool is_new = access(file, F_OK) != 0;

	if (is_new && make_file(file, err) == 0)
		TOOL(loop, err, "mkfs.ext4", "-q", "-F", "-m0", file);
	if (!err->code)
		TOOL(loop, err, "mount", "-o", "loop", file, data);
	if (!err->code && is_new && (rmdir(found) || chown(data, node->owner.uid, node->owner.gid)))
		err_set(err, ERR_ENV, "%s: %s", data, strerror(errno));
	return err->code ? err_wrap(err, "cannot create a file system for the 'disk' fault") : 0;
}

/* Only a file system of the node's own may hang. */
static bool is_mounted(const struct local_node *node, const char *data)
{
	struct stat above, own;

	return stat(node->dir, &above) == 0 && stat(data, &own) == 0 && above.st_dev != own.st_dev;
}

static void on_end(void *arg, struct subprocess_result *result)
{
	struct local_node *node = arg;
	bool worked = subprocess_worked(result), was_frozen = node->is_disk_frozen;

	node->disk_call = NULL;
	node->issued_us = result->issued_us;
	node->done_us = result->done_us;
	node->is_disk_frozen = node->action == ACTION_FREEZE ? worked : was_frozen && !worked;
	/* What does not hang cannot be thawed. */
	local_node_acted(node, worked || (node->action == ACTION_THAW && !was_frozen)
				       ? NULL
				       : result->why.s);
}

int disk_begin(struct local_node *node, struct err *err)
{
	mem_auto char *data = mem_printf("%s/data", node->dir);
	const char *const argv[] = {"fsfreeze", node->action == ACTION_FREEZE ? "-f" : "-u", data,
				    NULL};

	if (!is_mounted(node, data))
		return err_set(err, ERR_ENV, "%s has no disk of its own", node->name);
	return tool_begin(node->local->base.loop, argv, on_end, node, &node->disk_call, err);
}

/* ---- the end --------------------------------------------------------------------------------- */

void disk_abandon(struct local_node *node)
{
	if (!node->disk_call)
		return;
	subprocess_abandon(node->disk_call);
	node->disk_call = NULL;
	local_node_acted(node, "the cluster is being closed");
}

typedef VEC(char *) mounts;

/* Lists what is mounted below the run's folder. */
static void find_mounts(const char *work_dir, mounts *ret)
{
	FILE *in = fopen("/proc/self/mountinfo", "re");
	char line[8192], at[4096];
	size_t n = strlen(work_dir);

	while (in && fgets(line, sizeof line, in))
		if (sscanf(line, "%*s %*s %*s %*s %4095s", at) == 1 &&
		    strncmp(at, work_dir, n) == 0 && at[n] == '/')
			vec_push(ret, mem_strdup(at));
	if (in)
		fclose(in);
}

void disk_thaw_all(struct loop *loop, const char *work_dir)
{
	mounts found = {0};

	find_mounts(work_dir, &found);
	vec_for (at, &found) {
		struct err ignored = ERR_INIT; /* it does not hang */

		TOOL(loop, &ignored, "fsfreeze", "-u", *at);
	}
	vec_free(&found);
}

int disk_unmount_all(struct loop *loop, const char *work_dir, struct err *err)
{
	mounts found = {0};

	find_mounts(work_dir, &found);
	vec_for (at, &found) {
		struct err why = ERR_INIT;

		if (TOOL(loop, &why, "umount", *at))
			err_set(err, ERR_UNHEALED, "%s is still mounted; unmount it manually: %s",
				*at, why.text);
	}
	vec_free(&found);
	return err->code;
}
