#include "report/gate/junit.h"
#include "report/out/html.h"
#include "report/out/output.h"
#include <fcntl.h>
#include <math.h>
#include <string.h>
#include <unistd.h>

struct suite {
	const char *name;
	const char *started; /* "2026-01-31 12:00:00"; NULL: there is no drill */
	size_t n_tests, n_failures, n_errors;
	struct str cases;
};

static int write_suite(const char *path, struct suite *suite, struct err *err)
{
	const char *counts = textf("tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"0\"",
				   suite->n_tests, suite->n_failures, suite->n_errors);
	str_auto struct str xml = STR_INIT;

	str_addf(&xml,
		 "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		 "<testsuites name=\"rejoin gate\" %s>\n",
		 counts);
	html_add(&xml, "  <testsuite name=\"%s\" ", suite->name);
	if (suite->started && strchr(suite->started, ' '))
		html_add(&xml, "timestamp=\"%s\" ",
			 textf("%.10sT%.8s", suite->started, strchr(suite->started, ' ') + 1));
	str_addf(&xml, "%s>\n%s  </testsuite>\n</testsuites>\n", counts, keep_str(&suite->cases));
	return output_write_text((struct output){path, OUTPUT_REPLACE}, &xml, err);
}

/* element is "failure" or "error"; NULL: the testcase has passed. */
static void add_case(struct suite *suite, const char *class_name, const char *name,
		     const char *element, const char *type, const char *message)
{
	suite->n_tests++;
	html_add(&suite->cases, "    <testcase classname=\"%s\" name=\"%s\" time=\"0\"", class_name,
		 name);
	if (!element) {
		html_add(&suite->cases, "/>\n");
		return;
	}
	/* GitLab shows only the content, other tools only the message. */
	html_add(&suite->cases,
		 ">\n      <%s type=\"%s\" message=\"%s\">%s</%s>\n    </testcase>\n", element,
		 type, message, message, element);
}

static bool is_of_drill(const struct recording *recording, const struct gate_result *result,
			size_t study)
{
	if (result->group == GATE_NO_GROUP)
		return result->study == study;
	vec_for (member, &recording->grouping.groups.v[result->group].studies)
		if (*member == study)
			return true;
	return false;
}

/* Leaves out what is not known. It ends with a colon if a reason follows. */
static const char *measured_text(const struct gate_result *result)
{
	const char *bounds = textf("%s to %s", gate_value_text(result->requirement, result->lo),
				   gate_value_text(result->requirement, result->hi));
	const char *end = *result->reason ? ": " : "";

	if (!isnan(result->value) && !gate_is_vague(result))
		return textf("%s (%s)%s", gate_result_text(result), bounds, end);
	return isfinite(result->lo) || isfinite(result->hi) ? textf("%s%s", bounds, end) : "";
}

/* "n 3: 4.210 s (3.900 s to 5.300 s): the reason; drill shop, started 2026-01-31 12:00:00 UTC" */
static const char *message_of(const struct recording *recording, const struct gate_result *result)
{
	const struct model *model = &recording->model;
	struct str text = STR_INIT;

	/* The reason of a check on the whole drill says more than its count. */
	if (result->group != GATE_NO_GROUP || !*result->reason)
		str_addf(&text, "n %zu: %s", result->n, measured_text(result));
	str_add(&text, result->reason);
	for (size_t i = 0; i < model->studies.n; i++)
		if (is_of_drill(recording, result, i))
			str_addf(&text, "; drill %s, started %.19s UTC", model->studies.v[i].name,
				 model_start_of(model, i));
	return keep_str(&text);
}

/* GitLab keeps only one testcase of a name, so one drill's pass could hide another's failure. */
static const char *class_of(const struct recording *recording, const struct gate_result *result)
{
	const struct model *model = &recording->model;

	if (result->group == GATE_NO_GROUP && result->study != GATE_ALL_STUDIES &&
	    model->studies.n > 1)
		return model->studies.v[result->study].label;
	return gate_group_text(grouping_for_programs(&recording->grouping), result);
}

int junit_write(const char *path, const struct recording *recording, const struct gate *gate,
		struct err *err)
{
	const struct model *model = &recording->model;
	struct suite suite = {.n_failures = gate->results.n - gate->n_of[GATE_PASS]};
	struct str names = STR_INIT;

	for (size_t i = 0; i < model->studies.n; i++) {
		const char *started = model_start_of(model, i);

		str_addf(&names, "%s%s", i ? ", " : "", model->studies.v[i].label);
		if (!suite.started || strcmp(started, suite.started) > 0)
			suite.started = started;
	}
	suite.name = names.n ? keep_str(&names) : "no drill";
	vec_for (result, &gate->results)
		add_case(&suite, class_of(recording, result), result->requirement->text,
			 result->verdict == GATE_PASS ? NULL : "failure",
			 gate_verdict_names[result->verdict], message_of(recording, result));
	return write_suite(path, &suite, err);
}

static bool has_other_content(const char *path)
{
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	char first = '<';
	bool is_other = fd >= 0 && read(fd, &first, 1) == 1 && first != '<';

	if (fd >= 0)
		close(fd);
	return is_other;
}

int junit_write_error(const char *path, const char *why, struct err *err)
{
	struct suite suite = {.name = "no drill", .n_errors = 1};

	if (has_other_content(path))
		return 0;
	add_case(&suite, "all", "the drill was judged", "error", "error", why);
	return write_suite(path, &suite, err);
}
