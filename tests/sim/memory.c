/* A quicker allocator for SQLite, whose many small blocks would otherwise take a sixth of a drill.
 * A block that is freed goes to its thread's list for its size, and never back to the system. */
#include "tests/sim/sim.h"
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

enum { HUGE_PAGE_BYTES = 2 << 20 };
enum { STEP_BYTES = 16, MOST_SMALL_BYTES = 1024, CHUNK_BYTES = 64 << 10 };

struct block {
	size_t size_bytes;
	struct block *next; /* while it is free */
};

static _Thread_local struct block *free_blocks[MOST_SMALL_BYTES / STEP_BYTES + 1];

static _Thread_local char *chunk;
static _Thread_local size_t left_bytes;

static int round_up(int size_bytes)
{
	return (size_bytes + STEP_BYTES - 1) / STEP_BYTES * STEP_BYTES;
}

static struct block *cut_from_chunk(size_t size_bytes)
{
	if (left_bytes < size_bytes) {
		chunk = malloc(CHUNK_BYTES);
		left_bytes = CHUNK_BYTES;
	}
	if (!chunk)
		abort();
	left_bytes -= size_bytes;
	return (struct block *)(chunk + left_bytes);
}

static void *allocate(int wanted_bytes)
{
	size_t size_bytes = (size_t)round_up(wanted_bytes);
	struct block *block;

	if (size_bytes > MOST_SMALL_BYTES)
		block = malloc(sizeof *block + size_bytes);
	else if ((block = free_blocks[size_bytes / STEP_BYTES]))
		free_blocks[size_bytes / STEP_BYTES] = block->next;
	else
		block = cut_from_chunk(sizeof *block + size_bytes);
	if (!block)
		return NULL;
	block->size_bytes = size_bytes;
	return block + 1;
}

static int size_of(void *memory)
{
	return (int)((struct block *)memory)[-1].size_bytes;
}

static void release(void *memory)
{
	struct block *block = (struct block *)memory - 1;

	if (block->size_bytes > MOST_SMALL_BYTES) {
		free(block);
		return;
	}
	block->next = free_blocks[block->size_bytes / STEP_BYTES];
	free_blocks[block->size_bytes / STEP_BYTES] = block;
}

static void *resize(void *memory, int size_bytes)
{
	int n_kept = size_of(memory) < size_bytes ? size_of(memory) : size_bytes;
	void *resized = allocate(size_bytes);

	if (!resized)
		return NULL;
	memcpy(resized, memory, (size_t)n_kept);
	release(memory);
	return resized;
}

static int begin(void *unused)
{
	return SQLITE_OK;
}

static void end(void *unused)
{
}

void memory_serve_sqlite(void)
{
	static const sqlite3_mem_methods methods = {allocate, release, resize, size_of,
						    round_up, begin,   end,    NULL};

	sqlite3_config(SQLITE_CONFIG_MALLOC, &methods);
}

/* A new process would copy or fault in each small page that it writes to. */
void memory_begin_verb(void)
{
	memset(free_blocks, 0, sizeof free_blocks);
	chunk = aligned_alloc(HUGE_PAGE_BYTES, 2 * HUGE_PAGE_BYTES);
	left_bytes = chunk ? 2 * HUGE_PAGE_BYTES : 0;
	if (chunk)
		madvise(chunk, left_bytes, MADV_HUGEPAGE);
}
