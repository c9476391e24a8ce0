#include "lib/net/tls_queue.h"
#include "lib/clock.h"
#include "lib/str.h"

/* A server has clients in several struct http, so all share one list. It is empty while all servers
 * are well and connected. */
static struct tls_client *clients;

static bool is_listed(const struct tls_client *client)
{
	return client->is_stalled || client->state != TLS_IDLE;
}

static void set_state(struct tls_client *client, enum tls_state state, bool is_stalled)
{
	struct tls_client **link = &clients;

	if (is_listed(client)) {
		while (*link != client)
			link = &(*link)->next;
		*link = client->next;
	}
	client->state = state;
	client->is_stalled = is_stalled;
	if (is_listed(client)) {
		client->next = *link;
		*link = client;
	}
}

static bool is_connecting(const struct tls_client *client)
{
	return client->state == TLS_PROBING || client->state == TLS_HANDSHAKE;
}

static bool is_server_taken(const char *server)
{
	for (const struct tls_client *other = clients; other; other = other->next)
		if (is_connecting(other) && str_same(other->server, server))
			return true;
	return false;
}

static void wake_waiting_clients(const char *server)
{
	for (struct tls_client *other = clients; other; other = other->next)
		if (other->state == TLS_WAITING && str_same(other->server, server))
			loop_timer_set(other->loop, other->wake, clock_us());
}

bool tls_queue_try_start(struct tls_client *client)
{
	if (!client->is_stalled)
		set_state(client, TLS_IDLE, false);
	else if (is_server_taken(client->server))
		set_state(client, TLS_WAITING, true);
	else
		set_state(client, TLS_PROBING, true);
	return client->state != TLS_WAITING;
}

void tls_queue_begin_handshake(struct tls_client *client)
{
	set_state(client, TLS_HANDSHAKE, client->is_stalled);
}

void tls_queue_note_reaction(struct tls_client *client)
{
	if (client->state == TLS_IDLE)
		return;
	tls_queue_leave(client);
	for (struct tls_client *other = clients, *next; other; other = next) {
		next = other->next;
		if (str_same(other->server, client->server))
			set_state(other, other->state, false);
	}
}

void tls_queue_note_timeout(struct tls_client *client)
{
	/* Without a TCP connection, the server's machine may be down. Its return must show at once,
	 * and the attempts cost it nothing. */
	bool is_stalled = client->state == TLS_HANDSHAKE || client->state == TLS_WAITING;

	tls_queue_leave(client);
	set_state(client, TLS_IDLE, is_stalled);
}

void tls_queue_leave(struct tls_client *client)
{
	bool was_connecting = is_connecting(client);

	set_state(client, TLS_IDLE, false);
	if (was_connecting)
		wake_waiting_clients(client->server);
}
