/* archive_rig: a folder with a good archive, and a place for a bad one made from it. For one test
 * file each. */
#ifndef REJOIN_TESTS_UNIT_ARCHIVE_RIG_H
#define REJOIN_TESTS_UNIT_ARCHIVE_RIG_H

#include "report/archive/archive.h"
#include "tests/unit/unit.h"
#include <stdio.h>
#include <stdlib.h>

#define RECORDED "tests/cases/recorded/demo.sqlite"
#define TOP "rejoin-1e2b7443" /* the folder in the archive */

static struct staged scratch;
static char good[96], bad[96]; /* archives */

static int set_up(void **state)
{
	struct err err = ERR_INIT;

	(void)state;
	if (stage_scratch("/tmp/test_archive", &scratch, &err))
		return -1;
	snprintf(good, sizeof good, "%s/good.tar.gz", scratch.temp);
	snprintf(bad, sizeof bad, "%s/bad.tar.gz", scratch.temp);
	return archive_write((struct output){good, OUTPUT_REPLACE}, RECORDED, &err);
}

static int tear_down(void **state)
{
	(void)state;
	stage_done(&scratch);
	return 0;
}

#endif
