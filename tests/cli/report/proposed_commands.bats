#!/usr/bin/env bats
# What reports say of recordings in different states. What is wrong comes first, with a command that works as printed.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's; what a test changes is its own
load ../common/sim_common.bash
load ../common/catalog.bash

bats_require_minimum_version 1.5.0 # run !

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
}

teardown() { sim_end; }

run_trials() {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials="$1" "${@:2}"
}

# sentences: each on a line, those of the catalog by their names; cautions begin with "! "
sentences() {
    rejoin summary d.sqlite --format json | python3 -c 'import json, sys
for f in json.load(sys.stdin)["findings"]:
    print("! " * (f["severity"] == "caution") + f["text"])' | catalog
}

# follow: runs the one command that the summary proposes, with the consent that a user gives on a terminal
follow() {
    local command
    command=$(rejoin summary d.sqlite --format json | python3 -c 'import json, sys
[command] = [f["command"] for f in json.load(sys.stdin)["findings"] if "command" in f]
print(command)')
    echo "\$ $command"
    # in the terminal it stands alone on its line, whatever its length
    rejoin summary d.sqlite | grep -qxF -- "      $command"
    [[ $command != "rejoin run "* ]] || command+=" --yes"
    eval "${command/<not recorded>/true}" < /dev/null # The user has to fill in the command of such a hook.
}

# gate CODE: of what all trials meet
gate() {
    local status=0
    rejoin gate d.sqlite --require failed=0 --junit gate.xml > gate.txt || status=$?
    cat gate.txt
    [ "$status" -eq "$1" ]
}

gauge() { rejoin metrics d.sqlite | sed -n "s/^$1{.*} //p"; }

@test "killed with a node down: it has not passed until heal has brought the node back" {
    killed d.sqlite --set trials=2
    sentences > said
    cat said
    [ "$(sed -n 1p said)" = "! n1 {left_stopped}." ]
    [ "$(sed -n 2p said)" = "{next_heal} rejoin heal d.sqlite" ]
    run ! grep -i "passed\|{nodes_back}" said
    gate 1
    catalog < gate.txt | grep "n1 {left_stopped}"
    catalog < gate.xml | grep "n1 {left_stopped}.*</failure>"
    [ "$(gauge rejoin_nodes_left_down)" = 1 ]
    follow
    all_up
    [ "$(gauge rejoin_nodes_left_down)" = 0 ]
    follow # only now does it propose to go on
    sentences | grep "{nodes_back}"
    gate 0
}

@test "interrupted: it says how many trials are missing, and goes on" {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=3 \
        --set "hooks.after_trial=test -e once || touch once $sim/start-waits" > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for test -s "$sim/waits-n2" # in the second trial
    kill -TERM "$pid"
    rm "$sim/start-waits"
    wait "$pid" || true
    all_up
    sentences > said
    cat said
    [[ $(sed -n 1p said) == "! {unfinished: "[012]", 3}." ]]
    [[ $(sed -n 2p said) == "{next_resume} rejoin run "*" --resume --db "* ]]
    gate 6
    [ "$(gauge rejoin_study_unfinished)" = 1 ]
    follow
    gate 0
    # the trial that was cut off counts nowhere
    sentences > said
    run ! grep "survived losing 0" said
    grep "{all_recovered: 3}" said
}

@test "rejected: the decision comes first, until somebody accepts the result" {
    run_trials 1
    rejoin sign d.sqlite --name 'A. Person' --decision rejected --comment 'wrong cluster'
    sentences > said
    cat said
    [[ $(sed -n 1p said) == "! A. Person {rejected} "*": wrong cluster." ]]
    run ! grep Passed said
    gate 1
    [ "$(gauge rejoin_result_rejected)" = 1 ]
    rejoin sign d.sqlite --name 'B. Person' --decision accepted
    gate 0
}

@test "the collector stood still: it is said once, and for how long" {
    touch "$sim/start-waits"
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=1 --set poll.timeout=1s > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for start_waits
    kill -STOP "$pid"
    sleep 3 # the length of the stall
    kill -CONT "$pid"
    rm "$sim/start-waits"
    wait "$pid"
    sentences > said
    cat said
    [ "$(grep -cE '^\{stood_still: ([3-9]|[0-9]{2})\.[0-9]+, 1\}' said)" -eq 1 ]
    run ! grep "polls were late or skipped" said
    rejoin summary d.sqlite --full > full
    grep "^stood still" full
    run ! grep "skipped.polls" full
    follow
}

@test "one trial: more are proposed, and the command works" {
    run_trials 1
    follow
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -ge 6 ]
}

