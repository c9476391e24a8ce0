#include "collector/safety/heal/heal.h"
#include "collector/verbs/verbs.h"
#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "lib/vec.h"
#include "schema/sql.h"
#include "schema/verify/precheck.h"

/* If all that is left is to seal a study, a changed recording is refused before it is opened for
 * writing, which would alter its bytes. */
static int check_before_sealing(const char *path, struct err *err)
{
	struct err ignored = ERR_INIT;
	struct store *store = NULL;
	int64_t n_to_close = 0;

	if (heal_may_be_needed(path))
		return 0;
	if (store_open(path, STORE_EXAMINE, &store, &ignored) == 0)
		store_query_int(store, SQL_SEAL_N_TO_CLOSE, NULL, 0, &n_to_close, &ignored);
	store_close(store, &ignored);
	return n_to_close ? precheck_pass(path, PRECHECK_SEAL, NULL, err) : 0;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	struct heal_consent consent = {0};
	const struct opt opts[] = {
		OPT_BOOL(0, "yes", &consent.yes, "heal someone else's recording without asking"),
		OPT_TEXTS(0, "done", &consent.by_hand.nodes, "NODE",
			  "mark this node as fixed manually; use 'all' for everything"),
		OPT_TEXT(0, "note", &consent.by_hand.note, "TEXT", "what you did, for the record"),
		ACCESS_OPTS(&consent.access),
		OPT_END,
	};
	struct opt_args rest = {0};
	struct loop *loop = NULL;
	struct store *store = NULL;
	int n_sessions = 0;
	int code = opt_parse(verb, opts, argc, argv, &rest, err);

	if (!code)
		code = access_check(&consent.access, err);
	if (!code && loop_open(&loop, err) == 0 && loop_catch_signals(loop, err) == 0 &&
	    check_before_sealing(rest.v[0], err) == 0 &&
	    store_open(rest.v[0], STORE_APPEND, &store, err) == 0 &&
	    by_hand_check(store, &consent.by_hand, err) == 0) {
		if (heal_sessions(loop, store, HEAL_ALL, &consent, &n_sessions, err) == 0 &&
		    n_sessions == 0)
			out_line("nothing to heal");
		/* The nodes are healed even if nobody can read that, so this is only a warning. */
		if (!out_flush())
			log_warn("cannot write to standard output");
		heal_print_new_hashes(store, NULL);
		err->omits_usage = true; /* These errors are about the recording. */
	}
	store_close(store, err);
	loop_close(loop);
	vec_done(&consent.by_hand.nodes);
	return code ? code : err->code;
}

const struct opt_verb verb_heal = {
	.name = "heal",
	.args = "RECORDING [--yes] [--done NODE]",
	.summary = "Restores the nodes and cleans up after an interrupted drill.",
	.text = "Restarts or reconnects every node that the drill left stopped or partitioned, and "
		"undoes any variant that it left applied. It also removes the lock and the test "
		"indices that the drill left in the cluster. It is safe to run more than once. If "
		"it changes the drill's audit hash, it prints the new one for your ticket.\n"
		"\n"
		"heal notices if you have already restored a node yourself. If it cannot tell, or "
		"if a node is gone permanently, use --done to mark the node as resolved. With "
		"--done all, a variant stays applied.\n"
		"\n"
		"This runs commands stored in the recording. If the recording was made by another "
		"user or on another host, heal shows them first and asks for confirmation.\n",
	.example = "rejoin heal drill.sqlite\n"
		   "rejoin heal drill.sqlite --done es2 --note 'its host was replaced'\n",
	.acts = true,
	.min_args = 1,
	.max_args = 1,
	.run = run,
};
