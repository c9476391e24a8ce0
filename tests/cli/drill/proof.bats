#!/usr/bin/env bats
# Which process did a drill stop, and who started it again? A simulated cluster with services that do not fit it.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    service=$(realpath "$BATS_TEST_DIRNAME/../../fake/sim_service")
    read -ra urls <<< "$(grep -oE 'http://[0-9.:]+' "$sim/plan.yml" | paste -sd ' ')"
}

teardown() {
    [ ! -e balancer.pid ] || kill "$(cat balancer.pid)" 2> /dev/null || true
    sim_end
}

# changed KEY VALUE...: the plan, with other values (JSON) of keys under cluster
changed() {
    python3 - "$sim/plan.yml" "$@" << 'END' > changed.yml
import json, sys
plan = json.load(open(sys.argv[1]))
for key, value in zip(sys.argv[2::2], sys.argv[3::2]):
    at = plan["cluster"]
    *path, last = key.split(".")
    for name in path:
        at = at[name]
    at[last] = json.loads(value)
print(json.dumps(plan))
END
}

drill() {
    run rejoin-collector run changed.yml --yes --db d.sqlite "$@"
    echo "$status $output"
    sqlite3 d.sqlite "SELECT kind, detail FROM incident" "SELECT metric, origin, lo_us, hi_us FROM v_metric WHERE origin IS NOT 'http_refused'"
    rejoin-report verify d.sqlite
}

sql() { sqlite3 -readonly d.sqlite "$1"; }

# without those of a busy machine
incidents() { sql "SELECT kind || ': ' || detail FROM incident WHERE kind NOT LIKE '%poll%'"; }

# unit NAME: commands that know one service for all nodes: NAME's
one_unit() {
    changed command.stop "[\"$service\", \"$sim\", \"stop\", \"$1\"]" command.start "[\"$service\", \"$sim\", \"start\", \"$1\"]" \
        command.status "[\"$service\", \"$sim\", \"status\", \"$1\"]"
}

nothing_was_measured() {
    [ "$(sql "SELECT count(*) FROM metric")" = 0 ]
    [ "$(sql "SELECT outcome FROM trial")" = instrument_error ]
    [ "$(sql "SELECT count(*) FROM open_step")" = 0 ]
    [ "$(sql "SELECT count(*) FROM trial")" = 1 ] # the run has ended
    all_up
}

@test "one service for all nodes: what was stopped is started again, and the run ends" {
    one_unit n2
    drill --set trials=3
    [ "$status" -eq 3 ]
    [[ $output == *"error: the stop command for n1 stopped something else: n1 still answers at ${urls[0]} as before; n2 fell silent at that moment. Started again; give each node its own service" ]]
    nothing_was_measured
}

@test "what was stopped and cannot be started again: that is said, and heal makes up for it" {
    one_unit n2
    touch "$sim/start-fails"
    drill --set limits.gate=1s --set limits.rejoin=1s
    [ "$status" -eq 5 ]
    [[ $output == *"; n2 fell silent at that moment. It was not started again: start n1: sim_service: exit 1: the unit is masked; fix that, then run 'rejoin heal'"* ]]
    is_down n2
    rm "$sim/start-fails"
    run rejoin-collector heal d.sqlite
    [ "$output" = "session 1: node n1: stop undone" ]
    all_up
}

@test "a service of another cluster: the stop of n1 changes nothing here" {
    one_unit elsewhere
    touch "$sim/up-elsewhere"
    drill --set trials=3 --set "cluster.command.status=[test, -e, $sim/up-elsewhere]"
    [ "$status" -eq 3 ]
    [[ $output == *"error: the stop command for n1 stopped something else: n1 still answers at ${urls[0]} as before. Started again; give each node its own service" ]]
    [ -e "$sim/up-elsewhere" ]
    rm "$sim/up-elsewhere"
    nothing_was_measured
}

@test "a pod of another cluster: without a status command, the answers of n1 itself tell" {
    printf '#!/bin/sh\necho "$*" >> deleted\n' > kubectl
    chmod +x kubectl
    changed command "{\"stop\": [\"$PWD/kubectl\", \"delete\", \"pod\", \"{node}\"], \"start\": \"auto\"}"
    drill --set trials=3 --set limits.reelection=4s
    [ "$status" -eq 3 ]
    [[ $output == *"error: the stop command for n1 did nothing, or hit something else: n1 still answers at ${urls[0]} as before; check kubectl's context and namespace" ]]
    [ "$(cat deleted)" = "delete pod n1" ]
    nothing_was_measured
}

