#!/usr/bin/env bats
# The recorded drill in data/: what a newcomer opens first. Reports never change it.

setup() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
    db=data/recorded/demo.sqlite
}

@test "summary and workbook of the recorded drill, which stays as it is" {
    before=$(sha256sum "$db")
    run rejoin-report summary "$db"
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *"Passed: all 9 trials recovered"* ]]
    rejoin-report summary "$db" --format json > "$BATS_TEST_TMPDIR/json"
    rejoin-report summary "$db" --format csv > "$BATS_TEST_TMPDIR/csv"
    /usr/bin/python3 tests/cli/report/summary.py "$db" "$BATS_TEST_TMPDIR/json" "$BATS_TEST_TMPDIR/csv"
    rejoin-report workbook "$db" -o "$BATS_TEST_TMPDIR/demo.xlsx"
    /usr/bin/python3 tests/cli/report/workbook.py "$db" "$BATS_TEST_TMPDIR/demo.xlsx"
    [ "$(sha256sum "$db")" = "$before" ]
    [ "$(ls data/recorded)" = demo.sqlite ]
}

@test "it was made with the demo's plan of today, so the drill that its summary proposes fits" {
    rejoin check data/plans/demo.yml | grep -F "SHA-256 $(sqlite3 -readonly "$db" 'SELECT plan_sha256 FROM study')"
}

@test "it is sealed and holds" {
    run rejoin-report verify "$db"
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *"9 of 9 trials sealed"* ]]
}

@test "what the collector promises of every recording holds for it" {
    sql() { sqlite3 -readonly "$db" "$1"; }
    [ "$(sql 'PRAGMA integrity_check')" = ok ]
    [ -z "$(sql 'PRAGMA foreign_key_check')" ]
    [ "$(sql 'SELECT count(*) FROM sample')" -eq "$(sql 'SELECT sum(sent) FROM poll_count')" ]
    [ "$(sql "SELECT count(*) FROM step WHERE action IN ('stop', 'kill') AND undone_us IS NULL")" -eq 0 ]
    [ "$(sql "SELECT group_concat(master_eligible || 'x' || n) FROM (SELECT master_eligible, count(*) n
        FROM v_trial GROUP BY 1)")" = 3x3,4x3,5x3 ]
}

# A metric that is said to be older than it is, for example, would be missing there.
# bats test_tags=slow
@test "every published recording holds" {
    for packed in data/studies/*/recordings/*.sqlite.xz; do
        xz -dc "$packed" > "$BATS_TEST_TMPDIR/a.sqlite"
        run rejoin-report verify "$BATS_TEST_TMPDIR/a.sqlite"
        echo "$packed: $output"
        [ "$status" -eq 0 ]
    done
    [ -n "$packed" ]
}

@test "cuts of a given length: whether the master was replaced, also when the network was back" {
    xz -dc data/studies/failures/recordings/short-retries-3.sqlite.xz > "$BATS_TEST_TMPDIR/short.sqlite"
    run rejoin summary "$BATS_TEST_TMPDIR/short.sqlite"
    echo "$output"
    grep -Fx '  * In 30 trials, at most 8.04 s until the cluster worked again.' <<< "$output"
    grep -E 'for 2500ms +0 of 6 +1 of 6$' <<< "$output"
    grep -E 'for 5s +5 of 6 +1 of 6$' <<< "$output"
}

@test "two drills whose trials do not overlap: the summary names the kernel setting" {
    for n in 3 5; do
        xz -dc "data/studies/failures/recordings/machine-retries-$n.sqlite.xz" > "$BATS_TEST_TMPDIR/$n.sqlite"
    done
    cd "$BATS_TEST_TMPDIR"
    rejoin-report merge --quiet both.sqlite 3.sqlite 5.sqlite
    rejoin-report summary both.sqlite > said.txt
    grep -F 'These trials do not overlap' said.txt
    grep -F 'The drills also differ in net.ipv4.tcp_retries2.' said.txt
    grep -F 'The compared trials ran at different times' said.txt
}

@test "the study of 3, 4 and 5 states what its recordings say" {
    local study=data/studies/three-four-five name mean error shift_s lo hi
    for name in resized anew; do
        xz -dc "$study/recordings/$name.sqlite.xz" > "$BATS_TEST_TMPDIR/$name.sqlite"
        IFS='|' read -r _ _ mean error < <(sqlite3 "$BATS_TEST_TMPDIR/$name.sqlite" < "$study/first-change.sql" | tail -n 1)
        grep -F "| $mean ± $error |" "$study/README.md"
        read -r shift_s lo hi < <(rejoin summary "$BATS_TEST_TMPDIR/$name.sqlite" | awk '/^5 master-eligible  / { print $8, $9, $11; exit }')
        grep -F "$(printf '| %+.2f (%+.2f to %+.2f) |' "$shift_s" "$lo" "$hi")" "$study/README.md"
    done
}
