/* integrity: the check of the seal that every report makes (report/findings/integrity.c).
 *
 *     integrity DB
 *
 * Prints the seconds that it takes, without the time to start and to open the file. */
#include "schema/verify/verify.h"
#include "tests/bench/took.h"
#include <stdio.h>

static int check(struct store *store, struct err *err)
{
	const struct verify_options options = {.depth = VERIFY_TRIALS, .allows_open = true};
	struct took begin = took_since((struct took){0, 0});
	struct verify v;

	if (verify_run(store, &options, &v, err) == 0 && verify_first_change(&v))
		err_set(err, ERR_ENV, "%s", verify_first_change(&v));
	verify_done(&v);
	if (!err->code)
		printf("%.6f\n", took_since(begin).wall_s);
	return err->code;
}

int main(int argc, char **argv)
{
	struct err err = ERR_INIT;
	struct store *store;

	if (argc != 2) {
		fputs("usage: integrity DB\n", stderr);
		return 2;
	}
	if (store_open(argv[1], STORE_READ, &store, &err) == 0)
		check(store, &err);
	store_close(store, &err);
	if (!err.code)
		return 0;
	fprintf(stderr, "integrity: %s\n", err.text);
	return 3;
}
