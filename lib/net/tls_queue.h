/* tls_queue: keeps TLS handshakes from piling up at a server that hangs or is overloaded.
 *
 * Its kernel still accepts connections. When the server runs again, it works through the handshake
 * of each, even if the client has long given up. That can take a node several seconds of CPU time.
 *
 * So a client whose request has timed out before the end of its handshake is "stalled". It opens
 * its next connection only when no other client has a handshake under way with the same server.
 * As soon as the server finishes or refuses any handshake, none of its clients is stalled. */
#ifndef REJOIN_LIB_NET_TLS_QUEUE_H
#define REJOIN_LIB_NET_TLS_QUEUE_H

#include "lib/net/loop.h"

enum tls_state {
	TLS_IDLE,      /* It needs no handshake now, or does not know yet. */
	TLS_WAITING,   /* for the handshake of another client */
	TLS_PROBING,   /* It is stalled, and it was its turn to connect. */
	TLS_HANDSHAKE, /* TCP is connected. */
};

/* The caller sets the first three members. */
struct tls_client {
	struct loop *loop;
	struct loop_timer *wake; /* is set when a waiting client should try again */
	char *server;		 /* scheme, host and port */
	enum tls_state state;
	bool is_stalled;
	struct tls_client *next; /* among those that are stalled or not idle */
};

/* Call this before a request. Returns false if it has to wait. */
bool tls_queue_try_start(struct tls_client *client);
void tls_queue_begin_handshake(struct tls_client *client);
/* The connection is ready for the request, or has failed. */
void tls_queue_note_reaction(struct tls_client *client);
void tls_queue_note_timeout(struct tls_client *client);
/* Call this before the client is freed, or turns to another server. */
void tls_queue_leave(struct tls_client *client);

#endif
