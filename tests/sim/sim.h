/* sim: whole drills on a simulated clock. Begin with main.c.
 *
 * The program's own objects are linked unchanged, except that three files stand in for what is
 * outside of it. So nothing here opens a socket or starts a command, and a seed repeats exactly.
 *
 *   main.c      runs a range of seeds on all cores, and counts what occurred
 *   operator.c  does what a user does for one seed: run, heal, --resume, verify
 *   scenario.c  chooses the cluster, the plan and the event of a seed
 *   world.c     the cluster as it really is
 *   events.c    what happens to it, or to rejoin, besides the plan
 *   rules.c     compares rejoin with the world
 *   clock.c     stands in for the clock and for the loop's wait
 *   commands.c  stands in for ssh, hooks and checks
 *   network.c   stands in for lib/net/http.h, with the responses of answers.c
 *
 * Each verb runs in a child process. struct sim is in shared memory, so it outlives a kill -9. */
#ifndef REJOIN_TESTS_SIM_SIM_H
#define REJOIN_TESTS_SIM_SIM_H

#include "lib/clock.h"
#include "lib/net/loop.h"
#include "lib/rng.h"
#include "lib/str.h"

enum { MAX_NODES = 9, MAX_MOMENTS = 256, NO_NODE = -1 };
#define TICK_US (10 * US_PER_MS) /* The world changes in steps of this length. */
#define RECORDING "drill.sqlite"
/* Exit codes of rejoin, then those with which the simulator ends a verb. */
enum { EXIT_BAD_RESULT = 1, EXIT_USAGE = 2, EXIT_UNHEALED = 5 };
enum { EXIT_HANGS = 98, EXIT_KILLED = 99 };

typedef unsigned node_set; /* bit i is node i, which is called n(i + 1) */
#define NODE_BIT(i) (1U << (i))

enum event {
	EVENT_NONE,
	EVENT_SIGNAL,	       /* ^C */
	EVENT_GUARD,	       /* hooks.guard says no */
	EVENT_KILL,	       /* kill -9 of rejoin */
	EVENT_SECOND_CRASH,    /* another node ends, and stays down */
	EVENT_OUTAGE,	       /* the new master is lost, until the targets are back */
	EVENT_SSH_FAILS,       /* for some seconds */
	EVENT_SLOW_BOOT,       /* a start takes longer than limits.rejoin */
	EVENT_CHECK_FAILS,     /* the user's own check */
	EVENT_CHANGES_REFUSED, /* the master accepts no change of the cluster state */
	EVENT_WRITES_LOST,
	N_EVENTS
};

/* What a seed has chosen. */
struct scenario {
	uint64_t seed;
	int n_nodes, n_eligible; /* The first nodes are the master-eligible ones. */
	int64_t election_us, boot_us;
	int64_t removal_us;	 /* until the others give up a silent node */
	int64_t own_notice_us;	 /* until a node that is cut off gives up its master */
	bool restarts_by_itself; /* as a pod does */

	const char *fault, *target;
	bool requires_check, needs_password;

	enum event event;
	bool counts_from_fault; /* event_delay_us; otherwise from the beginning of the run */
	int64_t event_delay_us, ssh_fails_us;
	bool ssh_fails_in_heal;
};

/* A cluster state. */
struct view {
	int master, term, version;
	node_set voters, excluded;
	int lives[MAX_NODES]; /* which process of each node is a member; 0: none */
};

struct node {
	bool is_up, is_paused, is_cut;
	bool is_taken;		    /* by a command of rejoin, which has not been undone */
	int life;		    /* counts its processes */
	int64_t ready_us;	    /* when its boot is over */
	int64_t started_us;	    /* of this process */
	int64_t ends_us, starts_us; /* what a command has set off; 0: nothing */
	int64_t heard_us;	    /* by the others, last */
	struct view view;
};

struct moments {
	int64_t us[MAX_MOMENTS];
	int n;
};

