#!/usr/bin/env bats
# The study of rebuilds: its table follows from its recordings.
# bats file_tags=slow

bats_require_minimum_version 1.5.0

setup() {
    study=$(realpath "$BATS_TEST_DIRNAME/../../../data/studies/rebuild")
    cd "$BATS_TEST_TMPDIR" || return 1
}

# in_all_recordings SQL
in_all_recordings() {
    local name
    for name in {3,4,5}-nodes two-zones default-rate; do
        xz -dc "$study/recordings/$name.sqlite.xz" > drill.sqlite
        sqlite3 -bail drill.sqlite <<< "$1"
    done
}

@test "the table states what the recordings say" {
    in_all_recordings "$(cat "$study/results.sql")" > recorded
    [ "$(wc -l < recorded)" -eq 11 ]
    grep '^| `' "$study/README.md" | diff - recorded
}

@test "no rebuild was faster than its estimate" {
    in_all_recordings "SELECT trial_id FROM rebuild JOIN metric USING (trial_id)
        WHERE metric = 'rebuild' AND origin = 'fault_issued' AND lo_us >= least_us" > slower
    [ "$(wc -l < slower)" -eq 11 ]
}

@test "the script refuses other sizes" {
    run -2 "$study/run" 6
}
