/* require: parses the requirements of a plan or a gate, such as 'reelection.p95<5s', 'failed=0' or
 * 'contested<=20%'. Pure.
 *
 *   requirement = (metric "." figure | count | "failed_checks." name) operator number [unit]
 *   figure      = min p25 p50 (or median) p75 p90 p95 p99 max
 *   operator    = <  <=  >  >=  = (or ==)
 *   number      = decimal, with an exponent or without
 *   unit        = ms s m h of a figure, which needs one; nothing of a count; % of a share
 *
 * Blanks are allowed between the parts. Mean and sd are refused: without assuming a distribution,
 * they have no interval to check. A share cannot be required to equal a value, or to be 0% or 100%:
 * no number of trials can prove that. */
#ifndef REJOIN_SCHEMA_TYPES_REQUIRE_H
#define REJOIN_SCHEMA_TYPES_REQUIRE_H

#include "lib/err.h"
#include "schema/types/figure.h"
#include "schema/types/metric.h"

#define REQUIRE_CONFIDENCE 0.95

enum gate_op { GATE_LESS, GATE_AT_MOST, GATE_MORE, GATE_AT_LEAST, GATE_EQUAL };

enum gate_count {
	GATE_FAILED,	    /* trials that did not recover: censored, disturbed, gate_failed, ... */
	GATE_CENSORED,	    /* those of them that timed out (no_reelection, no_rejoin) */
	GATE_CONTESTED,	    /* elections with more than one new term */
	GATE_LOST_WRITES,   /* writes that were acknowledged but not found later */
	GATE_N,		    /* trials */
	GATE_INCIDENTS,	    /* of the studies that the trials belong to */
	GATE_FALSE_CHANGES, /* changes of master in trials without a fault */
	GATE_SLOW_SEARCHES, /* answers of probe.search, like the next two */
	GATE_PARTIAL_SEARCHES,
	GATE_FAILED_SEARCHES,
	GATE_FAILED_CHECKS, /* runs of all checks, or of the one that is named */
	N_GATE_COUNTS,
};

struct requirement {
	const char *text; /* as given; stays the caller's */
	bool is_count;
	enum metric metric; /* metric and figure: unless is_count */
	enum stats_figure figure;
	enum gate_count count; /* if is_count */
	const char *check;     /* of GATE_FAILED_CHECKS: its name, within text; NULL: all checks */
	size_t check_length;
	bool is_share; /* a count as a share of its trials */
	enum gate_op op;
	double limit; /* seconds, number, or share (0 to 1) */
};

/* Parses text; ret keeps a pointer to it. ERR_USAGE, one line that says where text is wrong, what
 * is expected there, and the nearest name. */
int requirement_parse(const char *text, struct requirement *ret, struct err *err);

/* True for a requirement such as rejoin.p95<60s, which long times miss. */
bool requirement_is_upper_time_limit(const struct requirement *requirement);

/* Returns how many trials a set-up needs before they can decide the requirement. */
size_t requirement_needs(const struct requirement *requirement);

#endif
