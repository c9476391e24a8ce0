#include "collector/cluster/red_monitor.h"
#include "collector/cluster/api/response.h"
#include "collector/cluster/copies.h"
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
#define STILL_EXCUSED INT64_MAX
enum {
	MAX_RESPONSE_BYTES = 32 << 20,
	REST_FACTOR = 10, /* The pause after a request is this many times as long as the request. */
	MAX_NAMES_IN_RECORD = 50,
};

static int count_nodes(const struct red_monitor *m)
{
	return (int)client_n_nodes(observe_client(m->observe));
}

/* ---- judging --------------------------------------------------------------------------------- */

static int64_t longest_red_us(const struct red_monitor *m, int64_t from_us)
{
	const struct track *track = observe_track(m->observe);
	bool is_victim[TRACK_MAX_NODES] = {};

	for (int i = 0; i < count_nodes(m); i++)
		is_victim[i] = track_is_victim(track, i);
	return red_health_find(observe_samples(m->observe), observe_healths(m->observe), is_victim,
			       from_us - m->base_us)
		.longest_us;
}

static bool accepts_all(const struct red_monitor *m)
{
	return m->only_records || plan_accepts_red(observe_plan(m->observe));
}

static bool needs_names(const struct red_monitor *m)
{
	return observe_plan(m->observe)->may_turn_red.n > 0;
}

static void judge_time_without_excuse(struct red_monitor *m)
{
	if (!m->is_unplanned && !accepts_all(m) && !needs_names(m))
		m->is_unplanned = longest_red_us(m, m->excused_until_us) >= RED_LASTING_US;
}

static void end_excuse(struct red_monitor *m, int64_t at_us)
{
	m->excused_until_us = track_min(m->excused_until_us, at_us);
	judge_time_without_excuse(m);
}

/* No names will come for the time in which the monitor has been asking. */
static void give_up_on_names(struct red_monitor *m)
{
	if (m->asking_since_us && needs_names(m) && !accepts_all(m))
		m->is_unknown |= longest_red_us(m, m->asking_since_us) >= RED_LASTING_US;
	m->asking_since_us = 0;
}

static void judge_indices(struct red_monitor *m, json_t *indices, const struct http_answer *answer)
{
	red_tally_add(&m->tally, observe_plan(m->observe), accepts_all(m), indices, answer->sent_us,
		      answer->done_us);
	m->is_unplanned |= m->tally.longest_stuck_us >= RED_LASTING_US;
	/* A late response tells nothing about red health that is over. */
	if (!m->tally.n_red)
		give_up_on_names(m);
	m->asking_since_us = 0;
	if (red_tally_has_excuse(&m->tally))
		m->excused_until_us = STILL_EXCUSED;
	else
		end_excuse(m, answer->sent_us);
}

void red_monitor_note_routing(struct red_monitor *m, json_t *routing, const json_t *victim_ids)
{
	const char *name;
	json_t *index;

	json_object_foreach (response_routed_indices(routing), name, index)
		if (copies_has_shard_only_on(index, victim_ids))
			red_tally_add_lost(&m->tally, name);
	m->is_unplanned |= m->tally.longest_stuck_us >= RED_LASTING_US;
}

bool red_monitor_is_undecided(const struct red_monitor *m)
{
	if (!m->red_since_us || m->is_unplanned || m->is_unknown || accepts_all(m))
		return false;
	if (m->asking_since_us || m->told_us < m->red_since_us)
		return true;
	return m->excused_until_us != STILL_EXCUSED ||
	       json_object_size(m->tally.waiting_since_us) > 0;
}

/* ---- asking ---------------------------------------------------------------------------------- */

static bool is_under_way(const struct red_request *request)
{
	return request->call && http_busy(request->call);
}

/* From now on, each node may be asked again. */
static void drop_requests(struct red_monitor *m)
{
	for (int i = 0; i < count_nodes(m); i++) {
		struct red_request *request = &m->requests[i];

		request->has_failed = false;
		if (is_under_way(request)) {
			http_call_free(request->call);
			request->call = NULL;
		}
	}
}

static int64_t pause_after_response_us(const struct red_monitor *m)
{
	/* The polls are about to fail the drill, so an excuse must not be missed. */
	if (m->excused_until_us != STILL_EXCUSED && !m->is_unplanned && !accepts_all(m))
		return ASK_EVERY_US / 2;
	/* With many indices, the request and its response keep the node and rejoin busy. */
	return track_max(REST_FACTOR * m->took_us, ASK_EVERY_US);
}

