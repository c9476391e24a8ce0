#!/usr/bin/env bats
# A drill ends with its result, and then says where the recording is.
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/catalog.bash
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() { sim_end; }

drill() { rejoin run "$sim/plan.yml" --yes --db drill.sqlite "$@"; }

headline() { rejoin summary drill.sqlite | sed -n 1p; }

@test "headline, verdict and table come first, then the recording" {
    drill > said 2>&1
    cat said
    grep -A 100 -xF "$(headline)" said | catalog 100 | grep -A 100 -F '{nodes_back}' | grep -A 100 '^3 master-eligible, stop ' |
        messages | grep -A 100 -F '[recorded 1 trial]' | tail -n 1 | grep -F '[next workbook]'
}

@test "the result is on standard output, and covers the trials of earlier sessions" {
    drill --set schema=3 -q > said 2>&1
    [ ! -s said ]
    drill --set schema=3 --resume --set trials=2 > result
    [ "$(head -n 1 result)" = "$(headline)" ]
    [[ $(head -n 1 result) == *" 2 "* ]]
}

@test "a plan of schema 2 leaves standard output empty, unless that is a terminal" {
    drill --set schema=2 > result 2> said
    [ ! -s result ]
    grep -xF "$(headline)" said
    python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" 200 sh -c '"$@" 2> /dev/null' sh \
        rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set schema=2 --resume > screen
    grep -F "$(headline)" screen
}

@test "with --progress json, standard output stays JSON, and ends with the audit hash" {
    drill --progress json > progress 2> said
    python3 -c 'import json, sys; assert [json.loads(line) for line in sys.stdin]' < progress
    hash=$(sqlite3 drill.sqlite 'SELECT lower(hex(head)) FROM study_seal')
    [ "$(tail -n 1 progress)" = "{\"audit_hash\":\"$hash\",\"event\":\"sealed\"}" ]
    grep -xF "$(headline)" said
}

# tests/cases/drills/verdicts.txt has the drills that miss their objective.
@test "only an older plan says that its exit code does not affect the exit code" {
    drill --set schema=3 --set study.rto=1m 2> said
    grep '^the objective does not affect the exit code, because the plan uses schema 3; ' said
    rm drill.sqlite
    drill --set schema=4 --set study.rto=1m 2> said
    [ "$(grep -c 'does not affect the exit code' said)" -eq 0 ]
}

@test "a result that cannot be written does not fail the drill" {
    drill --set schema=3 > /dev/full 2> said
    grep -F 'warning: cannot write to standard output' said
    messages < said | grep -F '[recorded 1 trial]'
}
