#!/usr/bin/env bats
# Whether the next fault is done, and to which node, and what follows if it is not.
# bats file_tags=thorough
# shellcheck disable=SC2030,SC2031,SC2154 # what a test changes is its own; sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

@test "--resume runs a trial again that could not begin, so a rolling restart takes every node" {
    local drill=(rejoin run "$sim/plan.yml" --yes --db d.sqlite --set factors.target=rolling --set limits.gate=10s
        --set pause.hold=0s --set "hooks.before_trial=test \$REJOIN_TRIAL != 3 || ! mkdir once || echo red > $sim/health")
    run "${drill[@]}"
    echo "$output"
    [ "$status" -ne 0 ]
    [ "$(sqlite3 d.sqlite 'SELECT outcome FROM trial WHERE position = 3')" = gate_failed ]
    rm "$sim/health"
    run "${drill[@]}" --resume
    echo "$output"
    [ "$status" -eq 1 ]
    [ "$(sqlite3 d.sqlite "SELECT count(DISTINCT victim) FROM v_trial WHERE outcome = 'recovered'")" = 3 ]
}

@test "the gate fails with a trial, unless a requirement says how many may fail" {
    local drill=(rejoin run "$sim/plan.yml" --yes --db d.sqlite --set limits.gate=10s --set pause.hold=0s
        --set "hooks.before_trial=if mkdir once; then echo red > $sim/health; fi")
    run "${drill[@]}"
    [[ $output == *"0 of 1 planned trials have been run"* ]]
    rm "$sim/health"
    run "${drill[@]}" --resume
    [ "$status" -eq 1 ]
    run rejoin gate d.sqlite --require 'n>=1'
    echo "$output"
    [ "$status" -eq 1 ]
    [[ $output == *"every trial recovered"*"Trial 1: gate_failed"* ]]
    rejoin gate d.sqlite --require 'failed<=1'
    run rejoin gate d.sqlite --require censored=0 # That trial has not timed out.
    [ "$status" -eq 1 ]
}

@test "if the master changes after the target was chosen, the new one is stopped" {
    # The baseline lasts until a write is acknowledged.
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set probe.write=50ms --set pause.hold=0s \
        --set "hooks.before_trial=touch $sim/no-index" 3>&- &
    local pid=$!
    has_step() { [ "$(sqlite3 -readonly d.sqlite 'SELECT count(*) FROM step' 2> /dev/null)" = 1 ]; }
    n1_follows_n2() { curl -fsS "$(grep -om 1 'http://127.0.0.1:[0-9]*' "$sim/plan.yml")/_cluster/state" | grep -q '"master_node": "id-n2"'; }
    n2_leads() { curl -fsS "$(grep -o 'http://127.0.0.1:[0-9]*' "$sim/plan.yml" | tail -n 1)/_cluster/state" | grep -q '"master_node": "id-n2"'; }
    wait_for has_step
    touch "$sim/cut-n1"
    wait_for n2_leads
    rm "$sim/cut-n1"
    wait_for n1_follows_n2
    # Each of these is taken away by a poll, so rejoin has seen the change by then.
    for _ in 1 2 3 4 5 6 7 8 9; do
        touch "$sim/tell"
        wait_for test ! -e "$sim/tell"
    done
    rm "$sim/no-index"
    wait "$pid"
    [ "$(sqlite3 d.sqlite 'SELECT victim, old_master FROM v_trial')" = 'n2|n2' ]
}

@test "limits.max_downtime is for all trials together" {
    # There is no master for 2 s, for 2 s, and then for 5 s. No two of these reach the limit.
    local stop="touch $sim/masterless; rm $sim/up-{node}; if mkdir once || mkdir twice; then s=2; else s=5; fi"
    stop+="; (sleep \$s; rm $sim/masterless) > /dev/null 2>&1 &"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=3 --set limits.max_downtime=8s \
        --set "cluster.command.stop=[sh, -c, '$stop']"
    echo "$output"
    [ "$status" -eq 1 ]
    [[ $output == *"limits.max_downtime w"* ]]
}

@test "no trial begins if one as long as the worst so far would exceed limits.max_downtime" {
    local stop="touch $sim/masterless; rm $sim/up-{node}; (sleep 5; rm $sim/masterless) > /dev/null 2>&1 &"
    run -1 rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 --set limits.max_downtime=8s \
        --set "cluster.command.stop=[sh, -c, '$stop']"
    [ "$(sqlite3 d.sqlite 'SELECT count(*) FROM trial')" = 1 ]
}
