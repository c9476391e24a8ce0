#include "collector/cluster/red_monitor.h"
#include "collector/cluster/api/response.h"
#include "collector/plan/red_indices.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "schema/derive/red_health.h"

/* Unlike the routing table, this has the server's own verdict, in which a new index is not red. */
#define INDICES_PATH                                                                               \
	"/_cluster/health?local=true&level=indices&filter_path=indices.*.status,"                  \
	"indices.*.initializing_shards"
/* Its response is as small as that of a poll. */
#define BRIEF_PATH "/_cluster/health?local=true&filter_path=initializing_shards"
#define TICK_US (50 * US_PER_MS)
#define ASK_EVERY_US US_PER_S
#define ASK_LIMIT_US (10 * US_PER_S)
#define LASTING_US (2 * US_PER_S)
#define STILL_EXCUSED INT64_MAX
enum {
	MAX_RESPONSE_BYTES = 32 << 20,
	REST_FACTOR = 10, /* The pause after a request is this many times as long as the request. */
	MAX_NAMES_IN_RECORD = 50,
};

/* ---- judging --------------------------------------------------------------------------------- */

static int64_t longest_red_us(const struct red_monitor *m, int64_t from_us)
{
	const struct track *track = observe_track(m->observe);
	bool is_victim[TRACK_MAX_NODES] = {};

	for (size_t i = 0; i < client_n_nodes(observe_client(m->observe)); i++)
		is_victim[i] = track_is_victim(track, (int)i);
	return red_health_us(observe_samples(m->observe), observe_healths(m->observe), is_victim,
			     from_us - m->base_us);
}

/* Nobody uses the data of a cluster that rejoin has made. */
static bool is_local(const struct red_monitor *m)
{
	const struct driver *driver = observe_client(m->observe).driver;

	return driver && driver->ops->owns_nodes;
}

static bool accepts_all(const struct red_monitor *m)
{
	return is_local(m) || plan_accepts_red(observe_plan(m->observe));
}

static void judge_time_without_excuse(struct red_monitor *m)
{
	if (!m->is_unplanned && !accepts_all(m))
		m->is_unplanned = longest_red_us(m, m->excused_until_us) >= LASTING_US;
}

static bool is_initializing(const json_t *health)
{
	return json_integer_value(json_object_get(health, "initializing_shards")) > 0;
}

/* Remembers the index, and returns true if it may be red. */
static bool note_red_index(struct red_monitor *m, const char *name, const json_t *index)
{
	if (!json_object_get(m->is_accepted, name)) {
		bool is_accepted = accepts_all(m) || response_is_probe_index(name) ||
				   red_indices_allows(observe_plan(m->observe), name);

		json_set_new(m->is_accepted, name, json_boolean(is_accepted));
	}
	return json_is_true(json_object_get(m->is_accepted, name)) || is_initializing(index);
}

/* indices is NULL if the response could not be read, which excuses nothing. */
static void judge_indices(struct red_monitor *m, json_t *indices, const struct http_answer *answer)
{
	json_auto_t *earlier = m->stuck_since_us;
	bool has_excuse = false;
	const char *name;
	json_t *index;

	m->stuck_since_us = json_object();
	json_object_foreach (indices, name, index) {
		if (!str_same(json_text_at(index, "status"), health_names[HEALTH_RED]))
			continue;
		if (note_red_index(m, name, index)) {
			has_excuse = true;
			continue;
		}
		const json_t *since = json_object_get(earlier, name);
		int64_t since_us = since ? json_integer_value(since) : answer->done_us;

		json_set_new(m->stuck_since_us, name, json_integer(since_us));
		m->longest_stuck_us = track_max(m->longest_stuck_us, answer->sent_us - since_us);
	}
	m->is_unplanned |= m->longest_stuck_us >= LASTING_US;
	m->excused_until_us =
		has_excuse ? STILL_EXCUSED : track_min(m->excused_until_us, answer->sent_us);
	judge_time_without_excuse(m);
}

bool red_monitor_is_undecided(const struct red_monitor *m)
{
	if (!m->red_since_us || m->is_unplanned || accepts_all(m))
		return false;
	return m->excused_until_us != STILL_EXCUSED || json_object_size(m->stuck_since_us) > 0;
}

/* ---- asking ---------------------------------------------------------------------------------- */

static void on_response(void *arg, const struct http_answer *answer)
{
	struct red_monitor *m = arg;
	json_t *root = answer->status == 200 ? json_loadb(answer->body, answer->n, 0, NULL) : NULL;

	/* Without names, an accepted index could fail the drill, so the judgement must wait. */
	if (!m->is_held)
		judge_indices(m, json_object_get(root, "indices"), answer);
	else if (is_initializing(root))
		m->excused_until_us = STILL_EXCUSED;
	json_decref(root);
	/* With many indices, the request and its response keep the node and rejoin busy. */
	int64_t rest_us = answer->n ? REST_FACTOR * (clock_us() - answer->sent_us) : 0;

	m->again_us = clock_us() + track_max(rest_us, ASK_EVERY_US);
}

