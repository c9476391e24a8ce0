/* merge_files: copies the studies of several recordings into a new one, each study once. Set paths,
 * then call merge_choose, merge_write and merge_done.
 *
 * There may be more recordings than a process can keep open. So each is opened once to list its
 * studies, and later attached to copy its rows. It is opened again only if it has to be converted,
 * or if another recording has a copy of one of its studies. */
#ifndef REJOIN_REPORT_MERGE_FILES_H
#define REJOIN_REPORT_MERGE_FILES_H

#include "lib/cli/opt.h"
#include "report/merge/study.h"

struct merging {
	struct opt_args paths; /* of the recordings */
	/* If it is set, merge_choose calls it for each recording, in the order of paths. The store
	 * has no views. */
	void (*on_open)(void *arg, struct store *store);
	void *arg;
	VEC(struct merge_study) studies; /* by uuid, then in the order of paths */
	VEC(char *) notes;	     /* lines to print: which copy of a study was taken, and why */
	VEC(char *) warnings;	     /* the same, if a head or a signature is left out */
	int64_t n_studies, n_trials; /* copied to the new recording */
	struct store *merged;	     /* the new recording */
};

/* Lists the studies, and chooses between copies of the same one. ERR_ENV: they cannot be joined. */
int merge_choose(struct merging *m, struct err *err);
/* Whether a study is taken from this element of paths. */
bool merge_takes_from(const struct merging *m, const char *const *path);
/* Writes the chosen studies into an empty file, which is of no use after a failure. Copying repairs
 * some changes, such as those of the schema, so check the recordings before. */
int merge_write(struct merging *m, const char *path, struct err *err);
void merge_done(struct merging *m);

#endif
