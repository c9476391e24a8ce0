/* script: drills that are written down, instead of chosen by a seed. tests/cases/drills/README.md
 * describes their commands. Begin with script.c.
 *
 * Nothing is random in a script, and reading the clock takes no time. Times are relative and
 * rounded, so a transcript only changes if rejoin does something else, or takes noticeably longer.
 */
#ifndef REJOIN_TESTS_SIM_SCRIPT_H
#define REJOIN_TESTS_SIM_SCRIPT_H

#include "tests/sim/sim.h"

enum { MAX_LINE_BYTES = 2048, MAX_OVERRIDES = 32, MAX_DELAYED = 16, MAX_TRIALS = 64 };

/* What a node answers, or what a command does, instead of the usual. */
struct override {
	int node;	  /* NO_NODE: any */
	char subject[80]; /* "[METHOD ]PATH", of which a beginning is enough, or a command */
	char value[MAX_LINE_BYTES];
};

struct delayed_command {
	char note[40]; /* the line of the story that it waits for; empty: that has come */
	int64_t delay_us, due_us;
	char line[MAX_LINE_BYTES]; /* empty: it has run */
};

/* The present case. It is in shared memory, as struct sim is. */
struct script {
	struct override overrides[MAX_OVERRIDES];
	int n_overrides;
	struct delayed_command delayed[MAX_DELAYED];
	int n_delayed;
	char failing_sql[80];		      /* Statements with this text fail; empty: none do. */
	int64_t exit_us;		      /* from a stop to the end of the process */
	int64_t clock_step_us;		      /* by which the wall clock was set */
	bool has_pods, is_owned, is_upgraded; /* see traits.c */
	bool has_terminal;
	bool has_late_updates; /* In the drill of a seed, there always are. */
	char progress[400];    /* the lines that it has last shown */
	bool shows_status, shows_requests, shows_counts, shows_exact_times;
	bool is_brief;	     /* The transcript has no phases or progress, and only the main rows. */
	bool is_terse;	     /* It has no messages or elections either, and only the outcomes. */
	char messages[8192]; /* the beginning of all that the last verb has printed */
	bool is_beyond_rules; /* Something has happened that the rules do not know of. */
	char typed[16];	      /* at the terminal; empty: there is no terminal */
	enum shown { SHOWN_ALL, SHOWN_MESSAGES, SHOWN_NOTHING } shown; /* of the running verb */
	int n_requests, n_commands;				       /* of the running verb */
	int64_t begun_us;					       /* the case */
	int64_t last_line_us;	      /* the last line of the story */
	int64_t fault_us[MAX_TRIALS]; /* by trial_id: its first phase fault; 0: it had none */
};
extern struct script *script; /* NULL: a seed is drilled */

/* ---- script.c ---- */

/* Copies the script to standard output, each command followed by what came of it. */
void script_run(FILE *file);
void script_note(const char *what); /* a line of the story */
void script_tick(void);

/* ---- overrides.c ---- */

void overrides_add(int node, const char *subject, const char *value);
/* Changes a node's response. Returns its status. */
int overrides_apply(const struct request *request, int status, struct str *body);
/* Returns what the script says of this command; "works" if nothing. */
const char *overrides_of_command(const char *name, int node);

/* ---- layout.c ---- */

/* The commands data, index and setting. */
void layout_describe_nodes(char *line);
void layout_describe_index(char *line);
void layout_describe_setting(char *line);
void layout_clear(void);
void layout_begin_routing(void); /* in a cluster that rebuilds, before anything is described */
/* Returns a merge patch for the response, or NULL. The caller frees it. */
char *layout_patch(const struct request *request);
bool layout_refuses_replica(int node);

/* ---- transcript.c ---- */

/* Prints the time since the last line of the story, and then the text. */
void transcript_add_line(const char *text, int node);
void transcript_add_request(const struct request *request);
void transcript_add_output(const char *bytes, size_t n, bool is_error);
/* Prints the lines of text that `other` lacks, each after the prefix. */
void transcript_print_new_lines(const char *prefix, const char *text, const char *other);
/* Adds what the last check has found. */
void transcript_describe_check(struct str *ret_text);
/* Prints what the last check has said about capacity, and all its warnings and refusals. */
void transcript_print_capacity(void);
void transcript_describe_recording(struct str *ret_text);
/* Adds the rows of a query. It may use the functions s() and origin() of transcript.c. */
void transcript_describe_query(const char *sql, struct str *ret_text);

#endif
