#!/usr/bin/env bats
# A recording that has only grown keeps every value that was given out for it, and is never called changed.
# bats file_tags=thorough
# shellcheck disable=SC2154 # run sets status and output

load ../common/sim_common.bash
load evidence_common.bash
load causes.bash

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
    says 2 'd.sqlite already exists; choose another file with --db' "${drill[@]}"
    says 0 'this drill is already complete' "${drill[@]}" --resume
    [[ $output == *"$(head_of d.sqlite)"* ]]
    rejoin "${drill[@]}" --resume --sign-key seal.key
    says 0 'nothing to heal' heal d.sqlite
    rejoin sign d.sqlite --key seal.key
    cmp d.sqlite before.sqlite
    says 0 'so the existing signature will not cover' "${drill[@]}" -q --resume --set trials=2
    head=$(head_of d.sqlite)
    rejoin "${drill[@]}" --resume --set trials=2 --sign-key seal.key
    says 0 'd.sqlite: holds' verify d.sqlite --key seal.pub --head "$head"
}

@test "an earlier head, link or signature is genuine, with what it covers and what came later" {
    rejoin "${drill[@]}" --sign-key seal.key
    head=$(head_of d.sqlite)
    link=$(rejoin sign d.sqlite --name B --decision accepted | grep -oE '[0-9a-f]{64}')
    rejoin sign d.sqlite --name C --comment 'seen'
    says 0 'came later  2 sign-offs' verify d.sqlite --head "$head"
    says 1 $'its record, 1 trial, 1 sign-off\ncame later  1 sign-off\n' verify d.sqlite --head "$link"
    rejoin "${drill[@]}" --resume --set trials=2
    for option in "--head=$head" "--head=$link" --key=seal.pub; do
        says 1 'the number of planned trials was 1, and is now 2' verify d.sqlite "$option"
        [[ $output != *'in its current state'* ]]
        [ "${lines[-1]}" = 'd.sqlite: genuine, but more was recorded later' ]
    done
    openssl genpkey -algorithm ed25519 | openssl pkey -pubout -out other.pub
    says 1 'signature of an earlier hash (seal.pub)' verify d.sqlite --key other.pub --key seal.pub
    [[ $output != *'in its current state'* ]]
    run rejoin summary --full d.sqlite
    [ "$status" -eq 0 ]
    [[ $output != *earlier?head* ]]
}

# forged SQL: f.sqlite is d.sqlite after that, with a new seal
forged() {
    cp d.sqlite f.sqlite
    sqlite3 f.sqlite "$1"
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" f.sqlite
}

@test "what a forger writes about an earlier head does not make it genuine" {
    rejoin "${drill[@]}"
    in_format 1.2.0 d.sqlite old.sqlite
    rm d.sqlite
    rejoin merge d.sqlite old.sqlite
    head=$(head_of d.sqlite)
    rejoin "${drill[@]}" --resume --set trials=2
    says 1 "genuine     $head" verify d.sqlite --head "$head"
    kept="UPDATE incident SET detail = %s WHERE kind = 'earlier_head'"
    # shellcheck disable=SC2059 # kept is the format
    for sql in "UPDATE study SET ticket = 'other'" "UPDATE trial SET diagnosis = 'other' WHERE trial_id = 1" \
        "$(printf "$kept" "json_set(detail, '\$.n_trials', 2)")" "$(printf "$kept" "json_set(detail, '\$.n_steps', 'x')")" \
        "$(printf "$kept" "detail || '}'")"; do
        forged "$sql"
        says 1 "$head $UNKNOWN_HASH" verify f.sqlite --head "$head"
        [[ $output != *genuine* ]]
    done
    # This is also how a study looks that an earlier release has continued.
    forged "UPDATE incident SET kind = 'other' WHERE kind = 'earlier_head'"
    says 1 'f.sqlite: NOT PROVED' verify f.sqlite --head "$head"
    [[ $output != *genuine* ]]
    forged "UPDATE node SET version = '9.9.9' WHERE name = 'n1'"
    says 1 'came later  the version of node n1 was 8.19.0, and is now 9.9.9' verify f.sqlite --head "$head"
}

@test "merge takes the copy that went on, and accuses nobody of signing a copy" {
    rejoin "${drill[@]}" --sign-key seal.key
    for name in first b c; do
        cp d.sqlite "$name.sqlite"
    done
    rejoin sign b.sqlite --name B --decision accepted
    rejoin sign c.sqlite --name C --decision accepted
    says 3 'differ in the sign-offs; each matches its own seal' merge out.sqlite b.sqlite c.sqlite
    [[ $output != *changed* ]]
    # This run adds a session, but no trial.
    echo 25 > "$sim/java"
    says 3 'the version of Java' "${drill[@]}" --resume --set trials=2
    says 0 'without the signature in first.sqlite' merge -q out.sqlite first.sqlite d.sqlite
    [[ $output == *'is more complete in d.sqlite than in first.sqlite (a later run or heal)'* ]]
    says 1 'out.sqlite: genuine' verify out.sqlite --head "$(head_of first.sqlite)"
}

@test "honest actions in any order leave every value genuine, and one edited row never passes" {
    python3 "$BATS_TEST_DIRNAME/../../seal/honest.py" "$sim" --seeds 1
}

# bats test_tags=slow
@test "the same with more seeds" {
    python3 "$BATS_TEST_DIRNAME/../../seal/honest.py" "$sim" --seeds 2-4
}
