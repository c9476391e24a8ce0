#include "collector/inspect/logs/read/source.h"
#include "lib/mem.h"
#include <archive.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { BUFFER_BYTES = 1 << 18 };

static la_ssize_t fill_buffer(struct source *source, struct archive *reader)
{
	la_ssize_t n;

	if (source->outer) {
		n = archive_read_data(source->outer, source->buffer, BUFFER_BYTES);
		if (n < 0)
			archive_set_error(reader, archive_errno(source->outer), "%s",
					  archive_error_string(source->outer));
		return n;
	}
	n = TEMP_FAILURE_RETRY(read(source->fd, source->buffer, BUFFER_BYTES));
	if (n < 0)
		archive_set_error(reader, errno, "%s", strerror(errno));
	return n;
}

static la_ssize_t on_read(struct archive *reader, void *arg, const void **ret_bytes)
{
	struct source *source = arg;
	la_ssize_t n;

	if (source->must_repeat) {
		source->must_repeat = false;
		*ret_bytes = source->seen.s;
		return (la_ssize_t)source->seen.n;
	}
	n = fill_buffer(source, reader);
	if (n > 0 && !source->can_seek && !source->is_committed)
		str_add_n(&source->seen, source->buffer, (size_t)n);
	*ret_bytes = source->buffer;
	return n;
}

/* The directory of a zip file is at its end. */
static la_int64_t on_seek(struct archive *reader, void *arg, la_int64_t offset, int whence)
{
	const struct source *source = arg;
	off_t position = lseek(source->fd, offset, whence);

	return position < 0 ? ARCHIVE_FATAL : position;
}

/* Standard input can be a file of which another program has already read a part. */
static bool is_whole_file(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && lseek(fd, 0, SEEK_CUR) == 0;
}

int source_open(struct source *source, struct archive *reader)
{
	if (!source->buffer) {
		source->buffer = mem_resize(NULL, BUFFER_BYTES, 1);
		source->can_seek = !source->outer && is_whole_file(source->fd);
	}
	if (source->can_seek) {
		lseek(source->fd, 0, SEEK_SET);
		archive_read_set_seek_callback(reader, on_seek);
	}
	source->must_repeat = source->seen.n > 0;
	return archive_read_open(reader, source, NULL, on_read, NULL);
}

void source_commit(struct source *source)
{
	source->is_committed = true;
}

void source_done(struct source *source)
{
	str_done(&source->seen);
	free(source->buffer);
}
