#!/usr/bin/env bats
# The forecast's range contains the median of the recordings in data/studies/failures.
# bats file_tags=slow
load forecast_common.bash

CHECKS="cluster.fault_detection: {leader_check: &short {timeout: 3s, retry_count: 2}, follower_check: *short}"
PUBLISH="cluster.publish.timeout: 5s"

# holds RECORDING SETTINGS [OPTION...]: for each fault of the recording
holds() {
    local fault median words least most
    xz -dc "$BATS_TEST_DIRNAME/../../../data/studies/failures/recordings/$1.sqlite.xz" > recording.sqlite
    forecast "${@:3}" <<< "{cluster.name: a, $2}" > /dev/null
    sqlite3 -separator ' ' recording.sqlite "
        WITH ranked AS (
            SELECT fault, hi_us, row_number() OVER (PARTITION BY fault ORDER BY hi_us) AS i, count(1) OVER (PARTITION BY fault) AS n
            FROM metric JOIN v_trial USING (trial_id) WHERE metric = 'usable' AND origin = 'fault_issued' AND observer = '')
        SELECT fault, avg(hi_us) / 1e6 FROM ranked WHERE i IN ((n + 1) / 2, n / 2 + 1) GROUP BY fault" > medians
    [ -s medians ]
    while read -r fault median; do
        case $fault in
        vanish | partition) words="network fails" ;;
        pause) words="process hangs" ;;
        disk) words="disk hangs" ;;
        *) words="stopped or killed" ;;
        esac
        read -r least _ most _ < <(sed -n "s/.*$words: //p" out)
        echo "$1, $fault: $median s; forecast $least to $most s"
        awk "BEGIN { exit !($least <= $median && $median <= $most) }"
    done < medians
}

@test "fitted: with defaults" {
    for recording in {silent,ways}-{elasticsearch-8,elasticsearch-9,opensearch-3} hosts-{vanish,deaf,mute} disk-opensearch-3; do
        holds "$recording" ""
    done
}

@test "fitted: with other settings" {
    holds machine-checks "$CHECKS"
    holds machine-publish "$PUBLISH"
    holds machine-checks-publish "$CHECKS, $PUBLISH"
    holds hang-checks-publish "$CHECKS, $PUBLISH"
    holds machine-all "$CHECKS, $PUBLISH" --tcp-retries 5
    holds machine-retries-5 "" --tcp-retries 5
    holds hang-retries-5 "" --tcp-retries 5
    holds machine-retries-3 "" --tcp-retries 3
}

keep() { echo "transport.tcp: {keep_idle: $1, keep_interval: $2, keep_count: $3}"; }

checks() { echo "cluster.fault_detection: {leader_check: &both {timeout: $1, retry_count: $2}, follower_check: *both}"; }

@test "the advice" {
    for recording in keep-2-2-5-{machine,cut}{,-elasticsearch-9,-opensearch-3} keep-2-2-5-hang; do
        holds "$recording" "$(keep 2 2 5)"
    done
    holds keep-2-2-5-ping "$(keep 2 2 5), transport.ping_schedule: 5s"
}

# The range missed the median of keep-1-1-3-cut, as the study says.
@test "not fitted" {
    holds keep-1-1-3-machine "$(keep 1 1 3)"
    holds keep-5-5-4-cut "$(keep 5 5 4)"
    holds other-keep-10-10-4 "$(keep 10 10 4)"
    holds keep-2-2-5-retries-4 "$(keep 2 2 5)" --tcp-retries 4
    holds keep-2-2-5-ping-retries-5 "$(keep 2 2 5), transport.ping_schedule: 5s" --tcp-retries 5
    for n in 4 6 7; do holds "other-retries-$n" "" --tcp-retries "$n"; done
    holds other-checks-5s-publish-10s "$(checks 5s 2), cluster.publish.timeout: 10s"
    holds other-checks-2s "$(checks 2s 3)"
    holds other-checks-once-publish-15s "$(checks 10s 1), cluster.publish.timeout: 15s"
    holds other-keep-10-2-3 "$(keep 10 2 3)"
    holds other-keep-2-2 "$(keep 2 2 -1)"
    holds other-mixed "$(keep 5 5 4), cluster.fault_detection.leader_check: {timeout: 4s, retry_count: 2}, $PUBLISH"
}
