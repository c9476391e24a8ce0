#!/usr/bin/env bats
# A zone of simulated nodes with each driver and fault, also when rejoin is interrupted or killed: some minutes.
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's
load ../cli/drill/zone_faults.bash

interrupted() {
    signalled INT "$1"
    [ "$code" -eq 4 ]
    [ "$(sql 'SELECT outcome FROM trial')" = aborted ]
    is_healed
}

# healed FAULT [PATTERN]: what heal says about each node ends with the pattern
healed() {
    signalled KILL "$1"
    run -0 rejoin heal d.sqlite
    echo "$output"
    [ "$(grep -cE "^session 1: node [dn][12]: .* step was ${2:-undone}\$" <<< "$output")" -eq 2 ]
    is_healed
}

@test "commands: a zone vanishes, or its disks hang" {
    cluster tiebreaker command
    survives vanish
    survives disk 1 # the data node stays a member
}

@test "containers: a zone is paused, or vanishes" {
    cluster tiebreaker docker
    survives pause
    survives vanish
}

@test "pods: a zone is killed, and other faults are refused" {
    cluster tiebreaker kubernetes
    survives kill
    for fault in pause partition vanish disk; do
        drill 2 "$fault"
        [[ $output == *"'$fault' is not supported by the kubernetes driver; use the command driver"* ]]
    done
}

@test "commands: ^C brings the whole zone back" {
    cluster tiebreaker command
    for fault in pause partition vanish disk; do interrupted "$fault"; done
}

@test "containers: ^C brings the whole zone back" {
    cluster tiebreaker docker
    for fault in pause vanish; do interrupted "$fault"; done
}

# loses_quorum FAULT: zone north has two of three votes.
loses_quorum() {
    cluster four-eligible-votes-moved command
    echo 2 > "$sim/gather"
    drill 3 "$1"
    drill 0 "$1" --set allow=quorum_loss
    [[ $output == *"recovered, the other zones had no master"* ]]
    summary_has "! {zone_without_master: north, 2, 1, 1}"
    is_healed
}

@test "a zone with the quorum is paused: the others have no master" { loses_quorum pause; }
@test "a zone with the quorum is cut off: its own master does not count" { loses_quorum partition; }
@test "the disks of a zone with the quorum hang: there is no master" { loses_quorum disk; }

@test "each zone in turn, also one without the master" {
    cluster tiebreaker command
    # Zone north is left with the data node d1, so it never has the master.
    for fault in pause partition disk; do
        drill 0 "$fault" --set "cluster.zones.nodes={south: [n1, d2], west: [n2]}" --set allow=unavailable_indices \
            --set factors.target=each_zone --set limits.reelection=5s
        summary_has "{zones_in_turn: north, south and west, 3, 3}"
        is_healed
    done
}

@test "a master that stays in office while the disks of the quorum hang does not count" {
    sed 's/"voters": .*/"voters": ["n3", "n1", "n2"],/' "$tests/cases/zones/four-eligible.json" > "$BATS_TEST_TMPDIR/4.json"
    cluster "$BATS_TEST_TMPDIR/4" command
    touch "$sim/unnoticed"
    drill 1 disk --set factors.target=each_zone --set allow=quorum_loss --set limits.reelection=1s --set probe.usable=false
    summary_has "{zone_unknown: north, 2}"
}

@test "commands: heal brings the whole zone back" {
    cluster tiebreaker command
    for fault in pause partition vanish disk; do healed "$fault"; done
}

@test "containers: heal brings the whole zone back" {
    cluster tiebreaker docker
    for fault in pause vanish; do healed "$fault"; done
}

@test "pods: the whole zone comes back after ^C, and heal waits for it" {
    cluster tiebreaker kubernetes
    are_deleted() { [ "$(wc -l < api.log)" -eq 2 ]; } 2> /dev/null
    is_down=are_deleted interrupted stop
    : > api.log
    # A pod may be replaced before heal begins.
    is_down=are_deleted healed stop '(already )?undone'
    touch "$sim/held"
    healed kill '(already )?undone'
}
