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

@test "a change that the server refuses is no outage: the node is started, and the reason is shown" {
    for refusal in 400 403; do
        rm -f d.sqlite
        echo "$refusal PUT /_cluster/settings?timeout=0s" > "$sim/refuses"
        run -3 drill --set trials=2 --set limits.reelection=10m
        [[ $output == *"error: the cluster refused to change a setting: HTTP status $refusal: not today"* ]]
        [ "$(sql 'SELECT group_concat(outcome) FROM trial')" = instrument_error ]
        [ "$(sql 'SELECT count(*) FROM change_probe')" -eq 1 ]
        all_up
    done
}

@test "a master that is too busy for a change has not refused it" {
    echo '429 PUT /_cluster/settings?timeout=0s' > "$sim/refuses"
    run -1 drill --set limits.reelection=2s --set limits.gate=1s
    [ "$(sql 'SELECT outcome FROM trial')" = no_reelection ]
}

@test "a mark that stays is named, and heal removes it without changing the evidence" {
    echo '400 null}}' > "$sim/refuses"
    run -0 drill
    [[ $output == *"warning: cannot remove the drill's mark, the setting cluster.metadata.rejoin."*"not today; 'rejoin heal' tries again"* ]]
    [[ $output == *"Next: rejoin heal d.sqlite" ]]
    head=$(sql 'SELECT lower(hex(head)) FROM study_seal')
    run -5 rejoin heal d.sqlite
    [[ $output == *"cannot remove the drill's mark"* ]]
    rm "$sim/refuses"
    run -3 rejoin check "$sim/plan.yml" --connect
    run -0 rejoin heal d.sqlite
    [ "$output" = "session 1: its mark and its indices are gone" ]
    rejoin check "$sim/plan.yml" --connect
    rejoin verify d.sqlite --head "$head"
}

@test "so is each index that stays, which keeps no drill from going on" {
    local probes=(--set probe.search=200ms --set probe.write=200ms)
    echo '403 DELETE /rejoin-drill-' > "$sim/refuses"
    run -0 drill "${probes[@]}"
    [ "$(grep -c '^rejoin: warning: cannot remove index rejoin-drill-.*: not today' <<< "$output")" -eq 2 ]
    drill "${probes[@]}" --resume --set trials=2
    rm "$sim/refuses" "$sim/requests"
    rejoin heal d.sqlite
    [ "$(grep -o 'DELETE /rejoin-drill-[^?]*' "$sim/requests" | sort -u | wc -l)" -eq 4 ]
}

@test "a drill that has left nothing gives heal nothing to do" {
    drill --set probe.search=200ms
    run -0 rejoin heal d.sqlite
    [ "$output" = "nothing to heal" ]
}

@test "an exclusion from voting that stays is named, and heal clears it" {
    echo '403 DELETE /_cluster/voting_config_exclusions' > "$sim/refuses"
    run -5 drill --set factors.fault=handover --set limits.rejoin=3s --set limits.gate=1s
    echo "$output"
    [[ $output == *"error: "*"cannot clear the exclusion from voting: "*"not today"* ]]
    rm "$sim/refuses"
    run -0 rejoin heal d.sqlite
    [ "$output" = "session 1: node n1: exclude undone" ]
}

@test "if an archived setting is why the mark stays, the warning has the request that removes it" {
    echo '400 null}}' > "$sim/refuses"
    echo 'unknown setting [archived.x] please check that any required plugins are installed' > "$sim/refusal"
    run -0 drill
    [[ $output == *'[archived.x]; the cluster accepts no change until you send PUT '*'{"archived.*": null}'* ]]
}
