#include "report/findings/proposal.h"
#include "lib/format/json.h"
#include "lib/format/text.h"
#include "lib/keep.h"
#include "lib/str.h"
#include "schema/sql.h"
#include "schema/types/verdict.h"
#include <inttypes.h>
#include <string.h>

/* Returns how many words an option takes that sets the number of trials; 0: it is another word. */
static size_t n_words_of_trials(const char *word, const char *next)
{
	if (strcmp(word, "--trials") == 0)
		return 2;
	if (strcmp(word, "--set") == 0 && next && str_starts(next, "trials="))
		return 2;
	if (str_starts(word, "--trials=") || str_starts(word, "--set=trials="))
		return 1;
	return 0;
}

/* Returns how many words to leave out, because the command for going on sets them itself or does
 * not need them. next is the word after this one, or NULL. */
static size_t n_words_dropped(const char *word, const char *next, bool drops_trials)
{
	static const char *const flags[] = {"--yes",   "--resume", "--no-advice",
					    "--quiet", "-q",	   NULL};

	/* The recorded command line is damaged. */
	if (!word)
		return 1;
	if (strcmp(word, "--db") == 0)
		return 2;
	if (str_starts(word, "--db=") || str_find(flags, word) >= 0)
		return 1;
	return drops_trials ? n_words_of_trials(word, next) : 0;
}

static void add_words(struct str *text, const json_t *words, bool drops_trials)
{
	for (size_t i = 1; i < json_array_size(words); i++) {
		const char *word = json_string_value(json_array_get(words, i));
		const char *next = json_string_value(json_array_get(words, i + 1));
		size_t n = n_words_dropped(word, next, drops_trials);

		if (n) {
			i += n - 1;
			continue;
		}
		str_add(text, " ");
		str_add_quoted(text, word, strlen(word));
	}
}

static const char *quoted(const char *path)
{
	struct str text = STR_INIT;

	str_add_quoted(&text, path, strlen(path));
	return keep_str(&text);
}

/* study may be NULL. */
static const char *file_of(const struct recording *recording, const struct model_study *study)
{
	return study && study->path ? study->path : recording->path;
}

bool proposal_is_too_old(const struct model *model)
{
	return model->studies.n == 1 && model->studies.v[0].is_too_old_to_resume;
}

const char *proposal_resume(const struct recording *recording, size_t study, size_t n_trials)
{
	const struct model *model = &recording->model;
	const struct model_study *s = study < model->studies.n ? &model->studies.v[study] : NULL;
	json_t *words = s && s->command_line ? json_loads(s->command_line, 0, NULL) : NULL;
	struct str text = STR_INIT;

	if (!n_trials && s)
		n_trials = (size_t)s->extended_to;
	str_add(&text, "rejoin");
	if (json_array_size(words) > 1) {
		add_words(&text, words, n_trials > 0);
	} else {
		const char *plan = s && s->plan_file ? s->plan_file : "PLAN";

		str_add(&text, " run ");
		str_add_quoted(&text, plan, strlen(plan));
	}
	str_add(&text, " --resume");
	/* Without --db, a drill is recorded under the name of its study. */
	if (!s || strcmp(file_of(recording, s), textf("%s.sqlite", s->name)) != 0)
		str_addf(&text, " --db %s", quoted(file_of(recording, s)));
	if (n_trials)
		str_addf(&text, " --set trials=%zu", n_trials);
	json_decref(words);
	return keep_str(&text);
}

const char *proposal_file(const struct recording *recording, size_t study)
{
	return quoted(file_of(recording, &recording->model.studies.v[study]));
}

const char *proposal_path(const struct recording *recording)
{
	struct str paths = STR_INIT;

	vec_for (file, &recording->files)
		str_addf(&paths, "%s%s", paths.n ? " " : "", quoted(*file));
	return paths.n ? keep_str(&paths) : quoted(recording->path);
}

const char *proposal_workbook(const struct recording *recording, size_t study)
{
	const struct model_study *s = &recording->model.studies.v[study];
	struct str where = STR_INIT;
	/* The default name may be that of another report, which only -o would replace. */
	const char *name = quoted(textf("study-%.8s.xlsx", s->uuid));
	bool shares_file = false;

	vec_for (other, &recording->model.studies)
		shares_file |= other != s && other->path == s->path;
	if (!shares_file)
		return textf("rejoin workbook %s -o %s", proposal_file(recording, study), name);
	str_add(&where, "study=");
	text_add_escaped(&where, s->label, ",=\\");
	/* A study's label depends on all files. */
	return textf("rejoin workbook %s --where %s -o %s", proposal_path(recording),
		     quoted(keep_str(&where)), name);
}

const char *proposal_page(const struct recording *recording, int64_t trial)
{
	const char *path = proposal_path(recording);

	/* The page of the default name may exist, with another trial or from before --resume. */
	if (!trial)
		return textf("rejoin page %s -o timeline.html", path);
	return textf("rejoin page %s --trial %" PRId64 " -o trial-%" PRId64 ".html", path, trial,
		     trial);
}

/* The file may have more studies than the report has selected. */
static size_t count_studies_in_file(const struct recording *recording)
{
	struct err ignored = ERR_INIT;
	size_t n = 0;

	if (!recording->store)
		return recording->model.studies.n;
	store_for (row, recording->store, SQL_STUDIES_TO_SIGN, &ignored)
		n++;
	return n;
}

const char *proposal_sign(const struct recording *recording)
{
	const struct model_study *study = recording->model.studies.v;
	const char *choice = "";

	while (study->is_decided)
		study++;
	/* Names need not be unique. */
	if (count_studies_in_file(recording) > 1)
		choice = textf(" --study %s", quoted(textf("%.8s", study->uuid)));
	return textf("rejoin sign %s%s --name \"$USER\" --decision accepted",
		     quoted(file_of(recording, study)), choice);
}
