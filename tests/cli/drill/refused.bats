#!/usr/bin/env bats
# The cluster refuses what rejoin asks of it.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

drill() { rejoin run "$sim/plan.yml" --yes --db d.sqlite "$@"; }
sql() { sqlite3 -readonly d.sqlite "$1"; }

@test "a change that the server refuses is no outage: the node is started, and the reason is shown" {
    for refusal in 400 403; do
        rm -f d.sqlite
        echo "$refusal PUT /_cluster/settings?timeout=0s" > "$sim/refuses"
        run -3 drill --set trials=2 --set limits.reelection=10m
        [[ $output == *"error: the cluster refused to change a setting: HTTP status $refusal: not today"* ]]
        [ "$(sql 'SELECT group_concat(outcome) FROM trial')" = instrument_error ]
        [ "$(sql 'SELECT count(*) FROM change_probe')" -eq 1 ]
        all_up
    done
}

@test "a master that is too busy for a change has not refused it" {
    echo '429 PUT /_cluster/settings?timeout=0s' > "$sim/refuses"
    run -1 drill --set limits.reelection=2s --set limits.gate=1s
    [ "$(sql 'SELECT outcome FROM trial')" = no_reelection ]
}
