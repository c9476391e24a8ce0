/* writer: adds findings to a list. The parts of findings_make pass it around, and nothing outside
 * this folder uses it. */
#ifndef REJOIN_REPORT_FINDINGS_WRITER_H
#define REJOIN_REPORT_FINDINGS_WRITER_H

#include "report/findings/findings.h"
#include "report/findings/open_items.h"
#include "report/out/phrase.h"

struct finding_writer {
	const struct recording *r;
	const struct model *model; /* &r->model, and the same for grouping */
	const struct grouping *grouping;
	struct open_items open_items;
	struct findings *to;
};

/* Adds a finding. Its kind decides where a report shows it. */
void writer_add(struct finding_writer *w, enum finding_kind kind, enum finding_severity severity,
		const char *fmt, ...) __attribute__((format(printf, 4, 5)));
#define add_fact(w, kind, ...) writer_add(w, kind, FINDING_FACT, __VA_ARGS__)
#define add_caution(w, kind, ...) writer_add(w, kind, FINDING_CAUTION, __VA_ARGS__)
/* Adds a fact that proposes a command. The text ends with a colon. */
void writer_propose(struct finding_writer *w, enum finding_kind kind, const char *command,
		    const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/* Adds "In 3 trials, WHAT." unless n is 0. */
void writer_add_count(struct finding_writer *w, enum finding_kind kind,
		      enum finding_severity severity, size_t n, const char *what);

/* Returns "LABEL: " to begin a sentence about one of several studies; "" if there is only one. */
const char *writer_study_prefix(const struct finding_writer *w, size_t study);
/* Return a copy that begins with a capital letter, or with a small one. */
const char *writer_upper_first(const char *text);
const char *writer_lower_first(const char *text);

#endif
