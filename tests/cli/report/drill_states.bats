#!/usr/bin/env bats
# What every verb that reads a recording says of drills in different states (drill_states.py). It stands in
# tests/cases/report/states; "UPDATE=1 make test T=drill_states" writes it anew.
# proposed_commands.bats runs what they propose.
# bats file_tags=thorough

load ../common/catalog.bash

setup() {
    cli=${BATS_TEST_DIRNAME%/*}
    cases=$cli/../cases/report/states
    cd "$BATS_TEST_TMPDIR" || return 1
}

drill() { python3 "$cli/common/make-drill.py" "$1" --sizes 3 --nodes 3 --warmup 0 --version 2.1.0 "${@:2}"; }

# says COMMAND...: as a transcript has it
says() {
    local status=0
    echo "\$ $*"
    "$@" 2>&1 || status=$?
    [ "$status" -eq 0 ] || echo "exit code $status"
    echo
}

wrapped_reports() {
    says rejoin summary drill.sqlite
    says rejoin compare drill.sqlite
    says rejoin gate drill.sqlite --require failed=0 --require 'lasting.max<30s'
}

other_reports() {
    says rejoin metrics drill.sqlite | grep -v '^#'
    echo "\$ rejoin page drill.sqlite -o page.html"
    rejoin page drill.sqlite -o page.html > written
    "$cli/report/shown.py" page.html
    echo
    echo "\$ rejoin workbook drill.sqlite -o book.xlsx"
    rejoin workbook drill.sqlite -o book.xlsx > written
    python3 "$cli/report/shown.py" book.xlsx
}

# as_expected NAME [BASE]: of drill.sqlite. With BASE, the file has only the differences from that of BASE.
as_expected() {
    wrapped_reports > wrapped
    other_reports > other
    catalog 100 < wrapped > whole
    catalog < other >> whole
    if (($# == 1)); then
        cp whole said
    else
        diff -U1 "$cases/$2.txt" whole | sed '1,2d; s/^@@.*/.../' > said
    fi
    [ -z "${UPDATE:-}" ] || cp said "$cases/$1.txt"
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
    drill drill.sqlite --trials 6 --state killed --version 0.1.0 # which had no interim seal
    as_expected killed
}

@test "ended by a full disk" {
    drill drill.sqlite --trials 6 --state full-disk --version 0.1.0
    as_expected full-disk killed
}

@test "rejected" {
    drill drill.sqlite --trials 6 --state rejected
    as_expected rejected finished
}

@test "disturbed: the collector stood still" {
    drill drill.sqlite --trials 6 --state disturbed
    as_expected disturbed finished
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
