#include "collector/cluster/monitor.h"
#include "collector/cluster/dropouts.h"
#include "collector/cluster/red_monitor.h"
#include "lib/cli/log.h"
#include "lib/cli/slow_wait.h"
#include "lib/clock.h"
#include "lib/mem.h"

static constexpr int64_t TICK_US = 100 * US_PER_MS;
static constexpr int64_t LONG_PAUSE_US = 60 * US_PER_S;
static constexpr int64_t VERDICT_US = RED_MONITOR_ASKING_US + RED_LASTING_US;
static constexpr size_t MAX_NAMED_NODES = 4;

struct monitor {
	const struct session *session;
	int cluster;		 /* index into plan->clusters; -1: none yet */
	plan_hosts hosts;	 /* a copy, because each turn identifies the nodes again */
	struct observe *observe; /* NULL while a trial polls */
	int64_t base_us;
	struct loop_timer timer;

	bool has_changed_cluster;
	bool is_in_long_pause;
	bool is_left_red;      /* by a trial that has gone wrong, and not whole since */
	const char *hook;      /* the key of the hook whose nodes are not all back; or NULL */
	int64_t hook_ended_us; /* INT64_MAX while it runs */

	/* Red health is recorded once for each period. Another one begins with a hook, a long pause
	 * or the first change. */
	struct red_monitor red;
	const char *period_hook; /* which gets the blame; or NULL */
	bool has_recorded_red_failure;

	struct dropouts dropouts;
	char *failure;
	char *unknown_red; /* what red_monitor_describe_unknown has said; or NULL */
	bool has_refused;
};

static bool only_records(const struct monitor *m)
{
	return !m->has_changed_cluster || m->is_in_long_pause;
}

static void fail_drill(struct monitor *m, const char *detail)
{
	cluster_add_incident(m->session, 0, INCIDENT_UNPLANNED, detail);
	if (!m->failure)
		m->failure = mem_strdup(detail);
}

/* ---- red health ------------------------------------------------------------------------------ */

static void judge_red_health(struct monitor *m)
{
	str_auto struct str detail = STR_INIT;

	if (m->red.is_unknown && !m->unknown_red)
		m->unknown_red = red_monitor_describe_unknown(&m->red);
	if (!m->red.is_unplanned || m->has_recorded_red_failure)
		return;
	m->has_recorded_red_failure = true;
	red_monitor_describe_failure(&m->red, m->period_hook, &detail);
	if (m->period_hook)
		str_add(&detail,
			"; make the hook wait for green health after each restart, or list "
			"the indices in may_turn_red");
	fail_drill(m, detail.s);
}

static void begin_period(struct monitor *m)
{
	/* A poll of health only counts together with the state polls around it. */
	observe_forget(m->observe, clock_us() - VERDICT_US);
	red_monitor_begin(&m->red, m->observe, m->base_us);
	m->red.only_records = only_records(m) || m->is_left_red;
	m->period_hook = m->hook;
	m->has_recorded_red_failure = false;
}

static void end_period(struct monitor *m)
{
	str_auto struct str detail = STR_INIT;

	red_monitor_end(&m->red);
	judge_red_health(m);
	red_monitor_describe(&m->red, m->is_in_long_pause ? "pause.between" : m->period_hook,
			     &detail);
	/* The trial has recorded that. */
	if (detail.n && !m->is_left_red)
		cluster_add_incident(m->session, 0, INCIDENT_HEALTH_RED, detail.s);
	red_monitor_done(&m->red);
}

/* Red health that goes on stays in its period, because each part of it alone could be too brief. */
static void renew_period_unless_red(struct monitor *m)
{
	if (m->red.red_since_us)
		return;
	end_period(m);
	begin_period(m);
}

/* ---- dropouts -------------------------------------------------------------------------------- */

