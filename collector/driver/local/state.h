/* state: the local driver and its nodes, on which the files of this folder work. See local.h. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_STATE_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_STATE_H

#include "collector/driver/driver.h"
#include "collector/driver/local/files.h"
#include "collector/driver/local/home.h"
#include "collector/driver/local/machine.h"
#include "collector/driver/subprocess.h"

#define LOCAL_MAX_NODES 9
/* A file in every work_dir. It proves that the driver made the folder and may remove it. */
#define LOCAL_MARKER ".rejoin-run"

struct local;

/* CUT_OTHERS: what it and those on the other side send to each other. CUT_ALL: everything that it
 * sends or gets, also rejoin's polls. */
enum cut { CUT_NONE, CUT_OTHERS, CUT_ALL };

struct local_node {
	struct local *local;
	int index;
	const char *name;	       /* base.nodes owns it */
	const struct local_home *home; /* what it runs; another one after an upgrade */
	char *dir;		       /* <work_dir>/<label>/<name> */
	char *log_path, *out_path;     /* the server's own log, and what it prints */
	struct files_owner owner;
	struct port_pair ports;

	pid_t launcher;			     /* 0 while none runs; set until it is reaped */
	struct loop_process *launcher_watch; /* NULL once it has ended */
	pid_t server;			     /* 0 while it is not known */
	int server_fd;			     /* a pidfd, while server is not 0 */
	struct loop_process *server_watch;   /* NULL while not known, and once it has ended */
	struct loop_timer linger;	     /* ends a launcher that outlives its server */
	bool ending;			     /* it was told to end */
	bool ended;			     /* this life, or its server, has ended */
	int exit_status;		     /* of the last life, as from waitpid */

	enum action action; /* that is under way */
	int64_t issued_us, done_us;
	bool start_wanted; /* as soon as this life has ended, and no rule cuts it off */
	void (*start_next)(struct local_node *node); /* is called then */
	enum cut cut;				     /* what firewall rules drop */
	enum cut cut_wanted;			     /* once cut_call has ended */
	struct subprocess *cut_call;		     /* is changing the rules; NULL: none */
	/* Gets the end of cut_call. error is NULL if the rules are changed. */
	void (*on_cut)(struct local_node *node, const char *error);
	struct subprocess *disk_call; /* freezes or thaws its disk; NULL: none */
	bool is_disk_frozen;

	/* Where this life begins in the node's log and output. */
	off_t log_from, out_from;
};

struct local {
	struct driver base;
	char *work_dir; /* absolute */
	struct local_home home;
	struct local_home upgrade; /* what a stopped node is started with; dir NULL: the same */
	int n_opened;		   /* clusters, so that each upgrade has folders of its own */
	bool as_root;		   /* each node runs as a user of its own */
	uid_t first_uid;
	int max_nodes;
	struct port_pair ports[LOCAL_MAX_NODES]; /* the same for the whole run */
	int inotify_fd;				 /* watches the nodes' folders for pid files */
	struct loop_source *inotify_source;

	int cluster; /* the open one; -1: none */
	char *cluster_name;
	int n_nodes;
	struct local_node nodes[LOCAL_MAX_NODES];
};

/* Reports that the action under way has finished. error is NULL if it worked. */
void local_node_acted(struct local_node *node, const char *error);

#endif
