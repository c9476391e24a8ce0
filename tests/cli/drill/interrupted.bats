#!/usr/bin/env bats
# Signals before and beside a run: at the question, while the mark is set, and in heal.
# bats file_tags=thorough
load ../common/sim_common.bash

setup() {
    sim=$BATS_TEST_TMPDIR/sim
    sim_start "$sim"
}

teardown() { sim_end; }

# at_question ANSWER: the run's exit code and what it says
at_question() {
    NO_COLOR=1 timeout 120 /usr/bin/python3 "$BATS_TEST_DIRNAME/../common/on_pty.py" --answer "$1" 80 \
        rejoin-collector run "$sim/plan.yml" --db d.sqlite
}

@test "at the question, ^C and SIGTERM are an answer" {
    for what in ^C TERM ^D no yess; do
        run at_question "$what"
        echo "$what: $status $output"
        [ "$status" -eq 4 ]
        [[ $output == *"rejoin-collector: error: not confirmed; nothing was done"* ]]
        [ ! -e d.sqlite ]
    done
    run at_question yes
    echo "$status $output"
    [ "$status" -eq 0 ]
}

# in_time READY STATUS COMMAND...: ^C, once READY succeeds, ends it before anything that it waits for has timed out
in_time() {
    local pid got=0 begun
    "${@:3}" > said 2>&1 3>&- &
    pid=$!
    wait_for "$1"
    begun=$SECONDS
    kill -INT "$pid"
    wait "$pid" || got=$?
    cat said
    echo "status $got after $((SECONDS - begun)) s"
    ((got == $2)) && ((SECONDS - begun < 9))
}

put_hangs() { [ ! -e "$sim/put-hangs" ]; }

@test "^C while the mark is set: exit 4, and it does not stay" {
    touch "$sim/put-hangs"
    in_time put_hangs 4 rejoin-collector run "$sim/plan.yml" --yes --db d.sqlite
    rejoin-collector run "$sim/plan.yml" --yes --db e.sqlite
}

is_stopped() { grep -q '^State:.T' "/proc/$pid/status"; }

@test "^Z brings the node back before rejoin stops, and fg runs the trial again" {
    set -m # a job of its own can be stopped
    rejoin run "$sim/plan.yml" --yes --db d.sqlite > said 2>&1 3>&- &
    pid=$!
    set +m
    wait_for is_down n1
    kill -TSTP "$pid"
    wait_for is_stopped
    all_up
    grep -F 'everything is healed; type fg to go on' said
    sleep 1
    kill -CONT "$pid"
    wait "$pid"
    cat said
    [ "$(sqlite3 -readonly d.sqlite 'SELECT group_concat(outcome) FROM trial')" = aborted,recovered ]
    rejoin summary d.sqlite | grep -F '1 trial recovered'
    rejoin verify d.sqlite
}

# brings_back SIGNAL: it ends a run in which a node is down
brings_back() {
    rejoin run "$sim/plan.yml" --yes --db d.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for is_down n1
    kill "-$1" "$pid"
    wait "$pid" || [ $? -eq 4 ]
    all_up
}

@test "^\\ brings the node back, as ^C does" { brings_back QUIT; }

@test "a lost terminal brings the node back, as ^C does" { brings_back HUP; }

@test "^C ends heal with what it has not brought back" {
    touch "$sim/start-waits"
    rejoin-collector run "$sim/plan.yml" --yes --db d.sqlite --set cluster.command.timeout=2s > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for start_waits
    kill -KILL "$pid" || true # unless it had given up the start
    wait "$pid" 2> /dev/null || true
    wait_for start_ended
    rm "$sim/waits-n1"
    in_time start_waits 5 rejoin-collector heal d.sqlite
    [ "$(cat said)" = "rejoin-collector: error: session 1: node n1 (stop): interrupted: start it by hand" ]
    rm "$sim/start-waits"
    rejoin-collector heal d.sqlite
    all_up
}
