#!/usr/bin/env bats
# Studies of sizes on an existing cluster: which spares rejoin chooses, what it refuses, and the ways out that need real
# signals or processes. The simulator has the rest.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2154 # for the inner shell; sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

# The zones a and b have two master-eligible nodes each. n5 is dedicated too, but alone in its zone.
setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    echo '{"nodes": [["n1", "m", {"zone": "a"}], ["n2", "md", {"zone": "a"}], ["n3", "m", {"zone": "b"}],
        ["n4", "md", {"zone": "b"}], ["n5", "m", {"zone": "c"}]],
        "settings": {"cluster.routing.allocation.awareness.attributes": ["zone"]}}' > layout.json
    sim_start "$BATS_TEST_TMPDIR/sim" layout.json
    plan .
}

teardown() { sim_end; }

# plan FILTER: writes study.yml, with one trial of size 3, and then one of size 5
plan() {
    jq '.schema = 4 | .pause.hold = "0s" | .cluster.resize = true | .factors.master_eligible = [3, 5] |
        .order.interleave = false | '"$1" "$sim/plan.yml" > study.yml
}

up() { (cd "$sim" && echo up-* | sed s/up-//g); }
is_locked() { curl -fsS "$(jq -r '.cluster.sizes[].hosts[1]' study.yml)/_cluster/settings" | grep -q rejoin; }
verdict() { rejoin summary s.sqlite --format json | jq -r '.studies[0].verdict'; }

study() {
    run rejoin run study.yml --yes --db s.sqlite
    echo "$status $output"
}

# refuses TEXT: check --connect does
refuses() {
    run rejoin check study.yml --connect
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"$1"* ]]
}

@test "the spares come from the fullest zones, and the user is told the cost" {
    plan '.factors.master_eligible = [3, 4, 5] | .hooks.before_trial = "(cd sim; echo up-*) >> seen"'
    study
    [ "$status" -eq 0 ]
    [ "$(sed s/up-//g seen)" = $'n2 n4 n5\nn1 n2 n4 n5\nn1 n2 n3 n4 n5' ]
    [[ $output == *'rejoin stops n3 for about'*' n1 for about'*'clients and alerts will notice'* ]]
    [[ $output == *'with three voters, one more failure'*'starting the spares does not help'* ]]
    [[ $output == *'with 4 master-eligible nodes, '*'zone a'* ]]
    [[ $output == *'trial 2/3  4 master-eligible  n'?' stopped, n'?' elected, '* ]]
    run ! is_locked
    rejoin verify s.sqlite
}

@test "what cannot work is refused in advance" {
    plan '.cluster.spares = ["n5", "n2"]'
    refuses 'n2 is not a dedicated master'
    plan '.cluster.spares = ["n5", "n9"]'
    refuses 'has no node n9'
    plan '.probe.checks = {ping: {url: .cluster.sizes[].hosts[2]}}'
    refuses 'asks the spare n3'
    # Without n5 and n1, zone b has two of the three votes.
    plan '.cluster.spares = ["n5", "n1"] | .factors.target = "each_zone"'
    refuses 'with 3 master-eligible nodes, losing zone b is not safe'

    plan .
    rejoin check study.yml --connect
    echo '{"n4/_cluster/settings": {"defaults": {"cluster": {"auto_shrink_voting_configuration": "false"}}}}' > "$sim/responses"
    refuses 'a stopped spare would keep its vote'
    rm "$sim/responses"
    echo '{"n2": {"settings": {"discovery": {"seed_hosts": ["n1", "n3"]}}}}' > "$sim/info"
    refuses 'n2: discovery.seed_hosts lists only spares'
    rm "$sim/info"
    echo 'master data' > "$sim/roles"
    refuses 'must stop 2 dedicated masters, but the cluster has 0'
}

@test "after SIGTERM, the spares do not wait for the trial's node" {
    local pid code=0
    touch "$sim/start-waits-n2"
    rejoin run study.yml --yes --db s.sqlite 3>&- &
    pid=$!
    wait_for test -s "$sim/waits-n2"
    [ "$(up)" = 'n4 n5' ]
    kill -TERM "$pid"
    wait_for test -e "$sim/up-n1" -a -e "$sim/up-n3"
    rm "$sim/start-waits-n2"
    wait "$pid" || code=$?
    [ "$code" -eq 4 ]
    [ "$(up)" = 'n1 n2 n3 n4 n5' ]
    run ! is_locked
}

@test "a spare that does not come back keeps the cluster locked until heal" {
    plan '.limits.rejoin = "10s" | .hooks.after_trial = "touch sim/start-fails"'
    study
    [ "$status" -eq 5 ]
    [[ $output == *'the spare n3 did not come back'*'the unit is masked'* ]]
    is_locked
    [ "$(verdict)" = node_left_down ]
    rm "$sim/start-fails"
    rejoin heal s.sqlite
    [ "$(up)" = 'n1 n2 n3 n4 n5' ]
    run ! is_locked
}

@test "if a supervisor restarts a spare, the study is inconclusive" {
    local key
    for key in before_trial before_stop after_rejoin after_trial; do
        rm -f s.sqlite
        plan ".trials = 2 | .hooks.$key = \"touch sim/up-n3; until [ -e sim/pid-n3 ]; do sleep 0.02; done\""
        study
        [ "$status" -eq 3 ]
        [[ $output == *'something else has started the spare n3'* ]]
        [ "$(verdict)" = inconclusive ]
        [ "$(up)" = 'n1 n2 n3 n4 n5' ]
        run ! is_locked
    done
}

@test "a stop that hits another node ends the study, and is undone" {
    plan '.cluster.command |= (.stop[-1] = "n5" | .start[-1] = "n5" | del(.status) | .stop += ["{node}"] | .start += ["{node}"])'
    study
    [ "$status" -eq 3 ]
    [[ $output == *'stopping the spare n3: it still responds'* ]]
    [ "$(up)" = 'n1 n2 n3 n4 n5' ]
    run ! is_locked
}

@test "the failover of a spare counts in limits.max_downtime" {
    echo 1.5 > "$sim/slow"
    plan '.limits.max_downtime = "1s" | .cluster.spares = ["n1", "n3"]'
    study
    [[ $output == *limits.max_downtime* ]]
    [ "$(sqlite3 s.sqlite 'SELECT count(*) FROM trial')" -eq 0 ]
    [ "$(up)" = 'n1 n2 n3 n4 n5' ]
}
