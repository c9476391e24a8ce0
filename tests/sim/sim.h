/* sim: whole drills on a simulated clock. Begin with main.c.
 *
 * The program's own objects are linked unchanged, except that four files stand in for what is
 * outside of it. So nothing here opens a socket or starts a command, and a seed repeats exactly.
 *
 *   main.c      runs a range of seeds on all cores, and counts what occurred
 *   operator.c  does what a user does for one seed: run or watch, heal, --resume, gate, verify
 *   scenario.c  chooses the cluster, the plan and the events of a seed
 *   world.c     the cluster as it really is
 *   shards.c    its indices; routing.h has those of a cluster that rebuilds lost copies
 *   platform.c  what Docker and Kubernetes know of a node: its address, readiness and log
 *   engine.c    the API of Docker, and kube.c that of Kubernetes
 *   runbook.c   the hooks that disable and enable allocation, and their rule
 *   rebuilds.c  what hinders a rebuild, and the rules for keeping a node down until its end
 *   variants.c  the settings that a study varies, and the rules for changing and restoring them;
 *               variant_hooks.c has hooks.apply and hooks.restore
 *   sizes.c     the spares that a study of sizes stops, and the rules for them
 *   events.c    what happens to it, or to rejoin, besides the plan
 *   rules.c     compares what rejoin does with the world
 *   evidence.c  compares the causes in its recording with the world; intervals.c does so for the
 *               times, and facts.c for the other rows
 *   clock.c     stands in for the clock and for the loop's wait
 *   commands.c  stands in for ssh, kubectl, hooks and checks
 *   output.c    stands in for standard output and standard error
 *   network.c   stands in for lib/net/http.h, with the responses of answers.c and the APIs
 *   memory.c    replaces malloc with a quicker one
 *   shortcuts.c saves the work that would be the same in every seed
 *   console.c   lets a test compare these responses with those of real nodes
 *   script.h    runs drills that are written down, and tells what happens in them
 *
 * Each verb runs in a child process. struct sim is in shared memory, so it outlives a kill -9. */
#ifndef REJOIN_TESTS_SIM_SIM_H
#define REJOIN_TESTS_SIM_SIM_H

#include "lib/clock.h"
#include "lib/net/loop.h"
#include "lib/rng.h"
#include "lib/str.h"
#include "tests/sim/routing.h"
#include <sqlite3.h>
#include <stdio.h>
#include <sys/types.h>

enum { MAX_NODES = 300, MAX_MOMENTS = 65536, N_KEPT_STATES = 64, NO_NODE = -1 };
enum { MAX_PLATFORM_NODES = 16, MAX_LOGINS = 5, MAX_WAITS = 16 };
#define RETRY_US (10 * US_PER_MS) /* A request that waits looks again after this time. */
#define POLL_US US_PER_S	  /* Nodes are polled every 800 ms or sooner. */
#define LATE_ANSWER_US                                                                             \
	(2 * US_PER_S)	       /* EVENT_LATE_ANSWERS take between half of this and all of it. */
#define SLACK_US US_PER_MS     /* Each reading of the clock takes a microsecond. */
#define SUPERVISOR_US US_PER_S /* until it starts a node again */
#define BOOT_UTC_US (1800000000 * US_PER_S) /* the wall clock at the world's beginning */
#define RECORDING "drill.sqlite"
/* Exit codes of rejoin, then those with which the simulator ends a verb. */
enum { EXIT_BAD_RESULT = 1, EXIT_USAGE = 2, EXIT_UNUSABLE = 3 };
enum { EXIT_UNHEALED = 5, EXIT_UNDECIDED = 6 };
enum { EXIT_HANGS = 98, EXIT_KILLED = 99 };

/* Node i is called n(i + 1). The first nodes are the master-eligible ones. */
typedef unsigned voter_set; /* bit i is node i */
#define VOTER_BIT(i) (1U << (i))