/* Returns a survivor that has a master and reports red, or -1. */
static int find_red_node(struct observe *observe)
{
	const struct track *track = observe_track(observe);

	for (int i = 0; i < (int)client_n_nodes(observe_client(observe)); i++)
		if (!track_is_victim(track, i) && track_answers(track, i) &&
		    track_view(track, i)->master_id && track_health(track, i) == HEALTH_RED)
			return i;
	return -1;
}

/* After an election, a node names its master before a poll has replaced its red health. */
static bool is_red_confirmed(const struct red_monitor *m, int node)
{
	const health_rows *healths = observe_healths(m->observe);

	for (size_t i = healths->n; i-- > 0;)
		if (healths->v[i].node == node)
			return m->base_us + healths->v[i].done_us > m->red_since_us;
	return false;
}

static void drop_call(struct red_monitor *m)
{
	http_call_free(m->call);
	m->call = NULL;
}

static void on_timer(void *arg)
{
	struct red_monitor *m = arg;
	struct client client = observe_client(m->observe);
	int node = find_red_node(m->observe);

	loop_timer_set(client.loop, &m->timer, clock_us() + TICK_US);
	if (node < 0) {
		m->red_since_us = 0;
		json_object_clear(m->stuck_since_us);
		return;
	}
	if (!m->red_since_us)
		m->red_since_us = clock_us();
	if (clock_us() < m->again_us || (m->call && http_busy(m->call)) ||
	    !is_red_confirmed(m, node))
		return;
	mem_auto char *url = mem_printf("%s%s", client_node(client, (size_t)node).url,
					m->is_held ? BRIEF_PATH : INDICES_PATH);

	drop_call(m);
	m->call = http_call_new(client.http, url, ASK_LIMIT_US, MAX_RESPONSE_BYTES, on_response, m);
	http_send(m->call);
}

void red_monitor_begin(struct red_monitor *m, struct observe *observe, int64_t base_us)
{
	*m = (struct red_monitor){.observe = observe,
				  .base_us = base_us,
				  .excused_until_us = base_us,
				  .timer = {.fn = on_timer, .arg = m},
				  .is_accepted = json_object()};
	loop_timer_set(observe_client(observe).loop, &m->timer, clock_us() + TICK_US);
}

void red_monitor_hold(struct red_monitor *m, bool is_held)
{
	if (is_held != m->is_held)
		drop_call(m);
	m->is_held = is_held;
}

void red_monitor_end(struct red_monitor *m)
{
	loop_timer_stop(observe_client(m->observe).loop, &m->timer);
	drop_call(m);
	judge_time_without_excuse(m);
}

void red_monitor_done(struct red_monitor *m)
{
	json_decref(m->is_accepted);
	json_decref(m->stuck_since_us);
}

/* ---- the sentence ---------------------------------------------------------------------------- */

/* Adds "; index a was unavailable". Returns false if there is no such index. */
static bool add_indices(const struct red_monitor *m, bool are_accepted, size_t n_most,
			struct str *text)
{
	vec_auto red_indices_names names = {};
	const char *name;
	json_t *is_accepted;

	json_object_foreach (m->is_accepted, name, is_accepted)
		if (json_is_true(is_accepted) == are_accepted)
			vec_push(&names, name);
	if (!names.n)
		return false;
	vec_sort(&names, str_order);
	str_add(text, "; ");
	bool is_plural = red_indices_add_names(text, &names, n_most);

	str_addf(text, " %s unavailable", is_plural ? "were" : "was");
	return true;
}

#define UNREAD "; rejoin could not read which indices were unavailable"

static void add_unaccepted(const struct red_monitor *m, size_t n_most, struct str *text)
{
	if (add_indices(m, false, n_most, text))
		str_add(text, m->is_unplanned
				      ? ", which the plan does not accept"
				      : " only briefly or while shards were starting, so the "
					"plan need not accept that");
	else if (m->is_unplanned)
		str_add(text, UNREAD);
}

void red_monitor_describe_failure(const struct red_monitor *m, struct str *text)
{
	str_add(text, "health was red although there was a master");
	add_unaccepted(m, RED_INDICES_FEW_NAMES, text);
}

void red_monitor_describe(const struct red_monitor *m, const char *hook, struct str *text)
{
	int64_t red_us = track_max(longest_red_us(m, m->base_us), m->longest_stuck_us);

	if (!red_us)
		return;
	mem_auto char *red = red_health_text(red_us);

	str_add(text, red);
	if (hook)
		str_addf(text, " during %s", hook);
	str_add(text, ", although there was a master");
	add_unaccepted(m, MAX_NAMES_IN_RECORD, text);
	if (add_indices(m, true, MAX_NAMES_IN_RECORD, text) && !is_local(m))
		str_add(text, ", which the plan accepts");
	if (json_object_size(m->is_accepted) || m->is_unplanned || is_local(m))
		return;
	str_add(text, accepts_all(m) ? UNREAD ", but the plan lets any index turn red"
				     : UNREAD ", but that was brief, or shards were starting");
}
