#include "report/findings/integrity.h"
#include "lib/format/text.h"
#include "lib/str.h"

static const char *lost_seal(const struct verify *v)
{
	vec_for (study, &v->open_studies)
		if (!study->is_interrupted)
			return textf("the seal of drill %s is missing", study->name);
	return NULL;
}

static const char *what_was_checked(const struct verify *v)
{
	if (!v->n_studies)
		return "There is no drill, so there is no seal to check.";
	if (v->open_studies.n)
		return textf("Drill %s has no final seal yet, because it is running or was "
			     "interrupted.",
			     v->open_studies.v[0].name);
	return "The plan, trials and sign-offs match the seal. Run 'rejoin verify' to "
	       "recalculate the results as well.";
}

/* failure says why the check could not finish; NULL: it has finished. */
static struct store_verdict verdict_of(const struct verify *v, const char *failure)
{
	const char *change = failure ? failure : verify_first_change(v);
	struct store_verdict seal = {.checked = what_was_checked(v),
				     .sealed_later = v->sealed_later};

	if (!change)
		change = lost_seal(v);
	if (change) {
		seal.change = keep(text_clean(change));
		seal.checked = textf("The seal does not hold: %s.", seal.change);
	}
	return seal;
}

static void check_recording(const struct recording *recording)
{
	const struct verify_options options = {.depth = VERIFY_TRIALS, .allows_open = true};
	struct err err = ERR_INIT;
	struct verify v;

	verify_run(recording->store, &options, &v, &err);
	*store_verdict(recording->store) = verdict_of(&v, err.code ? err.text : NULL);
	verify_done(&v);
}

void integrity_take_from(const struct recording *recording, const struct verify *v)
{
	*store_verdict(recording->store) = verdict_of(v, NULL);
}

struct integrity integrity_of(const struct recording *recording)
{
	const struct store_verdict *seal;
	struct integrity result;

	/* A recording that was put together in memory has no seal to speak of. */
	if (!recording->store)
		return (struct integrity){.checked = "The seal was not checked."};
	seal = store_verdict(recording->store);
	if (!seal->checked)
		check_recording(recording);
	result = (struct integrity){.is_changed = seal->change, .checked = seal->checked};
	if (seal->change)
		result.warning = textf(
			"Do not rely on these results: the recording does not match its seal (%s).",
			seal->change);
	else if (seal->sealed_later)
		result.warning = textf("Drill %s.", seal->sealed_later);
	return result;
}

int integrity_require(const struct recording *recording, struct err *err)
{
	if (!integrity_of(recording).is_changed)
		return 0;
	return err_set(err, ERR_ENV,
		       "%s: cannot be evaluated because it does not match its seal (%s); use "
		       "an unmodified copy, or run 'rejoin verify' for details",
		       recording->path, str_cut(store_verdict(recording->store)->change, 600));
}