enum event {
	EVENT_SIGNAL,		/* SIGTERM, or in some studies ^C */
	EVENT_GUARD,		/* hooks.guard says no */
	EVENT_KILL,		/* kill -9 of rejoin */
	EVENT_STALL,		/* rejoin gets no processor for some seconds */
	EVENT_BLOCKED_OUTPUT,	/* a pipe is full, or the terminal is stopped */
	EVENT_SLOW_ANSWERS,	/* but within poll.timeout */
	EVENT_LATE_ANSWERS,	/* Nodes take longer than poll.timeout. */
	EVENT_APPLICATION,	/* creates and deletes indices */
	EVENT_DEAF_NODE,	/* answers no requests for a while, but stays a member */
	EVENT_BLINK,		/* a follower loses its master for a moment */
	EVENT_SECOND_CRASH,	/* another node ends, and stays down */
	EVENT_OUTAGE,		/* the new master is lost, until the targets are back */
	EVENT_SSH_FAILS,	/* for some seconds, or else the API of the platform does */
	EVENT_COMMAND_HANGS,	/* the next one, until its time-out */
	EVENT_COMMAND_IDLES,	/* the next one does nothing, and exits with 0 */
	EVENT_SLOW_BOOT,	/* a start takes longer than limits.rejoin */
	EVENT_BOOT_CRASH,	/* the next node that starts ends before it joins */
	EVENT_COPY_LOST,	/* the next node that starts lacks a shard copy */
	EVENT_CHECK_FAILS,	/* the user's own check */
	EVENT_CHANGES_REFUSED,	/* the master accepts no change of the cluster state */
	EVENT_SETTING_ARCHIVED, /* It responds to each change of a setting with status 400. */
	EVENT_WRITES_LOST,
	EVENT_API_UNREADABLE, /* The platform's API has a bad moment, which only hits reads. */
	EVENT_SNAPSHOT,
	EVENT_ALLOCATION_OFF,
	EVENT_ELECTION,	   /* The master steps down. */
	EVENT_USER_LOOKUP, /* Requests with credentials wait while a silent node is a member. */
	EVENT_NEVER_READY, /* the next node that starts, as its platform sees it */
	EVENT_HOOK_FAILS,  /* the next before_stop or after_rejoin */
	N_COMMON_EVENTS,
	EVENT_OBSTACLE = N_COMMON_EVENTS, /* to a rebuild: see rebuilds.c */
	/* rejoin reaches no node, host or API. Its connections are refused, or they hang. */
	EVENT_NETWORK_DOWN,
	EVENT_NETWORK_HANGS,
	N_REBUILD_EVENTS,
	EVENT_APPLY_FAILS = N_REBUILD_EVENTS, /* the next hooks.apply or hooks.restore */
	EVENT_FOREIGN_CHANGE,		      /* of a setting that a study varies */
	EVENT_CRASH_BETWEEN_TURNS,	      /* A supervisor starts that node again. */
	EVENT_SETTINGS_REFUSED, /* The master is too busy to change the varied settings. */
	EVENT_HOOK_TURNS_RED,	/* for some seconds, by restarting nodes too quickly */
	EVENT_ONLY_COPY, /* An index without a replica appears. Plain drills have this too. */
	/* The index orders exists for some seconds, and is red. No node takes it, or its shard is
	 * initializing. */
	EVENT_RED_INDEX,
	EVENT_OPENING_INDEX,
	/* Another node is silent for some seconds and keeps its process, or it crashes and a
	 * supervisor starts it. Both also count as EVENT_SECOND_CRASH. */
	EVENT_HANG,
	EVENT_RESTART,
	N_STUDY_EVENTS,
	EVENT_SPARE_RESTARTED = N_STUDY_EVENTS, /* by a supervisor, while it should stay down */
	EVENT_SPARE_FAILS, /* The next spare that starts ends before it joins, until a repair. */
	EVENT_STOP_MISSES, /* The commands for the next spare affect another node. */
	EVENT_DISK_FULL,   /* that of the recording, for some seconds */
	EVENT_SUSPEND,	   /* ^Z, and fg after some seconds */
	N_EVENTS
};
typedef uint64_t event_set;
#define EVENT_BIT(event) ((event_set)1 << (event))
#define EVENT(name) EVENT_BIT(EVENT_##name)
#define ALL_EVENTS (~(event_set)0)
/* A drill must pass despite HARMLESS_EVENTS. After INTERRUPTIONS, --resume must pass. */
#define HARMLESS_EVENTS                                                                            \
	(EVENT(STALL) | EVENT(BLOCKED_OUTPUT) | EVENT(SLOW_ANSWERS) | EVENT(LATE_ANSWERS) |        \
	 EVENT(APPLICATION) | EVENT(API_UNREADABLE) | EVENT(SNAPSHOT) | EVENT(ELECTION) |          \
	 EVENT(USER_LOOKUP) | EVENT(SETTINGS_REFUSED))
#define INTERRUPTIONS                                                                              \
	(EVENT(SIGNAL) | EVENT(GUARD) | EVENT(KILL) | EVENT(ALLOCATION_OFF) | EVENT(HOOK_FAILS))
#define RED_EVENTS                                                                                 \
	(EVENT(ONLY_COPY) | EVENT(HOOK_TURNS_RED) | EVENT(RED_INDEX) | EVENT(OPENING_INDEX))
#define NETWORK_GAPS (EVENT(NETWORK_DOWN) | EVENT(NETWORK_HANGS))
#define COMMAND_TROUBLES (EVENT(SSH_FAILS) | EVENT(COMMAND_HANGS) | EVENT(COMMAND_IDLES))
/* These can keep a node away, and those can leave the cluster without a master. */
#define NODE_AWAY (EVENT(SECOND_CRASH) | EVENT(SLOW_BOOT) | EVENT(BOOT_CRASH) | COMMAND_TROUBLES)
#define NO_MASTER (EVENT(OUTAGE) | NODE_AWAY)

enum platform { PLATFORM_SSH, PLATFORM_DOCKER, PLATFORM_KUBERNETES, N_PLATFORMS };

/* The moments at which an event can be aimed. The first are those of enum trial_state. */
enum { AIM_NONE = -1, N_PHASES = 8, AIM_INTENT = N_PHASES, AIM_TRIAL_END, N_AIMS };
enum {
	AIM_CHANGE = N_AIMS, /* A study begins, applies a variant, or restores the cluster. */
	AIM_SETTINGS_READ,   /* It has read the cluster's settings. */
	AIM_RESTORE,	     /* It begins to restore the cluster. */
	AIM_SPARE_STOP,
	AIM_SPARE_START
};

/* What is true when rejoin stops waiting for a rebuild. From END_STUCK on, it may give up. */
enum rebuild_end {
	END_REBUILT,
	END_CUT_SHORT,
	END_STUCK,
	END_OTHERS_STUCK,
	END_RED,
	END_FULL_DISK,
	END_TOO_SLOW,
	N_REBUILD_ENDS
};

enum { MAX_VARIANTS = 3, MAX_SPARES = 4, N_VARIED = 2, MAX_PERIODS = 256 };
enum { NO_VARIANT = -1, AS_FOUND = -2, NOT_SET = 0 };

enum study_kind {
	STUDY_SETTINGS,
	STUDY_HOOK_SETS,     /* a dynamic setting */
	STUDY_HOOK_RESTARTS, /* one node after another, each with another static setting */
	STUDY_HOOK_IDLES,    /* It changes nothing that rejoin can see. */
	N_STUDY_KINDS,
	STUDY_SIZES = N_STUDY_KINDS /* It has seeds of its own. */
};

