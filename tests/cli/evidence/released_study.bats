#!/usr/bin/env bats
# heal and --resume on a study that 1.10.0 began. They find its variants by their recorded labels.
# bats file_tags=thorough
load ../common/sim_common.bash
load ../common/namespace.bash

LEADER=cluster.fault_detection.leader_check.timeout
FOLLOWER=cluster.fault_detection.follower_check.timeout

# The cluster must have the recorded ports.
setup() {
    namespace_start || skip "needs a network namespace"
    cd "$BATS_TEST_TMPDIR" || exit 1
    xz -dc "$BATS_TEST_DIRNAME/../../released/rules/variant_labels.sqlite.xz" > s.sqlite
    sqlite3 s.sqlite 'SELECT plan_text FROM study' > study.yml
    cp "$BATS_TEST_DIRNAME/../../fake/sim_service" .
    # shellcheck disable=SC2317 # sim_start calls it
    python3() { exec_in_namespace python3 "$@"; }
    SIM_PORTS=$(sqlite3 s.sqlite 'SELECT DISTINCT substr(http_url, -5) FROM node ORDER BY ordinal') sim_start sim
    echo "{\"$LEADER\": \"10s\", \"$FOLLOWER\": \"10s\"}" > sim/defaults
}

teardown() {
    [ -z "${sim:-}" ] || sim_end
    namespace_end
}

settings() { in_namespace curl -fsS "$(sqlite3 s.sqlite 'SELECT min(http_url) FROM node')/_cluster/settings" "$@"; }

@test "a killed study of two settings that end alike is healed and resumed, and only its reports shorten the names" {
    # It was killed after its first trial, so the cluster has its first variant and its lock.
    lock=cluster.metadata.rejoin.$(sqlite3 s.sqlite 'SELECT uuid FROM study')
    settings -X PUT -d "{\"persistent\": {\"$LEADER\": \"5s\", \"$FOLLOWER\": \"5s\", \"$lock\": \"sim\"}}"
    in_namespace rejoin heal s.sqlite --yes
    [ "$(settings | jq -c .persistent)" = '{}' ]

    touch resumed # Without this file, hooks.after_trial kills rejoin again.
    in_namespace rejoin run study.yml --yes --db s.sqlite --resume
    [ "$(settings | jq -c .persistent)" = '{}' ]
    [ "$(sqlite3 s.sqlite "SELECT count(DISTINCT cluster) FROM v_trial WHERE cluster LIKE '$FOLLOWER _s, $LEADER _s'")" -eq 4 ]
    run rejoin verify s.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *'"follower_check.timeout 3s, leader_check.timeout 5s"'*'The cluster was restored.'* ]]
}
