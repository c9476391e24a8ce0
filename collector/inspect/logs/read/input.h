/* input: reads logs from files, folders and standard input, compressed or not. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_INPUT_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_INPUT_H

#include "collector/inspect/logs/past.h"
#include "lib/err.h"

struct input {
	struct past *past;
	bool is_local;	    /* entries without a time zone are in that of the process */
	size_t n_logs;	    /* logs of servers so far */
	int64_t n_bytes;    /* what was read, unpacked */
	VEC(char *) files;  /* names of all */
	VEC(char *) others; /* of those that are no log of a server */
	/* The others without those that belong in a log folder, such as gc.log. */
	VEC(char *) unexpected;
	char *too_old;	   /* name of a log of version 6 or older */
	char *first_line;  /* of the first of the others */
	struct err unread; /* the first warning about input that was not read */
};

/* Reads what path names: a file, a folder with everything in it, or "-" for standard input. node is
 * whose log it is; NULL: the lines say it. Only a path that cannot be opened is an error. Whatever
 * cannot be read within it is a warning. */
int input_read(struct input *input, const char *path, const char *node, struct err *err);
void input_done(struct input *input);

#endif