/* What EVENT_APPLY_FAILS does. */
enum hook_failure {
	HOOK_FAILS_AT_ONCE,
	HOOK_FAILS_HALFWAY,
	HOOK_LEAVES_NODE_DOWN,
	HOOK_IS_NOT_FOUND,   /* by the shell */
	HOOK_IS_NOT_STARTED, /* Not even the shell is. */
	HOOK_TAKES_TOO_LONG, /* for limits.apply */
	HOOK_DOES_NOTHING,   /* and exits with 0 */
	N_HOOK_FAILURES
};

struct study_scenario {
	int n_variants; /* 0: the seed is no study */
	enum study_kind kind;
	int values[MAX_VARIANTS]; /* of the setting in each variant, or NOT_SET; or its size */
	int second_value;	  /* of another setting in all variants; 0: the plan has none */
	int found_value;	  /* of both, before the study */
	/* factors.variant has the settings. Only the last variant then names the second one. */
	bool has_names;
	bool has_restore_hook;
	int64_t hook_us; /* until a hook begins its work */
	/* The hook's last node copies its replica for this long, and the hook does not wait. */
	int64_t copy_us;
	bool crashes_after_hook; /* EVENT_CRASH_BETWEEN_TURNS comes while rejoin awaits that copy.
				  */
	enum hook_failure failure;
	bool is_signal_ctrl_c;

	/* Only for STUDY_SIZES. */
	voter_set dedicated;	/* These hold no data. */
	int spares[MAX_SPARES]; /* in the order in which they are to be stopped */
	int n_spares;
	bool names_spares;
	int64_t reconfiguration_us; /* until the master changes the voting configuration */
};

/* What a seed has chosen. */
struct scenario {
	uint64_t seed;
	enum platform platform;
	int n_nodes, n_eligible;
	int64_t election_us, boot_us;
	int64_t removal_us;    /* until the others give up a silent node */
	int64_t own_notice_us; /* until a node that is cut off gives up its master */
	int64_t most_lag_us;   /* until a node applies a state */
	int64_t drain_us;      /* A stopped node works on for this long after it has closed HTTP. */
	int64_t arp_us;	       /* until requests to a dead machine fail at once; 0: they never do */
	int64_t update_us;     /* The master needs this long for an update, until it is replaced. */
	bool restarts_by_itself; /* as a pod does */
	bool is_always_yellow;	 /* One index wants more replicas than there are nodes. */
	bool minds_red;		 /* The plan does not accept that a shard loses its last copy. */
	bool uses_block;	 /* The commands of cut and vanish have {block}. */
	int n_queued; /* indices that start one after another, before orders can be opened */
	bool accepts_extra_indices; /* It lets solo and orders turn red, but not shop. */
	bool has_dedicated_masters;
	bool cut_hides_node; /* from rejoin, too */

	int64_t login_us;	   /* until a command reaches its node through ssh */
	int64_t early_us, late_us; /* by which the command of a fault returns before or after it */
	bool kill_errs;		   /* A kill reports an error after it has worked. */
	bool start_waits;	   /* for the boot, and fails with it, as systemctl does */
	bool crash_repeats; /* EVENT_BOOT_CRASH hits each start of its node, until a repair. */
	bool status_errs;   /* It says "down" once during a boot: see commands.c. */
	bool limits_logins; /* as "ufw limit ssh" does */
	int64_t probing_us; /* from the end of a boot until the node is ready; 0: it has no probe */
	int64_t pre_stop_us;   /* of a pod; 0: it has no hook */
	int64_t back_off_us;   /* before a container in a pod is started again */
	bool moves_nodes;      /* Each start gives another address. */
	bool has_broken_probe; /* The last node is never ready. */
	bool is_enrolled;      /* No container can start again. */

	bool has_only_broken_probes; /* only in a script */
	bool logs_crash;	     /* A pod's previous log has the cause. Only in a script. */
	bool is_ordered;	     /* The StatefulSet says OrderedReady. Only in a script. */

	const char *fault, *target; /* "watched" and "none" for rejoin watch */
	const char *other_fault;    /* of the same plan; NULL: none */
	int64_t lasts_us;	    /* factors.for; 0: none */
	int64_t hook_us;	    /* hooks.before_trial takes this long; 0: there is none */
	int64_t runbook_us;	    /* the same for before_stop and after_rejoin */
	bool hook_restarts_node;    /* after the first trial */
	int64_t rto_us;		    /* 0: the plan has none */
	bool has_tight_objective;   /* which a sound cluster only just meets */
	bool forbids_updates;	    /* probe.usable is false */
	bool keeps_down;	    /* for alerts */
	bool needs_password, returns_one_by_one;
	const char *missing_command;		    /* of the plan; NULL: none. Only in a script. */
	bool has_default_limits, has_default_polls; /* only in a script */
	/* Only in a script: see shards.c. */
	int64_t copy_us, move_us, stall_us;
	bool always_moves;
	bool plan_lacks_zones; /* only in a script */
	int64_t rejoin_limit_us;
	int64_t max_downtime_us; /* 0: none */

	/* Only with routing.c. stall_us applies to its moves too. */
	bool rebuilds;
	int64_t first_move_us, move_gap_us; /* from a join, or from a move, to the next move */
	bool has_detours;     /* Moves to a node alternate with moves between the others. */
	bool has_narrow_role; /* It may not change the settings of an index. */
	int64_t churn_us;     /* between two cluster states of the application; 0: it causes none */
	bool awaits_rebuild;  /* The plan has factors.until. */
	int named_node;	      /* by factors.node: its number plus one; 0: none */
	int64_t rebuild_limit_us;
	enum rebuild_end obstacle; /* is meant to cause this end */
	int64_t obstacle_us;	   /* after the fault */

	struct study_scenario study;

	event_set events;
	bool ssh_fails_in_heal;
};

/* What health shows of the copies of routing.c. */
struct shard_health {
	int n_started, n_initializing, n_relocating, n_unassigned, n_delayed;
	int n_red;    /* shards without any copy */
	int n_events; /* Each one makes a new cluster state. */
};

