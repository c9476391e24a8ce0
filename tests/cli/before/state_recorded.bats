#!/usr/bin/env bats
# What check --connect adds for indices, fields and replicas is what the recordings in data/studies/state show.
# bats file_tags=slow
load state_common.bash

# median RECORDING INDICES METRIC: in seconds, over both sizes. Two trials were disturbed, as the study says.
median() {
    [ -e "$1.sqlite" ] || xz -dc "$BATS_TEST_DIRNAME/../../../data/studies/state/recordings/$1.sqlite.xz" > "$1.sqlite"
    sqlite3 "$1.sqlite" "
        WITH ranked AS (
            SELECT value_s, row_number() OVER (ORDER BY value_s) AS i, count(1) OVER () AS n
            FROM v_metric JOIN v_trial USING (trial_id)
            WHERE metric = '$3' AND observer IS NULL AND json_extract(factors, '$.indices') = $2
              AND NOT ('$1' = 'copies' AND trial_id IN (4, 5))
              AND (metric <> 'usable' OR origin = 'fault_issued'))
        SELECT avg(value_s) FROM ranked WHERE i IN ((n + 1) / 2, n / 2 + 1)"
}

# near A B TOLERANCE
near() {
    echo "$1 against $2"
    awk "BEGIN { exit !(($1) - ($2) <= $3 && ($2) - ($1) <= $3) }"
}

# fits RECORDING INDICES FIELDS REPLICAS TOLERANCE: a cluster of this size gets what that level added to the one without
# indices. TOLERANCE is for the duration.
fits() {
    local most included
    check_with "$2" "$4" "$(stats "$2" "$3")" --set factors.target=random
    most=$(sed -n 's/.*stopped or killed: 0.3 to \([0-9.]*\) s with its.*/\1/p' out)
    included=$(sed -n 's/.*this includes \([0-9]*\) s per trial.*/\1/p' out)
    near "$most - 1.5" "$(median "$1" "$2" usable) - $(median indices 0 usable)" 0.1
    near "$included" "$(median "$1" "$2" redundancy) - $(median indices 0 redundancy)" "$5"
    [ "$(grep -c extrapolated out)" = 0 ]
}

@test "fitted" {
    fits indices 600 0 0 0.5
    fits copies 150 0 300 0.5
    fits fields 150 60000 0 4 # The duration leaves fields out.
}

@test "not fitted" {
    fits indices 150 0 0 1
}

@test "one more than the study had is beyond it" {
    for size in "601 0 0" "150 60001 0" "150 0 301"; do
        read -r indices fields replicas <<< "$size"
        check_with "$indices" "$replicas" "$(stats "$indices" "$fields")"
        grep "more than we tested" out
    done
}
