/* watermark: a data directory's disk, and the watermarks that are in force for it. Pure.
 *
 * `settings` is a response of /_cluster/settings with the defaults, and `stats` is one node's part
 * of /_nodes/stats/fs. Either may be NULL. Texts belong to these responses. */
#ifndef REJOIN_COLLECTOR_CAPACITY_WATERMARK_H
#define REJOIN_COLLECTOR_CAPACITY_WATERMARK_H

#include <jansson.h>

struct watermark {
	double free_bytes;	/* that must remain; -1: not known */
	const char *fixed_size; /* such as "200GB"; NULL: a percentage is in force */
};

struct disk {
	double total_bytes; /* 0: nothing is known of this disk */
	double free_bytes;
	struct watermark low, high, flood; /* Nodes report these even if they are disabled. */
	const char *mount;		   /* "/data (/dev/sdb)"; "" if it is not reported */
	/* Since OpenSearch 3.2, a warm node reports a multiple of its file cache, which its master
	 * believes too. Nothing else is known of such a disk. */
	bool is_virtual;
};
#define WATERMARK_VIRTUAL_DISK                                                                     \
	"a node with the role warm reports its file cache instead of its disk"

enum watermark_mode { WATERMARKS_UNKNOWN, WATERMARKS_ENABLED, WATERMARKS_DISABLED };
enum watermark_mode watermark_mode(const json_t *settings);

/* folder is an item of "fs.data" in stats. */
struct disk watermark_read_disk(const json_t *settings, const json_t *folder);
/* Of a node's data directories, the master considers the one with the most free space. */
struct disk watermark_emptiest_disk(const json_t *settings, const json_t *stats);
/* True if the low watermark is enabled and known. */
bool watermark_has_low(enum watermark_mode mode, const struct disk *disk);
bool watermark_is_above_low(const struct disk *disk);
double watermark_room_below_high(const struct disk *disk);

#endif
