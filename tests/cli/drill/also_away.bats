#!/usr/bin/env bats
# Nodes that go away during a trial, but not because of rejoin.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
}

teardown() { sim_end; }

@test "a node that somebody else restarts in a trial is named in the summary" {
    touch "$sim/start-waits"
    rejoin run "$sim/plan.yml" --yes --db d.sqlite 3>&- &
    pid=$!
    wait_for start_waits
    rm "$sim/up-n3"
    sleep 0.5
    touch "$sim/up-n3"
    rm "$sim/start-waits"
    wait "$pid" || code=$?
    [ "$code" -eq 1 ]
    rejoin summary d.sqlite | tee said
    grep -E '! Trial 1 ended early, because n3 also (went away|stopped responding)' said
    [ "$(grep -c incidents said)" -eq 0 ]
    rejoin verify d.sqlite
}
