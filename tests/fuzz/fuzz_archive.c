/* An archive of any files: it is unpacked into a folder of its own and nowhere else, and what does
 * not hold is told in one line.
 *
 * The input is a list (see fuzz.h) of "0 PATH", a line end and the content; instead of the 0 may
 * stand another type of tar's, whose content is the name it leads to. Any other part goes into the
 * tar as it is, and an input that begins as gzip does is the archive. */
#include "lib/mem.h"
#include "report/archive/archive.h"
#include "tests/fuzz/fuzz.h"
#include <unistd.h>
#include <zlib.h>

enum { BLOCK = 512, NAME_BYTES = 100, MAGIC_BYTES = 6 };

struct header { /* of tar */
	char name[NAME_BYTES], mode[8], uid[8], gid[8], size[12], mtime[12], sum[8], type,
		link[NAME_BYTES], magic[MAGIC_BYTES], version[2], rest[247];
};
static_assert(sizeof(struct header) == BLOCK, "a header of tar is one block");

static struct staged work;

static void prepare(void)
{
	char *prefix = mem_printf("%s/fuzz", fuzz_folder());
	struct err err = ERR_INIT;

	if (stage_scratch(prefix, &work, &err))
		fuzz_stop(err.text);
	free(prefix);
}

static void add_header(struct str *tar, char type, const char *name, size_t n_name,
		       const char *content, size_t n)
{
	struct header h = {
		.mode = "0000600", .type = type, .magic = "ustar", .version = {'0', '0'}};
	const unsigned char *bytes = (const unsigned char *)&h;
	unsigned sum = 0;

	memcpy(h.name, name, n_name < NAME_BYTES ? n_name : NAME_BYTES);
	if (type != '0')
		memcpy(h.link, content, n < NAME_BYTES ? n : NAME_BYTES);
	snprintf(h.size, sizeof h.size, "%011zo", n);
	memset(h.sum, ' ', sizeof h.sum);
	for (size_t i = 0; i < sizeof h; i++)
		sum += bytes[i];
	snprintf(h.sum, sizeof h.sum, "%06o", sum);
	str_add_n(tar, (const char *)&h, sizeof h);
}

static void add_part(struct str *tar, const struct str *part)
{
	static const char zeros[BLOCK];
	const char *end = memchr(part->s, '\n', part->n);
	size_t n;

	if (end - part->s < 2) {
		str_add_n(tar, part->s, part->n);
		return;
	}
	n = part->n - (size_t)(end - part->s) - 1;
	add_header(tar, part->s[0], part->s + 2, (size_t)(end - part->s) - 2, end + 1, n);
	str_add_n(tar, end + 1, n);
	str_add_n(tar, zeros, (BLOCK - n % BLOCK) % BLOCK);
}

/* mode: of gzopen; "T": as it is */
static void put(const char *path, const char *mode, const void *data, size_t n)
{
	gzFile f = gzopen(path, mode);

	if (!f || gzwrite(f, data, (unsigned)n) != (int)n || gzclose(f) != Z_OK)
		fuzz_stop(path);
}

static void make(const char *path, const uint8_t *data, size_t size)
{
	struct fuzz_list list = {(const char *)data, size};
	struct str tar = STR_INIT, part = STR_INIT;

	if (size > 2 && data[0] == 0x1f && data[1] == 0x8b) {
		put(path, "wT", data, size);
		return;
	}
	while (fuzz_next(&list, &part))
		add_part(&tar, &part);
	if (tar.n)
		put(path, "w1", tar.s, tar.n);
	str_done(&tar);
	str_done(&part);
}

static void read_archive(const char *path)
{
	struct archive_copy copy;
	struct err err = ERR_INIT;

	if (archive_read(path, &copy, &err) == 0) {
		if (copy.problem && strpbrk(copy.problem, "\n\033"))
			fuzz_stop("a problem that is not one clean line");
		archive_copy_done(&copy);
	}
	fuzz_check_err(&err);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char path[300];

	if (!size)
		return 0;
	if (!work.temp)
		prepare();
	snprintf(path, sizeof path, "%.250s/a.tar.gz", work.temp);
	make(path, data, size);
	read_archive(path);
	unlink(path);
	return 0;
}
