#!/usr/bin/env bats
# No verb launders an edit: 1,000 random cases. tests/cli/evidence/precheck.bats tries 30.

load ../cli/common/sim_common.bash
load ../cli/evidence/evidence_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

@test "no edit, followed by up to three verbs, ends in a plain 'holds'" {
    launder --cases 1000 --seed "$RANDOM"
}
