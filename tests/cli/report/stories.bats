#!/usr/bin/env bats
# The first screen of the everyday reports, in one expected file, so that a changed rule shows all its effects in one diff.
# bats file_tags=thorough
load report_common.bash

@test "each everyday report tells its reader what happened" {
    tmp=$BATS_TEST_TMPDIR
    cd "$tmp"
    expects stories.txt python -B "$BATS_TEST_DIRNAME/stories.py"
}
