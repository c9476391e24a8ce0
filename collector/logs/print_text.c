#include "collector/logs/print_text.h"
#include "lib/clock.h"
#include "lib/str.h"
#include "lib/table.h"
#include "lib/text.h"
#include <inttypes.h>
#include <string.h>

static void add_size(struct str *text, int64_t bytes)
{
	const double kb = 1e3, mb = 1e6, gb = 1e9;

	if (bytes < 1000 * 1000)
		str_addf(text, "%.0f kB", (double)(bytes + 999) / kb);
	else if (bytes < 1000 * 1000 * 1000)
		str_addf(text, "%.0f MB", (double)bytes / mb);
	else
		str_addf(text, "%.1f GB", (double)bytes / gb);
}

/* ---- the table ---- */

static double to_seconds(int64_t us)
{
	return (double)us / (double)US_PER_S;
}

/* "3 checks failed; garbage collection took 35.2 s; 1 winner deposed" */
static char *why_text(const struct past_election *election)
{
	const struct past_outage *first = &election->first;
	const struct past_trouble *trouble = &election->trouble;
	struct str text = STR_INIT;

	if (trouble->kind >= TROUBLE_CRASHED)
		str_addf(&text, "master %s%s", trouble->kind == TROUBLE_CRASHED ? "" : "was ",
			 past_trouble_names[trouble->kind]);
	else if (first->cause == PAST_CHECKS && first->n_checks > 0)
		str_addf(&text, "%" PRId64 " checks failed", first->n_checks);
	else
		str_add(&text, first->cause == PAST_CHECKS ? "checks failed"
							   : past_cause_names[first->cause]);
	if (trouble->kind == TROUBLE_PAUSED)
		str_addf(&text, "; garbage collection took %.1f s",
			 to_seconds(trouble->to_us - trouble->from_us));
	if (trouble->kind == TROUBLE_FROZEN)
		str_addf(&text, "; master was frozen for %.1f s",
			 to_seconds(trouble->to_us - trouble->from_us));
	if (election->n_deposed)
		str_addf(&text, "; %d winner%s deposed", election->n_deposed,
			 plural(election->n_deposed));
	return str_take(&text);
}

/* "0.9 to 95.8 s", "41.1 s or more", "630.0 s or less" or "unknown" */
static void add_range(struct str *text, int64_t least_us, int64_t most_us)
{
	bool has_least = least_us >= US_PER_S / 20; /* not "0.0 s" */

	if (most_us == INT64_MAX && !has_least)
		str_add(text, "unknown");
	else if (most_us == INT64_MAX)
		str_addf(text, "%.1f s or more", to_seconds(least_us));
	else if (!has_least)
		str_addf(text, "%.1f s or less", to_seconds(most_us));
	else
		str_addf(text, "%.1f to %.1f s", to_seconds(least_us), to_seconds(most_us));
}

static void add_length(struct table *table, const struct past_election *election)
{
	struct str text = STR_INIT;

	if (election->is_open)
		add_range(&text, election->first.least_us, election->first.most_us);
	else
		str_addf(&text, "%.3f s", to_seconds(election->length_us));
	if (!election->is_open && election->error_us)
		str_addf(&text, " ± %.3f", to_seconds(election->error_us));
	table_add_take(table, str_take(&text));
}

static void add_terms(struct table *table, const struct past_outage *first)
{
	if (first->old_term >= 0 && first->term >= 0)
		table_addf(table, "%" PRId64 " to %" PRId64, first->old_term, first->term);
	else if (first->term >= 0)
		table_addf(table, "%" PRId64, first->term);
	else if (first->old_term >= 0)
		table_addf(table, "%" PRId64 " to -", first->old_term);
	else
		table_add(table, NULL);
}

static void add_row(struct table *table, const struct past_election *election)
{
	const struct past_outage *first = &election->first;
	char at[32];

	table_add(table, clock_second_text(first->lost_us, at));
	add_length(table, election);
	table_add(table, first->old_master);
	table_add(table, first->new_master);
	add_terms(table, first);
	table_add_take(table, why_text(election));
}

