/* Every word of the vocabulary stands in the documents that explain it, and in the schemas. */
#include "schema/types/fault.h"
#include "schema/types/metric.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char *read_file(const char *path)
{
	char *text = NULL;
	size_t size = 0;
	FILE *f = fopen(path, "re");

	if (!f || getdelim(&text, &size, '\0', f) < 0)
		fail_msg("%s cannot be read", path);
	fclose(f);
	return text;
}

/* `quote` is what stands on both sides of a word there. */
static void look_in(const char *path, const char *quote, const char *const *names, int n)
{
	char *text = read_file(path), quoted[100];
	int n_missing = 0;

	for (int i = 0; i < n; i++) {
		snprintf(quoted, sizeof quoted, "%s%s%s", quote, names[i], quote);
		if (!strstr(text, quoted)) {
			print_error("%s does not have %s\n", path, quoted);
			n_missing++;
		}
	}
	free(text);
	assert_int_equal(n_missing, 0);
}

static void metrics_are_explained(void **state)
{
	(void)state;
	look_in("docs/metrics.md", "", metric_words, N_METRICS);
	look_in("report/render/summary/summary.schema.json", "\"", metric_names, N_TRIAL_METRICS);
}

static void the_reference_has_both_names_of_each_time(void **state)
{
	char row[100];

	(void)state;
	for (int i = 0; i < N_METRICS; i++) {
		snprintf(row, sizeof row, "%s | `%s`", metric_words[i], metric_names[i]);
		look_in("docs/reference.md", " ", (const char *[]){row}, 1);
	}
}

static void outcomes_are_explained(void **state)
{
	(void)state;
	look_in("docs/trials.md", "`", outcome_names, OUTCOME_UNFINISHED);
	look_in("schema/schema.sql", "'", outcome_names, OUTCOME_UNFINISHED);
	look_in("report/render/summary/summary.schema.json", "\"", outcome_names, N_OUTCOMES);
}

static void faults_are_explained(void **state)
{
	(void)state;
	look_in("data/plans/README.md", "`", fault_names, FAULT_WATCHED);
}

static void incidents_are_explained(void **state)
{
	(void)state;
	look_in("schema/README.md", "`", incident_names, N_INCIDENTS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(metrics_are_explained),
		cmocka_unit_test(the_reference_has_both_names_of_each_time),
		cmocka_unit_test(outcomes_are_explained),
		cmocka_unit_test(faults_are_explained),
		cmocka_unit_test(incidents_are_explained),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
