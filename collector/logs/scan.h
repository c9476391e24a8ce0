/* scan: finds what one log says about masters.
 *
 * A year of logs has a few lines about masters among millions of others. So scan looks for the
 * words of these lines first, and reads only them, what stands below them, and now and then a line
 * that tells the time. It reads every line where days seem to be missing or clocks were changed.
 *
 * Pure: bytes in, events out. Keeps one block of lines at a time. */
#ifndef REJOIN_COLLECTOR_LOGS_SCAN_H
#define REJOIN_COLLECTOR_LOGS_SCAN_H

#include "collector/logs/past.h"
#include "collector/logs/words.h"
#include "collector/nodelog/events.h"
#include "collector/nodelog/lines.h"
#include "lib/str.h"

struct scan {
	struct past *past;
	const char *name;      /* for warnings */
	const char *node;      /* from past_name; NULL: the lines say it */
	const char *otherwise; /* from past_name: the node of lines that do not say it */
	struct words words;
	struct lines lines;
	struct str text, first_line;
	int64_t n_entries; /* lines of a server that were read */
	int64_t n_old;	   /* lines about masters that version 6 or an older one writes */
	int64_t n_cut, n_broken, n_zeros;
	int64_t broken_us;		 /* when the first broken line was written */
	int64_t last_us;		 /* time of the last line that was read; 0: none */
	const char *last_node;		 /* and whose it is */
	struct past_stretch stretch;	 /* the last times with lines */
	VEC(struct past_stretch) before; /* those before */
	VEC(const char *) nodes;	 /* whose lines these are */
	bool has_info, has_warnings;	 /* levels of its lines */
	size_t file, n_lines;		 /* the order of events */
	size_t first_event, first_id;	 /* of this log */
};

/* Starts a log. file is its number. is_local: entries without a time zone are in that of the
 * process. */
void scan_begin(struct scan *scan, struct past *past, size_t file, bool is_local);
/* Reads the next n bytes, which begin with a line. Returns how many it has read; the others must
 * come again, with more. is_end: there are no more. */
size_t scan_add(struct scan *scan, const char *bytes, size_t n, bool is_end);
/* Gives past what is known, and frees the memory. Returns false if this is no log of a server, or
 * that of version 6 or older.
 * first_line is then in ret_first_line; the caller frees it. */
bool scan_end(struct scan *scan, char **ret_first_line);

/* ---- entries.c: reads the lines that scan.c chooses ---- */

/* Reads whole lines: gives their events to past, and notes times, nodes and damage in scan. */
void entries_read(struct scan *scan, const char *bytes, size_t n);
/* Reads only the time of a line. False if no entry of a server begins in it. */
bool entries_probe(struct scan *scan, const char *line, size_t n, int64_t *ret_utc_us);
/* Notes that the log has a line of this time. */
void entries_note_time(struct scan *scan, int64_t utc_us);

/* ---- signs.c: reads what a drill does not need, and so collector/nodelog/events.h does not know
 * ---- */

/* Adds what an entry says of the node itself: it stops, starts, stands still or has no master. at
 * is the event with everything but its kind. */
void signs_add(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds the nodes that the master removes: "node-left[{a}{id}... reason: disconnected, {b}...". */
void signs_add_left(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds what a line without a time says: an exception below an entry, or that the kernel has killed
 * the node, which stands in the same journal. */
void signs_add_below(struct scan *scan, struct log_slice line);

bool slice_has(struct log_slice slice, const char *what);
bool slice_starts(struct log_slice slice, const char *what);

#endif
