/* serve: the HTTP servers of the nodes, each on a loopback port. libmicrohttpd runs on the loop,
 * without threads of its own. */
#ifndef REJOIN_TESTS_FAKE_SERVE_H
#define REJOIN_TESTS_FAKE_SERVE_H

#include "lib/net/loop.h"
#include "lib/rng.h"
#include "tests/fake/cluster.h"

struct serve;

/* Opens a port for every node. A node keeps its port even while it refuses connections. */
int serve_open(struct loop *loop, struct cluster *cluster, struct serve **ret_serve,
	       struct err *err);
void serve_close(struct serve *serve); /* NULL is fine */
int serve_port(const struct node *node);

/* Makes the node show texts, of which it takes ownership, and behaviour. The change becomes visible
 * between *ret_before_us and *ret_after_us. */
int serve_swap(struct serve *serve, int node, char *texts[N_ASKS],
	       const struct behaviour *behaviour, int64_t *ret_before_us, int64_t *ret_after_us,
	       struct err *err);

#endif
