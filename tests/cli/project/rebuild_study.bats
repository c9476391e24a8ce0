#!/usr/bin/env bats
# The study of rebuilds: its tables follow from its recordings.
# bats file_tags=slow

bats_require_minimum_version 1.5.0

setup() {
    study=$(realpath "$BATS_TEST_DIRNAME/../../../data/studies/rebuild")
    idle=(default-rate {3,4,5}-nodes two-zones)
    overloaded=(overloaded-{{3,4,5}-nodes,two-zones,default-rate})
    cd "$BATS_TEST_TMPDIR" || return 1
}

# in_recordings SQL NAME...
in_recordings() {
    local name
    for name in "${@:2}"; do
        xz -dc "$study/recordings/$name.sqlite.xz" > drill.sqlite
        sqlite3 -bail drill.sqlite <<< "$1"
    done
}

@test "the table states what the recordings say" {
    in_recordings "$(cat "$study/results.sql")" "${idle[@]}" > recorded
    [ "$(wc -l < recorded)" -eq 13 ]
    grep '^| `' "$study/README.md" | diff - recorded
}

@test "on the overloaded machine, no rebuild was faster than its minimum, and one took 4.2 times as long" {
    in_recordings "$(cat "$study/results.sql")" overloaded-default-rate | grep -F '| 4.17 |'
    in_recordings "SELECT trial_id FROM rebuild JOIN metric USING (trial_id)
        WHERE metric = 'rebuild' AND origin = 'fault_issued' AND lo_us >= least_us" "${overloaded[@]}" > slower
    [ "$(wc -l < slower)" -eq 11 ]
}

@test "on the idle machine, one rebuild was faster than its minimum, and one exceeded the margin" {
    in_recordings "SELECT study, trial_id FROM v_rebuild JOIN metric USING (trial_id)
        WHERE metric = 'rebuild' AND origin = 'fault_issued'
          AND (hi_us < least_us OR lo_us - delay_us > 2.5 * (least_us - delay_us))" "${idle[@]}" > outside
    [ "$(xargs < outside)" = "3-nodes|1 4-nodes|1" ]
}

@test "at the default rate, each stopped node held at least 4 GB" {
    [ "$(in_recordings 'SELECT count(*), min(held_bytes) >= 4e9 FROM v_rebuild' default-rate)" = '3|1' ]
}

@test "the script refuses other clusters" {
    run -2 "$study/run" 6-nodes
}