static void record_dropouts(struct monitor *m, enum dropout_kind kind)
{
	plan_texts *names = &m->dropouts.returned[kind];
	str_auto struct str detail = STR_INIT;

	if (!names->n)
		return;
	str_add_list(&detail, (const char *const *)names->v, names->n, MAX_NAMED_NODES);
	str_add(&detail, " dropped out of the cluster, and returned without a restart");
	if (kind == DROPOUT_UNPLANNED) {
		fail_drill(m, detail.s);
	} else {
		cluster_add_incident(m->session, 0, INCIDENT_CHANGED_UNSEEN, detail.s);
		log_warn("%s; that fails no drill before its first change, or in a long pause",
			 detail.s);
	}
	vec_free(names);
}

static bool has_trial_victims(const struct monitor *m)
{
	struct observe *observe = m->session->observe;

	for (int i = 0; i < (int)client_n_nodes(observe_client(observe)); i++)
		if (track_is_victim(observe_track(observe), i))
			return true;
	return false;
}

static void look_for_dropouts(struct monitor *m)
{
	enum dropout_kind kind = DROPOUT_UNPLANNED;

	if (m->hook)
		kind = DROPOUT_EXCUSED;
	else if (only_records(m))
		kind = DROPOUT_RECORDED;
	dropouts_look(&m->dropouts, m->observe ? m->observe : m->session->observe, kind);
	if (m->hook && m->dropouts.whole_us > m->hook_ended_us)
		m->hook = NULL;
	record_dropouts(m, DROPOUT_RECORDED);
	record_dropouts(m, DROPOUT_UNPLANNED);
}

/* ---- polling --------------------------------------------------------------------------------- */

static void look(struct monitor *m)
{
	if (m->observe || !has_trial_victims(m))
		look_for_dropouts(m);
	if (m->observe)
		judge_red_health(m);
}

static void on_timer(void *arg)
{
	struct monitor *m = arg;

	loop_timer_set(m->session->loop, &m->timer, clock_us() + TICK_US);
	/* An incident must not be rolled back with somebody else's rows. */
	if (store_is_in_transaction(m->session->store))
		return;
	look(m);
	if (!m->observe)
		return;
	if (m->is_left_red &&
	    track_is_whole(observe_track(m->observe), 0, HEALTH_YELLOW, NULL, 0)) {
		end_period(m);
		m->is_left_red = false;
		begin_period(m);
	}
	if (m->period_hook != m->hook)
		renew_period_unless_red(m);
}

/* The spares are left out, because silent nodes would make a large cluster's polls quicker. */
static void begin_polls(struct monitor *m)
{
	const struct session *s = m->session;

	vec_for (host, &s->plan->clusters.v[m->cluster].hosts)
		if (plan_spare_rank(s->plan, host->name) < 0)
			vec_push(&m->hosts,
				 (struct plan_host){
					 .url = mem_strdup(host->url),
					 .name = mem_strdup(host->name),
					 .master_eligible = host->master_eligible,
					 .process.product = mem_strdup(host->process.product),
					 .process.version = mem_strdup(host->process.version)});
	m->observe =
		cluster_observe(s->plan, m->cluster, client_of_hosts(s->loop, s->http, &m->hosts));
	m->base_us = clock_us();
	observe_begin(m->observe, m->base_us);
	begin_period(m);
}

/* It drops the requests under way, so that no trial has to wait for them. */
static void end_polls(struct monitor *m)
{
	struct plan_host *host;

	if (!m->observe)
		return;
	look(m);
	end_period(m);
	observe_free(m->observe);
	m->observe = NULL;
	vec_each (host, &m->hosts)
		plan_host_done(host);
	vec_done(&m->hosts);
}

struct monitor *monitor_new(const struct session *s)
{
	if (s->driver->ops->owns_nodes || !s->plan->clusters.v[0].hosts.n)
		return NULL;
	struct monitor *m = mem_alloc(sizeof *m);

	*m = (struct monitor){.session = s, .cluster = -1, .timer = {.fn = on_timer, .arg = m}};
	return m;
}

