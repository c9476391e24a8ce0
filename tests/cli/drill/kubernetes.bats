#!/usr/bin/env bats
# driver: kubernetes, on simulated nodes in the pods of a simulated Kubernetes.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_kube.py" "$sim" "$PWD/api" 3>&- &
    api_pid=$!
    wait_for test -S api
    python3 - "$sim/plan.yml" "$PWD/api" << 'END'
import json, sys
plan = json.load(open(sys.argv[1]))
plan["cluster"] = {"driver": "kubernetes", "sizes": plan["cluster"]["sizes"], "kubernetes": {"host": "unix://" + sys.argv[2]}}
json.dump(plan, open("pods.yml", "w"))
END
}

teardown() {
    kill "$api_pid"
    sim_end
}

@test "a pod is stopped by deleting it, and comes back by itself" {
    rejoin check pods.yml --connect
    rejoin run pods.yml --yes --db d.sqlite --set trials=2
    rejoin gate d.sqlite --require 'n>=2'
    [ "$(wc -l < api.log)" -eq 2 ]
    rejoin verify d.sqlite
}

@test "the time of a preStop hook does not count, and the summary says so" {
    echo 0 > "$sim/hook"
    rejoin run pods.yml --yes --db d.sqlite --set trials=2 --set probe.usable=true --set "hooks.before_trial=touch $sim/held" 3>&- &
    pid=$!
    for node in n1 n2; do
        wait_for grep -qs "delete $node" api.log
        sleep 2 # The hook takes at least so long, and the node is seen to answer until its end.
        were_asked 9
        rm "$sim/held"
    done
    wait "$pid"
    rejoin summary d.sqlite | tee said
    grep -E '\* A stop was delayed by up to [0-9.]+ s in 2 trials, so times are measured from when the node' said
    sqlite3 -readonly d.sqlite "SELECT detail FROM incident WHERE kind = 'stop_delayed'" | grep preStop
    # Each time fits between the deletion and the node's return, even without the hook.
    [ "$(sqlite3 -readonly d.sqlite "SELECT count(*) FROM metric JOIN step USING (trial_id) WHERE action = 'stop'
        AND (metric, origin) IN (VALUES ('lasting', 'fault_issued'), ('usable', 'fault_issued'), ('reelection', 'fault_issued'), ('rejoin', 'start_issued'))
        AND hi_us < undone_us - issued_us - 1.9e6")" = 8 ]
    rejoin verify d.sqlite
}

# Puts a kubectl into PATH whose current context is in the file "current". Only "staging" has the simulated pods, and
# only while there is no file "redefined". It runs the file "before-proxy" before its proxy, and "after-kill" after a kill.
fake_kubectl() {
    mkdir bin
    echo staging > current
    cat > bin/kubectl << 'END'
#!/bin/sh
echo "$1 $3" >> calls
case $1 in
config) [ "$2" = view ] || exec cat current
    exit 1 ;;
proxy) [ ! -e before-proxy ] || . ./before-proxy; exec python3 "$SIM_KUBE" "$SIM" "${2#--unix-socket=}" ;;
wait) [ ! -e redefined ] || { echo "error: condition not met" >&2; exit 1; }; exit 0 ;;
esac
# exec OPTION... POD -- sh -c SCRIPT
for script; do :; done
case $script in
"kill -0 "*) exec test ! -e no-jvm ;;
"kill -STOP "*) exec touch "$SIM/paused-$5" ;;
"kill -CONT "*) echo "$2 $5" >> resumes; exec rm -f "$SIM/paused-$5" ;;
esac
echo "$1 $2 $3 $4 $5" >> kills
printf %s "$script" > script
rm "$SIM/up-$5"
mkdir -p "$SIM/restarts"
(while [ -e "$SIM/pid-$5" ]; do sleep 0.02; done; sleep 0.5; touch "$SIM/restarts/$$" "$SIM/up-$5") > /dev/null 2>&1 &
[ ! -e after-kill ] || . ./after-kill
exit 137
END
    chmod +x bin/kubectl
    export PATH=$PWD/bin:$PATH SIM=$sim SIM_KUBE=$BATS_TEST_DIRNAME/../../fake/sim_kube.py
    python3 -c 'import json; plan = json.load(open("pods.yml")); del plan["cluster"]["kubernetes"]; json.dump(plan, open("own.yml", "w"))'
}

