/* Checks one trial. Its counts must add up (due = sent + skipped, sent = ok + http_error +
 * net_error + timeout) and match the number of its rows. Everything derived from the rows must
 * match what is stored. */
#include "lib/str.h"
#include "schema/sql.h"
#include "schema/types/version.h"
#include "schema/verify/verify.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- counts ---- */

static const char *const outcomes[] = {"ok", "http_error", "net_error", "timeout"};

/* Rows by outcome. */
struct outcome_tally {
	int64_t n[4];
	bool counted; /* poll_count or write_count has a row for them */
};

struct counting {
	struct verify *v;
	const struct verify_trial *t;
	struct outcome_tally nodes[TRACK_MAX_NODES], writes;
	int64_t healths[TRACK_MAX_NODES];
	uint64_t sent; /* polls of all nodes, as counted in poll_count */
};

static bool has_rows(const struct outcome_tally *tally)
{
	return tally->n[0] + tally->n[1] + tally->n[2] + tally->n[3] > 0;
}

/* The row has due, sent, skipped and the four outcomes, beginning at column. */
static void check_sums(const struct counting *c, const struct store_row *row, int column,
		       const char *whose)
{
	int64_t due = store_int(row, column), sent = store_int(row, column + 1);
	int64_t skipped = store_int(row, column + 2), sum = 0;
	bool negative = skipped < 0;

	for (int i = 0; i < 4; i++) {
		negative = negative || store_int(row, column + 3 + i) < 0;
		sum += store_int(row, column + 3 + i);
	}
	if (negative || due != sent + skipped || sent != sum)
		verify_fail(c->v, VERIFY_ACCOUNTING,
			    "trial %" PRId64 ": %s: the counts do not add up (due = sent + "
			    "skipped, sent = the sum of the outcomes)",
			    c->t->trial_id, whose);
}

static void check_poll_count(struct counting *c, const struct store_row *row)
{
	int64_t node = store_int(row, VERIFY_POLL_COUNTS_ORDINAL),
		health = store_int(row, VERIFY_POLL_COUNTS_HEALTH), trial = c->t->trial_id;
	char whose[40];

	str_format(whose, sizeof whose, "node %" PRId64, node);
	check_sums(c, row, 1, whose);
	c->sent += (uint64_t)store_int(row, VERIFY_POLL_COUNTS_SENT);
	if (node < 0 || node >= TRACK_MAX_NODES)
		return;
	c->nodes[node].counted = true;
	/* a watch drops samples of quiet time, so this node can have fewer rows than polls */
	if (c->t->n_quiet)
		return;
	if (c->healths[node] != health)
		verify_fail(c->v, VERIFY_ACCOUNTING,
			    "trial %" PRId64 ": %s: %" PRId64
			    " health polls were counted, but there are %" PRId64 " rows",
			    trial, whose, health, c->healths[node]);
	for (int i = 0; i < 4; i++)
		if (c->nodes[node].n[i] != store_int(row, 4 + i))
			verify_fail(c->v, VERIFY_ACCOUNTING,
				    "trial %" PRId64 ": %s: %" PRId64
				    " polls were counted as %s, but there are %" PRId64 " samples",
				    trial, whose, store_int(row, 4 + i), outcomes[i],
				    c->nodes[node].n[i]);
}

static void check_write_count(struct counting *c, const struct store_row *row)
{
	c->writes.counted = true;
	check_sums(c, row, 0, "writes");
	if (!store_is_null(row, VERIFY_WRITE_COUNT_FOUND) &&
	    store_int(row, VERIFY_WRITE_COUNT_FOUND) + store_int(row, VERIFY_WRITE_COUNT_LOST) !=
		    store_int(row, VERIFY_WRITE_COUNT_OK))
		verify_fail(c->v, VERIFY_ACCOUNTING,
			    "trial %" PRId64 ": found and lost writes do not add up to the number "
			    "of acknowledged writes",
			    c->t->trial_id);
	for (int i = 0; i < 4; i++)
		if (c->writes.n[i] != store_int(row, 3 + i))
			verify_fail(c->v, VERIFY_ACCOUNTING,
				    "trial %" PRId64 ": %" PRId64
				    " writes were counted as %s, but there are %" PRId64 " rows",
				    c->t->trial_id, store_int(row, 3 + i), outcomes[i],
				    c->writes.n[i]);
}

