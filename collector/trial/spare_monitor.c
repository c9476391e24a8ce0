#include "collector/trial/result.h"
#include "collector/trial/trial.h"
#include "collector/variant/variation.h"
#include "lib/clock.h"

#define PERIOD_US (50 * US_PER_MS)

static void give_up_if_spare_has_joined(struct trial *t)
{
	struct err foreign = ERR_INIT;

	for (int i = 0; i < trial_n_nodes(t) && !foreign.code; i++) {
		const struct snapshot *view = track_view(trial_track(t), i);

		if (view && view->master_id)
			variation_check_view(t->session->variation, view, &foreign);
	}
	if (!foreign.code)
		return;
	result_give_up(t, OUTCOME_INSTRUMENT_ERROR, "the trial does not count: %s", foreign.text);
	/* The trial does not poll the spare, so it would miss its election as master. */
	t->has_spare_joined = true;
	result_end_run(t);
}

static void on_timer(void *arg)
{
	struct trial *t = arg;
	const struct session *s = t->session;

	give_up_if_spare_has_joined(t);
	if (loop_interrupted(s->loop) || trial_is_over(t) || t->anomaly.kind || t->result.ends_run)
		variation_start_spares(s->variation);
	loop_timer_set(s->loop, &t->spares_timer, clock_us() + PERIOD_US);
}

void spare_monitor_begin(struct trial *t)
{
	t->spares_timer = (struct loop_timer){.fn = on_timer, .arg = t};
	if (t->session->plan->varies == VARIES_SIZE)
		loop_timer_set(t->session->loop, &t->spares_timer, clock_us());
}

void spare_monitor_end(struct trial *t)
{
	loop_timer_stop(t->session->loop, &t->spares_timer);
}
