#!/usr/bin/env bats
# The targets that restart every node once.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
}

teardown() { sim_end; }

record() {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set warmup=0 "$@"
}

sql() { sqlite3 -readonly d.sqlite "$1"; }

# For each trial: "x" if the node was master, and its name
turns() {
    sql "SELECT group_concat(iif(victim = old_master, 'x', '') || victim, ' ')
        FROM (SELECT * FROM v_trial WHERE outcome = 'recovered' ORDER BY position)"
}

@test "the master goes last, or whoever is master goes first" {
    record --set trials=2 --set factors.target=rolling
    [ "$(turns)" = "n2 n3 xn1 n1 n3 xn2" ]
    run rejoin summary d.sqlite
    echo "$output"
    [[ $output == *"Impact of the restarts"*"3 master-eligible, stop "*" 2  1 "* ]]
    rejoin verify d.sqlite
    rm d.sqlite
    record --set trials=1 --set factors.target=rolling_master_first
    turns=$(turns)
    [ "$(tr ' ' '\n' <<< "${turns//x/}" | sort | tr '\n' ' ')" = "n1 n2 n3 " ]
    [[ $turns == x*x* ]]
}

@test "a plan says what a round is" {
    run rejoin check "$sim/plan.yml" --set factors.target=rolling --set trials=4
    [[ $output == *"stop each node in turn, ending with the master; 4 rounds of 3 trials"* ]]
    [[ $output == *"12 trials of about"* ]]
    run rejoin check "$sim/plan.yml" --set factors.target=rolling --set factors.fault=handover
    [ "$status" -eq 0 ]
}