/* Returns what is wrong with the counts of a probe; NULL: nothing. */
static const char *flaw_of_probe(const struct store_row *row)
{
	int64_t sent = store_int(row, VERIFY_PROBES_SENT);
	int64_t skipped = store_int(row, VERIFY_PROBES_SKIPPED);
	int64_t n_intervals = store_int(row, VERIFY_PROBES_N_INTERVALS);

	if (sent < 0 || skipped < 0 || store_int(row, VERIFY_PROBES_DUE) != sent + skipped)
		return "the counts do not add up (due = sent + skipped)";
	if (store_int(row, VERIFY_PROBES_N_ANSWERS) != sent)
		return "the counts do not add up (sent = the answers of its intervals)";
	if (!n_intervals)
		return NULL;
	if (store_int(row, VERIFY_PROBES_FIRST_NUMBER) != 1 ||
	    store_int(row, VERIFY_PROBES_LAST_NUMBER) != n_intervals)
		return "an interval was removed, added or renumbered";
	if (store_int(row, VERIFY_PROBES_FEWEST_ANSWERS) < 1)
		return "an interval has no answers";
	return NULL;
}

static void check_probe_counts(struct verify *v, int64_t trial_id, struct err *err)
{
	store_for (row, v->store, SQL_VERIFY_PROBES, err, STORE_INT(trial_id)) {
		const char *flaw = flaw_of_probe(row);

		if (flaw)
			verify_fail(v, VERIFY_ACCOUNTING, "trial %" PRId64 ": probe %s: %s",
				    trial_id, store_text(row, VERIFY_PROBES_NAME), flaw);
	}
	store_for (row, v->store, SQL_VERIFY_PROBE_ORPHANS, err, STORE_INT(trial_id))
		if (store_int(row, 0))
			verify_fail(v, VERIFY_ACCOUNTING,
				    "trial %" PRId64
				    ": it has intervals for a probe that does not exist",
				    trial_id);
}

static void count_rows(struct counting *c)
{
	const struct trial_rows *rows = c->t->rows;
	const struct sample_row *s;
	const struct health_row *h;
	const struct write_row *w;

	vec_each (s, &rows->samples)
		c->nodes[s->node % TRACK_MAX_NODES].n[s->outcome % 4]++;
	vec_each (h, &rows->healths)
		c->healths[h->node]++;
	vec_each (w, &rows->writes)
		c->writes.n[w->outcome % 4]++;
	c->v->n_healths += (int64_t)rows->healths.n;
	c->v->n_writes += (int64_t)rows->writes.n;
}

static int check_counts(struct verify *v, const struct verify_trial *t, struct err *err)
{
	struct counting c = {.v = v, .t = t};

	count_rows(&c);
	store_for (row, v->store, SQL_VERIFY_POLL_COUNTS, err, STORE_INT(t->trial_id))
		check_poll_count(&c, row);
	for (int i = 0; i < TRACK_MAX_NODES; i++)
		if (has_rows(&c.nodes[i]) && !c.nodes[i].counted)
			verify_fail(v, VERIFY_ACCOUNTING,
				    "trial %" PRId64 ": node %d has samples, but no counts",
				    t->trial_id, i);
	if (t->n_quiet && c.sent != t->rows->samples.n + (uint64_t)t->n_quiet)
		verify_fail(v, VERIFY_ACCOUNTING,
			    "trial %" PRId64 ": %" PRId64
			    " polls were sent, but %zu samples were stored and %" PRId64
			    " discarded",
			    t->trial_id, (int64_t)c.sent, t->rows->samples.n, t->n_quiet);
	store_for (row, v->store, SQL_VERIFY_WRITE_COUNT, err, STORE_INT(t->trial_id))
		check_write_count(&c, row);
	if (has_rows(&c.writes) && !c.writes.counted)
		verify_fail(v, VERIFY_ACCOUNTING, "trial %" PRId64 ": it has writes, but no counts",
			    t->trial_id);
	check_probe_counts(v, t->trial_id, err);
	return err->code;
}

