#include "lib/format/deflate.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <zlib.h>

void deflate_pack(const void *data, size_t size_bytes, struct str *ret_packed)
{
	uLongf n = compressBound(size_bytes);
	mem_auto char *packed = mem_alloc(n);

	if (compress2((Bytef *)packed, &n, data, size_bytes, Z_DEFAULT_COMPRESSION) != Z_OK)
		abort(); /* only if memory ran out: the buffer is large enough */
	str_add_n(ret_packed, packed, n);
}

/* Deflate shrinks data by 1032 to 1 at most (zlib's technical notes). A larger size_bytes is
 * forged, and we must not allocate that much. */
static bool is_possible(size_t packed_bytes, size_t size_bytes)
{
	return size_bytes <= 64 || (size_bytes - 64) / 1032 <= packed_bytes;
}

int deflate_unpack(const void *packed, size_t packed_bytes, size_t size_bytes, struct str *ret_data,
		   struct err *err)
{
	uLongf n = size_bytes;
	mem_auto char *data = NULL;

	if (!is_possible(packed_bytes, size_bytes))
		return err_set(err, ERR_ENV, "compressed data is damaged");
	/* + 1: zlib refuses an empty buffer */
	data = mem_alloc(size_bytes + 1);
	if (uncompress((Bytef *)data, &n, packed, packed_bytes) != Z_OK || n != size_bytes)
		return err_set(err, ERR_ENV, "compressed data is damaged");
	str_add_n(ret_data, data, n);
	return 0;
}

const char *deflate_library(void)
{
	return zlibVersion();
}
