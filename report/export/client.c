#include "report/export/client.h"
#include "lib/clock.h"
#include "lib/mem.h"
#include "lib/net/http.h"
#include "lib/str.h"
#include "report/out/interrupt.h"
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

enum { MAX_ANSWER = 64 << 20, TIMEOUT_S = 60, MAX_PAUSE_S = 60, NET_TRIES = 3 };

struct client {
	struct loop *loop;
	struct http *http;
	struct http_call *call;
	char *url; /* without a trailing slash */
	int64_t first_pause_us;
};

static int set_access(struct client *client, const struct access_options *given, struct err *err)
{
	struct http_access how = {.ca_file = given->ca_file,
				  .cert_file = given->cert_file,
				  .key_file = given->key_file,
				  .server_name = given->server_name,
				  .insecure = given->insecure};
	char *header = NULL;

	if (how.ca_file && auth_check_ca(how.ca_file, err))
		return err_wrap(err, "--ca");
	if (how.cert_file && auth_check_client_cert(how.cert_file, how.key_file, err))
		return err_wrap(err, "client certificate");
	if (auth_header(&given->auth, &header, err))
		return err->code;
	if (header && auth_check_url(client->url, err)) {
		auth_wipe(header);
		return err->code;
	}
	if (header || how.cert_file)
		prctl(PR_SET_DUMPABLE, 0); /* keep the secret out of core dumps */
	how.authorization = header;
	http_set_access(client->http, &how);
	auth_wipe(header);
	return 0;
}

int client_open(const char *url, const struct client_access *given, struct client **ret_client,
		struct err *err)
{
	struct client *client = mem_alloc(sizeof *client);
	size_t n = strlen(url);

	while (n && url[n - 1] == '/')
		n--;
	*ret_client = client;
	client->url = mem_strndup(url, n);
	client->first_pause_us = given->first_pause_us;
	/* the scheme may be in capitals; later checks expect lower case */
	for (char *p = client->url; *p && *p != ':'; p++)
		*p = (char)tolower((unsigned char)*p);
	if (loop_open(&client->loop, err) || http_open(client->loop, &client->http, err) ||
	    set_access(client, &given->options, err))
		return err->code;
	client->call = http_call_new(client->http, client->url, TIMEOUT_S * US_PER_S, MAX_ANSWER,
				     NULL, NULL);
	return 0;
}

void client_close(struct client *client)
{
	if (!client)
		return;
	http_call_free(client->call);
	http_close(client->http);
	if (client->loop)
		loop_close(client->loop);
	free(client->url);
	free(client);
}

static bool answered(void *arg)
{
	return interrupt_seen() || !http_busy(((struct client *)arg)->call);
}

int client_pause(struct client *client, int n, int64_t at_least_s, struct err *err)
{
	int64_t us = client->first_pause_us << (n - 1);
	int64_t least = (at_least_s < MAX_PAUSE_S ? at_least_s : MAX_PAUSE_S) * US_PER_S;
	int64_t end = clock_us() + (us > least ? us : least);

	/* wait in slices, to notice a signal in between */
	for (int64_t now = clock_us(); now < end && !interrupt_seen(); now = clock_us()) {
		int64_t slice_end = now + 100 * US_PER_MS;

		loop_wait(client->loop, NULL, NULL, slice_end < end ? slice_end : end, false);
	}
	return interrupt_check(err);
}

static bool is_busy(const struct http_answer *answer)
{
	return answer->result == HTTP_ANSWERED && (answer->status == 429 || answer->status == 503);
}

/* The error contains the server's own reason, on one line. */
static int refuse(const struct client *client, const char *path, struct err *err)
{
	const struct http_answer *answer = http_answer_of(client->call);
	char reason[200], tried[32] = "";

	str_format(reason, sizeof reason, "%s", answer->body);
	for (char *c = reason; *c; c++)
		if ((unsigned char)*c < ' ' || (unsigned char)*c >= 0x7f)
			*c = ' ';
	if (is_busy(answer))
		str_format(tried, sizeof tried, " (tried %d times)", CLIENT_TRIES);
	return err_set(err, ERR_ENV, "%s%.*s: status %ld%s%s%s", client->url,
		       (int)strcspn(path, "?"), path, answer->status, tried, *reason ? ": " : "",
		       reason);
}

int client_ask(struct client *client, const char *method, const char *path, const char *body,
	       const char **ret_body, struct err *err)
{
	mem_auto char *url = mem_printf("%s%s", client->url, path);
	const struct http_answer *answer = http_answer_of(client->call);

	http_call_set_url(client->call, url);
	http_call_set_request(client->call, method, body);
	for (int n = 1;; n++) {
		http_send(client->call);
		while (!answered(client))
			loop_wait(client->loop, answered, client, clock_us() + 200 * US_PER_MS,
				  false);
		if (interrupt_check(err))
			return err->code;
		if (answer->result == HTTP_ANSWERED && !is_busy(answer))
			break;
		if (n == (answer->result == HTTP_ANSWERED ? CLIENT_TRIES : NET_TRIES))
			break;
		if (client_pause(client, n, answer->retry_after_s, err))
			return err->code;
	}
	if (answer->result != HTTP_ANSWERED)
		return err_set(err, ERR_ENV, "%s: %s (tried %d times)", client->url, answer->why,
			       NET_TRIES);
	if (answer->status != 200 && answer->status != 201)
		return refuse(client, path, err);
	*ret_body = answer->body;
	return 0;
}