@test "a kill ends the JVM in the container of this pod" {
    fake_kubectl
    rejoin run pods.yml --yes --db d.sqlite --set factors.fault=kill
    [ "$(cat kills)" = "exec --namespace=logs --context=staging --container=elasticsearch n1" ]
    # tests/cli/drill/pods.bats runs this script
    python3 -c 'import yaml; assert open("script").read() in yaml.safe_load(open("'"$BATS_TEST_DIRNAME"'/../../../data/plans/kubectl.yml"))["cluster"]["command"]["kill"][2]'
}

@test "a pause is refused if its signal would miss the node, hit others, or be ended by a probe" {
    fake_kubectl
    check=(rejoin check pods.yml --connect --set factors.fault=pause)
    container() { echo '{"*": {"spec": {"containers": [{"name": "elasticsearch", "volumeMounts": [{"name": "data", "mountPath": "/srv"}], '"$1"'}]}}}' > "$sim/twist"; }
    for probe in httpGet exec grpc; do
        container '"livenessProbe": {"'$probe'": {}}'
        run -3 "${check[@]}"
        [[ $output == *"the liveness probe of pod logs/n1 would restart the paused node"* ]]
    done
    rejoin check pods.yml --connect --set factors.fault=kill
    container '"livenessProbe": {"tcpSocket": {}}, "readinessProbe": {"httpGet": {}}'
    "${check[@]}"
    touch no-jvm
    run -3 "${check[@]}"
    [[ $output == *"the 'pause' fault cannot signal the JVM in pod logs/n1"* ]]
    echo '{"*": {"spec": {"hostPID": true}}}' > "$sim/twist"
    run -3 "${check[@]}"
    [[ $output == *"has hostPID"* ]]
}

@test "heal resumes a paused pod in the namespace of the other nodes, and in no other Kubernetes" {
    fake_kubectl
    rejoin run pods.yml --yes --db d.sqlite --set factors.fault=pause --set pause.hold=10m --set limits.rejoin=5s 3>&- &
    pid=$!
    wait_for test -e "$sim/paused-n1"
    kill -KILL "$pid"
    wait "$pid" || true
    echo '{"*": {"status": {"containerStatuses": [{"name": "elasticsearch", "state": {"running": {"startedAt": "2020-01-01T00:00:00Z"}}}]}}}' > "$sim/twist"
    run -5 rejoin heal d.sqlite
    [[ $output == *"no pod matches node n2"* ]]
    [ ! -e resumes ]
    rm "$sim/twist"
    touch "$sim/namesake"
    rejoin heal d.sqlite
    [ "$(sort -u resumes)" = "--namespace=logs n1" ]
    [ ! -e "$sim/paused-n1" ]
}

@test "a drill keeps the context that it began with" {
    fake_kubectl
    echo 'echo production > current' > after-kill
    rejoin run own.yml --yes --db d.sqlite --set factors.fault=kill --set trials=2
    [ "$(wc -l < kills)" -eq 2 ]
    [ "$(grep -v '^config' calls | cut -d' ' -f2 | sort -u)" = --context=staging ]
}

@test "nothing is killed once the context leads to another Kubernetes" {
    fake_kubectl
    echo 'touch redefined' > after-kill
    run ! rejoin run pods.yml --yes --db d.sqlite --set factors.fault=kill --set trials=2
    [[ $output == *"kubectl can no longer reach the expected pod logs/n2"*"no signal was sent"* ]]
    [ "$(wc -l < kills)" -eq 1 ]
    run -3 rejoin check pods.yml --connect --set factors.fault=kill
    [[ $output == *"but kubectl cannot reach the expected pod logs/n1"* ]]
}

