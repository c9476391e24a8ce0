#!/usr/bin/env bats
# hooks: commands of the plan before and after each trial and at the end, and a guard that can stop a drill.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2154 # for the inner shell; sim_start's and bats's
load ../common/sim_common.bash

# "slow" where a time must be there to be shown
setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() {
    [ ! -p go ] || : <> go # It frees a start command that still waits.
    sim_end
}

# hooked HOOK=COMMAND...: a drill of two trials
hooked() {
    local sets=() hook
    for hook; do sets+=(--set "hooks.${hook%%=*}=\"${hook#*=}\""); done
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 "${sets[@]}"
    echo "$status $output"
}

@test "they run in their order, and know which trial it is" {
    SEEN=$PWD/seen hooked "env=[SEEN]" 'before_trial=echo before $REJOIN_TRIAL $REJOIN_FAULT $REJOIN_OUTCOME >> seen' \
        'after_trial=echo after $REJOIN_TRIAL $REJOIN_OUTCOME >> seen' 'at_end=echo end $REJOIN_OUTCOME >> seen'
    [ "$status" -eq 0 ]
    [ "$(cat seen)" = "$(printf 'before 1 stop\nafter 1 recovered\nbefore 2 stop\nafter 2 recovered\nend finished')" ]
}

@test "a guard that says no at first, and a hook that fails before a trial: nothing is done to a node" {
    hooked 'guard=echo incident 42 >&2; exit 1'
    [ "$status" -eq 4 ]
    [ "$(sqlite3 d.sqlite 'SELECT ended_by FROM session')" = interrupted ]
    [[ $(sqlite3 d.sqlite 'SELECT reason FROM session') == *": incident 42" && $output == *": incident 42"* ]]
    [ "$(sqlite3 d.sqlite 'SELECT count(*) FROM step')" -eq 0 ]
    rm d.sqlite
    hooked "before_trial=exit 7"
    [ "$status" -eq 3 ]
    [[ $(sqlite3 d.sqlite 'SELECT reason FROM session') == *"exit code 7" ]]
    [ "$(sqlite3 d.sqlite 'SELECT count(*) FROM step')" -eq 0 ]
}

@test "--progress json: a line for each phase and trial, with the time of an election that no poll saw" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 --progress json > lines.json
    python3 - << 'END'
import json
lines = [json.loads(line) for line in open("lines.json")]
trials = [line for line in lines if line["event"] == "trial"]
assert [(t["trial"], t["outcome"], t["lasting"] > 0, t["of"]) for t in trials] == [(1, "recovered", True, 2), (2, "recovered", True, 2)]
phases = [line["phase"] for line in lines if line["event"] == "phase" and line["trial"] == 2]
assert phases[0] == "gate" and {"fault", "watch", "rejoin", "settle"} <= set(phases), phases
END
}

@test "on a terminal: a lane for each node" {
    touch "$sim/slow"
    NO_COLOR=1 TERM=xterm run python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" 100 \
        rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 --set pause.hold=1s
    [ "$status" -eq 0 ]
    grep -q '  n1 .*stopped by rejoin' <<< "$output"
    grep -q '  n2 .*master: n[13]' <<< "$output"
    grep -q '  last: master [0-9].* s, about [0-9]*m' <<< "$output"
}

@test "a node that is slow to boot is shown as booting, and the result has its time and the limit" {
    # The start command returns at once, and the node comes up when the test lets it.
    mkfifo go
    local start="(read -r line < $PWD/go; $BATS_TEST_DIRNAME/../../fake/sim_service $sim start {node}) > /dev/null 2>&1 &"
    NO_COLOR=1 TERM=xterm python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" 200 rejoin run "$sim/plan.yml" --yes \
        --db d.sqlite --set limits.rejoin=1s --set "cluster.command.start=[sh, -c, '$start']" > screen 3>&- &
    pid=$!
    wait_for grep -qaE '  n1 +booting +for ([2-9]|[0-9]{2})\.' screen
    echo > go
    wait "$pid" || true
    grep -aE 'In 1 trial, the node came back, but only after [0-9.]+ s; limits.rejoin is 1 s\.' screen
    [ "$(sed -n '/waiting for the node to rejoin/,$p' screen | grep -ac 'stopped by rejoin')" -eq 0 ]
}
