#include "schema/derive/derive.h"

/* Finds the gaps in rejoin's contact with the cluster. The caller frees them with vec_done. */
static time_spans find_contact_gaps(const struct trial_rows *rows)
{
	time_spans gaps = {0};

	if (rows->version >= SINCE_REQUESTS_IN_GAPS && rows->has[INCIDENT_NO_CONTACT])
		watch_gaps_find_unseen(rows, 0, &gaps);
	return gaps;
}

/* ---- the write probe ---- */

static int64_t write_sent_us(const struct trial_rows *rows, const struct write_row *write)
{
	return rows->base_us + (write->due_us + write->late_us);
}

static int64_t write_done_us(const struct trial_rows *rows, const struct write_row *write)
{
	return write_sent_us(rows, write) + write->took_us;
}

/* Returns the time from an acknowledged write, which was applied at some moment in [sent, done],
 * until to_us. */
static struct interval time_since_write(const struct trial_rows *rows,
					const struct write_row *write, int64_t to_us)
{
	return (struct interval){to_us - write_done_us(rows, write),
				 to_us - write_sent_us(rows, write)};
}

bool client_times_write_gap(const struct trial_rows *rows, int64_t fault_us,
			    struct metric_value *ret_value)
{
	/* Two writes may be this far apart although nothing has happened. */
	int64_t usual_us = 2 * rows->write_period_us;
	const struct write_row *last = NULL;
	struct interval gap, longest = {0, 0}; /* hi_us 0: none yet */

	/* The writes are in the order of done_us. */
	vec_for (write, &rows->writes) {
		if (write->outcome != SAMPLE_OK)
			continue;
		if (write_done_us(rows, write) > fault_us) {
			if (!last)
				return false;
			gap = time_since_write(rows, last, write_done_us(rows, write));
			if (longest.hi_us == 0 || gap.lo_us > longest.lo_us)
				longest = gap;
		}
		last = write;
	}
	if (!last)
		return false;

	/* The longest gap may be the one that lasted until writing ended. */
	gap = time_since_write(rows, last, rows->write_end_us);
	if (gap.lo_us > longest.lo_us && gap.lo_us > usual_us)
		*ret_value = metric_value_at_least(METRIC_WRITE_GAP, ORIGIN_OWN, gap.lo_us);
	else if (longest.hi_us == 0)
		return false;
	else if (longest.lo_us < usual_us)
		*ret_value = metric_value_at_most(METRIC_WRITE_GAP, ORIGIN_OWN, longest.hi_us);
	else
		*ret_value = metric_value_between(METRIC_WRITE_GAP, ORIGIN_OWN, longest.lo_us,
						  longest.hi_us);
	return true;
}

/* Returns the longest part of this time in which rejoin's writes could reach the cluster. */
static int64_t longest_contact_us(const time_spans *gaps, int64_t from_us, int64_t to_us)
{
	int64_t longest_us = 0;

	vec_for (gap, gaps) {
		longest_us = track_max(longest_us, track_min(gap->lo_us, to_us) - from_us);
		from_us = track_max(from_us, gap->hi_us + CONTACT_RETURNING_US);
	}
	return track_max(longest_us, to_us - from_us);
}

/* Returns for how long the cluster itself has certainly acknowledged no write. */
static int64_t certain_write_gap_us(const struct trial_rows *rows, const time_spans *gaps,
				    int64_t fault_us)
{
	int64_t longest_us = 0, last_us = fault_us;

	vec_for (write, &rows->writes) {
		if (write->outcome != SAMPLE_OK)
			continue;
		int64_t done_us = write_done_us(rows, write);

		if (done_us > fault_us)
			longest_us =
				track_max(longest_us, longest_contact_us(gaps, last_us, done_us));
		last_us = done_us;
	}
	return track_max(longest_us, longest_contact_us(gaps, last_us, rows->write_end_us));
}

static void add_write_gap(const struct trial_rows *rows, struct derived *to)
{
	const struct track_steps *steps = track_steps(to->track);
	struct metric_value gap;

	if (!client_times_write_gap(rows, steps->fault_issued_us, &gap))
		return;
	vec_auto time_spans gaps = find_contact_gaps(rows);

	if (gaps.n)
		gap.lo_us = track_min(gap.lo_us,
				      certain_write_gap_us(rows, &gaps, steps->fault_issued_us));
	if (gaps.n && !gap.lo_us && gap.censored == CENSORED_NOT)
		gap = metric_value_at_most(METRIC_WRITE_GAP, ORIGIN_OWN, gap.hi_us);
	/* Without a fault, it is a noise floor like the other metrics. */
	if (steps->noop && gap.censored == CENSORED_NOT)
		gap = metric_value_at_most(METRIC_WRITE_GAP, ORIGIN_OWN, gap.hi_us);
	vec_push(&to->metrics, gap);
}

/* ---- the change probe ---- */