/* ---- derived rows ---- */

struct row_comparison {
	struct verify *v;
	const struct verify_trial *t;
	const struct derived *derived;
	size_t n;	 /* stored rows */
	size_t n_known;	 /* those of metrics that t->tool_version knew */
	int node;	 /* whose master changes are being compared */
	size_t i_change; /* index of the next derived one */
	bool differs;
};

static void differ(struct row_comparison *c, const char *what, const char *name)
{
	if (!c->differs)
		verify_fail(c->v, VERIFY_DERIVED,
			    "trial %" PRId64 " (position %" PRId64
			    "): %s%s does not match its rows",
			    c->t->trial_id, c->t->position, what, name);
	c->differs = true;
}

/* -1 is stored as NULL. */
static bool same_int(const struct store_row *row, int column, int64_t derived)
{
	return derived == -1 ? store_is_null(row, column)
			     : !store_is_null(row, column) && store_int(row, column) == derived;
}

/* The next derived change, by node and then by time like the stored ones. NULL: no more. */
static const struct master_change *next_change(struct row_comparison *c)
{
	const master_changes *all = c->derived->changes;

	for (; c->node < (int)c->t->rows->n_nodes; c->node++, c->i_change = 0)
		while (c->i_change < all->n)
			if (all->v[c->i_change++].node == c->node)
				return &all->v[c->i_change - 1];
	return NULL;
}

static void compare_change(struct row_comparison *c, const struct store_row *row)
{
	const struct master_change *change = next_change(c);

	c->n++;
	if (!change || store_int(row, VERIFY_MASTER_CHANGES_ORDINAL) != change->node ||
	    store_int(row, VERIFY_MASTER_CHANGES_LO_US) != change->at.lo_us ||
	    store_int(row, VERIFY_MASTER_CHANGES_HI_US) != change->at.hi_us ||
	    !str_same(store_text(row, VERIFY_MASTER_CHANGES_OLD_MASTER),
		      snapshot_master_name(change->from)) ||
	    !str_same(store_text(row, VERIFY_MASTER_CHANGES_NEW_MASTER),
		      snapshot_master_name(change->to)) ||
	    !same_int(row, VERIFY_MASTER_CHANGES_TERM, change->to->term))
		differ(c, "a change of master", "");
}

static const struct metric_value *find(const struct row_comparison *c, const char *metric,
				       const char *origin, const char *observer)
{
	const struct metric_value *value;

	vec_each (value, &c->derived->metrics)
		if (str_same(metric_names[value->metric], metric) &&
		    str_same(origin_names[value->origin], origin) &&
		    str_same(value->observer < 0 ? "" : c->t->rows->names[value->observer],
			     observer))
			return value;
	return NULL;
}

static void compare_metric(struct row_comparison *c, const struct store_row *row)
{
	const char *metric = store_text(row, VERIFY_METRICS_METRIC);
	const struct metric_value *value = find(c, metric, store_text(row, VERIFY_METRICS_ORIGIN),
						store_text(row, VERIFY_METRICS_OBSERVER));

	c->n++;
	c->n_known += !value || metric_is_known_to(value->metric, c->t->tool_version);
	/* A time may be negative, so -1 does not stand for NULL here. */
	if (!value || store_int(row, VERIFY_METRICS_LO_US) != value->lo_us ||
	    store_int(row, VERIFY_METRICS_CENSORED) != value->censored ||
	    store_int_or(row, VERIFY_METRICS_HI_US, TRACK_NEVER) !=
		    (value->censored == CENSORED_RIGHT ? TRACK_NEVER : value->hi_us))
		differ(c, "the metric ", metric);
}

