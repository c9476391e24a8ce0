#!/usr/bin/env bats
# A stop that was given up and comes later: nothing else is stopped until then, and heal waits for it.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    cat > stop << 'END'
#!/bin/sh
# stop FOLDER NODE: like systemctl, it asks for the end, and waits; who kills it does not take that back.
# FOLDER/comes says after how many seconds the end comes; without that file, the test decides.
(cd "$1" && echo "$2: $(echo pid-*) $(cat pid-* | paste -sd ' ')") >> stops
[ ! -e "$1/comes" ] || setsid sh -c "sleep $(cat "$1/comes"); rm -f '$1/up-$2'" > /dev/null 2>&1 &
sleep 60
END
    chmod +x stop
    python3 - "$sim" "$PWD/stop" << 'END'
import json, sys
plan = json.load(open(sys.argv[1] + "/plan.yml"))
plan["cluster"]["command"].update({"stop": [sys.argv[2], sys.argv[1], "{node}"], "timeout": "1s"})
json.dump(plan, open("late.yml", "w"))
END
}

teardown() { sim_end; }

n_open() { sqlite3 -readonly d.sqlite "SELECT count(*) FROM open_step"; }

# heal_with_late_stop: runs heal, and ends n1 once heal says that it waits for that
heal_with_late_stop() {
    timeout 120 rejoin heal d.sqlite > said 2>&1 3>&- &
    local healer=$! code=0
    wait_for grep -qs 'may still end it' said
    rm "$sim/up-n1"
    wait "$healer" || code=$?
    cat said
    return "$code"
}

@test "after a time-out of the stop command, the next node is stopped once this one is a new process" {
    echo 8 > "$sim/comes"
    run -1 rejoin run late.yml --yes --db d.sqlite --set trials=2
    echo "$output"
    cat stops
    [[ $output == *"stop n1: stop: timed out after 1s and was stopped; n1 may still end: waiting for up to 1m"* ]]
    [ "$(sed -n 1p stops)" = "n1: pid-n1 pid-n2 pid-n3 5001001 5002001 5003001" ]
    [[ $(sed -n 2p stops) == "n2: pid-n1 pid-n2 pid-n3 5001002 5002001 5003001" ]]
    all_up
    [ "$(n_open)" = 0 ]
    rejoin verify d.sqlite
}

@test "a stop that does not come in time ends the run, and heal waits for it" {
    run -5 rejoin run late.yml --yes --db d.sqlite --set trials=2 --set limits.rejoin=2s
    echo "$output"
    [[ $output == *"error: stop n1: stop: timed out after 1s and was stopped; n1 may still end because of that; 'rejoin heal' waits for that; then continue with 'rejoin run --resume'" ]]
    [ "$(wc -l < stops)" -eq 1 ]
    all_up
    run -0 heal_with_late_stop
    echo "$output"
    [[ $output == *"waiting for n1: a stop was under way, and may still end it within 10m"* ]]
    [[ $output == *"session 1: node n1: stop undone" ]]
    all_up
    [ "$(cat "$sim/pid-n1")" = 5001002 ]
    [ "$(n_open)" = 0 ]
}

@test "heal does not wait for a stop that is long past" {
    run -5 rejoin run late.yml --yes --db d.sqlite --set limits.rejoin=2s
    sqlite3 d.sqlite "UPDATE step SET intent_us = intent_us - 600000000"
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" d.sqlite
    run -0 rejoin heal d.sqlite
    echo "$output"
    [ "$output" = "session 1: node n1: stop undone" ]
}

@test "a signal does not make heal record a node as back that may still end" {
    run -5 rejoin run late.yml --yes --db d.sqlite --set limits.rejoin=2s
    rejoin heal d.sqlite 2> said 3>&- &
    local healer=$! code=0
    wait_for grep -q 'may still end it' said
    kill -TERM "$healer"
    wait "$healer" || code=$?
    [ "$code" -eq 5 ]
    [ "$(n_open)" = 1 ]
}

@test "a stop command that fails is over: nobody waits for it" {
    printf '#!/bin/sh\necho "Unit es.service not loaded." >&2\nexit 5\n' > stop
    run -1 rejoin run late.yml --yes --db d.sqlite --set trials=2
    echo "$output"
    [[ $output != *"may still end"* ]]
    [ "$(n_open)" = 0 ]
    all_up
}

@test "heal waits no longer for a stop if the clock has been set back since" {
    run -5 rejoin run late.yml --yes --db d.sqlite --set limits.rejoin=2s
    sqlite3 d.sqlite "UPDATE step SET intent_us = intent_us + 3600000000"
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" d.sqlite
    run -0 heal_with_late_stop
    echo "$output"
    [[ $output == *"waiting for n1: a stop was under way, and may still end it within 10m"* ]]
    [[ $output == *"session 1: node n1: stop undone" ]]
    [ "$(cat "$sim/pid-n1")" = 5001002 ]
}
