/* zones: findings about the zones that a drill took, and about the votes that it moved. */
#include "report/findings/writer.h"
#include "report/out/phrase.h"
#include <inttypes.h>

enum { MAX_ZONES_NAMED = 6 }; /* in a sentence */

typedef VEC(struct finding) zone_findings;

/* Begins with the study and the cluster, if the recording has several. */
static void add_finding(const struct model *model, const struct model_arm *arm,
			struct finding finding, zone_findings *found)
{
	bool has_other_cluster = false;

	vec_for (other, &model->arms)
		has_other_cluster |= other->study == arm->study && other->cluster != arm->cluster;
	if (has_other_cluster && arm->cluster != MODEL_NO_CLUSTER)
		finding.text = textf("%s: %s", model->clusters.v[arm->cluster].label, finding.text);
	if (model->studies.n > 1)
		finding.text = textf("%s: %s", model->studies.v[arm->study].title, finding.text);
	vec_push(found, finding);
}

static bool share_cluster(const struct model_arm *a, const struct model_arm *b)
{
	return a->study == b->study && a->cluster == b->cluster;
}

/* ---- the zones that were taken --------------------------------------------------------------- */

struct zone_tally {
	const struct model_arm *arm; /* any on its cluster */
	const char *zone;
	int64_t n_nodes;
	size_t n_trials, n_with_master, n_without_master;
};
typedef VEC(struct zone_tally) zone_tallies;

static struct zone_tally *tally_for(zone_tallies *tallies, const struct model_arm *arm,
				    const char *zone)
{
	struct zone_tally *tally;

	vec_each (tally, tallies)
		if (share_cluster(tally->arm, arm) && str_same(tally->zone, zone))
			return tally;
	vec_push(tallies, (struct zone_tally){.arm = arm, .zone = zone});
	return &tallies->v[tallies->n - 1];
}

static bool was_survived(const struct zone_tally *tally)
{
	return tally->n_with_master == tally->n_trials;
}

static struct finding describe_tally(const struct zone_tally *tally)
{
	bool is_bad = tally->n_without_master > 0;
	size_t n_known = tally->n_with_master + tally->n_without_master;
	const char *zone = textf("zone %s (%" PRId64 " node%s)", tally->zone, tally->n_nodes,
				 plural((size_t)tally->n_nodes));
	struct finding finding = {.severity = is_bad ? FINDING_CAUTION : FINDING_FACT,
				  .kind = FINDING_RESULT};

	/* The fault was too short, or a master whose disk hangs has stayed in office. */
	if (!n_known) {
		finding.text = textf("The fault ended too soon to tell whether the cluster can "
				     "keep a master without %s.",
				     zone);
		return finding;
	}
	finding.text =
		textf("With %s down, the cluster had %s master in %zu of %zu trial%s", zone,
		      is_bad ? "no" : "a", is_bad ? tally->n_without_master : tally->n_with_master,
		      tally->n_trials, plural(tally->n_trials));
	if (n_known < tally->n_trials)
		finding.text = textf("%s; in %zu more, the fault ended too soon to tell",
				     finding.text, tally->n_trials - n_known);
	finding.text = textf("%s.", finding.text);
	return finding;
}

/* Adds one sentence for the zones of first's cluster without which there always was a master. Adds
 * none unless first is the first of them. */
static void say_survived(const struct model *model, const zone_tallies *tallies,
			 const struct zone_tally *first, zone_findings *found)
{
	vec_auto VEC(const char *) zones = {0};
	str_auto struct str list = STR_INIT;
	struct finding finding = describe_tally(first);
	size_t n_trials = 0;

	vec_for (tally, tallies) {
		if (!share_cluster(tally->arm, first->arm) || !was_survived(tally))
			continue;
		if (tally < first)
			return;
		vec_push(&zones, tally->zone);
		n_trials += tally->n_trials;
	}
	if (zones.n > 1) {
		str_add_list(&list, zones.v, zones.n, MAX_ZONES_NAMED);
		finding.text = textf("Zones %s were taken down one at a time, and the cluster had "
				     "a master in %zu of %zu trials.",
				     list.s, n_trials, n_trials);
	}
	add_finding(model, first->arm, finding, found);
}

static void say_zones_taken(const struct recording *recording, zone_findings *found)
{
	const struct model *model = &recording->model;
	vec_auto zone_tallies tallies = {0};

	vec_for (trial, &model->trials) {
		const struct zone_trial *taken = zones_find(&recording->zones, trial);
		struct zone_tally *tally;

		if (!taken || model_is_extra(trial) || !outcome_is_measured(trial->outcome))
			continue;
		tally = tally_for(&tallies, &model->arms.v[trial->arm], taken->zone);
		tally->n_nodes = taken->n_nodes;
		tally->n_trials++;
		tally->n_with_master += taken->had_master;
		tally->n_without_master += taken->had_no_master;
	}
	vec_for (tally, &tallies)
		if (!was_survived(tally))
			add_finding(model, tally->arm, describe_tally(tally), found);
	vec_for (tally, &tallies)
		if (was_survived(tally))
			say_survived(model, &tallies, tally, found);
}

