#include "lib/cli/log.h"
#include "lib/cli/out.h"
#include "report/merge/files.h"
#include "report/out/interrupt.h"
#include "report/out/output.h"
#include "report/verbs/verbs.h"
#include "schema/verify/precheck.h"
#include <inttypes.h>
#include <unistd.h>

static int check_files(const struct merging *m, struct err *err)
{
	for (size_t i = 0; i < m->paths.n && !err->code; i++)
		if (merge_takes_from(m, &m->paths.v[i]))
			precheck_pass(m->paths.v[i], PRECHECK_MERGE, interrupt_seen, err);
	return err->code;
}

static int write_out(struct merging *m, const char *out, struct err *err)
{
	struct staged staged;

	if (!stage_file(out, &staged, err))
		merge_write(m, staged.temp, err);
	return stage_end(&staged, (struct output){out, OUTPUT_NEW}, err);
}

static int merge(struct merging *m, const char *out, struct err *err)
{
	if (access(out, F_OK) == 0)
		return err_set(err, ERR_USAGE, "%s already exists", out);
	if (merge_choose(m, err) || check_files(m, err) || write_out(m, out, err))
		return err->code;
	for (size_t i = 0; i < m->notes.n; i++)
		log_info("%s", m->notes.v[i]);
	for (size_t i = 0; i < m->warnings.n; i++)
		log_warn("%s", m->warnings.v[i]);
	out_line("%s: %" PRId64 " %s, %" PRId64 " %s, from %zu %s", out, m->n_studies,
		 m->n_studies == 1 ? "drill" : "drills", m->n_trials,
		 m->n_trials == 1 ? "trial" : "trials", m->paths.n,
		 m->paths.n == 1 ? "file" : "files");
	return 0;
}

static int run(const struct opt_verb *verb, int argc, char **argv, struct err *err)
{
	const struct opt opts[] = {OPT_END};
	struct opt_args args = {0};
	struct merging m = {0};
	int r = opt_parse(verb, opts, argc, argv, &args, err);

	if (!r) {
		m.paths = (struct opt_args){.v = args.v + 1, .n = args.n - 1};
		r = merge(&m, args.v[0], err);
	}
	merge_done(&m);
	return r;
}

const struct opt_verb verb_merge = {
	.name = "merge",
	.args = "OUT RECORDING...",
	.summary = "Combines the drills of several recordings in one file.",
	.text = "OUT must not exist yet, and the input files are not changed. Audit hashes, "
		"signatures and sign-offs stay valid in OUT. If several files contain the same "
		"drill, the most complete copy is used, provided that it is unaltered. If two "
		"copies conflict, nothing is merged. If a less complete copy is signed, its "
		"signature is dropped with a warning. A recording that was altered, or is not "
		"sealed yet, is refused with exit code 3.\n",
	.example = "rejoin merge all.sqlite monday.sqlite tuesday.sqlite\n"
		   "rejoin summary all.sqlite --by study,size\n",
	.min_args = 2,
	.max_args = -1,
	.run = run,
};
