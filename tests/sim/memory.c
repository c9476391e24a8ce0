/* The simulator's malloc. With glibc's, allocations and page faults take a sixth of a drill.
 * A block that is freed goes to its thread's list for its size class, and never back to the system.
 * Builds with sanitizers leave this file out, because they must see each block. */
#include "tests/sim/sim.h"
#include <malloc.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

enum { HUGE_PAGE_BYTES = 2 << 20, HEAP_BYTES = 1 << 30 };
/* Small sizes are rounded up to a step, and larger ones to a power of two. */
enum { STEP_BYTES = 16, MOST_SMALL_BYTES = 8 << 10, N_LARGE_CLASSES = 17 };
enum { N_SMALL_CLASSES = MOST_SMALL_BYTES / STEP_BYTES + 1 };

struct block {
	size_t size_class;
	struct block *next; /* while it is free */
};

static char *heap;
static atomic_size_t used_bytes;
static thread_local struct block *free_blocks[N_SMALL_CLASSES + N_LARGE_CLASSES];

static size_t round_up(size_t n, size_t step)
{
	return (n + step - 1) / step * step;
}

static size_t bytes_of(size_t size_class)
{
	if (size_class < N_SMALL_CLASSES)
		return size_class * STEP_BYTES;
	return (size_t)MOST_SMALL_BYTES << (size_class - N_SMALL_CLASSES + 1);
}

static size_t class_of(size_t size_bytes)
{
	size_t size_class = N_SMALL_CLASSES;

	if (size_bytes <= MOST_SMALL_BYTES)
		return round_up(size_bytes, STEP_BYTES) / STEP_BYTES;
	if (size_bytes > HEAP_BYTES)
		abort();
	while (bytes_of(size_class) < size_bytes)
		size_class++;
	return size_class;
}

/* Returns memory that was never used, so it is zero. The first call comes before any thread. */
static void *cut_from_heap(size_t size_class, size_t alignment)
{
	size_t size_bytes = bytes_of(size_class) + alignment;
	size_t offset = atomic_fetch_add(&used_bytes, size_bytes) + sizeof(struct block);
	struct block *block;

	if (!heap)
		heap = mmap(NULL, HEAP_BYTES, PROT_READ | PROT_WRITE,
			    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	if (heap == MAP_FAILED || offset + size_bytes > HEAP_BYTES)
		abort();
	offset += -(uintptr_t)(heap + offset) & (alignment - 1);
	block = (struct block *)(heap + offset) - 1;
	block->size_class = size_class;
	return block + 1;
}

/* Returns NULL if no block of this class is free. */
static void *reuse(size_t size_class)
{
	struct block *block = free_blocks[size_class];

	if (!block)
		return NULL;
	free_blocks[size_class] = block->next;
	return block + 1;
}

void *malloc(size_t size_bytes)
{
	size_t size_class = class_of(size_bytes);
	void *memory = reuse(size_class);

	return memory ? memory : cut_from_heap(size_class, STEP_BYTES);
}

void *calloc(size_t n, size_t size_bytes)
{
	size_t size_class;
	void *memory;

	if (__builtin_mul_overflow(n, size_bytes, &size_bytes))
		abort();
	size_class = class_of(size_bytes);
	memory = reuse(size_class);
	return memory ? memset(memory, 0, size_bytes) : cut_from_heap(size_class, STEP_BYTES);
}

void *aligned_alloc(size_t alignment, size_t size_bytes)
{
	return cut_from_heap(class_of(size_bytes), round_up(alignment, STEP_BYTES));
}

void *memalign(size_t alignment, size_t size_bytes)
{
	return aligned_alloc(alignment, size_bytes);
}

int posix_memalign(void **ret_memory, size_t alignment, size_t size_bytes)
{
	*ret_memory = aligned_alloc(alignment, size_bytes);
	return 0;
}

size_t malloc_usable_size(void *memory)
{
	return memory ? bytes_of(((struct block *)memory)[-1].size_class) : 0;
}

void free(void *memory)
{
	struct block *block;

	if (!memory)
		return;
	block = (struct block *)memory - 1;
	block->next = free_blocks[block->size_class];
	free_blocks[block->size_class] = block;
}

void *realloc(void *memory, size_t size_bytes)
{
	size_t old_bytes = malloc_usable_size(memory);
	void *grown;

	if (!memory)
		return malloc(size_bytes);
	if (size_bytes <= old_bytes)
		return memory;
	grown = memcpy(malloc(size_bytes), memory, old_bytes);
	free(memory);
	return grown;
}

/* A new process would copy or fault in each small page that it writes to. */
void memory_begin_verb(void)
{
	size_t skipped_bytes = -(uintptr_t)(heap + used_bytes) & (HUGE_PAGE_BYTES - 1);

	memset(free_blocks, 0, sizeof free_blocks);
	used_bytes += skipped_bytes;
	madvise(heap + used_bytes, HEAP_BYTES - used_bytes, MADV_HUGEPAGE);
}
