#!/usr/bin/env bats
# rejoin check --hosts forecasts the downtime after each failure of the master, and check PLAN --connect sums that up.
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/catalog.bash
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() {
    [ -z "${api_pid-}" ] || kill "$api_pid"
    sim_end
}

first_host() { grep -oE 'http://[0-9.:]+' "$sim/plan.yml" | head -n 1; }

# sums_up TEXT [OPTION...]: the forecast for the plan is this text
sums_up() {
    rejoin check "$sim/plan.yml" --connect "${@:2}" > out
    cat out
    [ "$(sed -n "/^forecast /,/^$/p" out | sed '1d;$d')" = "  $1" ]
    [[ $(tail -n 1 out) == "ready: "* ]]
}

# costs TEXT...: the section has each of these texts
costs() {
    rejoin check --hosts "$(first_host)" > out || true
    cat out
    sed -n "/^typical failover time if /,/^$/p" out | sed '1d;$d' > said
    for text in "$@"; do grep -F -- "$text" said || return 1; done
}

# costs_nothing_known: there is no such section
costs_nothing_known() {
    rejoin check "$sim/plan.yml" --connect > out || true
    cat out
    grep -qx connected out
    ! grep "^forecast " out
}

@test "the forecast follows the cluster's settings" {
    costs "3 master-eligible nodes"
    diff - said << 'END'
  3 master-eligible nodes
  its process is stopped or killed: 0.3 to 1.5 s if there are only a few indices
    in our tests on two CPU cores, 600 indices added 2.0 s, 60000 fields added 0.5 s, and 300 replicas added 3.1 s
  its machine dies or its network fails: 92 to 100 s
  its process hangs: 92 to 100 s
  its disk hangs: until the disk recovers
  settings: all relevant settings are at their default values
  assumed: the nodes are nearby, as in the zones of one region
  assumed: net.ipv4.tcp_retries2 is at the Linux default of 15
  advice: TCP keep-alives would cut the failover time after a machine or network failure to 10 to 16 s, unless there is a proxy between the nodes
    they also apply to remote cluster connections, so a network outage of that length would interrupt cross-cluster search and replication
    set this in elasticsearch.yml on every node, then restart them one by one:
      transport.tcp.keep_idle: 2
      transport.tcp.keep_interval: 2
      transport.tcp.keep_count: 5
END
    echo 1s 2 > "$sim/checks"
    costs "network fails: 33 to 41 s" "process hangs: 33 to 41 s" "leader_check.timeout: 1s, on every master-eligible node"
    [ ! -s "$sim/requests" ] || ! grep -v _has_privileges "$sim/requests"
}

@test "with a plan, the forecast takes one line" {
    sums_up "failover takes 0.3 to 1.5 s if the master is stopped (with few indices and nearby nodes), or 92 to 100 s if its machine dies"
}

STOP="failover takes 0.3 to 1.5 s if the master is stopped (with few indices and nearby nodes)"
DIES="or 92 to 100 s if its machine dies"
UNTESTED="miss the RTO, but this plan does not test that"
COMMANDS=('--set=cluster.command.'{pause,resume,cut,mend,freeze,thaw}'=[echo]')

@test "the forecast has the plan's own faults" {
    sums_up "failover takes 92 to 100 s if the master hangs, $DIES" "${COMMANDS[@]}" --set factors.fault=pause
    sums_up "$STOP, 92 to 100 s if it hangs, $DIES" "${COMMANDS[@]}" --set 'factors.fault=[stop, pause]'
    sums_up "failover takes 92 to 100 s if the master's machine dies or its network fails" "${COMMANDS[@]}" --set factors.fault=partition
    sums_up "failover takes 92 to 100 s if the master's machine dies
  downtime if the master's disk hangs: until the disk recovers" "${COMMANDS[@]}" --set factors.fault=disk
}

@test "if only a dead machine would miss the RTO, one line says how to drill that" {
    local init
    init="write one that does with 'rejoin init $(first_host) --set factors.fault=vanish'"
    sums_up "$STOP, $DIES"
    tail -n 1 out > verdict
    sums_up "$STOP, $DIES
  a dead machine would $UNTESTED; $init" --set study.rto=30s
    tail -n 1 out | diff verdict -
    SECRET=only-for-this-test rejoin check "$sim/plan.yml" --connect --set study.rto=30s --user drill --password-env SECRET |
        grep -F "init $(first_host) --user drill --password-env SECRET --set"
    sums_up "$STOP, $DIES
  a dead machine could $UNTESTED; to test it, add --set factors.fault=vanish" --set study.rto=95s --set 'cluster.command.vanish=[echo]'
}

@test "there is no such line if the RTO is kept, or if the master is spared" {
    sums_up "$STOP, $DIES" --set study.rto=100s
    sums_up "$STOP, $DIES" --set study.rto=30s --set factors.target=non_master
}

