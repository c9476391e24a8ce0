/* masterless: for how long each survivor had no master, between the fault and the start. */
#include "schema/track/state.h"

enum masterless_state {
	NEVER_WITHOUT_MASTER,
	WITHOUT_MASTER,
	WITH_MASTER_AGAIN,
};

/* The sum of one survivor's times without a master. */
struct masterless_sum {
	enum masterless_state state;
	struct interval length; /* of the times that have ended */
	struct interval lost;	/* WITHOUT_MASTER: since when */
	int64_t polled_us;	/* Until then, the polls show no further change. */
};

static void add_time(struct masterless_sum *sum, struct interval lost, struct interval found)
{
	struct interval length = gap_length(&(struct master_gap){lost, found});

	sum->state = WITH_MASTER_AGAIN;
	sum->length.lo_us += length.lo_us;
	sum->length.hi_us += length.hi_us;
}

/* from is NULL if no node had a master before the fault. */
static void note_view_change(struct masterless_sum *sum, const struct snapshot *from,
			     const struct snapshot *to, struct interval at)
{
	if (sum->state == WITHOUT_MASTER) {
		if (to->master_id)
			add_time(sum, sum->lost, at);
	} else if (!to->master_id) {
		sum->state = WITHOUT_MASTER;
		sum->lost = at;
	} else if (from && !track_same_office(from, to)) {
		/* It lost one master and found the next between two answers. */
		add_time(sum, interval_point(at.lo_us), at);
	}
}

static struct masterless_sum sum_until_start(const struct track *t, const struct track_node *n)
{
	const struct snapshot *view = t->old_master_view;
	struct masterless_sum sum = {.state = NEVER_WITHOUT_MASTER, .polled_us = n->view_sent_us};

	track_each_change (c, t) {
		struct interval at = interval_after(c->at, t->steps.fault_issued_us);

		if (c->node != n->ordinal)
			continue;
		/* Later times without a master may be due to the healing. */
		if (track_is_after_start(t, at)) {
			if (t->version >= SINCE_MASTERLESS_AS_POLLED)
				sum.polled_us = at.lo_us;
			break;
		}
		note_view_change(&sum, view, c->to, at);
		view = c->to;
	}
	return sum;
}

void masterless_add_times(const struct track *t, metric_values *values)
{
	track_each_survivor (n, t) {
		struct masterless_sum sum = sum_until_start(t, n);
		struct metric_value value;

		if (sum.state == NEVER_WITHOUT_MASTER)
			continue;
		if (sum.state == WITHOUT_MASTER) {
			int64_t until_us = track_not_until(t, sum.polled_us).lo_us;

			sum.length.lo_us += track_max(0, until_us - sum.lost.hi_us);
			sum.length.hi_us = TRACK_NEVER;
		}
		value = metric_value_of_length(METRIC_MASTERLESS, ORIGIN_OWN, sum.length);
		value.observer = n->ordinal;
		vec_push(values, value);
	}
}
