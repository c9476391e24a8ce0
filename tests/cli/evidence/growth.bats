#!/usr/bin/env bats
# A recording that has only grown keeps every value that was given out for it, and is never called changed.
# shellcheck disable=SC2154 # run sets status and output

load ../common/sim_common.bash
load evidence_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    drill=(run "$sim/plan.yml" --yes --db d.sqlite)
    make_keys
}
teardown() { sim_end; }

head_of() { sqlite3 "$1" 'SELECT lower(hex(head)) FROM study_seal'; }

@test "a command with nothing to do changes no byte, and none drops a signature in silence" {
    rejoin "${drill[@]}" --sign-key seal.key
    cp d.sqlite before.sqlite
    says 2 'd.sqlite already exists; record into another file with --db' "${drill[@]}"
    says 0 'the study was complete' "${drill[@]}" --resume
    [[ $output == *"$(head_of d.sqlite)"* ]]
    rejoin "${drill[@]}" --resume --sign-key seal.key
    says 0 'nothing to heal' heal d.sqlite
    rejoin sign d.sqlite --key seal.key
    cmp d.sqlite before.sqlite
    says 0 'which its signature does not cover' "${drill[@]}" -q --resume --set trials=2
    head=$(head_of d.sqlite)
    rejoin "${drill[@]}" --resume --set trials=2 --sign-key seal.key
    says 0 'd.sqlite: holds' verify d.sqlite --key seal.pub --head "$head"
}
