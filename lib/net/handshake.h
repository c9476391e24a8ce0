/* handshake: when does the certificate of a TLS server expire? Asks on the event loop, by libssl.
 *
 * It ends the handshake as soon as the server has shown its certificates. So it needs no client
 * certificate, trusts nobody and sends nothing of its own. The server may log a warning. */
#ifndef REJOIN_LIB_NET_HANDSHAKE_H
#define REJOIN_LIB_NET_HANDSHAKE_H

#include "lib/net/loop.h"

struct handshake_result {
	/* When the first certificate of the server's chain expires. A root does not count, because
	 * clients use their own copy. 0: the server has shown none. */
	int64_t expires_utc_us;
	char why[100]; /* it has shown none: "Connection refused" */
};

struct handshake;
/* Begins a handshake with an IP address, without brackets. It has no time limit of its own. */
struct handshake *handshake_begin(struct loop *loop, const char *ip, const char *port);
bool handshake_is_over(const struct handshake *handshake);
/* Frees the handshake. One that is not over counts as timed out. */
struct handshake_result handshake_end(struct handshake *handshake);

#endif
