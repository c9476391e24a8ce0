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
# The test decides when the end comes.
echo "$2" >> stops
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
    wait_for grep -qs 'may still take effect' said
    rm "$sim/up-n1"
    wait "$healer" || code=$?
    cat said
    return "$code"
}

@test "a stop that does not come in time ends the run, and heal waits for it" {
    run -5 rejoin run late.yml --yes --db d.sqlite --set trials=2 --set limits.rejoin=2s
    echo "$output"
    [[ $output == *"error: the stop command for n1 failed: stop: timed out after 1s and was stopped; "* ]]
    [ "$(wc -l < stops)" -eq 1 ]
    all_up
    run -0 heal_with_late_stop
    echo "$output"
    all_up
    [ "$(cat "$sim/pid-n1")" = 5001002 ]
    [ "$(n_open)" = 0 ]
}
