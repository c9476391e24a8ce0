#!/usr/bin/env bats
# Zones that fall silent, short faults, and heal with several nodes. tests/campaign/zone_faults.bats has every driver and fault.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
load zone_faults.bash

@test "commands: a zone is paused, or cut off" {
    cluster tiebreaker command
    survives pause
    survives partition
}

@test "a fault that ends before anybody has noticed it shows nothing about the zone" {
    cluster tiebreaker command
    touch "$sim/unnoticed"
    drill 0 partition --set factors.for=200ms
    [[ $output == *"recovered"* && $output != *"the other zones had"* ]]
    summary_has "{zone_unknown: north, 2}"
}

@test "a short fault that ends during an election is no loss that was not survived" {
    cluster tiebreaker command
    touch "$sim/unnoticed"
    for words in "partition cut mend cut" "pause pause resume paused"; do
        read -r fault action undo file <<< "$words"
        drill 0 "$fault" --set factors.target=master --set factors.for=300ms \
            --set "cluster.command.$action=[touch, '$sim/$file-{node}', $sim/masterless]" \
            --set "cluster.command.$undo=[rm, $sim/masterless, '$sim/$file-{node}']"
        [[ $output == *"recovered"* && $output != *", tolerated "* ]]
        [ "$(sql "SELECT predicted, survived IS NULL FROM loss")" = "1|1" ]
    done
}

@test "a zone may have all nodes of an older version, which the others would not let in again" {
    cluster tiebreaker command
    echo '{"*": {"version": "9.2.0"}, "n1": {"version": "8.19.0"}, "d1": {"version": "8.19.0"}}' > "$sim/info"
    drill 3 stop
    [[ $output == *" 8.19.0 "*" 9.2.0, "*"allow: [upgrade]"* ]]
}

@test "after a signal, heal begins no undo" {
    cluster tiebreaker command
    signalled KILL stop
    # The signal comes while heal asks the nodes who they are: n2 answers, and the later ones do not.
    rm "$sim/described"
    touch "$sim"/{unnoticed,paused-tie,paused-d2}
    rejoin heal d.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for test -e "$sim/described"
    kill -TERM "$pid"
    rm "$sim"/paused-*
    code=0
    wait "$pid" || code=$?
    cat said
    [ "$code" -eq 5 ]
    grep -F "the 'stop' step on node n1 is unresolved: interrupted" said
    are_hit 2
}

# bats test_tags=slow
@test "heal starts the nodes of a zone at once, and blames only the one that stays away" {
    cluster tiebreaker command
    # Each start waits for the other one, as it would for a master. That of d1 does nothing.
    signalled KILL stop --set limits.rejoin=2s --set cluster.command.timeout=20s --set \
        "cluster.command.start=[sh, -c, 'cd $sim; touch begun-{node}; until [ -e begun-n1 -a -e begun-d1 ]; do sleep 0.02; done; [ {node} = d1 ] || touch up-{node}']"
    run -5 rejoin heal d.sqlite
    echo "$output"
    [[ $output == *"session 1: node n1: the 'stop' step was undone"* && $output != *"the 'stop' step on node n1 is unresolved:"* ]]
    [[ $output == *"the 'stop' step on node d1 is unresolved: node d1 is not back in its cluster"*"rejoin heal d.sqlite --done d1" ]]
    [ "$(sql 'SELECT count(*) FROM open_step')" -eq 1 ]
}