static void on_response(void *arg, const struct http_answer *answer)
{
	struct red_request *request = arg;
	struct red_monitor *m = request->monitor;
	json_t *root = answer->status == 200 ? json_loadb(answer->body, answer->n, 0, NULL) : NULL;

	if (!root) {
		request->has_failed = true;
		m->refusal = answer->status == 200 ? 0 : answer->status;
		m->again_us = 0;
		return;
	}
	drop_requests(m);
	/* Without names, an accepted index could fail the drill, so the judgement must wait. */
	if (!m->is_held)
		judge_indices(m, json_object_get(root, "indices"), answer);
	else if (json_integer_value(json_object_get(root, "initializing_shards")) > 0)
		m->excused_until_us = STILL_EXCUSED;
	json_decref(root);
	m->first_node = (int)(request - m->requests);
	m->told_us = clock_us();
	m->took_us = clock_us() - answer->sent_us;
	m->again_us = clock_us() + pause_after_response_us(m);
}

static bool is_red_under_master(const struct red_monitor *m, int node)
{
	const struct track *track = observe_track(m->observe);

	return !track_is_victim(track, node) && track_answers(track, node) &&
	       track_view(track, node)->master_id && track_health(track, node) == HEALTH_RED;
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

/* Returns a red node that has not been asked since the last response, or -1. */
static int find_node_to_ask(const struct red_monitor *m)
{
	for (int k = 0; k < count_nodes(m); k++) {
		int node = (m->first_node + k) % count_nodes(m);
		const struct red_request *request = &m->requests[node];

		if (is_red_under_master(m, node) && !request->has_failed && !is_under_way(request))
			return node;
	}
	return -1;
}

static int count_requests_under_way(const struct red_monitor *m)
{
	int n = 0;

	for (int i = 0; i < count_nodes(m); i++)
		n += is_under_way(&m->requests[i]);
	return n;
}

static void ask_node(struct red_monitor *m, int node)
{
	struct client client = observe_client(m->observe);
	struct red_request *request = &m->requests[node];
	mem_auto char *url = mem_printf("%s%s", client_node(client, (size_t)node).url,
					m->is_held ? BRIEF_PATH : INDICES_PATH);

	http_call_free(request->call);
	*request = (struct red_request){.monitor = m,
					.call = http_call_new(client.http, url, ASK_LIMIT_US,
							      MAX_RESPONSE_BYTES, on_response,
							      request)};
	http_send(request->call);
	if (!m->is_held && !m->asking_since_us)
		m->asking_since_us = clock_us();
	/* If this node is slow, the next one is asked too. All of them may be busy, so each waits
	 * longer than the one before. */
	m->again_us =
		clock_us() + count_requests_under_way(m) * track_max(2 * m->took_us, ASK_EVERY_US);
}

static void ask_next_node(struct red_monitor *m)
{
	int node = find_node_to_ask(m);

	if (node >= 0) {
		if (is_red_confirmed(m, node))
			ask_node(m, node);
		return;
	}
	if (count_requests_under_way(m))
		return;
	/* Every node has failed to tell, which excuses nothing. */
	if (m->asking_since_us)
		end_excuse(m, m->asking_since_us);
	drop_requests(m);
	m->again_us = clock_us() + ASK_EVERY_US;
}

static void on_timer(void *arg)
{
	struct red_monitor *m = arg;
	bool is_red = false;

	loop_timer_set(observe_client(m->observe).loop, &m->timer, clock_us() + TICK_US);
	if (m->asking_since_us && clock_us() - m->asking_since_us >= RED_MONITOR_ASKING_US) {
		end_excuse(m, m->asking_since_us);
		give_up_on_names(m);
	}
	for (int i = 0; i < count_nodes(m); i++)
		is_red |= is_red_under_master(m, i);
	if (!is_red) {
		m->red_since_us = 0;
		red_tally_forget_response(&m->tally);
		return;
	}
	if (!m->red_since_us)
		m->red_since_us = clock_us();
	if (clock_us() >= m->again_us)
		ask_next_node(m);
}

void red_monitor_begin(struct red_monitor *m, struct observe *observe, int64_t base_us)
{
	const struct driver *driver = observe_client(observe).driver;

	*m = (struct red_monitor){.observe = observe,
				  .base_us = base_us,
				  .begun_us = clock_us(),
				  /* Nobody uses the data of a cluster that rejoin has made. */
				  .only_records = driver && driver->ops->owns_nodes,
				  .excused_until_us = clock_us(),
				  .timer = {.fn = on_timer, .arg = m}};
	loop_timer_set(observe_client(observe).loop, &m->timer, clock_us() + TICK_US);
}

void red_monitor_hold(struct red_monitor *m, bool is_held)
{
	if (is_held == m->is_held)
		return;
	drop_requests(m);
	give_up_on_names(m);
	m->is_held = is_held;
	m->again_us = 0;
}

void red_monitor_end(struct red_monitor *m)
{
	loop_timer_stop(observe_client(m->observe).loop, &m->timer);
	for (int i = 0; i < count_nodes(m); i++) {
		http_call_free(m->requests[i].call);
		m->requests[i].call = NULL;
	}
	give_up_on_names(m);
	judge_time_without_excuse(m);
}

void red_monitor_done(struct red_monitor *m)
{
	red_tally_done(&m->tally);
}

/* ---- the sentence ---------------------------------------------------------------------------- */

#define UNREAD "; rejoin could not read which indices were unavailable"
#define NOT_ACCEPTED ", which the plan does not accept"

/* Adds "; index a was unavailable" and the ending. Returns false if there is no such index. */
static bool add_indices(const struct red_monitor *m, enum red_verdict verdict, size_t n_most,
			const char *ending, struct str *text)
{
	vec_auto red_indices_names names = {};

	red_tally_list(&m->tally, verdict, &names);
	if (!names.n)
		return false;
	str_add(text, "; ");
	bool is_plural = red_indices_add_names(text, &names, n_most);

	str_addf(text, " %s unavailable%s", is_plural ? "were" : "was", ending);
	return true;
}

/* If only the polls have failed the drill, any index that the plan does not accept may be why. */
static void add_unaccepted(const struct red_monitor *m, size_t n_most, struct str *text)
{
	if (!add_indices(m, RED_STUCK, n_most, NOT_ACCEPTED, text) &&
	    !add_indices(m, RED_EXCUSED, n_most, NOT_ACCEPTED, text))
		str_add(text, UNREAD);
}

void red_monitor_describe_failure(const struct red_monitor *m, const char *during, struct str *text)
{
	str_add(text, "health was red");
	if (during)
		str_addf(text, " during %s,", during);
	str_add(text, " although there was a master");
	add_unaccepted(m, RED_INDICES_FEW_NAMES, text);
}

char *red_monitor_describe_unknown(const struct red_monitor *m)
{
	mem_auto char *result =
		m->refusal ? mem_printf("HTTP %ld", m->refusal) : mem_strdup("no usable response");

	return mem_printf("health was red, and no node told rejoin which indices were unavailable "
			  "(GET /_cluster/health?level=indices: %s)",
			  result);
}

/* Says why red health has failed nothing, although no index has a name. */
static const char *why_names_are_needless(const struct red_monitor *m, int64_t red_us)
{
	if (accepts_all(m))
		return "the plan lets any index turn red";
	if (needs_names(m) && red_us >= RED_LASTING_US)
		return "the plan lets some indices turn red";
	return "that was brief, or shards were starting";
}

void red_monitor_describe(const struct red_monitor *m, const char *during, struct str *text)
{
	int64_t red_us = track_max(longest_red_us(m, m->begun_us), m->tally.longest_stuck_us);

	if (!red_us)
		return;
	mem_auto char *red = red_health_text(red_us);

	str_add(text, red);
	if (during)
		str_addf(text, " during %s", during);
	str_add(text, ", although there was a master");
	if (m->is_unplanned) {
		add_unaccepted(m, MAX_NAMES_IN_RECORD, text);
	} else {
		add_indices(m, RED_EXCUSED, MAX_NAMES_IN_RECORD,
			    " only briefly or while shards were starting, so the plan need not "
			    "accept that",
			    text);
		str_add(text, m->is_unknown ? UNREAD : "");
	}
	add_indices(m, RED_ACCEPTED, MAX_NAMES_IN_RECORD,
		    m->only_records ? "" : ", which the plan accepts", text);
	if (!m->tally.verdicts && !m->is_unplanned && !m->is_unknown && !m->only_records)
		str_addf(text, UNREAD ", but %s", why_names_are_needless(m, red_us));
}
