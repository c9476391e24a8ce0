/* findings_rig: what the findings say of a model made by hand (model_rig.h). For one test file
 * each. */
#ifndef REJOIN_TESTS_UNIT_FINDINGS_RIG_H
#define REJOIN_TESTS_UNIT_FINDINGS_RIG_H

#include "report/findings/findings.h"
#include "tests/unit/model_rig.h"
#include "tests/unit/unit.h"

struct said {
	struct recording recording; /* its model is filled by the test */
	struct findings findings;
};

/* Groups the trials, and finds. */
static void said_make(struct said *said)
{
	struct err err = ERR_INIT;

	said->recording.path = "my drill.sqlite";
	said->recording.model.from = ORIGIN_FAULT_ISSUED;
	assert_int_equal(
		grouping_make(&said->recording.model, NULL, false, &said->recording.grouping, &err),
		0);
	said->findings = findings_make(&said->recording);
}

#endif
