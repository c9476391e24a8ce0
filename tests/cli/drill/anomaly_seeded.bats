#!/usr/bin/env bats
# One random anomaly at a random phase of a drill. ANOMALY_SEEDS="$(seq 100)" tries other seeds.
# shellcheck disable=SC2154 # drill's
load anomaly_common.bash

teardown() { cluster_end; }

check_seed() {
    echo "seed $1"
    cluster "seed=$1"
    drill --set trials=3 --set limits.max_downtime=4s
    grep -q ' anomaly ' log

    # Nothing is stopped after the anomaly.
    [ "$(awk '$2 == "anomaly" { after = 1 } after && $2 == "stop"' log)" = "" ]
    # What was stopped is back.
    [ "$(awk '$2 == "stop" { print $3 }' log)" = "$(awk '$2 == "start" { print $3 }' log)" ]
    # Nothing says that the drill has passed.
    [[ $code == [135] ]]
    grep -q 'Failed: ' said || [ "$(sql 'SELECT count(*) FROM step WHERE issued_us')" -eq 0 ]
    [ "$(grep -c Passed said)" -eq 0 ]
    [[ $(gate_code) == [16] ]]
    cluster_end
}

@test "after a random anomaly nothing more is stopped, the target is back, and the drill has not passed" {
    for seed in 1 2; do check_seed "$seed"; done
}

# bats test_tags=slow
@test "the same with more seeds" {
    for seed in ${ANOMALY_SEEDS:-$(seq 3 16)}; do check_seed "$seed"; done
}