/* A cluster state. */
struct view {
	int master, term, version;
	int n_changes; /* of the settings */
	voter_set voters, excluded;
	voter_set copying;   /* The replicas of these nodes are initializing. */
	voter_set held_back; /* These nodes lack their replica until allocation is enabled. */
	int n_copies_lost;
	voter_set only_copy;				/* the node of EVENT_ONLY_COPY */
	int n_red_by_hook;				/* shards */
	int n_unassigned_orders, n_initializing_orders; /* the shards of the index orders */
	int n_queued;	      /* indices that are opened with orders, and have not started yet */
	int is_between_turns; /* None of them is initializing. */
	struct shard_health shards;
	int application_step;		/* 0: it has no index; see shards.c */
	unsigned char lives[MAX_NODES]; /* which process of each node is a member; 0: none */
};

struct node {
	bool is_up, is_paused, is_cut, is_frozen;
	bool has_vanished;     /* It is down, but has closed no connection. */
	bool is_taken;	       /* by a command of rejoin, which has not been undone */
	bool is_stopped_spare; /* instead of is_taken, if that command was for a smaller size */
	bool was_asked_to_end; /* by the last command, whatever came of it */
	bool is_polled;	       /* by rejoin, at any time */
	bool is_answering;     /* HTTP, at the last tick */
	int life;	       /* counts its processes */
	int64_t ready_us;      /* when its boot is over */
	int64_t started_us;    /* of this process */
	int64_t ends_us, starts_us; /* what has been set off; 0: nothing */
	int64_t closes_us;	    /* when it closes HTTP before its end; 0: it does not */
	bool was_shown, was_missed; /* this process, by the status command */
	bool was_draining;	    /* at the last tick */
	char pending_verb[8];	    /* of a command that has returned early */
	int64_t pending_us;	    /* when that takes effect; 0: there is none */
	int64_t late_end_us;	    /* of a stop that was given up, and that no start waits for */
	int64_t silent_us;	    /* since when the others do not hear it; 0: they do */
	int64_t lag_us;
	int setting; /* as its host had it when this process started */
	struct view view;
};

/* What outlives the process of a node. */
struct host {
	int killed_life;       /* of the last process that Docker killed at the end of a stop */
	int n_moves;	       /* to another address */
	int64_t exited_us;     /* its last process; 0: none has */
	int64_t resumed_us;    /* after its last pause */
	bool is_never_ready;   /* since EVENT_NEVER_READY */
	bool is_misconfigured; /* see crash_repeats */
	int64_t told_us;   /* when a trial first started the node, which is not back yet; or 0 */
	bool is_stuck;	   /* Its stopped process stays until it is killed. Only in a script. */
	int setting;	   /* in the node's configuration, which a study's hook changes */
	int slow_life;	   /* of the process that copies for study.copy_us; 0: none */
	bool is_left_down; /* by that hook, so nothing but a repair starts the node */
	bool is_spare;	   /* Its last fault was a stop for a smaller size. */
	bool is_awaited;   /* It has not rejoined since that stop. */
	bool has_table;	   /* of firewall.c */
	int64_t blocked_until_us;      /* by that table; 0: it blocks nothing */
	bool is_off;		       /* The machine does not respond to ssh. */
	int64_t logins_us[MAX_LOGINS]; /* the last ones, in a ring */
	int n_logins, n_faults;
	int64_t fault_us;	/* when rejoin last decided on a fault for this node */
	int n_looks;		/* status commands since then */
	int n_pods, n_restarts; /* Kubernetes: pods before this one, and restarts in it */
	bool is_deleted;	/* Kubernetes: its pod */
	bool lacks_network;	/* Docker */
	char note[256]; /* Docker: the volume that a vanish has made; empty: there is none */
};

/* What rejoin times. The first four count for each node that it polls and has not taken. */
enum moment_kind {
	MOMENT_MASTER_LOST,  /* a node no longer shows its master */
	MOMENT_MASTER_SHOWN, /* a node shows a new one, or the same one again */
	MOMENT_STATE_SHOWN,  /* a node shows other members, voters or shards */
	MOMENT_LISTED,	     /* a node lists another process that it did not */
	MOMENT_VICTIM_SHOWS, /* a node that rejoin has taken shows a master */
	MOMENT_SILENT,	     /* a node no longer answers */
	MOMENT_ANSWERS,	     /* it does again */
	MOMENT_ELECTION,     /* the cluster has this master, or none */
	MOMENT_EXIT,
	MOMENT_UNDO,	 /* a command has undone the fault of a node that is still listed */
	MOMENT_ACCEPTED, /* the response to a change has come */
	MOMENT_FAULT,	 /* a fault of rejoin takes effect on this node */
	MOMENT_DRAINED,	 /* a node that has worked on without HTTP exits */
	MOMENT_ALERT,	 /* it begins to fire */
	MOMENT_REBUILT, /* This node shows green health, and does not list a node that was taken. */
	MOMENT_RED,	/* The health of this node changes to one of these three. */
	MOMENT_YELLOW,
	MOMENT_GREEN,
};

struct moment {
	int64_t us;
	enum moment_kind kind;
	int node; /* that shows a master, is elected, or exits; otherwise NO_NODE */
};

struct world {
	int64_t now_us;
	int64_t next_us; /* Nothing changes by itself before. */
	struct node nodes[MAX_NODES];
	struct host hosts[MAX_NODES];
	struct view state;
	struct {
		struct view state;
		int64_t us;
	} published[N_KEPT_STATES]; /* the last ones, in a ring */
	int n_published;
	int64_t master_changed_us;
	int64_t reconfigures_us; /* when the voters change; 0: they need not */
	int64_t leaderless_us;	 /* in all, since the first fault: no master could be reached */
	int n_copies_lost;
	bool has_filter; /* An index requires a node that does not exist. */
	bool is_alert_firing;
	bool is_allocation_disabled; /* by the runbook */
	voter_set prepared;   /* before_stop has run for these nodes, and after_rejoin has not. */
	int64_t hook_ends_us; /* the last of these hooks */
	char settings[2048];  /* the lock, as a response shows it; empty: there is none */
	bool has_probe_setting;
	char late_update[2048]; /* the last one that rejoin has abandoned; empty: none is under way
				 */
	bool had_late_update;
	struct moment moments[MAX_MOMENTS];
	int n_moments;
};