static void compare_trial(struct row_comparison *c, const struct store_row *row)
{
	const struct derived *d = c->derived;
	const struct track_counts none = {-1, -1, -1, -1}, *n = d->has_fault ? &d->counts : &none;
	const struct {
		const char *column;
		int64_t value;
	} columns[] = {{"victim_node_id", d->victim},
		       {"old_master_node_id", d->old_master},
		       {"new_master_node_id", d->new_master},
		       {"old_ephemeral_id", 0},
		       {"term_before", d->term_before},
		       {"term_after", d->term_after},
		       {"masters", n->masters},
		       {"deposed", d->deposed},
		       {"masters_after", n->masters_after},
		       {"joins", n->joins},
		       {"drops", n->drops}};

	for (int i = 0; i < (int)(sizeof columns / sizeof *columns); i++)
		if (i == VERIFY_TRIAL_OLD_EPHEMERAL_ID
			    ? !str_same(store_text(row, i), d->old_ephemeral_id)
			    : !same_int(row, i, columns[i].value))
			differ(c, "its ", columns[i].column);
}

static void compare_rounds(struct row_comparison *c)
{
	for (size_t i = 0; i < c->t->rows->rounds.n; i++) {
		struct interval stored = c->t->rows->rounds.v[i].reelection;
		struct interval derived = {TRACK_NEVER, TRACK_NEVER};

		if (i < c->derived->reelections.n)
			derived = c->derived->reelections.v[i];
		if (derived.hi_us == TRACK_NEVER)
			derived.lo_us = TRACK_NEVER;
		if (stored.lo_us != derived.lo_us || stored.hi_us != derived.hi_us)
			differ(c, "the re-election of a round", "");
	}
}

/* Recordings from before this incident lack it. */
static void compare_also_away(struct row_comparison *c)
{
	bool any = !c->t->rows->has[INCIDENT_ALSO_AWAY];

	for (int i = 0; i < (int)c->t->rows->n_nodes; i++)
		any = any || track_went_away(c->derived->track, i);
	if (!any)
		differ(c, "the incident ", incident_names[INCIDENT_ALSO_AWAY]);
}

static int compare(struct row_comparison *c, struct err *err)
{
	int64_t id = c->t->trial_id;
	struct verify *v = c->v;
	const struct metric_value *value;
	size_t n_known = 0;

	store_for (row, v->store, SQL_VERIFY_MASTER_CHANGES, err, STORE_INT(id))
		compare_change(c, row);
	if (c->n != c->derived->changes->n)
		differ(c, "the number of changes of master", "");
	v->n_changes += c->n;
	c->n = 0;
	store_for (row, v->store, SQL_VERIFY_METRICS, err, STORE_INT(id))
		compare_metric(c, row);
	vec_each (value, &c->derived->metrics)
		n_known += metric_is_known_to(value->metric, c->t->tool_version);
	if (c->n_known != n_known)
		differ(c, "the number of metrics", "");
	v->n_metrics += c->n;
	compare_rounds(c);
	compare_also_away(c);
	store_for (row, v->store, SQL_VERIFY_TRIAL, err, STORE_INT(id))
		compare_trial(c, row);
	return err->code;
}

/* A newer rejoin may derive its results by rules that this one does not know. */
static void count_if_newer(struct verify *v, const struct verify_trial *t)
{
	int version = version_number(t->tool_version);

	if (version == VERSION_LATEST)
		return; /* The text is not a version. */
	if (!t->is_sealed || version <= version_number(REJOIN_VERSION))
		return;
	v->n_newer_trials++;
	if (version > v->newest_version)
		v->newest_version = version;
}

int verify_trial(struct verify *v, const struct verify_trial *t, struct err *err)
{
	struct derived derived;
	struct row_comparison c = {.v = v, .t = t, .derived = &derived};

	if (check_counts(v, t, err))
		return err->code;
	if (v->options->depth != VERIFY_RESULTS)
		return 0;
	if (t->rows->is_invalid) {
		verify_fail(v, VERIFY_DERIVED,
			    "trial %" PRId64 " (position %" PRId64 "): it contains invalid rows",
			    t->trial_id, t->position);
		return 0;
	}
	derive(t->rows, &derived);
	compare(&c, err);
	if (c.differs)
		count_if_newer(v, t);
	derived_done(&derived);
	return err->code;
}
