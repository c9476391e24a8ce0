/* Collects what the checks have found. */
#include "lib/format/text.h"
#include "lib/str.h"
#include "schema/track/snapshot.h"
#include "schema/verify/verify.h"
#include <stdarg.h>
#include <stdio.h>

void verify_fail(struct verify *v, enum verify_area area, const char *fmt, ...)
{
	struct verify_result *result = &v->areas[area];
	char text[1024], *clean;
	va_list args;

	if (result->n++)
		return;
	va_start(args, fmt);
	str_vformat(text, sizeof text, fmt, args);
	va_end(args);
	/* text can contain names from the file, which must not look like lines of the output */
	clean = text_clean(text);
	str_add(&result->first, clean);
	free(clean);
}

void verify_absorb(struct verify *v, struct verify *part)
{
	for (int i = 0; i < N_VERIFY_AREAS; i++) {
		if (!v->areas[i].n && part->areas[i].n)
			str_add(&v->areas[i].first, part->areas[i].first.s);
		v->areas[i].n += part->areas[i].n;
	}
	while (v->views.n < part->views.n)
		vec_push(&v->views, (struct verify_view){0});
	for (size_t i = 0; i < part->views.n; i++) {
		struct verify_view *ours = &v->views.v[i], *theirs = &part->views.v[i];

		ours->is_known |= theirs->is_known;
		if (ours->is_wrong && theirs->is_wrong)
			v->areas[VERIFY_STRUCTURE].n--; /* both have counted it */
		ours->is_wrong |= theirs->is_wrong;
	}
	v->n_newer_trials += part->n_newer_trials;
	if (part->newest_version > v->newest_version)
		v->newest_version = part->newest_version;
	v->n_trials += part->n_trials;
	v->n_changes += part->n_changes;
	v->n_metrics += part->n_metrics;
	v->n_samples += part->n_samples;
	v->n_healths += part->n_healths;
	v->n_writes += part->n_writes;
	if (store_invalid_value(part->store))
		verify_fail(v, VERIFY_STRUCTURE, "%s", store_invalid_value(part->store));
}

const char *verify_first_change(const struct verify *v)
{
	static const enum verify_area areas[] = {VERIFY_SEAL, VERIFY_SIGNATURE, VERIFY_STRUCTURE};

	for (size_t i = 0; i < sizeof areas / sizeof *areas; i++)
		if (v->areas[areas[i]].n)
			return v->areas[areas[i]].first.s;
	return NULL;
}

int verify_needed_version(const struct verify *v)
{
	if (verify_first_change(v) || v->areas[VERIFY_ACCOUNTING].n)
		return 0;
	return v->n_newer_trials == v->areas[VERIFY_DERIVED].n ? v->newest_version : 0;
}

void verify_done(struct verify *v)
{
	for (size_t i = 0; i < v->held.n; i++)
		snapshot_free(v->views.v[v->held.v[i]].view);
	vec_done(&v->held);
	vec_done(&v->views);
	for (int i = 0; i < N_VERIFY_AREAS; i++)
		str_done(&v->areas[i].first);
	str_done(&v->notes);
	str_done(&v->heads);
	str_done(&v->noted);
	vec_done(&v->open_studies);
	vec_done(&v->signers);
	free(v->heads_found);
}
