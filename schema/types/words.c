#include "schema/types/words.h"
#include <string.h>

#define OUTCOME_NAME(id, name) [OUTCOME_##id] = name,
#define INCIDENT_NAME(id, name) [INCIDENT_##id] = name,
#define STUDY_FACT_NAME(id, name) [STUDY_##id] = name,
const char *const outcome_names[N_OUTCOMES] = {OUTCOMES(OUTCOME_NAME)};
const char *const incident_names[N_INCIDENTS] = {INCIDENTS(INCIDENT_NAME)};
const char *const study_fact_names[N_STUDY_FACTS] = {STUDY_FACTS(STUDY_FACT_NAME)};
#define PROBE_NAME(id, name) [PROBE_##id] = name,
const char *const probe_kind_names[N_PROBE_KINDS + 1] = {PROBE_KINDS(PROBE_NAME)};
const char *const probe_state_names[N_PROBE_STATES + 1] = {PROBE_STATES(PROBE_NAME)};

const char *study_fact_label(enum study_fact fact)
{
	return fact == STUDY_OBJECTIVE ? "question" : study_fact_names[fact];
}

enum outcome outcome_by_name(const char *name)
{
	enum outcome outcome = 0;

	while (name && outcome < OUTCOME_UNFINISHED && strcmp(name, outcome_names[outcome]) != 0)
		outcome++;
	return name ? outcome : OUTCOME_UNFINISHED;
}

bool outcome_counts(enum outcome outcome)
{
	return outcome != OUTCOME_ABORTED && outcome != OUTCOME_UNFINISHED;
}

bool outcome_is_measured(enum outcome outcome)
{
	return outcome == OUTCOME_RECOVERED || outcome == OUTCOME_NO_REELECTION ||
	       outcome == OUTCOME_NO_REJOIN;
}

bool outcome_is_inconclusive(enum outcome outcome)
{
	return outcome == OUTCOME_GATE_FAILED || outcome == OUTCOME_INSTRUMENT_ERROR;
}

bool incident_is(const char *kind, enum incident incident)
{
	return strcmp(kind, incident_names[incident]) == 0;
}