@test "a proxy that has created its socket is given time to listen on it" {
    fake_kubectl
    cat > before-proxy << 'END'
python3 -c 'import socket, sys; socket.socket(socket.AF_UNIX).bind(sys.argv[1])' "${2#--unix-socket=}"
sleep 0.5
END
    rejoin check own.yml --connect
    grep '^proxy' calls
}

@test "the fault kill is refused without kubectl" {
    run -3 env PATH=/nonexistent "$(command -v rejoin)" check pods.yml --connect --set factors.fault=kill
    [[ $output == *"the 'kill' fault needs kubectl"* ]]
}

@test "in a pod, the plan's context comes before the pod's own account" {
    unshare -m true || skip "needs a mount namespace"
    fake_kubectl
    # shellcheck disable=SC2016 # the script expands it
    in_pod() {
        KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=1 unshare -m sh -c 'mount -t tmpfs none /var/run/ &&
            mkdir -p "$0" && echo made-up > "$0/token" && exec "$@"' /var/run/secrets/kubernetes.io/serviceaccount "$@"
    }
    in_pod rejoin check own.yml --connect --set cluster.kubernetes.context=staging
    [ "$(cat calls)" = "proxy --context=staging" ]
    run -3 in_pod rejoin check own.yml --connect
    [[ $output == *"the API at https://127.0.0.1:1 does not respond"* ]]
}

@test "a deletion is sent again after 429, and a large pod is followed" {
    touch "$sim/busy"
    python3 -c 'import json; print(json.dumps({"*": {"metadata": {"annotations": {"a": "x" * 200000}}}}))' > "$sim/twist"
    rejoin run pods.yml --yes --db d.sqlite
    [ ! -e "$sim/busy" ]
    [ "$(cat api.log)" = "delete n1" ]
}

@test "after a 504, rejoin waits for the deletion that follows" {
    echo 1 > "$sim/timeout"
    echo 7 > "$sim/hook"
    before=$(cat "$sim/pid-n1")
    run ! rejoin run pods.yml --yes --db d.sqlite --set limits.rejoin=40s
    [[ $output == *"did not complete within the allotted timeout"* ]]
    [ "$(cat api.log)" = "delete n1" ]
    all_up
    [ "$(cat "$sim/pid-n1")" != "$before" ]
}

@test "heal waits for that deletion too, even if the clock has been set back since" {
    echo 12 > "$sim/timeout"
    rejoin run pods.yml --yes --db d.sqlite > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for test -e "$sim/timed-out"
    kill -KILL "$pid"
    wait "$pid" 2> /dev/null || true
    sqlite3 d.sqlite "UPDATE step SET intent_us = intent_us + 3600000000"
    run -0 timeout 120 rejoin heal d.sqlite
    echo "$output"
    [ "$(cat "$sim/pid-n1")" = 5001002 ]
    all_up
}

@test "a pod that would come back under another name is not deleted, but may be killed" {
    echo '{"*": {"metadata": {"ownerReferences": [{"kind": "ReplicaSet", "name": "n-5d9c"}]}}}' > "$sim/twist"
    run -3 rejoin run pods.yml --yes --db d.sqlite
    [[ $output == *"pod logs/n1 belongs to a ReplicaSet, so it would come back under a different name"* ]]
    [ ! -e api.log ]
    fake_kubectl
    rejoin check pods.yml --connect --set factors.fault=kill
}

@test "no pod is deleted while another one is terminating" {
    echo '{"n3": {"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"}}}' > ending
    run -3 rejoin run pods.yml --yes --db d.sqlite --set trials=2 --set limits.gate="$SHORT_GATE" \
        --set "hooks.after_trial=cp ending $sim/twist"
    [[ $output == *"pod logs/n3 is terminating"* ]]
    [ "$(cat api.log)" = "delete n1" ]
}

