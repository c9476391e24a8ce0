#!/usr/bin/env bats
# One random anomaly at a random phase of a drill, over real connections: see tests/fake/sim_anomaly.py.
# ANOMALY_SEEDS="$(seq 100)" tries other seeds. tests/cases/drills/troubles.txt has each anomaly on the simulated clock.
# shellcheck disable=SC2034 # sim_end reads sim_pid
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

check_seed() {
    local sim=$BATS_TEST_TMPDIR/$1
    mkdir "$sim"
    cd "$sim" || return 1
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_anomaly.py" "$sim" "seed=$1" 3>&- &
    sim_pid=$!
    wait_for test -e plan.yml
    run rejoin run plan.yml --yes --db d.sqlite --set trials=3 --set limits.max_downtime=4s
    echo "seed $1: $output"
    cat log
    grep -q ' anomaly ' log
    rejoin verify d.sqlite

    # Nothing is stopped after the anomaly.
    [ "$(awk '$2 == "anomaly" { after = 1 } after && $2 == "stop"' log)" = "" ]
    # What was stopped is back.
    [ "$(awk '$2 == "stop" { print $3 }' log)" = "$(awk '$2 == "start" { print $3 }' log)" ]
    # Nothing says that the drill has passed.
    [[ $status == [135] ]]
    rejoin summary d.sqlite > said
    grep -q 'Failed: ' said || [ "$(sqlite3 -readonly d.sqlite 'SELECT count(*) FROM step WHERE issued_us')" -eq 0 ]
    [ "$(grep -c Passed said)" -eq 0 ]
    run rejoin gate d.sqlite --require 'lasting.max<60m'
    [[ $status == [16] ]]
    sim_end
    sim_pid=
}

@test "after a random anomaly nothing more is stopped, the target is back, and the drill has not passed" {
    for seed in ${ANOMALY_SEEDS:-1 2}; do check_seed "$seed"; done
}
