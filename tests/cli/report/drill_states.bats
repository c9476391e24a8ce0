#!/usr/bin/env bats
# What every verb that reads a recording says of drills in different states (drill_states.py). It stands in
# tests/cases/report/states; "UPDATE=1 bats tests/cli/report/drill_states.bats" writes it anew. proposed_commands.bats runs what they propose.
# bats file_tags=thorough

setup() {
    cli=${BATS_TEST_DIRNAME%/*}
    cases=$cli/../cases/report/states
    cd "$BATS_TEST_TMPDIR" || return 1
}

drill() { python3 "$cli/common/make-drill.py" "$1" --sizes 3 --nodes 3 --warmup 0 "${@:2}"; }

# says COMMAND...: as a transcript has it
says() {
    local status=0
    echo "\$ $*"
    "$@" 2>&1 || status=$?
    [ "$status" -eq 0 ] || echo "exit code $status"
    echo
}

reports() {
    says rejoin summary drill.sqlite
    says rejoin compare drill.sqlite
    says rejoin gate drill.sqlite --require failed=0 --require 'lasting.max<30s'
    says rejoin metrics drill.sqlite | grep -v '^#'
    echo "\$ rejoin page drill.sqlite -o page.html"
    rejoin page drill.sqlite -o page.html > written
    "$cli/report/shown.py" page.html
    echo
    echo "\$ rejoin workbook drill.sqlite -o book.xlsx"
    rejoin workbook drill.sqlite -o book.xlsx > written
    /usr/bin/python3 "$cli/report/shown.py" book.xlsx
}

# as_expected NAME: of drill.sqlite
as_expected() {
    reports > said
    if [ -n "${UPDATE:-}" ]; then
        mkdir -p "$cases"
        cp said "$cases/$1.txt"
    fi
    diff -u "$cases/$1.txt" said
}

@test "finished" {
    drill drill.sqlite --trials 6
    as_expected finished
}

@test "interrupted" {
    drill drill.sqlite --trials 6 --state interrupted
    as_expected interrupted
}

@test "killed with a node down" {
    drill drill.sqlite --trials 6 --state killed
    as_expected killed
}

@test "ended by a full disk" {
    drill drill.sqlite --trials 6 --state full-disk
    as_expected full-disk
}

@test "rejected" {
    drill drill.sqlite --trials 6 --state rejected
    as_expected rejected
}

@test "disturbed: the collector stood still" {
    drill drill.sqlite --trials 6 --state disturbed
    as_expected disturbed
}

@test "watched" {
    drill drill.sqlite --trials 3 --state watched
    as_expected watched
}

@test "merged: one of two was rejected" {
    drill a.sqlite --trials 6
    drill b.sqlite --trials 6 --seed 7 --state rejected
    rejoin merge drill.sqlite a.sqlite b.sqlite
    as_expected merged
}

@test "one trial" {
    drill drill.sqlite --trials 1
    as_expected one-trial
}

@test "no trial at all" {
    drill drill.sqlite --trials 6 --empty
    as_expected no-trial
}