@test "if the plan's own fault would miss the RTO, check says so, and advises keep-alives only for a silent master" {
    local silent="failover takes 92 to 100 s if the master's machine dies or its network fails"
    local partition=("${COMMANDS[@]}" --set factors.fault=partition --set study.rto=30s)
    sums_up "$silent
  this drill would miss the RTO when the master's machine dies or its network fails
  advice: TCP keep-alives would cut the failover time after a machine or network failure to 10 to 16 s, unless there is a proxy between the nodes
    they also apply to remote cluster connections, so a network outage of that length would interrupt cross-cluster search and replication
    set this in elasticsearch.yml on every node, then restart them one by one:
      transport.tcp.keep_idle: 2
      transport.tcp.keep_interval: 2
      transport.tcp.keep_count: 5" "${partition[@]}"
    sums_up "$silent" "${partition[@]}" --set factors.for=20s
    sums_up "$silent" "${partition[@]}" --set study.rto=2m
    rejoin check "$sim/plan.yml" --connect "${partition[@]}" --set study.rto=5s | grep -F '16 s (which would still miss the RTO)'
    sums_up "$STOP, $DIES
  this drill could miss the RTO when the master is stopped" --set study.rto=1s
    sums_up "$STOP, 92 to 100 s if it hangs, $DIES
  this drill would miss the RTO when the master hangs" "${COMMANDS[@]}" --set 'factors.fault=[stop, pause]' --set study.rto=30s
    sums_up "failover takes 92 to 100 s if the master's machine dies
  downtime if the master's disk hangs: until the disk recovers
  this drill would miss the RTO when the master's disk hangs" "${COMMANDS[@]}" --set factors.fault=disk --set study.rto=80s
}

@test "each node is asked for its own settings" {
    echo '{"n3/_cluster/settings": {"defaults": {"cluster": {"publish": {"timeout": "5s"}}}}}' > "$sim/responses"
    costs "network fails: 47 to 100 s" "set: cluster.publish.timeout: 5s, only on n3"
}

@test "the advice fits containers and Elastic's operator, and ends once it is taken" {
    echo '{"*": {"build_type": "docker"}}' > "$sim/info"
    costs "the environment of every node's container" "      - transport.tcp.keep_idle=2"
    echo '{"*": {"build_type": "docker", "settings": {"node": {"attr": {"k8s_node_name": "a"}}}}}' > "$sim/info"
    costs "the config of every nodeSet"
    echo '{"*": {"settings": {"transport": {"tcp": {"keep_idle": "2", "keep_interval": "2", "keep_count": "5"}}}}}' > "$sim/info"
    costs "network fails: 10 to 16 s"
    [ "$(grep -c advice said)" = 0 ]
}

@test "nothing is said that is not known" {
    echo 10.0.0 > "$sim/version"
    costs_nothing_known
    messages < out | grep '\[no forecast] .*version 10.0.0 is not recognized'
    rm "$sim/version"
    echo soon 3 > "$sim/checks"
    costs_nothing_known
    messages < out | grep "\[no forecast] .*leader_check.timeout: expected .* got 'soon'"
    rm "$sim/checks"
    touch "$sim/masterless"
    costs_nothing_known
}

@test "without a quorum there is no forecast" {
    rm "$sim/up-n3"
    wait_for test ! -e "$sim/pid-n3"
    python3 - "$sim/plan.yml" << 'END'
import json, sys
plan = json.load(open(sys.argv[1]))
plan["cluster"]["sizes"] = {2: {"hosts": plan["cluster"]["sizes"]["3"]["hosts"][:2]}}
plan["allow"] = ["quorum_loss"]
json.dump(plan, open(sys.argv[1], "w"))
END
    costs_nothing_known
    grep "1 voter is missing" out
}

@test "with a plan, the forecast knows the kernel settings of the pods" {
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_kube.py" "$sim" "$PWD/api" 3>&- &
    api_pid=$!
    wait_for test -S api
    python3 - "$sim/plan.yml" "$PWD/api" << 'END'
import json, sys
plan = json.load(open(sys.argv[1]))
plan["cluster"] = {"driver": "kubernetes", "sizes": plan["cluster"]["sizes"], "kubernetes": {"host": "unix://" + sys.argv[2]}}
json.dump(plan, open(sys.argv[1], "w"))
END
    echo '{"*": {"spec": {"securityContext": {"sysctls": [{"name": "net.ipv4.tcp_retries2", "value": "5"}]}}}}' > "$sim/twist"
    sums_up "failover takes 0.3 to 1.5 s if the master is stopped (with few indices and nearby nodes), or 12 to 18 s if its machine dies"
}