static void add_table(const struct past *past, bool is_md, struct str *text)
{
	static const char *const heads[] = {"when (UTC)", "without master", "from",
					    "to",	  "term",	    "why"};
	table_auto struct table table = {0};

	if (!past->elections.n)
		return;
	for (size_t i = 0; i < sizeof heads / sizeof *heads; i++)
		table_column(&table, heads[i], false);
	vec_for (election, &past->elections)
		add_row(&table, election);
	str_add(text, "\n");
	if (is_md)
		table_print_md(&table, text);
	else
		table_print_within(&table, 0, SIZE_MAX, text);
}

/* ---- sentences ---- */

static void add_source(const struct past *past, struct str *text)
{
	int64_t from_us, to_us;
	char from[32], to[32];
	int n_nodes = past_span(past, &from_us, &to_us);

	str_addf(text, "From the logs of %d node%s, %s to %s UTC", n_nodes, plural(n_nodes),
		 past_minute(from_us, from), past_minute(to_us, to));
}

/* How long there was no master in all elections. */
struct total {
	int64_t least_us, most_us; /* INT64_MAX: no limit */
	int64_t longest_us, longest_at_us;
	size_t n_open, n_won, n_stopped;
};

static struct total total_of(const struct past *past)
{
	struct total total = {.longest_us = -1};

	vec_for (election, &past->elections) {
		const struct past_outage *first = &election->first;
		int64_t least_us = election->is_open ? first->least_us : election->length_us;
		int64_t most_us = election->is_open ? first->most_us : election->length_us;

		total.least_us += least_us;
		total.most_us =
			most_us < INT64_MAX - total.most_us ? total.most_us + most_us : INT64_MAX;
		total.n_open += election->is_open;
		total.n_won += first->term >= 0;
		total.n_stopped += election->trouble.kind == TROUBLE_STOPPED && first->term >= 0;
		if (least_us > total.longest_us) {
			total.longest_us = least_us;
			total.longest_at_us = first->lost_us;
		}
	}
	return total;
}

/* "3 elections. Without a master for 41.8 s in all; the longest 31.0 s, on 2026-02-01." */
static void add_answer(const struct past *past, struct str *text)
{
	const struct total total = total_of(past);
	char day[32];

	if (!past->elections.n) {
		str_addf(text, "  * No election found%s.\n",
			 past->warnings.n ? ", but these logs are not complete" : "");
		return;
	}
	str_add(text, "  * ");
	if (total.n_won)
		str_addf(text, "%zu election%s. ", total.n_won, plural(total.n_won));
	if (total.least_us < US_PER_S / 20 && total.most_us == INT64_MAX) {
		str_add(text, "These logs do not tell how long there was no master.\n");
	} else {
		str_add(text, "Without a master for ");
		if (total.n_open)
			add_range(text, total.least_us, total.most_us);
		else
			str_addf(text, "%.1f s", to_seconds(total.least_us));
		str_add(text, past->elections.n > 1 ? " in all" : "");
		if (past->elections.n > 1 && !total.n_open)
			str_addf(text, "; the longest %.1f s, on %.10s",
				 to_seconds(total.longest_us),
				 past_minute(total.longest_at_us, day));
		str_add(text, ".\n");
	}
	if (total.n_stopped)
		str_addf(text, "  * %zu of them began because the master was stopped.\n",
			 total.n_stopped);
}

static void add_lost_contact(const struct past *past, struct str *text)
{
	const struct past_outage *outage, *longest = past->lost_contact.v;
	char at[32];

	if (!past->lost_contact.n)
		return;
	vec_each (outage, &past->lost_contact)
		if (outage->found_us - outage->lost_us > longest->found_us - longest->lost_us)
			longest = outage;
	if (past->lost_contact.n == 1)
		str_addf(text, "  * Without an election, %s lost contact with its master for",
			 longest->node);
	else
		str_addf(text,
			 "  * Without an election, nodes lost contact with their master %zu times; "
			 "the longest was %s for",
			 past->lost_contact.n, longest->node);
	str_addf(text, " %.1f s%s, at %s.\n", to_seconds(longest->found_us - longest->lost_us),
		 longest->is_last ? " or more" : "", past_minute(longest->lost_us, at));
}

