/* cluster: what the fake nodes answer, and how they behave.
 *
 * Each node has its own view, so two nodes can name different masters. To change a node, call
 * cluster_prepare, which makes the new answers in advance, and then serve_swap, which shows them
 * between two readings of CLOCK_MONOTONIC. */
#ifndef REJOIN_TESTS_FAKE_CLUSTER_H
#define REJOIN_TESTS_FAKE_CLUSTER_H

#include "lib/err.h"
#include "lib/vec.h"
#include "tests/fake/docs.h"
#include <jansson.h>
#include <stdint.h>

enum ask { ASK_STATE, ASK_HEALTH, ASK_NODE, N_ASKS };
enum mode {
	MODE_OK,
	MODE_REFUSE, /* no listening socket, no connections */
	MODE_RESET,  /* a request gets a TCP reset */
	MODE_HANG,   /* a request waits until the mode changes */
	MODE_DELAY,  /* a request waits between delay_lo_us and delay_hi_us */
	MODE_STATUS, /* an error body with this status */
	MODE_HALF,   /* the body ends before its Content-Length */
	MODE_WRONG,  /* 200 with a body that is no answer to the question */
	N_MODES
};
extern const char *const mode_names[N_MODES + 1];
enum wrong { WRONG_HTML, WRONG_JSON, WRONG_EMPTY, N_WRONGS };
extern const char *const wrong_names[N_WRONGS + 1];

struct behaviour {
	enum mode mode;
	int64_t delay_lo_us, delay_hi_us;
	unsigned status;
	enum wrong wrong;
	int64_t drop_every; /* close the connection after so many answers; 0: never */
};

struct node {
	char *name;
	json_t *view; /* master, term, version, members, voters, health, ephemeral, uuid */
	struct behaviour behaviour;
	char *texts[N_ASKS]; /* the answers, by question */
	struct port *port;   /* belongs to serve */
};

struct cluster {
	VEC(struct node) nodes;
	bool opensearch;
	char *version;
	uint64_t seed;
	struct docs docs;
};

void cluster_done(struct cluster *cluster);
/* Adds a node. Call cluster_settle once all nodes are added. ERR_USAGE: the name is taken. */
int cluster_add(struct cluster *cluster, const char *name, struct err *err);
/* Makes the first node master of all, in term 1, version 1. All nodes vote, health is green. */
void cluster_settle(struct cluster *cluster);
int cluster_find(const struct cluster *cluster, const char *name); /* -1: none */

/* What one line of the script does to one node. */
struct change {
	int node;
	json_t *view;		   /* the keys of the view that change; NULL: none */
	bool sets_mode, sets_drop; /* which members of behaviour are set */
	int64_t forget;		   /* a document that the index loses; 0: none */
	int64_t n_unreadable;	   /* is added to that of struct docs */
	struct behaviour behaviour;
};

/* Makes a node's new texts and behaviour, but does not show them yet. */
void cluster_prepare(struct cluster *cluster, const struct change *change, char *ret_texts[N_ASKS],
		     struct behaviour *ret_behaviour);

#endif