# balancer PORT...: its address
balancer() {
    "$BATS_TEST_DIRNAME/../../fake/balancer.py" "$@" > balancer.port 3>&- &
    echo $! > balancer.pid
    wait_for test -s balancer.port
    address=http://127.0.0.1:$(cat balancer.port)
}

@test "a load balancer's address: the answers of another node are not those of the stopped one" {
    balancer "${urls[@]##*:}"
    changed sizes.3.hosts "[\"$address\", \"${urls[1]}\", \"${urls[2]}\"]"
    touch "$sim/lingers" # the balancer is faster than the end of n1
    drill --set trials=3
    [ "$status" -eq 3 ]
    [[ $output == *"error: $address is the address of a load balancer: n2 answers there now that n1 is stopped; give n1's own address" ]]
    nothing_was_measured
}

@test "a node that others start again counts from its end, with start: auto and with commands" {
    # like kubectl, stop returns when the old process is gone, and the new one comes later
    local stop="$service $sim stop {node}; while $service $sim status {node}; do sleep 0.01; done"
    stop+="; (sleep 0.8; exec $service $sim start {node}) > /dev/null 2>&1 &"
    for start in auto "$service $sim start {node}"; do
        changed command.shell true command.stop "\"$stop\"" command.start "\"$start\"" \
            command.status "\"$service $sim status {node}\""
        drill --set pause.hold=2s
        [ "$status" -eq 0 ]
        [[ $(incidents) == "came_back_by_itself: n"?": came back before rejoin started it" ]]
        [ "$(sql "SELECT count(*) FROM v_metric WHERE metric IN ('boot', 'rejoin', 'redundancy') AND lo_us > 0 AND hi_us IS NOT NULL")" = 3 ]
        rejoin-report summary d.sqlite --full | tr -s ' \n' ' ' |
            grep -F "In 1 trial, the node came back by itself; its return counts from the end of its old process."
        # the end of a pod is that of the call which deleted it, which rejoin may have seen late
        [ "$start" != auto ] || [ "$(sql "SELECT r.lo_us = a.lo_us AND r.hi_us >= a.hi_us FROM metric r JOIN metric a USING (trial_id)
            WHERE r.metric = 'rejoin' AND a.metric = 'node_away' AND a.origin = 'fault_done'")" = 1 ]
        rm d.sqlite
    done
}

@test "a status that reports the end too early is no wrong stop, and makes no second master" {
    changed command.status "[\"test\", \"-e\", \"$sim/up-{node}\"]"
    touch "$sim/slow" # a node goes on for half a second
    drill
    [ "$status" -eq 0 ]
    [[ $(incidents) == "end_reported_early: n1: answered for "*" s after its end had been reported; let cluster.command.status look at its process" ]]
    [ "$(sql "SELECT count(*) FROM metric WHERE metric = 'shutdown' OR origin = 'process_gone'")" = 0 ]
    # from one answer to the next
    [ "$(sql "SELECT d.hi_us < a.lo_us FROM metric d JOIN metric a USING (trial_id)
        WHERE d.metric = 'dual_master' AND a.metric = 'node_away' AND a.origin = 'fault_issued'")" = 1 ]
}

@test "a node that is back but does not answer is back, and is not said to have moved" {
    balancer "${urls[0]##*:}"
    changed sizes.3.hosts "[\"$address\", \"${urls[1]}\", \"${urls[2]}\"]" command.shell true \
        command.stop "\"kill $(cat balancer.pid); $service $sim stop {node}\"" command.start "\"$service $sim start {node}\"" \
        command.status "\"$service $sim status {node}\""
    drill --set trials=2 --set limits.rejoin=2s --set limits.gate=1s
    [ "$status" -eq 3 ]
    [[ $output == *"error: n1 is back in the cluster, but does not answer at $address" ]]
    [[ $(incidents) == no_response:* ]]
    [ "$(sql "SELECT group_concat(outcome) FROM trial")" = recovered ]
    [ "$(sql "SELECT count(*) FROM open_step")" = 0 ]
    [ "$(sql "SELECT count(*) FROM v_metric WHERE metric = 'rejoin' AND hi_us IS NOT NULL")" = 1 ]
    [ "$(sql "SELECT count(*) FROM v_metric WHERE metric IN ('boot', 'rejoin_all', 'redundancy')")" = 0 ]
}

