#include "schema/verify/precheck.h"
#include "lib/str.h"
#include "schema/verify/verify.h"

static const struct {
	const char *deed;
	bool takes_interrupted, takes_headless;
} purposes[] = {
	[PRECHECK_SIGN] = {"signed", false, false},
	[PRECHECK_PACK] = {"archived", false, false},
	[PRECHECK_EXTEND] = {"continued", true, false},
	[PRECHECK_MERGE] = {"merged", true, false},
	[PRECHECK_SEAL] = {"sealed", true, true},
};

static int check_open_study(const struct store *store, enum precheck_purpose purpose,
			    const struct verify_open_study *study, struct err *err)
{
	const char *path = store_path(store), *deed = purposes[purpose].deed;

	/* heal cannot write this format, so merge is the only way to close its studies. */
	if (purpose == PRECHECK_MERGE && store_is_converted(store))
		return 0;
	if (study->is_interrupted && !purposes[purpose].takes_interrupted)
		return err_set(err, ERR_ENV,
			       "%s: cannot be %s, because drill %s was interrupted and has no seal "
			       "yet; run 'rejoin heal' first",
			       path, deed, study->name);
	if (!study->is_interrupted && !purposes[purpose].takes_headless)
		return err_set(err, ERR_ENV,
			       "%s: cannot be %s, because the seal of drill %s is missing; use an "
			       "unchanged copy, or run 'rejoin heal' if rejoin was killed at the "
			       "end of the drill",
			       path, deed, study->name);
	return 0;
}

int precheck_check(struct store *store, enum precheck_purpose purpose, struct verify *ret_verify,
		   struct err *err)
{
	static const struct verify_options options = {.depth = VERIFY_ROWS, .allows_open = true};
	const char *change;

	if (verify_run(store, &options, ret_verify, err))
		return err->code;
	change = verify_first_change(ret_verify);
	if (change)
		return err_set(err, ERR_ENV,
			       "%s: cannot be %s, because it was changed (%s); use an unchanged "
			       "copy, or run 'rejoin verify' for details",
			       store_path(store), purposes[purpose].deed, str_cut(change, 600));
	vec_for (study, &ret_verify->open_studies)
		if (check_open_study(store, purpose, study, err))
			break;
	return err->code;
}

int precheck_pass(const char *path, enum precheck_purpose purpose, bool (*stop)(void),
		  struct err *err)
{
	struct err ignored = ERR_INIT;
	struct verify v = {0};
	struct store *store;

	if (store_open(path, STORE_EXAMINE, &store, err))
		return err->code;
	if (stop)
		store_stop_when(store, stop);
	if (purpose != PRECHECK_MERGE && store_is_recorded(store))
		err_set(err, ERR_ENV, "%s: another rejoin process is recording into it", path);
	else if (store_begin_reading(store, err) == 0)
		precheck_check(store, purpose, &v, err);
	verify_done(&v);
	store_close(store, &ignored);
	return err->code;
}