# bats test_tags=slow
@test "nor if it begins to terminate while the trial waits at its gate" {
    echo '{"n3": {"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"}}}' > ending
    rejoin run pods.yml --yes --db d.sqlite --progress json --set trials=2 --set limits.gate=20s \
        --set "hooks.before_trial=echo yellow > $sim/health; rm $sim/seen-n3" > phases 2> said 3>&- &
    pid=$!
    wait_for grep -q '"gate"' phases
    wait_for test -e "$sim/seen-n3"
    cp ending "$sim/twist"
    rm "$sim/health"
    code=0
    wait "$pid" || code=$?
    cat said
    [ "$code" -eq 3 ]
    [[ $(sqlite3 -readonly d.sqlite 'SELECT outcome, reason FROM trial') == "gate_failed|"*"pod logs/n3 is terminating"* ]]
    [ ! -e api.log ]
}

# bats test_tags=slow
@test "nor in the next round of a cascade" {
    echo '{"n3": {"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"}}}' > ending
    touch "$sim/held"
    (wait_for test -e api.log && cp ending "$sim/twist" && rm "$sim/held") 3>&- &
    run -1 rejoin run pods.yml --yes --db d.sqlite --set factors.target=cascade --set 'allow=[quorum_loss]'
    [[ $(sqlite3 -readonly d.sqlite "SELECT detail FROM incident WHERE kind = 'unplanned'") == "pod logs/n3 "* ]]
    [ "$(cat api.log)" = "delete n1" ]
    all_up
}

@test "a newer template is refused, a cordoned machine is a warning, and a missing right is neither" {
    run -0 rejoin check pods.yml --connect
    [[ $output == *"ok no update of the pod template is pending"*"ok no pod is on a cordoned machine"* ]]
    echo n-2 > "$sim/revision"
    touch "$sim/cordoned"
    run -3 rejoin check pods.yml --connect
    [[ $output == *"!! n1: StatefulSet logs/n has a newer template than pod n1"* ]]
    [[ $output == *" ! n1: pod logs/n1 runs on worker, which is cordoned"* ]]
    touch "$sim/narrow"
    run -0 rejoin check pods.yml --connect
    [[ $output == *"this account is not allowed to get statefulsets"* ]]
}

@test "an account without the right to delete pods is told so before the first stop" {
    touch "$sim/forbidden"
    run -3 rejoin run pods.yml --yes --db d.sqlite
    [[ $output == *"this account is not allowed to delete pods in namespace logs"* ]]
    [ ! -e api.log ]
}

@test "a pod that finds no machine says why it is not back" {
    touch "$sim/pending"
    run -5 rejoin run pods.yml --yes --db d.sqlite --set limits.rejoin=3s
    [[ $output == *"0/1 nodes are available: 1 node(s) were unschedulable"* ]]
    rm "$sim/pending"
    wait_for all_up
    rejoin heal d.sqlite
}

@test "heal waits for a pod that was asked to end when rejoin was killed" {
    touch "$sim/held"
    rejoin run pods.yml --yes --db d.sqlite > /dev/null 2>&1 3>&- &
    pid=$!
    wait_for test -s api.log
    kill -KILL "$pid"
    wait "$pid" 2> /dev/null || true
    rejoin heal d.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for grep -q 'waiting for n1' said
    rm "$sim/held"
    wait "$pid"
    cat said
    output=$(cat said) heal_printed $'waiting for n1\n'"session 1: node n1: the 'stop' step was undone"
    [ "$(cat "$sim/pid-n1")" = 5001002 ]
    all_up
}

tmp_is_empty() { [ -z "$(ls tmp)" ]; }

@test "elsewhere than in a pod, rejoin starts a kubectl proxy, which leaves nothing, even if rejoin is killed" {
    fake_kubectl
    mkdir tmp
    export TMPDIR=$PWD/tmp KUBE_LOG=$PWD/deleted
    rejoin run own.yml --yes --db d.sqlite
    tmp_is_empty
    touch "$sim/pending"
    rejoin run own.yml --yes --db e.sqlite > /dev/null 2>&1 3>&- &
    wait_for grep -q 'delete n2' deleted
    kill -KILL $!
    wait $! || true
    wait_for tmp_is_empty
    rm "$sim/pending"
}