/* ---- the votes that were moved --------------------------------------------------------------- */

bool zones_tells(const char *incident_kind)
{
	return incident_is(incident_kind, INCIDENT_VOTE_MOVED) ||
	       incident_is(incident_kind, INCIDENT_ZONE_AT_RISK);
}

/* The last notice of a moved vote on one cluster. It says how the drill has left the votes. */
struct last_move {
	const struct model_arm *arm;
	const struct model_incident *incident;
};
typedef VEC(struct last_move) last_moves;

/* Returns NULL if the report leaves the trial out. */
static const struct model_arm *arm_of_trial(const struct model *model, int64_t trial_id)
{
	vec_for (trial, &model->trials)
		if (trial->id == trial_id)
			return &model->arms.v[trial->arm];
	return NULL;
}

static void keep_if_last(const struct model *model, last_moves *moves, struct last_move move)
{
	bool has_variants = model->studies.v[move.arm->study].variants != NULL;
	struct last_move *known;

	vec_each (known, moves) {
		/* All variants are one cluster, which has one voting configuration. */
		if (has_variants ? known->arm->study != move.arm->study
				 : !share_cluster(known->arm, move.arm))
			continue;
		if (move.incident->trial_id > known->incident->trial_id)
			*known = move;
		return;
	}
	vec_push(moves, move);
}

static bool endangers_zone(const struct last_move *move)
{
	return incident_is(move->incident->kind, INCIDENT_ZONE_AT_RISK);
}

static bool was_drilled_again(const struct model *model, const struct model_cluster *cluster)
{
	int64_t created_utc_us = model->studies.v[cluster->study].created_utc_us;

	vec_for (other, &model->clusters)
		if (str_same(other->uuid, cluster->uuid) &&
		    model->studies.v[other->study].created_utc_us > created_utc_us)
			return true;
	return false;
}

/* Votes move whenever a voter restarts. That matters only if it has put a zone at risk, or if the
 * cluster is still as the drill has left it. */
static bool is_worth_a_finding(const struct model *model, const struct last_move *move)
{
	size_t cluster = move->arm->cluster;

	if (endangers_zone(move) || cluster == MODEL_NO_CLUSTER)
		return true;
	if (str_same(model->clusters.v[cluster].driver, "local"))
		return false;
	/* Each change of size moves the votes again. */
	if (model->studies.v[move->arm->study].stops_spares)
		return false;
	return !was_drilled_again(model, &model->clusters.v[cluster]);
}

static struct finding describe_move(const struct model *model, const struct last_move *move)
{
	const char *doubt = model->studies.v[move->arm->study].stops_spares
				    ? " That may no longer be true, because each change of size "
				      "moves the votes again."
				    : "";

	return (struct finding){
		.severity = endangers_zone(move) ? FINDING_CAUTION : FINDING_FACT,
		.kind = FINDING_RESULT,
		.text = textf("%s.%s", phrase_upper_first(move->incident->detail), doubt)};
}

static void say_moved_votes(const struct model *model, zone_findings *found)
{
	vec_auto last_moves moves = {0};

	vec_for (study, &model->studies)
		vec_for (incident, &study->incident_list) {
			struct last_move move = {.incident = incident};

			if (zones_tells(incident->kind) && incident->detail && incident->detail[0])
				move.arm = arm_of_trial(model, incident->trial_id);
			if (move.arm)
				keep_if_last(model, &moves, move);
		}
	vec_for (move, &moves)
		if (is_worth_a_finding(model, move))
			add_finding(model, move->arm, describe_move(model, move), found);
}

/* ---- their place among the findings ---------------------------------------------------------- */

static size_t index_after_verdict(const struct findings *findings)
{
	for (size_t i = 0; i < findings->all.n; i++)
		if (findings->all.v[i].kind == FINDING_VERDICT)
			return i + 1;
	return findings->all.n;
}

static void insert_finding(struct findings *findings, size_t index, struct finding finding)
{
	keep_push(&findings->all, finding);
	for (size_t i = findings->all.n - 1; i > index; i--)
		findings->all.v[i] = findings->all.v[i - 1];
	findings->all.v[index] = finding;
}

void zones_add_findings(const struct recording *recording, struct findings *findings)
{
	vec_auto zone_findings found = {0};
	size_t next = index_after_verdict(findings);

	say_moved_votes(&recording->model, &found);
	say_zones_taken(recording, &found);
	/* A brief report shows only the first findings, and "Passed" must not stand without these.
	 */
	vec_for (finding, &found)
		insert_finding(findings, next++, *finding);
}
