#!/usr/bin/env bats
# heal always has a way out: it sees faults that are gone already, and records what an operator has dealt with.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end 2> /dev/null || true; }

sql() { sqlite3 -readonly d.sqlite "$1"; }
by_hand() { sql "SELECT detail FROM incident WHERE kind = 'undone_by_hand'"; }
marks() { curl -fsS "$(grep -o 'http://127.0.0.1:[0-9]*' "$sim/plan.yml" | tail -n 1)/_cluster/settings" | grep -o 'rejoin\.[-0-9a-f]*'; }

is_healed() {
    [ "$(sql 'SELECT count(*) FROM open_step')" = 0 ]
    [ "$(rejoin heal d.sqlite)" = "nothing to heal" ]
    rejoin verify d.sqlite
}

# killed_during FAULT DO UNDO: rejoin is killed by the fault's command, which leaves the node up. The undo always fails.
killed_during() {
    run ! rejoin run "$sim/plan.yml" --yes --db d.sqlite --set "factors.fault=$1" --set limits.rejoin=1s \
        --set "cluster.command.$2=[sh, -c, 'kill -KILL \$PPID']" --set "cluster.command.$3=[sh, -c, 'exit 1']"
    [ "$(sql 'SELECT count(*) FROM open_step')" = 1 ]
}

@test "a cut that was mended by hand counts as gone, but not while the node is away" {
    killed_during partition cut mend
    rm "$sim/up-n1"
    wait_for test ! -e "$sim/pid-n1"
    run -5 rejoin heal d.sqlite
    [[ $output == *"remove the network partition manually; if another heal cannot confirm your fix, record it with: rejoin heal d.sqlite --done n1" ]]
    touch "$sim/up-n1"
    wait_for test -e "$sim/pid-n1"
    run -0 rejoin heal d.sqlite
    heal_printed "session 1: node n1: the 'cut' step was already undone"
    [[ $(by_hand) == "heal could not undo the 'cut' step on node n1 (the mend command for n1 failed: sh: exit code 1), but found the node back in its cluster at "* ]]
    run ! marks
    is_healed
}

@test "a node that is gone for good is recorded as dealt with, and is not started" {
    killed d.sqlite
    run -2 rejoin heal d.sqlite --done n9
    [[ $output == *"--done: expected a node name from this recording or 'all', got 'n9'"* ]]
    run -2 rejoin heal d.sqlite --note why
    run -0 rejoin heal d.sqlite --done n1 --note 'its host was replaced'
    [ "${lines[0]}" = "session 1: node n1: marked the 'stop' step as resolved manually" ]
    [ "${lines[1]}" = "session 1: removed the drill's lock" ]
    is_down n1
    [[ $(by_hand) == "$(id -un) declared at "*" that the 'stop' step on node n1 was resolved (not verified by rejoin): its host was replaced" ]]
    run ! marks
    is_healed
    rejoin summary d.sqlite --full > said
    grep -F 'its host was replaced' said
    run ! grep -F 'left stopped' said
}

@test "of two copies of a recording, only one drills at a time" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite
    cp d.sqlite copy.sqlite
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --resume --set trials=2 \
        --set "hooks.before_trial=touch begun; while [ -e begun ]; do sleep 0.1; done" > /dev/null 2>&1 3>&- &
    first=$!
    wait_for test -e begun
    own_mark=$(marks)
    run rejoin run "$sim/plan.yml" --yes --db copy.sqlite --resume --set trials=2
    mark_after=$(marks)
    rm begun
    wait "$first"
    [[ $status -eq 3 && $output == *"rejoin heal $PWD/d.sqlite"* ]]
    [ "$mark_after" = "$own_mark" ]
    run ! marks
}