/* A request that goes to another node than the one before replaces one that was given up. */
static const struct change_row *find_first_unrefused(const struct trial_rows *rows)
{
	const struct change_row *first = &rows->changes.v[rows->changes.n - 1];

	while (rows->version >= SINCE_COLLECTOR_STALLS && first > rows->changes.v &&
	       first[-1].node != first->node)
		first--;
	return first;
}

/* Returns until when a request is known to have waited at a node that responded to polls. */
static int64_t waited_until_us(const struct trial_rows *rows, const struct change_row *change)
{
	int64_t polled_us = rows_last_answer_us(rows, change->node, change->done_us);

	return polled_us > change->sent_us ? polled_us : TRACK_NEVER;
}

/* A node is asked for a change once a poll has shown that it has a new master. Returns by how much
 * earlier the last request could have been sent, had the polls seen that at once. */
static int64_t request_delay_us(const struct trial_rows *rows, const struct derived *to)
{
	const struct change_row *first = find_first_unrefused(rows);
	const struct change_row *last = &rows->changes.v[rows->changes.n - 1];
	int64_t fault_us = track_outage_began(track_steps(to->track)).lo_us;
	int64_t earliest_us = first->sent_us;

	vec_for (change, to->changes) {
		if (change->node != first->node || !change->to->master_id)
			continue;
		if (change->at.hi_us > fault_us && change->at.hi_us <= first->sent_us)
			earliest_us = track_max(change->at.lo_us, fault_us);
	}
	/* Until the request before it was refused, the cluster did not work. */
	if (first > rows->changes.v)
		earliest_us = track_max(earliest_us, stall_earliest_end_us(rows, first[-1].sent_us,
									   first[-1].done_us));
	/* Nor did it work while a request waited in vain. */
	for (; first < last && rows->version >= SINCE_WAITING_UPDATES; first++)
		earliest_us = track_max(earliest_us, waited_until_us(rows, first));
	return track_max(0, last->sent_us - earliest_us);
}

/* Returns when the cluster may first have answered. An update that was still waiting for the old
 * master goes on to the new one, and may be accepted first. */
static int64_t first_answer_us(const struct trial_rows *rows, const struct change_row *last)
{
	vec_for (update, &rows->old_master_changes)
		if (last->acked && update->acked && update->done_us > last->sent_us)
			return track_min(update->done_us, last->done_us);
	return last->done_us;
}

/* The cluster may have worked again as soon as rejoin lost contact. Returns how long the outage is
 * known to have lasted by then; INT64_MAX: no gap began before until_us. */
static int64_t outage_before_gap_us(const struct trial_rows *rows, struct interval outage,
				    int64_t until_us)
{
	vec_auto time_spans gaps = find_contact_gaps(rows);

	vec_for (gap, &gaps)
		if (gap->lo_us < until_us && gap->hi_us > outage.lo_us)
			return track_max(0, gap->lo_us - outage.hi_us);
	return INT64_MAX;
}

/* Returns the time until a change was acknowledged. It ends when the answer comes. It could have
 * been shorter by as much as the stop, the request or the reading of its answer was delayed. */
static struct metric_value time_until_usable(const struct trial_rows *rows,
					     const struct derived *to)
{
	struct interval outage = track_outage_began(track_steps(to->track));
	const struct change_row *last = &rows->changes.v[rows->changes.n - 1];
	int64_t hi_us = last->done_us - outage.lo_us;
	int64_t lo_us = stall_earliest_end_us(rows, last->sent_us, first_answer_us(rows, last)) -
			outage.hi_us;

	if (last->acked && rows->version >= SINCE_LATE_POLLS)
		lo_us -= request_delay_us(rows, to);
	lo_us = track_min(lo_us, outage_before_gap_us(rows, outage, last->done_us));
	if (!last->acked)
		return metric_value_at_least(METRIC_USABLE, ORIGIN_FAULT_ISSUED, lo_us);
	/* A delayed stop may have reached the node only just before the answer. */
	if (outage.hi_us != outage.lo_us && lo_us <= 0)
		return metric_value_at_most(METRIC_USABLE, ORIGIN_FAULT_ISSUED, hi_us);
	return metric_value_between(METRIC_USABLE, ORIGIN_FAULT_ISSUED, lo_us, hi_us);
}

/* An update that was over before the outage began says nothing about its end. */
static bool was_asked_too_early(const struct trial_rows *rows, const struct derived *to)
{
	return rows->version >= SINCE_OBSERVED_ONSET &&
	       rows->changes.v[rows->changes.n - 1].done_us <=
		       track_outage_began(track_steps(to->track)).lo_us;
}

void client_times_add_metrics(const struct trial_rows *rows, struct derived *to)
{
	if (rows->write_period_us)
		add_write_gap(rows, to);
	if (rows->changes.n && !was_asked_too_early(rows, to))
		vec_push(&to->metrics, time_until_usable(rows, to));
}
