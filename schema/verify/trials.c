/* Checks the trials of a study. Trials are independent, so each core takes a part of them, with its
 * own thread and handle. The chain over them is checked afterwards, in order. */
#include "schema/sql.h"
#include "schema/verify/verify.h"
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { MAX_PARTS = 8, LEAST_PER_PART = 16 };

struct part {
	struct verify *v;     /* &own, except of the first part */
	struct store *beside; /* NULL: the first part */
	int64_t study_id;
	verify_trials *trials;
	size_t from, to; /* indexes into trials */
	pthread_t thread;
	sample_rows held; /* buffer for samples, reused for every trial */
	struct verify own;
	struct err err;
	bool is_running;
};

struct pass {
	struct verify *v;
	struct trial_rows *rows;
};

static int on_sample(void *arg, const struct seal_sample *sample, struct err *err)
{
	struct pass *pass = arg;

	return verify_sample(pass->v, sample, pass->rows, err);
}

/* One pass over samples and health polls serves both the hash and the derivation. */
static int check_trial(struct part *p, struct seal_study *seal, struct verify_trial *t)
{
	struct trial_rows rows = {0};
	struct pass pass = {p->v, &rows};
	const struct seal_reader reader = {on_sample, &pass, &rows.healths};

	if (p->v->options->depth == VERIFY_TRIALS)
		return seal_hash_trial(seal, t->trial_id, NULL, t->hash, &p->err);
	t->rows = &rows;
	if (!store_read_trial(p->v->store, t->trial_id, &rows, &p->err)) {
		rows.samples = p->held;
		if (!seal_hash_trial(seal, t->trial_id, &reader, t->hash, &p->err)) {
			p->v->n_trials++;
			verify_trial(p->v, t, &p->err);
		}
		p->held = rows.samples;
		p->held.n = 0;
	}
	trial_rows_done(&rows);
	t->rows = NULL;
	verify_views_trial_done(p->v);
	return p->err.code;
}

static void *check_part(void *arg)
{
	struct part *p = arg;
	struct seal_study *seal = NULL;

	if (seal_study_open(p->v->store, p->study_id, &seal, &p->err) == 0)
		for (size_t i = p->from; i < p->to && !check_trial(p, seal, &p->trials->v[i]); i++)
			;
	seal_study_free(seal);
	vec_done(&p->held);
	return NULL;
}

/* Returns how many parts there are. The first one uses v itself. While somebody is recording into
 * the file, another handle could show a later state, so there is only one then. */
static size_t make_parts(struct verify *v, int64_t study_id, verify_trials *trials,
			 struct part parts[MAX_PARTS], struct err *err)
{
	long n_cores = sysconf(_SC_NPROCESSORS_ONLN);
	size_t n = 1, most = store_is_recorded(v->store) ? 1 : trials->n / LEAST_PER_PART;

	parts[0].v = v;
	for (; n < MAX_PARTS && n < most && (long)n < n_cores; n++) {
		struct part *p = &parts[n];

		if (store_open_beside(v->store, &p->beside, err) || !p->beside)
			break;
		p->own = (struct verify){.store = p->beside,
					 .options = v->options,
					 .last_snapshot = v->last_snapshot};
		p->v = &p->own;
		if (store_begin_reading(p->beside, err))
			return n + 1; /* so that it is closed */
	}
	for (size_t i = 0; i < n; i++) {
		parts[i].study_id = study_id;
		parts[i].trials = trials;
		parts[i].from = trials->n * i / n;
		parts[i].to = trials->n * (i + 1) / n;
	}
	return n;
}

static void end_part(struct verify *v, struct part *p, struct err *err)
{
	struct err ignored = ERR_INIT;

	if (p->is_running)
		pthread_join(p->thread, NULL);
	if (p->err.code && !err->code)
		*err = p->err;
	if (!p->beside)
		return;
	verify_absorb(v, &p->own);
	verify_done(&p->own);
	store_close(p->beside, &ignored);
}

int verify_check_trials(struct verify *v, int64_t study_id, verify_trials *trials, struct err *err)
{
	struct part parts[MAX_PARTS] = {0};
	size_t n = make_parts(v, study_id, trials, parts, err);

	for (size_t i = 1; i < n && !err->code; i++)
		parts[i].is_running =
			pthread_create(&parts[i].thread, NULL, check_part, &parts[i]) == 0;
	for (size_t i = 0; i < n && !err->code; i++)
		if (!parts[i].is_running)
			check_part(&parts[i]);
	for (size_t i = 0; i < n; i++)
		end_part(v, &parts[i], err);
	return err->code;
}