@test "it has moved if the others list it at another address" {
    changed command.shell true command.stop "\"$service $sim stop {node}\"" \
        command.start "\"touch $sim/moved-{node}; $service $sim start {node}\"" command.status "\"$service $sim status {node}\""
    drill --set trials=2 --set limits.rejoin=2s --set limits.gate=1s
    [ "$status" -eq 3 ]
    [[ $output == *"; it has moved from 127.0.0.1 to 127.0.0.2, so give an address that outlives a restart" ]]
    [[ $(incidents) == address_changed:* ]]
}

@test "a proxy that answers in place of a node that is down: its answers are not the node's" {
    balancer "${urls[0]##*:}"
    changed sizes.3.hosts "[\"$address\", \"${urls[1]}\", \"${urls[2]}\"]"
    drill
    [ "$status" -eq 0 ]
    [ "$(incidents)" = "proxy_answered: n1: a proxy answered at its URL while it was down; give the node's own address" ]
    [ "$(sql "SELECT group_concat(metric) FROM (SELECT metric FROM metric WHERE origin = 'start_issued' ORDER BY metric)")" = redundancy,rejoin,rejoin_all ]
}

@test "a command that does nothing is named: no outage is made of it" {
    changed command.stop '["true"]'
    drill --set limits.reelection=2s --set limits.gate=2s --set limits.rejoin=5s
    [ "$status" -eq 3 ]
    [[ $output == *"the stop command for n1 did not end it: it still answers at ${urls[0]} as before"* ]]
    [ "$(sql "SELECT outcome FROM trial")" = instrument_error ]
    [ "$(sql "SELECT (SELECT count(*) FROM open_step) + (SELECT count(*) FROM metric WHERE metric = 'usable')")" = 0 ]
}

@test "a stop that ends the node later than the plan allows is waited for, and undone" {
    changed command.stop "[\"sh\", \"-c\", \"(sleep 8; $service $sim stop n1) > /dev/null 2>&1 &\"]"
    drill --set limits.reelection=2s
    [ "$status" -eq 1 ]
    [ "$(sql "SELECT outcome, reason FROM trial")" = "no_reelection|n1 did not end within limits.reelection" ]
    all_up
}

@test "a master that was replaced, and then lost again, was silenced" {
    changed command.cut "[\"$service\", \"$sim\", \"stop\", \"{node}\"]" command.mend "[\"$service\", \"$sim\", \"start\", \"{node}\"]"
    rejoin-collector run changed.yml --yes --db d.sqlite --set factors.fault=partition --set factors.for=4s > said 2>&1 3>&- &
    pid=$!
    wait_for is_down n1
    sleep 2
    touch "$sim/masterless"
    sleep 3
    rm "$sim/masterless"
    wait "$pid" || true
    cat said
    run ! grep 'did nothing' said
}

@test "the vanish command of data/plans/README.md: the machine takes the ssh connection with it" {
    local vanish
    vanish=$(grep -o "\[sh, -c, 'timeout.*\]" "$BATS_TEST_DIRNAME/../../../data/plans/README.md")
    mkdir bin
    # shellcheck disable=SC2016 # for the script
    printf '#!/bin/sh\nrm "%s/up-$1"\nexec sleep 1000\n' "$sim" > bin/ssh
    chmod +x bin/ssh
    cp "$sim/plan.yml" changed.yml
    PATH=$PWD/bin:$PATH drill --set factors.fault=vanish --set "cluster.command.vanish=${vanish//\{host/\{node}"
    [ "$status" -eq 0 ]
    [ "$(sql "SELECT outcome FROM trial")" = recovered ]
    [ "$(sql "SELECT hi_us < 5000000 FROM metric WHERE metric = 'usable'")" = 1 ] # not the time that ssh hung
}

@test "a master that is not silenced, though the command says so, goes on accepting changes: that is no outage" {
    local key
    for key in cut mend freeze thaw; do commands+=(--set "cluster.command.$key=['true']"); done
    cp "$sim/plan.yml" changed.yml
    drill "${commands[@]}" --set factors.fault=partition --set limits.reelection=3s
    [[ $status = 3 && $output == *"the cut command for n1 did nothing: the cluster accepted a change from it"* ]]
    nothing_was_measured
    rm d.sqlite
    drill "${commands[@]}" --set factors.fault=disk --set factors.for=1s
    [[ $status = 3 && $output == *"the freeze command for n1 did nothing: the cluster accepted a change from it"* ]]
    nothing_was_measured
}
