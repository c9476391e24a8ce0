/* scan_state: what is known of the file that is being read. scan.c, entries.c and signs.c work on
 * it. */
#ifndef REJOIN_COLLECTOR_LOGS_SCAN_STATE_H
#define REJOIN_COLLECTOR_LOGS_SCAN_STATE_H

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

#endif
