#!/usr/bin/env bats
# heal and --resume on drills that earlier releases began.
# bats file_tags=thorough
load ../common/sim_common.bash
load ../common/namespace.bash

LEADER=cluster.fault_detection.leader_check.timeout
FOLLOWER=cluster.fault_detection.follower_check.timeout
TOO_OLD='cannot resume a drill that was begun before rejoin 2.1.0; start a new drill with another --db'

setup() {
    namespace_start || skip "needs a network namespace"
    cd "$BATS_TEST_TMPDIR" || exit 1
}

# take_over NAME: makes s.sqlite of that recording, study.yml of its plan, and a cluster with its ports
take_over() {
    xz -dc "$BATS_TEST_DIRNAME/../../released/rules/$1.sqlite.xz" > s.sqlite
    sqlite3 s.sqlite 'SELECT plan_text FROM study' > study.yml
    cp "$BATS_TEST_DIRNAME/../../fake/sim_service" .
    # shellcheck disable=SC2317 # sim_start calls it
    python3() { exec_in_namespace python3 "$@"; }
    SIM_PORTS=$(sqlite3 s.sqlite 'SELECT DISTINCT substr(http_url, -5) FROM node ORDER BY ordinal') sim_start sim
}

teardown() {
    [ -z "${sim:-}" ] || sim_end
    namespace_end
}

settings() { in_namespace curl -fsS "$(sqlite3 s.sqlite 'SELECT min(http_url) FROM node')/_cluster/settings" "$@"; }

# resume STATUS TEXT [OPTION...]
resume() {
    run in_namespace rejoin run study.yml --yes --db s.sqlite --resume "${@:3}"
    echo "$output"
    [ "$status" -eq "$1" ]
    [[ $output == *"$2"* ]]
}

@test "a killed study of two settings that end alike is restored, and only its reports shorten the names" {
    take_over variant_labels
    echo "{\"$LEADER\": \"10s\", \"$FOLLOWER\": \"10s\"}" > sim/defaults
    # It was killed after its first trial, so the cluster has its first variant and its lock.
    lock=cluster.metadata.rejoin.$(sqlite3 s.sqlite 'SELECT uuid FROM study')
    settings -X PUT -d "{\"persistent\": {\"$LEADER\": \"5s\", \"$FOLLOWER\": \"5s\", \"$lock\": \"sim\"}}"
    in_namespace rejoin heal s.sqlite --yes
    [ "$(settings | jq -c .persistent)" = '{}' ]

    resume 2 "$TOO_OLD"
    [ "$(settings | jq -c .persistent)" = '{}' ]
    [ "$(sqlite3 s.sqlite "SELECT count(DISTINCT cluster) FROM arm WHERE cluster LIKE '$FOLLOWER _s, $LEADER _s'")" -eq 4 ]
    run rejoin verify s.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *'"follower_check.timeout 3s, leader_check.timeout 5s"'*'The cluster was restored.'* ]]
}

change_plan() { jq "$1" study.yml > new.yml && mv new.yml study.yml; }

@test "a node that a plan without schema has left paused is healed, and its hook learns the recorded set-up" {
    take_over schema_1.paused
    touch sim/paused-n1
    resume 2 "factors.pause: unknown key; did you mean 'factors.for'?"
    [[ $output == *"run 'rejoin heal s.sqlite'"* ]]
    in_namespace rejoin heal s.sqlite --yes
    [ ! -e sim/paused-n1 ]
    # Without factors.pause, the plan's third set-up would be that of the fault stop.
    [ "$(cat rejoined)" = 'n1 3 pause 3-master-eligible' ]

    hash=$(sqlite3 s.sqlite 'SELECT hex(head) FROM study_seal')
    change_plan '.factors.for = .factors.pause | del(.factors.pause)'
    resume 2 "$TOO_OLD"
    rejoin verify s.sqlite --head "$hash"
    [ "$(sqlite3 s.sqlite 'SELECT hex(head) FROM study_seal')" = "$hash" ]
}

@test "an unfinished drill of 1.11.0 is healed, and no plan resumes it" {
    take_over schema_4.paused
    touch sim/paused-n2
    change_plan '.factors.for = .factors.pause | del(.factors.pause) | .study.require = ["failed=0"]'
    in_namespace rejoin heal s.sqlite --yes
    [ ! -e sim/paused-n2 ]
    resume 2 "$TOO_OLD"
    resume 2 "$TOO_OLD" --set poll.fast=50ms
    rejoin verify s.sqlite
}
