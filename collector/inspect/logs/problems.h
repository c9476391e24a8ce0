/* problems: what a node logs again and again while it lasts, and what can keep a cluster from
 * having a master: a full disk, an expired certificate, an error with which it exits.
 *
 * A new one needs a name in past.h, a row in problems.c, a symptom, and its words in scan.c. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_PROBLEMS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_PROBLEMS_H

#include "collector/inspect/logs/past.h"
#include "collector/nodelog/symptom.h"

struct problem_words {
	const char *name;     /* in JSON and in the table */
	const char *sentence; /* follows the name of the node */
	const char *advice;
	const char *line; /* a message that tells of it and of nothing else, for print_lines.h */
	enum symptom symptom; /* by which a line tells of it */
	int least_events;     /* With fewer, it is no problem. */
	bool ends_office;     /* it can cost a master its office */
	bool is_exit;	      /* the server exits with an error; fatal.c has the signs */
};
extern const struct problem_words problem_words[N_PROBLEMS];

/* The error of an exit begins with a name that reveals nothing of the cluster, and goes on in the
 * server's words: "IllegalArgumentException: unknown setting [a]". Returns the name's length. */
size_t problems_error_name_length(const char *error);
/* The name of the error if the data directory is in use, or not the server's own. */
#define PROBLEM_NO_LOCK "failed to obtain node locks"
/* An entry with these words has the reason in its stack trace. */
#define PROBLEM_JOIN_WORDS "failed to join"

/* Joins the events of the same problem and node into past->problems. The events must be sorted by
 * node and time. */
void problems_find(struct past *past);
/* Gives each election the problem that explains it best, if there is one. */
void problems_explain_elections(struct past *past);

#endif