enum rule {
	RULE_ENDS,
	RULE_NOTHING_LEFT,
	RULE_HEAL_TELLS_TRUTH,
	RULE_UNDO_COMES_FIRST,
	RULE_AWAY_NO_LONGER,
	RULE_AWAY_UNTIL_REBUILT,
	RULE_GIVES_UP_PROMPTLY,
	RULE_NO_STOP_ON_WAY_BACK,
	RULE_REBUILD_IS_KEPT,
	RULE_GAP_FAILS_NOTHING,
	RULE_NO_STOP_AFTER_SIGNAL,
	RULE_NO_STOP_UNLESS_WHOLE,
	RULE_NO_STOP_UNLESS_READY,
	RULE_NO_STOP_THAT_HARMS,
	RULE_NO_STOP_WHILE_CHECK_FAILS,
	RULE_NO_STOP_AFTER_HARM,
	RULE_RUNBOOK,
	RULE_VARIANT_IN_FORCE,
	RULE_STUDY_RESTORES,
	RULE_HOOK_BEGINS_SAFELY,
	RULE_HOOK_DOES_NO_HARM,
	RULE_NO_NEEDLESS_BASELINE,
	RULE_HOOK_IS_NOT_CUT_OFF,
	RULE_HOOKS_REACH_THEIR_PODS,
	RULE_CHANGES_NEED_LOCK,
	RULE_FOREIGN_VALUE_STAYS,
	RULE_SIZE_IN_FORCE,
	RULE_SPARE_STOPS_SAFELY,
	RULE_RESTART_FAILS_NOTHING,
	RULE_RIGHT_NODE,
	RULE_PLAN_IS_DONE,
	RULE_WATCH_TOUCHES_NOTHING,
	RULE_SOUND_PASSES,
	RULE_HARM_FAILS,
	RULE_LATE_NODE_FAILS,
	RULE_RED_FAILS,
	RULE_DROPOUT_FAILS,
	RULE_BLOCK_OUTLASTS_FAULT,
	RULE_MISSED_RTO_FAILS,
	RULE_ONE_VERDICT,
	RULE_INTERVALS_HOLD,
	RULE_INTERVALS_NARROW,
	RULE_NO_NEEDLESS_UPDATE,
	RULE_CAUSES_HOLD,
	RULE_FACTS_HOLD,
	RULE_ELECTIONS_RECORDED,
	RULE_NO_SECRET,
	RULE_VERIFIES,
	N_RULES
};

struct sim {
	struct scenario scenario;
	struct rng rng;
	struct world world;
	struct routing routing;
	bool tells_story;

	/* layout.c */
	char layout[65536]; /* as JSON, so that a verb's changes outlive its process */
	int layout_version;

	/* events.c */
	struct event_state {
		bool counts_from_fault; /* delay_us; otherwise from the beginning of the run */
		/* Unless n_aims_left is 0, it counts from that occurrence of this moment instead.
		 */
		int aim, n_aims_left;
		int64_t delay_us, length_us;
		int64_t due_us;	  /* 0: it is not due */
		int64_t began_us; /* 0: it has not */
		bool is_over;
		int node; /* that it has hit */
	} events[N_EVENTS];
	event_set happened;
	int64_t last_fault_us; /* 0: there was none */
	int term_at_fault;     /* at that time */
	bool has_signal;       /* that the loop has not got yet */
	bool next_undo_idles;  /* whatever the events are */
	bool is_ssh_down;      /* the same */
	int64_t stalled_us;    /* until then, rejoin has stood still */
	int64_t late_stop_us;  /* when a stop that was given up ended its node; 0: never */
	int64_t idle_fault_us; /* when the command for a fault did nothing; 0: never */
	int restarted_by_hook; /* the node's number plus one; 0: none */
	long n_answers[3];     /* of ok_to_stop_prepare, by enum ok_to_stop */

	/* rebuilds.c */
	struct rebuild_truth {
		bool is_waiting, has_obstacle;
		int victim;
		int64_t fault_us;
		/* Since when each has been true; 0: it is not. */
		int64_t away_us, red_us, full_us, stuck_us, uncopied_us;
		struct rebuild_wait {
			int64_t end_us;
			int64_t recovering_us; /* the last time before the next fault */
			enum rebuild_end end;
			bool were_others_stuck, was_rebuilt;
			bool was_seen_rebuilt; /* Nothing else can have ended this wait. */
		} waits[MAX_WAITS];
		int n_waits;
	} rebuild;

	/* variants.c and variant_hooks.c */
	struct study_truth {
		struct varied_setting {
			int value, transient;
			int to_restore;	    /* the value that rejoin has not set */
			int64_t foreign_us; /* when somebody else set this value; 0: nobody did */
			bool was_foreign_shown; /* to rejoin */
		} settings[N_VARIED];
		int64_t changed_us; /* when the last run first changed one; 0: it has not */
		struct hook {	    /* the last one */
			bool is_running, fails, has_changed_value, has_rejoin_seen_failure;
			int variant, value, exit_code;
			int64_t works_us; /* from then on */
			int n_restarted;
			int life;	/* of the last of these nodes, before its restart */
			int64_t due_us; /* The hook gives up unless that node is back by then. */
			int64_t ended_us, red_until_us;
			ino_t locked_inode;
		} hook;
		int applied; /* by the hooks: a variant, AS_FOUND, or NO_VARIANT if unfinished */
		int64_t restoring_us; /* since when; 0: no verb has begun to restore the cluster */
		int missed_spare;     /* by EVENT_STOP_MISSES: its number plus one; 0: none */
		bool is_applying;     /* a variant, so any stop is that of a spare */
		bool is_in_turn;      /* rejoin has applied a variant, and runs its trials. */
		bool is_left_to_heal; /* The cluster was not restored when the verb began. */
		bool has_hook_restarted;	 /* any node, since the last run began its study */
		int n_hooks, n_failed_baselines; /* since then, too */
		int value_at_begin;		 /* of the hooks' setting */
		bool is_restoring;
		bool has_trial[MAX_VARIANTS];
		struct period {
			int64_t from_us;
			int variant; /* that was in force, or NO_VARIANT */
		} periods[MAX_PERIODS];
		int n_periods;
	} study;

