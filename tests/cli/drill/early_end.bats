#!/usr/bin/env bats
# How a run begins, and how it ends: early, without its last pause, or by a hang-up.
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

@test "a trial that cannot be stored is not called recovered" {
    echo "CREATE TRIGGER refuse BEFORE UPDATE OF outcome ON trial BEGIN SELECT RAISE(ABORT, 'no room'); END;" > refuse.sql
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --progress json --set "hooks.before_trial=sqlite3 d.sqlite < refuse.sql" \
        --set "hooks.after_trial=echo \$REJOIN_OUTCOME > told"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *'"outcome":"aborted"'* && $output != *recovered* ]]
    [ "$(cat told)" = aborted ]
    all_up
}

@test "there is no pause after the last trial" {
    timeout -s KILL 300 rejoin run "$sim/plan.yml" --yes --db d.sqlite --set pause.between=1h
}

@test "SIGHUP ends a run, except under nohup" {
    local hang_up="hooks.before_trial=kill -HUP \$PPID"
    run env --default-signal=HUP rejoin run "$sim/plan.yml" --yes --db d.sqlite --set "$hang_up"
    [ "$status" -eq 4 ]
    nohup rejoin run "$sim/plan.yml" --yes --db nohup.sqlite --set "$hang_up"
}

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
}

@test "the question before a drill counts the stops of the warm-ups, too" {
    run timeout 120 /usr/bin/python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" --answer no 80 \
        rejoin run "$sim/plan.yml" --db d.sqlite --set trials=3 --set warmup=2
    echo "$output"
    [ "$status" -eq 4 ]
    [[ $output == *"    5 times: "* ]]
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
    # There is no master for 3 s, and then for 8 s.
    local stop="touch $sim/masterless; rm $sim/up-{node}; if mkdir once; then s=3; else s=8; fi"
    stop+="; (sleep \$s; rm $sim/masterless) > /dev/null 2>&1 &"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 --set limits.max_downtime=10s \
        --set "cluster.command.stop=[sh, -c, '$stop']"
    echo "$output"
    [ "$status" -eq 1 ]
    [[ $output == *"limits.max_downtime w"* ]]
}

@test "no rejoin is waited for if the start has never worked" {
    touch "$sim/start-fails"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --progress json --set limits.rejoin=1s --set limits.gate=10s
    echo "$output"
    [ "$status" -eq 5 ]
    [[ $output == *'"phase":"settle"'* && $output != *'"phase":"rejoin"'* ]]
}
