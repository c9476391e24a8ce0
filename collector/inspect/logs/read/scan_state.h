/* scan_state: what is known of the file that is being read. All readers of lines work on it. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_SCAN_STATE_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_SCAN_STATE_H

#include "collector/inspect/logs/past.h"
#include "collector/inspect/logs/read/words.h"
#include "collector/nodelog/events.h"
#include "collector/nodelog/lines.h"
#include "lib/str.h"

/* A node that has lines in the file. */
struct scan_node {
	const char *name;
	int64_t last_line_us; /* the latest of its lines that were looked at */
	int64_t last_sign_us; /* its last line so far that a running process wrote; 0: none */
	int64_t problem_us[N_PROBLEMS]; /* when each last made an event */
	int64_t exit_us; /* when its last process exited with an error; 0: it has not */
};

struct scan_role {
	const char *name;
	enum past_role role;
	uint32_t node_id;
};

struct scan {
	struct past *past;
	const char *name;	   /* for warnings */
	const char *node;	   /* from past_name; NULL: the lines say it */
	const char *fallback_node; /* from past_name: the node of lines that do not say it */
	struct words words;
	struct lines lines;
	struct str text, first_line;
	int64_t n_entries; /* lines of a server that were read */
	int64_t n_old;	   /* lines about masters that version 6 or an older one writes */
	int64_t n_cut, n_broken, n_zeros;
	int64_t broken_us;	 /* when the first broken line was written */
	int64_t last_us;	 /* time of the last line that was read; 0: none */
	bool lacks_zone;	 /* that line does not tell its time zone */
	const char *last_node;	 /* and whose it is */
	bool is_about_transport; /* and whether it is about a connection between nodes */
	struct past_event
		failed_join;   /* that entry, until its stack trace ends; else it has no node */
	struct str join_cause; /* the last exception of that stack trace so far */
	struct past_stretch stretch;		    /* the last times with lines */
	VEC(struct past_stretch) earlier_stretches; /* those before */
	VEC(struct scan_node) nodes;		    /* whose lines these are */
	VEC(struct scan_role) roles;		    /* of the nodes that they name */
	bool has_info, has_warnings;		    /* levels of its lines */
	bool mentions_master_change;		    /* only known while n_entries is 0 */
	size_t file, n_lines;			    /* the order of events */
	size_t first_event, first_id;		    /* of this log */
};

/* Returns the node of this name, which comes from past_name, and adds it if it is new. The pointer
 * holds until the next call. */
struct scan_node *scan_state_node(struct scan *scan, const char *name);
/* Returns true if several nodes write into this file. */
bool scan_state_is_shared(const struct scan *scan);

#endif