	/* operator.c */
	int first_exit_code, last_exit_code; /* of run */
	bool skips_repair; /* The running verb follows a stopped drill without any repair. */

	/* output.c */
	char output[16384];	/* the beginning of the last verb's standard output */
	bool has_named_mark;	/* The last verb has said that its mark stays. */
	bool had_named_mark;	/* in the command before */
	bool was_fault_cut_off; /* by kill -9, so heal cannot know whether it will still come */

	/* rules.c */
	int64_t held_down_us;	      /* since when an unplanned outage has waited for rejoin */
	int64_t leaderless_before_us; /* when the running verb began */
	int64_t overdue_us;   /* since when limits.max_downtime has been exceeded; 0: it is not */
	bool has_lost_writes; /* and rejoin was told so */
	bool has_refused_change;   /* an update that measures the failover time */
	int64_t refused_change_us; /* the last one */
	bool had_long_outage;
	bool is_undoing;	 /* A trial has reached its phase heal, and has not ended. */
	bool had_unaccepted_red; /* in any trial, and for long enough that rejoin must see it */
	int64_t red_since_us;
	int64_t dropped_out_us; /* since when the master has not listed the node of EVENT_HANG */
	int64_t verb_us;	/* when the last verb began */
	bool had_dropout;	/* in this verb, and for long enough that rejoin must see it */
	bool had_late_node;	/* in any trial of the drill */
	bool is_broken[N_RULES];
};
extern struct sim *sim;
__attribute__((weak)) void __lsan_do_leak_check(void); /* NULL without sanitizers */

#define each_node(i) for (int i = 0; i < sim->scenario.n_nodes; i++)

/* ---- main.c ---- */

void main_empty_folder(const char *path);

/* ---- operator.c ---- */

/* Runs a verb in a process of its own, and returns its exit code. argv ends with NULL. */
int operator_run(const char *const *argv);
/* Drills the scenario in the present folder. Returns false if rejoin refuses its plan. */
bool operator_drill(void);

/* ---- scenario.c ---- */

#define FIRST_REBUILD_SEED 1000000001 /* From here on, each plan has factors.until. */
#define FIRST_STUDY_SEED 2000000001   /* From here on, each plan has variants instead. */
#define FIRST_SIZES_SEED 3000000001   /* From here on, these variants are sizes. */
#define APPLY_LIMIT_US (600 * US_PER_S)
#define TIGHT_DOWNTIME_US (8 * US_PER_S) /* A sound cluster may exceed this limit. */
#define PASSWORD_VARIABLE "SIM_PASSWORD"
#define PASSWORD "sesame-4711"
#define JVM_PASSWORD "trusty-0815" /* which only the nodes know, and log */
extern const char *const scenario_drivers[];
extern const char *const scenario_faults[], *const scenario_targets[]; /* end with NULL */
/* Fills sim->scenario, and writes plan.yml. */
void scenario_choose(uint64_t seed);
/* Fills sim->scenario with three nodes, whose master is stopped. n_eligible is left at 0. */
void scenario_begin_plain(void);
/* Gives it two variants. The baseline is the cluster as it is found. */
void scenario_make_plain_study(enum study_kind kind);
/* Writes a plan.yml for such a scenario. */
void scenario_write_plain_plan(int n_trials);
int64_t scenario_random_below(int64_t n); /* In a script or a sweep, it returns n / 2. */
bool scenario_is_watch(void);
bool scenario_is_study(void);
bool scenario_has_sizes(void);
bool scenario_has_variant_hooks(void);
bool scenario_has_fault(const char *name);
void scenario_add_hosts(struct str *text); /* their URLs, with commas between them */

/* ---- world.c ---- */

void world_begin(void);
/* Lets time pass. A signal ends that early. */
void world_advance(int64_t until_us);
/* Call this after changing the world from outside. */
void world_touch(void);
/* Use this for every time at which the world changes by itself: it sleeps until the next one. */
bool world_has_come(int64_t us);
/* Adds a line to the story of the seed. */
void world_note(const char *what, int node);
void world_add_moment(enum moment_kind kind, int node);
void world_start_node(int node);
/* Ends the node's process after this time, unless it ends sooner. */
void world_end_node(int node, int64_t delay_us);
/* A command of rejoin has taken the node, or has undone that. */
void world_set_taken(int node, bool is_taken);
void world_depose_master(void);
int world_pid(int node);
bool world_holds_data(int node);
bool world_has_silent_member(void);
bool world_has_allocation_off(void);  /* through an event or a hook */
bool world_listens(int node);	      /* at its HTTP port */
bool world_refuses(int node);	      /* connections there */
bool world_answers(int node);	      /* there, too */
bool world_reaches(int from, int to); /* over the transport port */
bool world_is_member(int node);	      /* of the cluster that has a master */
bool world_is_excluded(int node);     /* from voting */
bool world_is_listed(int node);	      /* as it runs now, by any other node */
bool world_has_held_node(void);	      /* a taken one that is not still ending */
bool world_has_taken_node(void);      /* one that only an undo brings back */

