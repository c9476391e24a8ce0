#!/usr/bin/env bats
# A run that ends early, because its last trial has left the cluster worse.
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

@test "the run says so if the study cannot be marked as finished" {
    echo "CREATE TRIGGER refuse BEFORE UPDATE OF finished_utc_us ON study BEGIN SELECT RAISE(ABORT, 'no room'); END;" > refuse.sql
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set limits.gate=10s --set limits.rejoin=10s --set pause.hold=0s \
        --set "cluster.command.start=[sh, -c, 'echo yellow > $sim/health; touch $sim/up-{node}']" \
        --set "hooks.after_trial=sqlite3 d.sqlite < refuse.sql"
    echo "$output"
    [[ $output == *"the cluster is not as it was"*"no room"* ]]
    [ "$(sqlite3 d.sqlite 'SELECT ended_by FROM session')" = failed ]
}
