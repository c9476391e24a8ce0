#include "collector/nodelog/log_store.h"
#include "lib/format/text.h"

enum { MAX_TEXT_BYTES = 1024, MAX_NAME_BYTES = 256 };

/* Returns the text as clean UTF-8, or NULL if there is none. The caller frees it. */
static char *clean_text(struct log_slice slice, size_t max_bytes)
{
	struct str clean = STR_INIT;

	if (!slice.s)
		return NULL;
	str_add(&clean, "");
	text_clean_line(slice.s, slice.n, max_bytes, &clean);
	return str_take(&clean);
}

static int add_event(struct store *store, int64_t trial_id, int64_t node_id,
		     const struct log_event *event, struct interval at, struct err *err)
{
	mem_auto char *master = clean_text(event->master, MAX_NAME_BYTES);
	mem_auto char *about = clean_text(event->about, MAX_NAME_BYTES);
	mem_auto char *text = clean_text(event->text, MAX_TEXT_BYTES);
	const struct store_log_event row = {
		.trial_id = trial_id,
		.node_id = node_id,
		.line = event->line,
		.kind = log_event_kind_names[event->kind],
		.utc_us = event->utc_us,
		.lo_us = at.lo_us,
		.hi_us = at.hi_us,
		.term = event->term,
		.state_version = event->state_version,
		.master = master,
		.about = about,
		.n_checks = event->n_checks,
		.ago_ms = event->ago_ms,
		.text = text,
	};

	return store_add_log_event(store, &row, err);
}

int log_store(struct store *store, int64_t trial_id, int64_t node_id, const struct str *text,
	      int64_t n_lines, const log_events *events, log_place_fn *place, void *arg,
	      struct err *err)
{
	store_add_log_chunk(store, trial_id, node_id, n_lines, text->s, text->n, err);
	vec_for (event, events)
		add_event(store, trial_id, node_id, event, place(arg, event->utc_us), err);
	return err->code;
}