/* ---- health.c ---- */

enum moment_kind health_of_view(const struct view *view);
void health_check(sqlite3 *db);

/* ---- shards.c ---- */

enum copy { COPY_STARTED, COPY_INITIALIZING, COPY_UNASSIGNED, N_COPY_STATES };
/* Adds the number of copies in each state to n_of. */
bool shards_are_red(const struct view *view);
/* Adds the member "indices" of _cluster/health?level=indices. */
void shards_add_index_health(const struct view *view, struct str *body);
void shards_count(const struct view *view, int *n_of);
bool shards_are_on(int node);
void shards_tick(struct view *state);
void shards_add_routing(const struct view *view, struct str *body);
void shards_add_explanation(struct str *body); /* of any copy */
void shards_add_stats(const struct view *view, struct str *body);
void shards_add_sizes(struct str *body); /* of all copies on each node */
void shards_add_recoveries(const struct view *view, struct str *body);

/* ---- platform.c ---- */

/* The world calls these when a process has ended, and before the next one starts. The first returns
 * how long a supervisor waits. */
int64_t platform_note_exit(int node);
void platform_note_start(int node);
/* These return static texts, each valid until its next call. */
const char *platform_address(int node);
const char *platform_time(int64_t us); /* as in RFC 3339 */
/* Returns the node that has or had this address, and tells whether it has it now. */
int platform_node_at(const char *address, bool *ret_is_there);
bool platform_is_ready(int node);
bool platform_was_ready(int node); /* before the drill */
void platform_add_log(int node, struct str *text);
/* Returns the status with which the API fails now; 0: it does not. */
int platform_failure(bool is_read);
/* An API is asked to begin or undo a fault. Returns false if that request is lost. ret_hangs: the
 * API gives no clear response, whatever it has done. */
bool platform_take_request(const char *verb, int node, bool *ret_hangs);

/* ---- engine.c and kube.c ---- */

struct request {
	int node; /* NO_NODE: it goes to Prometheus, or to an API */
	const char *method, *path, *body;
	int64_t waited_us;
	int *progress; /* for the responder's use while the request waits; 0 at first */
};
enum { STATUS_WAITS = 0, STATUS_WAITS_LONG = -2 }; /* The latter need not look again soon. */
enum { STATUS_REFUSED = -1 };			   /* The connection is. */
enum { STATUS_TOO_LONG = -2 };			   /* The response is. */
/* Each returns the HTTP status, or one of the above. */
int engine_respond(const struct request *request, struct str *ret_body);
int kube_respond(const struct request *request, struct str *ret_body);
int kube_run_kubectl(char *const *argv, struct str *ret_out); /* Returns the exit code. */
struct subprocess_spec;
void kube_check_binding(const struct subprocess_spec *spec, bool may_lack_cluster);
void kube_delete_pod(int node, int64_t exit_us);

/* ---- runbook.c ---- */

#define BEFORE_STOP "hook disable"
#define AFTER_REJOIN "hook enable"
int runbook_run_hook(const char *command, char *const *envp); /* Returns the exit code. */
void runbook_hold_replicas(struct view *state);
void runbook_check_fault(int node);
void runbook_check_exit(int exit_code); /* of run or heal */

/* ---- rebuilds.c ---- */

extern const char *const rebuilds_end_names[]; /* ends with NULL */
void rebuilds_tick(void);
void rebuilds_check_fault(int node);
void rebuilds_note_undo(void); /* A trial has reached its phase heal. */
void rebuilds_check(sqlite3 *db);

/* ---- variants.c ---- */

extern const char *const variants_kinds[]; /* ends with NULL */
extern const char *const variants_settings[N_VARIED];
const char *variants_label(int variant); /* valid until the next call */
void variants_begin(void);
void variants_tick(void);
int variants_in_force_at(int64_t us); /* or NO_VARIANT */
/* These add to a response with flat settings. */
void variants_add_cluster_settings(const struct request *request, struct str *body);
void variants_add_node_settings(int node, struct str *body);
bool variants_are_refused(const struct request *request); /* by EVENT_SETTINGS_REFUSED */
/* Returns false if the request changes none of variants_settings. */
bool variants_change_settings(const struct request *request);
/* For EVENT_FOREIGN_CHANGE. If it is too early for that, the first puts it off. */
bool variants_allow_foreign_change(struct event_state *event);
void variants_change_by_hand(void);
void variants_repair(void);
/* True if all hooks were the baseline and have failed, and the settings are as they were found. */
bool variants_has_baseline_changed_nothing(void);
void variants_note_verb(void);
void variants_note_trial_end(void);
void variants_check_exit(int exit_code); /* of run or heal */
/* True if heal has done all that it can, and its exit code only reports a foreign change. */
bool variants_has_heal_finished(int exit_code);
void variants_check(sqlite3 *db);

/* ---- variant_hooks.c ---- */

#define RESTORE_HOOK "restore"
extern const char *const variant_hooks_failures[];	      /* ends with NULL */
bool variant_hooks_begin(const struct subprocess_spec *spec); /* false: it could not be started */
void variant_hooks_tick(void);
/* The operator waits until the hook has ended, and starts the nodes that it has left down. */
void variant_hooks_repair(void);

/* ---- sizes.c ---- */

bool sizes_leave_out(int size, int node);
bool sizes_is_in_force(int variant); /* with all its members and voters */
void sizes_tick(void);
bool sizes_are_spares_back(void);
bool sizes_has_stopped_spare(bool counts_ending); /* one that only a start brings back */
/* For EVENT_SPARE_RESTARTED. If no spare is down, it puts the event off. */
bool sizes_find_spare_to_restart(struct event_state *event);
/* Returns the node that a command for this one affects. */
int sizes_misdirect(const char *verb, int node);
void sizes_check_stop(int node); /* rejoin is about to stop it as a spare. */
void sizes_check_run(int exit_code);
void sizes_check(sqlite3 *db);

