#!/usr/bin/env bats
# Times count what the cluster felt, however long the stop command takes.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
}

teardown() { sim_end; }

sql() { sqlite3 -readonly d.sqlite "$1"; }

@test "a stop command that waits before it stops the node does not lengthen the times" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite \
        --set "cluster.command.stop=[sh, -c, 'sleep 3; rm $sim/up-{node}']"
    rejoin summary d.sqlite | tee said
    grep -E '! A stop was delayed by [23]\.[0-9]+ s in trial 1' said
    [ "$(sql "SELECT hi_us < 2e6 FROM metric WHERE metric = 'lasting' AND origin = 'fault_issued'")" = 1 ]
    rejoin verify d.sqlite
}

@test "a new master is asked for a change while the stop command still runs" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set probe.usable=true \
        --set "cluster.command.stop=[sh, -c, 'rm $sim/up-{node}; sleep 2']"
    [ "$(sql "SELECT max(done_us - issued_us) >= 2e6 FROM step WHERE action = 'stop'")" = 1 ]
    [ "$(sql "SELECT hi_us < 2e6 FROM metric WHERE metric = 'usable'")" = 1 ]
    rejoin verify d.sqlite
}
