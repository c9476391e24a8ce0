/* Every step is worked out twice: with all timers in the luckiest phase, and in the unluckiest. */
#include "collector/inspect/forecast/model.h"
#include "lib/clock.h"

enum luck { BEST, WORST };

#define NEVER (INT64_MAX / 4) /* small enough to add to */

/* These four were chosen to fit the recordings of data/studies/failures from before it measured
 * keep-alives. They cover an election and the first change. */
#define QUICK_ELECTION_US (300 * US_PER_MS)
#define ELECTION_AFTER_STOP_US (1500 * US_PER_MS) /* all nodes miss the master at once */
#define SLOW_ELECTION_US (2500 * US_PER_MS) /* a node that still has a master refuses its vote */
#define BACKLOG_US (4 * US_PER_S)	    /* for the work that piles up while publications wait */

#define USUAL_ELECTION_WAIT_US (100 * US_PER_MS) /* which the times above include */
#define PUBLICATION_GAP_US (500 * US_PER_MS)	 /* at most, from one to the next */

/* Linux sends again after 0.2 s, then waits twice as long each time, but at most 120 s. */
#define FIRST_RETRY_US (200 * US_PER_MS)
#define LAST_RETRY_US (120 * US_PER_S)

enum {
	/* The new master publishes its election, and then the change. Before it acknowledges the
	 * change, it may publish twice more where the shards go. */
	FEWEST_PUBLICATIONS = 2,
	MOST_PUBLICATIONS = 4,
	LONGEST_KEEP_ALIVE_S = 300, /* The servers shorten the kernel's times to this. */
	MOST_PROBES = 127,	    /* Linux refuses more. */
};