void monitor_follow(struct monitor *m, int cluster)
{
	if (!m)
		return;
	if (m->session->plan->varies)
		cluster = cluster_with_all_nodes(m->session->plan);
	if (cluster == m->cluster)
		return;
	end_polls(m);
	if (!m->session->plan->varies) {
		dropouts_done(&m->dropouts);
		m->has_changed_cluster = m->is_left_red = false;
	}
	m->cluster = cluster;
	begin_polls(m);
	loop_timer_set(m->session->loop, &m->timer, clock_us() + TICK_US);
}

void monitor_end(struct monitor *m)
{
	if (!m)
		return;
	monitor_await_verdict(m);
	end_polls(m);
	loop_timer_stop(m->session->loop, &m->timer);
}

void monitor_free(struct monitor *m)
{
	if (!m)
		return;
	dropouts_done(&m->dropouts);
	free(m->failure);
	free(m->unknown_red);
	free(m);
}

/* ---- the verdict ----------------------------------------------------------------------------- */

const char *monitor_failure(const struct monitor *m)
{
	return m ? m->failure : NULL;
}

static bool has_verdict(void *red)
{
	return !red_monitor_is_undecided(red);
}

bool monitor_await_verdict(struct monitor *m)
{
	if (!m || !m->observe || has_verdict(&m->red))
		return true;
	SLOW_WAIT(m->session->loop, "the red indices to recover");

	return loop_wait(m->session->loop, has_verdict, &m->red, clock_us() + VERDICT_US, true) !=
	       LOOP_INTERRUPTED;
}

int monitor_check(struct monitor *m, struct err *err)
{
	if (!m)
		return 0;
	look(m);
	if (m->observe)
		renew_period_unless_red(m);
	m->has_refused = m->failure || m->unknown_red;
	if (!m->has_refused)
		return 0;
	return err_set(err, ERR_ENV, "%s", m->failure ? m->failure : m->unknown_red);
}

bool monitor_has_refused(const struct monitor *m)
{
	return m && m->has_refused;
}

/* ---- what the run is doing ------------------------------------------------------------------- */

void monitor_note_change(struct monitor *m, const char *spare)
{
	if (!m)
		return;
	if (spare)
		dropouts_note_stop(&m->dropouts, spare);
	if (m->has_changed_cluster)
		return;
	end_period(m);
	m->has_changed_cluster = true;
	begin_period(m);
}

void monitor_begin_hook(struct monitor *m, const char *key)
{
	if (!m || !m->observe)
		return;
	m->hook = key;
	m->hook_ended_us = INT64_MAX;
	renew_period_unless_red(m);
}

void monitor_end_hook(struct monitor *m)
{
	if (m)
		m->hook_ended_us = clock_us();
}

static void set_long_pause(struct monitor *m, bool is_in_long_pause)
{
	if (!m || m->session->plan->pause.between_us <= LONG_PAUSE_US)
		return;
	end_period(m);
	m->is_in_long_pause = is_in_long_pause;
	observe_set_slow(m->observe, is_in_long_pause);
	begin_period(m);
}

void monitor_begin_pause(struct monitor *m)
{
	set_long_pause(m, true);
}

void monitor_end_pause(struct monitor *m)
{
	set_long_pause(m, false);
}

void monitor_begin_trial(struct monitor *m)
{
	if (m)
		end_polls(m);
}

void monitor_end_trial(struct monitor *m, bool has_fault, bool has_gone_wrong)
{
	if (!m)
		return;
	const struct track *track = observe_track(m->session->observe);
	int node = track_node_with_master(track);

	m->has_changed_cluster |= has_fault;
	m->hook = NULL;
	m->is_left_red = has_gone_wrong && (node < 0 || track_health(track, node) == HEALTH_RED);
	if (has_gone_wrong)
		dropouts_done(&m->dropouts);
	begin_polls(m);
}