@test "no trial at all: it says so, and begins" {
    touch "$sim/start-waits" # No trial can finish before the signal.
    rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for test -e d.sqlite
    kill -TERM "$pid"
    rm "$sim/start-waits"
    wait "$pid" || true
    sentences > said
    cat said
    [[ $(sed -n 1p said) == "! {unfinished: 0, 2}." ]]
    run ! grep -i "passed\|recovered" said
    gate 6
    follow
    gate 0
}

@test "finished, with an objective: it proposes to sign, and the command works" {
    run_trials 6 --set study.rto=30s
    sentences > said
    cat said
    [[ $(sed -n 1p said) == "Passed: {all_recovered_lower: 6}{nodes_back}." ]]
    USER=tester follow
    [ "$(sqlite3 d.sqlite "SELECT name || ': ' || decision FROM sign_off")" = "tester: accepted" ]
}

@test "merged, with objectives: it proposes to sign one drill after the other, and the commands work" {
    local name
    for name in one two; do
        printf '$ %s\n' cluster 'run study.rto=30s trials=6' "sql VACUUM INTO '$PWD/$name.sqlite'" | simulate --script
    done
    rejoin merge d.sqlite one.sqlite two.sqlite
    USER=tester follow
    USER=tester follow
    [ "$(sqlite3 d.sqlite 'SELECT count(DISTINCT study_id) FROM sign_off')" -eq 2 ]
}

@test "merged: each study is named with what is wrong with it" {
    run_trials 1 --set factors.fault=noop --set limits.noop=1s
    mv d.sqlite whole.sqlite
    killed cut.sqlite --set trials=2
    rejoin merge d.sqlite whole.sqlite cut.sqlite
    sentences > said
    cat said
    [[ $(sed -n 1p said) == "! sim ("*"): n1 {left_stopped}." ]]
    gate 1
    follow
}

@test "the disk was full: nobody knows whether the node is back, until heal has looked" {
    [ "$EUID" -eq 0 ] || skip "only root can mount a small file system"
    mkdir small
    # Room for the empty tables and the first step, but not for the trial. It grows with the schema.
    mount -t tmpfs -o size=384k tmpfs small || skip "no tmpfs here"
    run env -C small rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2
    cp small/d.sqlite .
    umount small
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"no space left on the device"* ]]
    sentences > said
    cat said
    [ "$(sed -n 1p said)" = "! n1 {maybe_left_stopped}." ]
    gate 1
    follow # heals
    follow # goes on
    gate 0
}

@test "a rejoin that the shell does not find by name proposes its own path, except in files" {
    mkdir 'my build' other
    ln -s "$BIN/rejoin" 'my build/rejoin'
    ln -s /bin/false other/rejoin
    local path=$PWD/other:$PATH command
    PATH=$path 'my build/rejoin' run "$sim/plan.yml" --yes --db 'my drill.sqlite' > result 2> said
    grep -Fx "Next: 'my build/rejoin' workbook 'my drill.sqlite'" said
    PATH=$path eval "$(sed -n 's/^Next: //p' said)"
    [ -s 'my drill.xlsx' ]
    command=$(PATH=$path 'my build/rejoin' summary 'my drill.sqlite' | sed -n 's/^      //p')
    [[ $command == "'my build/rejoin' run "* ]]
    PATH=$path 'my build/rejoin' summary 'my drill.sqlite' --format md | grep -F '`rejoin run '
    PATH=$path 'my build/rejoin' page 'my drill.sqlite' -o page.html
    run ! grep -F 'my build' <(grep -F -- --resume page.html)
    # It is the same program that the shell finds.
    'my build/rejoin' summary 'my drill.sqlite' | grep '^      rejoin run '
}

@test "run proposes a workbook with -o only where that file may exist" {
    mkdir autumn
    run -0 run_trials 1
    [[ ${lines[-1]} == *'Next: rejoin workbook d.sqlite' ]]
    rejoin workbook d.sqlite
    run -0 run_trials 2 --resume
    [[ ${lines[-1]} == *'Next: rejoin workbook d.sqlite -o d.xlsx' ]]
    run -0 rejoin run "$sim/plan.yml" --yes --db autumn/d.sqlite
    [[ ${lines[-1]} == *'Next: rejoin workbook autumn/d.sqlite -o autumn/d.xlsx' ]]
}
