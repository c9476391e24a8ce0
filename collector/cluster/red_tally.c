#include "collector/cluster/red_tally.h"
#include "collector/cluster/api/response.h"
#include "lib/format/json.h"
#include "schema/track/track.h"

/* If the number of red indices has not fallen for this long, no index is waiting for its turn. */
static constexpr int64_t LONGEST_TURN_US = 15'000'000;

static int64_t number_at(const json_t *object, const char *key)
{
	return json_integer_value(json_object_get(object, key));
}

static void set_number(json_t **object, const char *key, int64_t number)
{
	if (!*object)
		*object = json_object();
	json_set_new(*object, key, json_integer(number));
}

static bool is_red(const json_t *index)
{
	return str_same(json_text_at(index, "status"), health_names[HEALTH_RED]);
}

static void note_stuck(struct red_tally *tally, const char *name, int64_t stuck_us)
{
	tally->longest_stuck_us = track_max(tally->longest_stuck_us, stuck_us);
	if (stuck_us >= RED_LASTING_US)
		set_number(&tally->verdicts, name, RED_STUCK);
}

/* Returns for how long the index had waited at the last response, since the last progress. */
static int64_t unexcused_wait_us(const struct red_tally *tally, const char *name)
{
	return tally->sent_us -
	       track_max(number_at(tally->waiting_since_us, name), tally->progress_us);
}

static size_t count_red(json_t *indices)
{
	size_t n_red = 0;
	const char *name;
	json_t *index;

	json_object_foreach (indices, name, index)
		n_red += is_red(index);
	return n_red;
}

/* An index that is no longer red, although no other one has made way, did not wait for its turn. */
static void judge_ended_waits(struct red_tally *tally, const json_t *indices)
{
	const char *name;
	json_t *value;

	json_object_foreach (tally->initializing, name, value)
		if (!is_red(json_object_get(indices, name)))
			return;
	json_object_foreach (tally->waiting_since_us, name, value)
		if (!is_red(json_object_get(indices, name)))
			note_stuck(tally, name, unexcused_wait_us(tally, name));
}

static void judge_waits(struct red_tally *tally)
{
	bool may_be_queue = tally->sent_us - tally->initializing_us < RED_LASTING_US;
	const char *name;
	json_t *since;

	json_object_foreach (tally->waiting_since_us, name, since) {
		int64_t whole_us = tally->sent_us - json_integer_value(since);
		int64_t unexcused_us = unexcused_wait_us(tally, name);

		if (whole_us > number_at(tally->longest_wait_us, name))
			set_number(&tally->longest_wait_us, name, whole_us);
		if (json_object_get(tally->lost, name))
			note_stuck(tally, name, whole_us);
		else if (!may_be_queue || unexcused_us >= LONGEST_TURN_US)
			note_stuck(tally, name, unexcused_us);
	}
}

void red_tally_add(struct red_tally *tally, const struct plan *plan, bool accepts_all,
		   json_t *indices, int64_t sent_us, int64_t done_us)
{
	judge_ended_waits(tally, indices);

	size_t n_red = count_red(indices);
	bool has_progressed = n_red && n_red < tally->n_red;
	json_auto_t *earlier = json_incref(tally->waiting_since_us);
	const char *name;
	json_t *index;

	red_tally_forget_response(tally);
	tally->sent_us = sent_us;
	tally->n_red = n_red;
	tally->has_progressed = has_progressed;
	if (has_progressed)
		tally->progress_us = done_us;
	json_object_foreach (indices, name, index) {
		if (!is_red(index))
			continue;
		if (!json_object_get(tally->verdicts, name)) {
			bool is_accepted = accepts_all || response_is_probe_index(name) ||
					   red_indices_allows(plan, name);

			set_number(&tally->verdicts, name,
				   is_accepted ? RED_ACCEPTED : RED_EXCUSED);
		}
		if (number_at(index, "initializing_shards") > 0)
			set_number(&tally->initializing, name, 1);
		else if (number_at(tally->verdicts, name) != RED_ACCEPTED)
			set_number(&tally->waiting_since_us, name,
				   json_object_get(earlier, name) ? number_at(earlier, name)
								  : done_us);
	}
	if (tally->initializing)
		tally->initializing_us = done_us;
	judge_waits(tally);
}

void red_tally_forget_response(struct red_tally *tally)
{
	json_decref(tally->initializing);
	json_decref(tally->waiting_since_us);
	tally->initializing = tally->waiting_since_us = NULL;
	tally->n_red = 0;
	tally->has_progressed = false;
}

void red_tally_add_lost(struct red_tally *tally, const char *index)
{
	set_number(&tally->lost, index, 1);
	note_stuck(tally, index, number_at(tally->longest_wait_us, index));
}

void red_tally_done(struct red_tally *tally)
{
	red_tally_forget_response(tally);
	json_decref(tally->verdicts);
	json_decref(tally->longest_wait_us);
	json_decref(tally->lost);
}

bool red_tally_has_excuse(const struct red_tally *tally)
{
	return tally->has_progressed || tally->n_red > json_object_size(tally->waiting_since_us);
}

void red_tally_list(const struct red_tally *tally, enum red_verdict verdict,
		    red_indices_names *ret_names)
{
	const char *name;
	json_t *value;

	json_object_foreach (tally->verdicts, name, value)
		if (json_integer_value(value) == verdict)
			vec_push(ret_names, name);
	vec_sort(ret_names, str_order);
}