/* How often a node has left for the same reason. */
struct tally {
	const char *node;
	enum past_cause cause;
	size_t n;
};

static int by_count(const void *left, const void *right)
{
	const struct tally *a = left, *b = right;

	return a->n > b->n ? -1 : a->n < b->n ? 1 : strcmp(a->node, b->node);
}

static const char *left_words(enum past_cause cause)
{
	return cause == PAST_CHECKS ? "checks failed" : past_cause_names[cause];
}

/* "  * Nodes left the cluster 7 times: d1 5 times (disconnected), d2 2 times (checks failed)." */
static void add_left(const struct past *past, struct str *text)
{
	enum { SHOWN = 5 };
	VEC(struct tally) tallies = {0};
	struct tally *tally;

	if (!past->left.n)
		return;
	vec_for (left, &past->left) {
		vec_each (tally, &tallies)
			if (tally->node == left->node && tally->cause == left->cause)
				break;
		if (!tally || tally == tallies.v + tallies.n) {
			vec_push(&tallies, (struct tally){left->node, left->cause, 0});
			tally = &tallies.v[tallies.n - 1];
		}
		tally->n++;
	}
	vec_sort(&tallies, by_count);
	str_addf(text, "  * Nodes left the cluster %zu time%s: ", past->left.n,
		 plural(past->left.n));
	for (size_t i = 0; i < tallies.n && i < SHOWN; i++) {
		tally = &tallies.v[i];
		str_addf(text, "%s%s", i ? ", " : "", tally->node);
		if (tally->n > 1)
			str_addf(text, " %zu times", tally->n);
		str_addf(text, " (%s)", left_words(tally->cause));
	}
	str_add(text, tallies.n > SHOWN ? ", ...\n" : ".\n");
	vec_done(&tallies);
}

static void add_others(const struct input *input, struct str *text)
{
	enum { SHOWN = 3 };

	if (!input->others.n)
		return;
	str_addf(text, "  * %zu file%s not the log of a server: ", input->others.n,
		 input->others.n == 1 ? " is" : "s are");
	for (size_t i = 0; i < input->others.n && i < SHOWN; i++)
		str_addf(text, "%s%s", i ? ", " : "", input->others.v[i]);
	str_add(text, input->others.n > SHOWN ? ", ...\n" : "\n");
}

static void add_sentences(const struct past *past, struct str *text)
{
	char **warning;

	add_answer(past, text);
	add_lost_contact(past, text);
	add_left(past, text);
	vec_each (warning, &past->warnings)
		str_addf(text, "  ! %s.\n", *warning);
}

static void print_clusters(const struct input *input, const struct clusters *clusters, bool is_md,
			   struct str *text)
{
	if (clusters->n > 1)
		str_addf(text, "These are the logs of %zu clusters.\n\n", clusters->n);
	for (size_t i = 0; i < clusters->n; i++) {
		str_auto struct str sentences = STR_INIT;
		const struct past *past = &clusters->v[i];

		if (clusters->n > 1)
			str_addf(&sentences, "%s%zu: ", i ? "\n" : "", i + 1);
		add_source(past, &sentences);
		if (clusters->n > 1) {
			str_addf(&sentences, " (%s)\n\n", input->files.v[clusters->files[i]]);
		} else {
			str_add(&sentences, " (");
			add_size(&sentences, input->n_bytes);
			str_add(&sentences, ")\n\n");
		}
		add_sentences(past, &sentences);
		if (i + 1 == clusters->n)
			add_others(input, &sentences);
		if (is_md) /* a star begins each item */
			text_add_escaped(text, sentences.s, "\\`_[]<>");
		else
			str_add(text, sentences.s);
		add_table(past, is_md, text);
	}
}

void print_text(const struct input *input, const struct clusters *clusters, struct str *text)
{
	print_clusters(input, clusters, false, text);
}

void print_markdown(const struct input *input, const struct clusters *clusters, struct str *text)
{
	print_clusters(input, clusters, true, text);
}
