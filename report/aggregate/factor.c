#include "report/aggregate/factor.h"
#include "lib/format/json.h"
#include "lib/format/text.h"
#include "lib/str.h"
#include <string.h>

enum { MAX_LEVELS_NAMED = 12 };

static const char *const built_in[] = {"master_eligible", "fault",   "target", "study",
				       "cluster",	  "product", "version"};
enum { N_BUILT_IN = sizeof built_in / sizeof *built_in };

bool factor_has(const factor_names *names, const char *name)
{
	return vec_has_text(names, name);
}

void factor_add(factor_names *names, const char *name)
{
	if (!factor_has(names, name))
		keep_push(names, name);
}

static int by_text(const void *a, const void *b)
{
	return strverscmp(*(const char *const *)a, *(const char *const *)b);
}

void factor_sort(factor_names *names)
{
	vec_sort(names, by_text);
}

bool factor_is_of_fault(const char *name)
{
	static const char *const names[] = {"fault", "target", "pause", "for",
					    "node",  "until",  NULL};

	return str_find(names, name) >= 0;
}

bool factor_is_setting(const char *name)
{
	return strchr(name, '.') != NULL;
}

bool factor_names_drills(const char *name)
{
	return str_same(name, "study") || str_same(name, FACTOR_NAME);
}

void factor_known(const struct model *model, factor_names *ret)
{
	const struct model_arm *arm;
	const char *name;
	json_t *level;

	*ret = (factor_names){0};
	for (size_t i = 0; i < N_BUILT_IN; i++)
		keep_push(ret, built_in[i]);
	vec_each (arm, &model->arms)
		json_object_foreach (arm->factors, name, level) {
			factor_add(ret, name);
		}
}

/* An arm has no product and no version until its nodes have responded. That must not make these
 * factors vary. */
static bool is_open(const struct model *model, const struct model_arm *arm, const char *name)
{
	if (strcmp(name, "product") != 0 && strcmp(name, "version") != 0)
		return false;
	return arm->cluster == MODEL_NO_CLUSTER || !model->clusters.v[arm->cluster].version;
}

bool factor_varies(const struct model *model, const char *name)
{
	const struct model_arm *arm, *first = NULL;
	bool differs = false;

	vec_each (arm, &model->arms) {
		json_t *a, *b;

		if (is_open(model, arm, name))
			continue;
		first = first ? first : arm;
		a = model_level(model, first, name);
		b = model_level(model, arm, name);
		differs |= (a || b) && !json_equal(a, b);
		json_decref(a);
		json_decref(b);
	}
	return differs;
}

const char *factor_find(factor_names *known, const char *word, const char *option, struct err *err)
{
	const char *name = strcmp(word, "size") == 0 ? "master_eligible" : word;

	for (size_t i = 0; i < known->n; i++)
		if (strcmp(known->v[i], name) == 0)
			return known->v[i];
	keep_push(known, "size");
	keep_push(known, NULL);
	err_unknown(err, "factor", word, known->v, "; see 'rejoin help selection'");
	err_wrap(err, "%s", option);
	return NULL;
}

const char *factor_level_text(const json_t *level)
{
	mem_auto char *dumped = NULL;

	if (json_is_string(level))
		return keep(text_clean(json_string_value(level)));
	if (!level || json_is_null(level))
		return "-";
	dumped = json_dumps(level, JSON_ENCODE_ANY | JSON_REAL_PRECISION(12) | JSON_COMPACT);
	return keep(text_clean(dumped));
}

/* Reads up to a comma, or also up to = if stop_at_equals, and removes backslashes. ret_end gets the
 * character that ended the word. */
static const char *next_word(const char **rest, bool stop_at_equals, char *ret_end)
{
	struct str word = STR_INIT;
	const char *p = *rest;

	for (; *p && *p != ',' && !(stop_at_equals && *p == '='); p++) {
		p += *p == '\\' && p[1];
		str_add_n(&word, p, 1);
	}
	*ret_end = *p;
	*rest = p + (*p != '\0');
	return keep_str(&word);
}