struct world {
	int64_t now_us, ticked_us;
	struct node nodes[MAX_NODES];
	struct view state;
	int64_t master_changed_us;
	char settings[2048]; /* as the last PUT left them; empty: there are none */
	struct moments exits, master_losses, elections, joins;
};

enum rule {
	RULE_ENDS,
	RULE_NOTHING_LEFT,
	RULE_HEAL_TELLS_TRUTH,
	RULE_UNDO_COMES_FIRST,
	RULE_NO_STOP_AFTER_SIGNAL,
	RULE_NO_STOP_UNLESS_WHOLE,
	RULE_NO_STOP_WHILE_CHECK_FAILS,
	RULE_NO_STOP_AFTER_LOST_WRITES,
	RULE_SOUND_PASSES,
	RULE_HARM_FAILS,
	RULE_ONE_VERDICT,
	RULE_INTERVALS_HOLD,
	RULE_VERIFIES,
	N_RULES
};

struct sim {
	struct scenario scenario;
	struct rng rng;
	struct world world;
	bool tells_story;

	/* events.c */
	int64_t event_due_us; /* 0: it is not due */
	int64_t event_us;     /* when it happened; 0: it has not */
	bool is_event_over;
	int crashed_node;
	bool has_signal;  /* that the loop has not got yet */
	bool is_ssh_down; /* whatever the event is */

	/* rules.c */
	int64_t last_fault_us;	 /* 0: there was none */
	int64_t held_down_us;	 /* since when an unplanned outage has waited for rejoin */
	bool has_lost_writes;	 /* and rejoin was told so */
	bool has_refused_change; /* by which rejoin times "works again" */
	bool had_long_outage;
	bool is_broken[N_RULES];
};
extern struct sim *sim;

/* ---- operator.c ---- */

/* Drills the scenario in the present folder. Returns false if rejoin refuses its plan. */
bool operator_drill(void);

/* ---- scenario.c ---- */

#define PASSWORD_VARIABLE "SIM_PASSWORD"
extern const char *const scenario_faults[], *const scenario_targets[]; /* end with NULL */
/* Fills sim->scenario, and writes plan.yml. */
void scenario_choose(uint64_t seed);
int64_t scenario_random_below(int64_t n);

/* ---- world.c ---- */

void world_begin(void);
/* Lets time pass. A signal ends that early. */
void world_advance(int64_t until_us);
/* Adds a line to the story of the seed. */
void world_note(const char *what, int node);
void world_start_node(int node);
int world_pid(int node);
bool world_responds(int node);		   /* to HTTP, unless it is paused */
bool world_reaches(int from, int to);	   /* over the transport port */
bool world_is_member(int node);		   /* of the cluster that has a master */
node_set world_nodes_left_to_rejoin(void); /* those that only an undo brings back */

/* ---- events.c ---- */

extern const char *const event_names[N_EVENTS];
void events_note_run(void);
void events_note_fault(void);
void events_tick(void);
/* True if this event has lasted for at least us. */
bool events_has_lasted(enum event event, int64_t us);
bool events_is_ssh_down(void);
/* The operator puts right what was not rejoin's doing. */
void events_end(void);

/* ---- rules.c ---- */

void rules_break(enum rule rule);
void rules_check_tick(void);
void rules_check_fault(void); /* A command is about to take a node. */
void rules_check_run(int exit_code, bool is_resumed);
void rules_check_heal(int exit_code);
void rules_check_verdict(int exit_code, const char *summary);
void rules_check_recording(void);
/* Returns the first value of the first row; 0 if there is none. */
int64_t rules_query(const char *sql);

/* ---- clock.c ---- */

struct loop *clock_loop(void); /* of the running verb */

/* ---- answers.c ---- */

struct request {
	int node; /* NO_NODE: it goes to Prometheus */
	const char *method, *path, *body;
	int64_t waited_us;
};
/* Returns the HTTP status, or 0 while the node keeps the request waiting. */
int answers_respond(const struct request *request, struct str *ret_body);

#endif
