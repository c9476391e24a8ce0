#!/usr/bin/env bats
# Each event at every point of each kind of run breaks no rule, and ends as tests/cases/sweep says.
# "UPDATE=1 make test T=sweep" writes those rows anew.
# bats file_tags=slow

# has_rows KIND
has_rows() {
    local expected=$BATS_TEST_DIRNAME/../../cases/sweep/$1.txt rows=$BATS_TEST_TMPDIR/rows
    if ! "$BIN/simulate" --sweep "$1" > "$rows"; then
        grep -A 1 ' breaks: ' "$rows"
        return 1
    fi
    [ -z "${UPDATE:-}" ] || cp "$rows" "$expected"
    diff -u "$expected" "$rows"
}

@test "a drill of the master" { has_rows drill; }

@test "a drill of a follower" { has_rows follower; }

@test "a study of settings" { has_rows settings; }

@test "a study whose hook restarts the nodes" { has_rows hook; }

@test "a study of sizes" { has_rows sizes; }