/* Returns the wanted levels as texts: {"fault": ["kill", "stop"], ...}. */
static json_t *parse(factor_names *known, const char *where, struct err *err)
{
	json_t *wanted = json_object(), *levels;
	const char *factor = NULL;
	char end = ',';

	while (end && !err->code) {
		const char *word = next_word(&where, true, &end);

		if (end == '=') {
			factor = factor_find(known, word, "--where", err);
			word = next_word(&where, false, &end);
		}
		if (factor) {
			levels = json_object_get(wanted, factor);
			if (!levels)
				json_set_new(wanted, factor, levels = json_array());
			json_array_append_new(levels, json_from_text(word));
		} else
			err_set(err, ERR_USAGE, "--where: expected factor=level, got '%s'", word);
	}
	return wanted;
}

static bool has_level(const json_t *levels, const char *text)
{
	const json_t *level;
	size_t i;

	json_array_foreach (levels, i, level)
		if (strcmp(json_string_value(level), text) == 0)
			return true;
	return false;
}

static const char *level_of(const struct model *model, const struct model_arm *arm,
			    const char *factor)
{
	json_t *level = model_level(model, arm, factor);
	const char *text = factor_level_text(level);

	json_decref(level);
	return text;
}

static void no_such_level(const char *factor, const char *level, const json_t *there,
			  struct err *err)
{
	size_t n = json_array_size(there);
	str_auto struct str list = STR_INIT;

	for (size_t i = 0; i < n && i < MAX_LEVELS_NAMED; i++)
		str_addf(&list, "%s%s", i ? ", " : "", json_string_value(json_array_get(there, i)));
	if (n > MAX_LEVELS_NAMED)
		str_addf(&list, " and %zu more", n - MAX_LEVELS_NAMED);
	err_set(err, ERR_USAGE, "--where: no trial has %s=%s; there %s: %s",
		strcmp(factor, "master_eligible") == 0 ? "size" : factor, level,
		n == 1 ? "is only" : "are", n ? list.s : "none");
}

static void check_levels(const struct model *model, const char *factor, const json_t *wanted,
			 struct err *err)
{
	json_t *there = json_array(); /* each level once, in the order of the arms */
	const struct model_arm *arm;
	const json_t *level;
	size_t i;

	vec_each (arm, &model->arms) {
		const char *text = level_of(model, arm, factor);

		if (!has_level(there, text))
			json_array_append_new(there, json_from_text(text));
	}
	json_array_foreach (wanted, i, level)
		if (!has_level(there, json_string_value(level)))
			no_such_level(factor, json_string_value(level), there, err);
	json_decref(there);
}

static bool arm_fits(const struct model *model, const struct model_arm *arm, json_t *wanted)
{
	bool all_fit = true;
	const char *factor;
	json_t *levels;

	json_object_foreach (wanted, factor, levels) {
		all_fit &= has_level(levels, level_of(model, arm, factor));
	}
	return all_fit;
}

static int choose(struct model *model, json_t *wanted, const char *where, struct err *err)
{
	mem_auto bool *keep = mem_alloc(model->arms.n + 1);
	size_t n = 0;

	for (size_t i = 0; i < model->arms.n; i++)
		n += keep[i] = arm_fits(model, &model->arms.v[i], wanted);
	if (n)
		model_choose(model, keep);
	else
		err_set(err, ERR_USAGE, "--where %s: no trial matches all of these conditions",
			where);
	return err->code;
}

static const char *describe(json_t *wanted)
{
	struct str text = STR_INIT;
	const char *factor;
	json_t *levels, *level;
	size_t i;

	json_object_foreach (wanted, factor, levels) {
		str_addf(&text, "%s%s", text.n ? ", " : "",
			 strcmp(factor, "master_eligible") == 0 ? "master-eligible" : factor);
		json_array_foreach (levels, i, level) {
			str_addf(&text, "%s%s", i ? " or " : " ", json_string_value(level));
		}
	}
	return keep_str(&text);
}

int factor_choose(struct model *model, const char *where, const char **ret_text, struct err *err)
{
	factor_names known;
	const char *factor;
	json_t *wanted, *levels;

	factor_known(model, &known);
	wanted = parse(&known, where, err);
	if (!err->code)
		json_object_foreach (wanted, factor, levels) {
			check_levels(model, factor, levels, err);
		}
	*ret_text = err->code || choose(model, wanted, where, err) ? NULL : describe(wanted);
	json_decref(wanted);
	return err->code;
}