static int64_t least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t most(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

/* ---- when a node notices that another is lost ------------------------------------------------ */

/* From the first check that gets no answer until the node counts as lost. */
static int64_t checks_us(const struct model_checks *checks)
{
	return checks->n_tries * checks->timeout_us + (checks->n_tries - 1) * checks->interval_us;
}

/* The first check after the loss may be a whole interval away. */
static int64_t first_check_us(const struct model_settings *settings, enum luck luck)
{
	return luck == WORST ? settings->leader.interval_us : 0;
}

/* Linux lets a long timer fire up to an eighth late. */
static int64_t kernel_timer_us(int64_t due_us, enum luck luck)
{
	return luck == WORST ? due_us + due_us / 8 : due_us;
}

/* From the loss until the kernel gives up sending a check again. */
static int64_t retries_end_us(const struct model_settings *settings, enum luck luck)
{
	int64_t wait_us = FIRST_RETRY_US, sum_us = 0;

	for (int64_t i = 0; i <= settings->n_retries; i++) {
		sum_us += wait_us;
		wait_us = least(2 * wait_us, LAST_RETRY_US);
	}
	return first_check_us(settings, luck) + kernel_timer_us(sum_us, luck);
}

struct model_keep_alive model_keep_alive_of(const struct model_settings *settings)
{
	const struct model_keep_alive *kernel = &settings->kernel_keep_alive;
	struct model_keep_alive used = settings->keep_alive;

	if (used.idle_s < 1)
		used.idle_s = least(kernel->idle_s, LONGEST_KEEP_ALIVE_S);
	if (used.interval_s < 1)
		used.interval_s = least(kernel->interval_s, LONGEST_KEEP_ALIVE_S);
	if (used.n_probes < 1 || used.n_probes > MOST_PROBES)
		used.n_probes = kernel->n_probes;
	return used;
}

/* From the loss until the kernel gives up probing an idle connection. */
static int64_t probes_end_us(const struct model_settings *settings, enum luck luck)
{
	struct model_keep_alive used = model_keep_alive_of(settings);
	int64_t probing_us = used.n_probes * used.interval_s * US_PER_S;
	int64_t first_probe_us = most(used.idle_s, used.interval_s) * US_PER_S;

	if (!settings->keeps_alive)
		return NEVER;
	/* Linux does not probe while data is unanswered, so one ping spoils it. Rare pings may miss
	 * the probing. A connection that was just used skips one ping, but not two. */
	if (settings->ping_us > 0 && (luck == WORST || 2 * settings->ping_us <= probing_us))
		return NEVER;
	return kernel_timer_us(luck == WORST ? first_probe_us + probing_us : probing_us, luck);
}

bool model_relies_on_keep_alives(const struct model_settings *settings)
{
	int64_t otherwise_us = checks_us(&settings->leader) + checks_us(&settings->follower) +
			       settings->publish_timeout_us;

	return probes_end_us(settings, BEST) < least(otherwise_us, retries_end_us(settings, BEST));
}

/* A node has many connections to each other one. If one of them closes, it closes them all. */
static int64_t closed_us(const struct model_settings *settings, enum model_loss loss,
			 enum luck luck)
{
	if (loss == MODEL_STOP)
		return 0;
	if (loss != MODEL_SILENCE)
		return NEVER;
	return least(retries_end_us(settings, luck), probes_end_us(settings, luck));
}

/* One way in which a failure may go. */
struct course {
	const struct forecast_cluster *cluster;
	enum model_loss loss;
	enum luck luck;
	const struct model_group *lost; /* the master was one of these */
};

/* From the loss until a node with these settings misses its master. */
static int64_t missed_us(const struct course *course, const struct model_settings *settings)
{
	const struct model_settings *master = &course->lost->settings;
	int64_t check_us = first_check_us(settings, course->luck);

	/* The disk may hang right after a check of it. The master then rejects the next check. */
	if (course->loss == MODEL_DISK)
		return (course->luck == WORST ? master->disk_interval_us : 0) +
		       master->disk_timeout_us + check_us;
	return least(closed_us(settings, course->loss, course->luck),
		     check_us + checks_us(&settings->leader));
}

/* ---- the election ---------------------------------------------------------------------------- */

static int64_t count_nodes(const struct forecast_cluster *cluster)
{
	int64_t n = 0;

	vec_for (group, &cluster->groups)
		n += group->n_nodes;
	return n;
}

static int64_t count_survivors(const struct course *course, const struct model_group *group)
{
	return group == course->lost ? group->n_nodes - 1 : group->n_nodes;
}

/* From the loss until enough nodes miss the master to elect another. */
static int64_t quorum_us(const struct course *course)
{
	int64_t n_nodes = count_nodes(course->cluster);
	int64_t n_voters = n_nodes % 2 ? n_nodes : n_nodes - 1;
	int64_t n_needed = n_voters / 2 + 1, earliest_us = NEVER;

	/* Of an even number of nodes, one has no vote. It may be the quickest. */
	if (course->luck == WORST)
		n_needed += n_nodes - n_voters;
	vec_for (group, &course->cluster->groups) {
		int64_t at_us = missed_us(course, &group->settings), n_ready = 0;

		if (at_us >= earliest_us)
			continue;
		vec_for (other, &course->cluster->groups)
			if (missed_us(course, &other->settings) <= at_us)
				n_ready += count_survivors(course, other);
		if (n_ready >= n_needed)
			earliest_us = at_us;
	}
	return earliest_us;
}

static int64_t election_us(const struct course *course, const struct model_settings *successor)
{
	int64_t longer_wait_us = most(0, successor->election_wait_us - USUAL_ELECTION_WAIT_US);

	if (course->luck == BEST)
		return QUICK_ELECTION_US;
	if (course->loss == MODEL_STOP)
		return ELECTION_AFTER_STOP_US + longer_wait_us;
	return SLOW_ELECTION_US + longer_wait_us;
}

/* ---- the publications ------------------------------------------------------------------------ */

/* Returns how many publications of the new master wait for the lost node, if the connection stays
 * open. Those that begin after the node's removal do not wait. One that has begun goes on. */
static int64_t count_waits(const struct course *course, const struct model_settings *successor)
{
	int64_t timeout_us = successor->publish_timeout_us;
	int64_t removed_us =
		least(checks_us(&successor->follower), timeout_us + successor->lag_timeout_us);

	/* A node with a hanging disk rejects its first check. */
	if (course->loss == MODEL_DISK)
		return 1;
	if (course->luck == WORST)
		return least(MOST_PUBLICATIONS, 1 + (removed_us + PUBLICATION_GAP_US) / timeout_us);
	return least(FEWEST_PUBLICATIONS + (course->cluster->is_recent_elasticsearch ? 1 : 0),
		     1 + removed_us / (timeout_us + PUBLICATION_GAP_US));
}

/* From the loss until this successor has accepted a change. ready_us is when a quorum missed the
 * old master. */
static int64_t works_again_us(const struct course *course, const struct model_settings *successor,
			      int64_t ready_us)
{
	int64_t begin_us = most(ready_us, missed_us(course, successor));
	int64_t end_us = begin_us + count_waits(course, successor) * successor->publish_timeout_us;

	if (course->luck == WORST)
		end_us += BACKLOG_US;
	/* A closed connection ends every wait. */
	end_us = least(end_us, closed_us(successor, course->loss, course->luck));
	return most(begin_us, end_us) + election_us(course, successor);
}

/* ---- the whole ------------------------------------------------------------------------------- */

bool model_has_successor(const struct forecast_cluster *cluster)
{
	int64_t n_candidates = 0;

	vec_for (group, &cluster->groups)
		if (!group->only_votes)
			n_candidates += group->n_nodes;
	/* Of two nodes, only the master votes. */
	return count_nodes(cluster) >= 3 && n_candidates >= 2;
}

struct model_range model_downtime(const struct forecast_cluster *cluster, enum model_loss loss)
{
	struct model_range range = {.least_us = NEVER};

	vec_for (lost, &cluster->groups) {
		struct course best = {cluster, loss, BEST, lost};
		struct course worst = {cluster, loss, WORST, lost};
		int64_t earliest_us, latest_us;

		if (lost->only_votes || !lost->n_nodes)
			continue;
		earliest_us = quorum_us(&best);
		latest_us = quorum_us(&worst);
		vec_for (next, &cluster->groups) {
			if (next->only_votes || !count_survivors(&best, next))
				continue;
			range.least_us = least(range.least_us,
					       works_again_us(&best, &next->settings, earliest_us));
			range.most_us = most(range.most_us,
					     works_again_us(&worst, &next->settings, latest_us));
		}
	}
	return range;
}
