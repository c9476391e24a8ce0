#!/usr/bin/env bats
# The cluster refuses what rejoin asks of it.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

drill() { rejoin run "$sim/plan.yml" --yes --db d.sqlite "$@"; }
sql() { sqlite3 -readonly d.sqlite "$1"; }

@test "a mark that stays is named, and heal removes it without changing the evidence" {
    echo '400 null}}' > "$sim/refuses"
    run -0 drill
    [[ $(sql "SELECT detail FROM incident WHERE kind = 'mark_left'") == *cluster.metadata.rejoin.*"not today" ]]
    [[ $output == *"not today"*"rejoin heal d.sqlite" ]]
    head=$(sql 'SELECT lower(hex(head)) FROM study_seal')
    run -5 rejoin heal d.sqlite
    [[ $output == *"not today"* ]]
    rm "$sim/refuses"
    run -3 rejoin check "$sim/plan.yml" --connect
    run -0 rejoin heal d.sqlite
    [ "$output" = "session 1: removed the drill's lock and test indices" ]
    rejoin check "$sim/plan.yml" --connect
    rejoin verify d.sqlite --head "$head"
}

@test "so is each index that stays, which keeps no drill from going on" {
    local probes=(--set probe.search=200ms --set probe.write=200ms)
    echo '403 DELETE /rejoin-drill-' > "$sim/refuses"
    run -0 drill "${probes[@]}"
    [ "$(grep -c '^rejoin: warning: .* rejoin-drill-.*: not today' <<< "$output")" -eq 2 ]
    drill "${probes[@]}" --resume --set trials=2
    rm "$sim/refuses" "$sim/requests"
    rejoin heal d.sqlite
    [ "$(grep -o 'DELETE /rejoin-drill-[^?]*' "$sim/requests" | sort -u | wc -l)" -eq 4 ]
}

@test "an index that could not be created is no leftover" {
    printf '403 %s /rejoin-drill-\n' PUT DELETE > "$sim/refuses"
    run -3 drill --set probe.write=200ms
    [[ $output == *'not today'* ]]
    [[ $output != *heal* ]]
    grep -q 'DELETE /rejoin-drill-' "$sim/requests"
    rejoin heal d.sqlite
}

@test "a refusal in mid-drill prints the audit hash, and a command that works once the cause is gone" {
    echo '{"late": ["n1"]}' > late
    run -3 drill --set trials=2 --set "hooks.after_trial=test ! -e $PWD/late || mv $PWD/late $sim/indices"
    [[ $output == *"audit hash: $(sql 'SELECT lower(hex(head)) FROM study_seal')"* ]]
    [[ $output == *'may_turn_red: [late], which needs a new drill'* ]]
    rm "$sim/indices"
    eval "${lines[-1]#*Once the cause is gone: }"
    [ "$(sql "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -eq 2 ]
}
