/* What factors.indices, factors.fields and factors.replicas send to a cluster. */
#include "collector/cluster/empty_indices.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "tests/unit/listener.h"
#include "tests/unit/unit.h"
#include <jansson.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MAX_REQUESTS = 8 };

/* A node that notes each request. It runs on the loop of the session, and closes each connection.
 */
struct rig {
	struct plan plan;
	struct driver driver;
	struct session session;
	int listener, peer;
	struct loop_source *listening, *reading;
	struct str held;
	char *requests[MAX_REQUESTS];
	size_t n_requests;
	const char *refusal; /* the body of its answer to each PUT; NULL: it accepts them */
};

static const char *body_of(const char *request)
{
	const char *end = strstr(request, "\r\n\r\n");

	return end ? end + strlen("\r\n\r\n") : NULL;
}

static bool is_whole(const char *request)
{
	const char *length = strcasestr(request, "content-length:");

	if (!body_of(request))
		return false;
	return !length ||
	       strlen(body_of(request)) == strtoul(length + strlen("content-length:"), NULL, 10);
}

static void on_bytes(void *arg, uint32_t events)
{
	struct rig *rig = arg;
	char bytes[4096];
	ssize_t n = read(rig->peer, bytes, sizeof bytes);
	bool refuses;

	assert_true(n > 0);
	str_add_n(&rig->held, bytes, (size_t)n);
	if (!is_whole(rig->held.s))
		return;
	refuses = rig->refusal && str_starts(rig->held.s, "PUT");
	assert_true(rig->n_requests < MAX_REQUESTS);
	rig->requests[rig->n_requests++] = str_take(&rig->held);
	dprintf(rig->peer, "HTTP/1.1 %d X\r\nConnection: close\r\n\r\n%s", refuses ? 400 : 200,
		refuses ? rig->refusal : "{}");
	loop_unwatch(rig->session.loop, rig->reading);
	close(rig->peer);
}

static void on_connection(void *arg, uint32_t events)
{
	struct rig *rig = arg;
	struct err err = ERR_INIT;

	rig->peer = accept(rig->listener, NULL, NULL);
	assert_int_equal(loop_watch(rig->session.loop, rig->peer, EPOLLIN, on_bytes, rig,
				    &rig->reading, &err),
			 0);
}

static int set_up(void **state)
{
	struct rig *rig = mem_alloc(sizeof *rig);
	struct session *s = &rig->session;
	struct err err = ERR_INIT;
	char *url;
	int port;

	*state = rig;
	rig->listener = listener_open(&port);
	if (loop_open(&s->loop, &err) || http_open(s->loop, &s->http, &err))
		return -1;
	url = mem_printf("http://127.0.0.1:%d", port);
	vec_push(&rig->driver.nodes, (struct driver_node){.http_url = url});
	rig->driver.loop = s->loop;
	s->driver = &rig->driver;
	s->plan = &rig->plan;
	return loop_watch(s->loop, rig->listener, EPOLLIN, on_connection, rig, &rig->listening,
			  &err);
}

static int tear_down(void **state)
{
	struct rig *rig = *state;

	for (size_t i = 0; i < rig->n_requests; i++)
		free(rig->requests[i]);
	loop_unwatch(rig->session.loop, rig->listening);
	close(rig->listener);
	http_close(rig->session.http);
	loop_close(rig->session.loop);
	free(rig->driver.nodes.v[0].http_url);
	vec_done(&rig->driver.nodes);
	free(rig);
	return 0;
}

static void create(struct rig *rig, const struct plan_cluster *spec)
{
	struct err err = ERR_INIT;

	empty_indices_create(&rig->session, spec, &err);
	assert_string_equal(err.text, "");
	assert_int_equal(rig->n_requests, spec->n_indices ? spec->n_indices + 1 : 0);
}

static void nothing_is_sent_without_indices(void **state)
{
	create(*state, &(struct plan_cluster){.n_fields = 5, .n_replicas = 1});
}

static void plain_indices_have_one_copy_and_no_fields(void **state)
{
	struct rig *rig = *state;

	create(rig, &(struct plan_cluster){.n_indices = 2});
	assert_true(str_starts(rig->requests[0], "PUT /rejoin-size-00001?"));
	assert_true(str_starts(rig->requests[1], "PUT /rejoin-size-00002?"));
	assert_string_equal(body_of(rig->requests[1]),
			    "{\"settings\":{\"index\":{\"number_of_shards\":1,"
			    "\"number_of_replicas\":0}},\"mappings\":{\"dynamic\":false}}");
	assert_non_null(strstr(rig->requests[2], "wait_for_status=yellow"));
}

static void replicas_are_awaited(void **state)
{
	struct rig *rig = *state;

	create(rig, &(struct plan_cluster){.n_indices = 1, .n_replicas = 2});
	assert_non_null(strstr(body_of(rig->requests[0]), "\"number_of_replicas\":2}"));
	assert_true(str_starts(rig->requests[1], "GET /_cluster/health?"));
	assert_non_null(strstr(rig->requests[1], "wait_for_status=green"));
}

/* The servers' own limit is 1,000 fields. */
static void each_index_has_its_own_fields_and_room_for_them(void **state)
{
	struct rig *rig = *state;
	json_auto_t *all = json_object();

	create(rig, &(struct plan_cluster){.n_indices = 2, .n_fields = 1500});
	for (size_t i = 0; i < 2; i++) {
		json_auto_t *body = json_loads(body_of(rig->requests[i]), 0, NULL);
		json_t *fields = NULL;
		int limit = 0;

		assert_int_equal(json_unpack(body, "{s:{s:{s:i}}, s:{s:o}}", "settings", "index",
					     "mapping.total_fields.limit", &limit, "mappings",
					     "properties", &fields),
				 0);
		assert_int_equal(json_object_size(fields), 1500);
		assert_true(limit > 1500);
		json_object_update(all, fields);
	}
	assert_int_equal(json_object_size(all), 3000);
}

static void indices_that_exist_count(void **state)
{
	struct rig *rig = *state;

	rig->refusal = "{\"error\":{\"type\":\"resource_already_exists_exception\"}}";
	create(rig, &(struct plan_cluster){.n_indices = 2});
}

static void a_refusal_ends_it_with_the_reason(void **state)
{
	struct rig *rig = *state;
	struct err err = ERR_INIT;

	rig->refusal = "{\"error\":{\"reason\":\"this cluster has too many shards\"}}";
	assert_int_equal(
		empty_indices_create(&rig->session, &(struct plan_cluster){.n_indices = 3}, &err),
		ERR_ENV);
	assert_true(str_starts(err.text, "factors.indices: index 1: "));
	assert_non_null(strstr(err.text, "too many shards"));
	assert_int_equal(rig->n_requests, 1);
}

#define RIG_TEST(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		RIG_TEST(nothing_is_sent_without_indices),
		RIG_TEST(plain_indices_have_one_copy_and_no_fields),
		RIG_TEST(replicas_are_awaited),
		RIG_TEST(each_index_has_its_own_fields_and_room_for_them),
		RIG_TEST(indices_that_exist_count),
		RIG_TEST(a_refusal_ends_it_with_the_reason),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