/* ---- events.c ---- */

extern const char *const event_names[N_EVENTS];
void events_note_run(void);
void events_note_fault(void);
/* rejoin or a hook starts this node. If it has crashed, it no longer stays down. */
void events_note_start(int node);
void events_note_aim(int aim);
/* Something that the scenario has caused counts as this event from now on. */
void events_count_as(enum event event);
void events_tick(void);
/* True if this event goes on, and has lasted for at least us. */
bool events_has_lasted(enum event event, int64_t us);
/* True if a command or a request to an API fails now. A gap in the network then counts as that
 * event. */
bool events_take_ssh_failure(void);
bool events_hits(enum event event, int node);
/* For an event that happens once: returns true if it is due, and ends it. */
bool events_take(enum event event);
/* Ends all events but those that have begun and last until somebody repairs the cluster. */
void events_keep_only_damage(void);
/* The operator puts right what was not rejoin's doing. */
void events_end(void);

/* ---- firewall.c ---- */

struct firewall_command {
	int64_t block_us; /* until its rules expire; 0: it adds none */
	bool confirms_block, unblocks;
};
struct firewall_command firewall_read(const char *text); /* of a command; NULL is fine */
/* Adds what the command prints. Returns false if nft fails. */
bool firewall_run(struct firewall_command command, int node, struct str *out);
void firewall_flush(int node);
void firewall_tick(void);
void firewall_add_ports(int node, struct str *body);

/* ---- rules.c ---- */

void rules_require(bool holds, enum rule rule);
/* True if rejoin, and nothing else, decides when the targets come back. */
bool rules_is_undo_up_to_rejoin(void);
/* False if the scenario may fail a drill although all its events are harmless. */
bool rules_is_cluster_sound(void);
void rules_check_tick(void);
void rules_note_verb(void);
void rules_note_aim(int aim);
void rules_note_start(int node);       /* It has got through to the node. */
void rules_check_fault(int node);      /* rejoin is about to take it. */
void rules_check_hook(void);	       /* rejoin is about to start hooks.apply or hooks.restore. */
void rules_check_large_response(void); /* Reading it would delay the polls. */
void rules_check_undo(const char *verb);
void rules_check_text(const void *bytes, size_t n); /* that rejoin has printed or stored */
void rules_check_run(int exit_code, bool is_resumed);
void rules_check_heal(int exit_code);

/* ---- objective.c ---- */

/* Returns the exit code for all other rules: 0 if the run has only missed its RTO, and rightly. */
int objective_check_run(int exit_code);
/* The exit code that follows from the verdict which the last verb has printed. */
int objective_expected_of_gate(void);

/* ---- evidence.c ---- */

extern const char *const evidence_outcomes[]; /* ends with NULL */
/* Checks the recording's intervals and causes. Adds its trials to n_of_outcome. */
void evidence_check(long *n_of_outcome);
/* True if the recording has a stop or kill that has not reached its node. */
bool evidence_has_fault_on_its_way(void);
bool evidence_has_row(const char *sql);
bool evidence_has_open_stop(int node); /* outside of any trial */
void evidence_each_row(sqlite3 *db, const char *sql, void (*fn)(sqlite3_stmt *row, void *arg),
		       void *arg);
const char *evidence_text_at(sqlite3_stmt *row, int column); /* "" for NULL */

/* ---- intervals.c ---- */

void intervals_check(sqlite3 *db);

/* ---- facts.c ---- */

void facts_check(sqlite3 *db);

/* ---- clock.c ---- */

struct loop *clock_loop(void); /* of the running verb */

/* ---- commands.c ---- */

/* Somebody else than rejoin runs "node VERB". */
void commands_act_by_hand(const char *verb, int node);
/* A hook restarts the node. It does not wait for its return, nor even for a pod's end. */
void commands_restart(int node);
/* Runs "node VERB" for rejoin. Returns when a command would return. */
int64_t commands_act(const char *verb, int node);
/* rejoin has decided on this action, which may reach the node later. */
void commands_note_decision(const char *verb, int node);
bool commands_is_fault(const char *verb);

/* ---- output.c ---- */

void output_begin(void); /* in the process of a verb */

/* ---- network.c ---- */

/* The nodes go on responding while rejoin stands still. */
void network_serve(void);
/* Applies the last update that the verb has abandoned, once that has exited. */
void network_deliver_late_update(void);

/* ---- answers.c ---- */

/* Returns the HTTP status, or 0 while the node keeps the request waiting. */
int answers_respond(const struct request *request, struct str *ret_body);
/* Stores or removes the settings of rejoin that the body of a PUT names. */
void answers_store_settings(const char *request_body);

/* ---- memory.c ---- */

__attribute__((weak)) void memory_begin_verb(void); /* NULL with sanitizers */

/* ---- shortcuts.c ---- */

void shortcuts_prepare_libraries(void);
void shortcuts_prepare_seeds(void); /* The current folder must be empty. */
/* Returns true if db is now as it would be after sql, which the caller then does not run. */
bool shortcuts_replace_sql(sqlite3 *db, const char *sql);

/* ---- sweep.c ---- */

enum { MAX_POINTS = 256 };
/* It is in shared memory, as struct sim is. */
struct sweep {
	bool finds_points; /* The run without events goes on. */
	int64_t run_us;	   /* when that began */
	struct sweep_point {
		int64_t us;
		char name[80];
	} points[MAX_POINTS];
	int n_points;
};
extern struct sweep *sweep; /* NULL: this is no sweep */

/* Returns the exit code. only_row counts from 1; 0: all rows. */
int sweep_run(const char *kind, int only_row);
/* These tell the sweep of a step, before which an event may come. */
void sweep_note(const char *what, int node);
void sweep_note_request(const char *method, const char *url);

/* ---- console.c ---- */

int console_serve(void); /* Returns the exit code. */

#endif
