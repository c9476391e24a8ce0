#!/usr/bin/env bats
# What hooks and command checks get as their kubeconfig, on simulated pods. tests/e2e/kubernetes has the real kubectl.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2154 # hooks expand their own variables; sim's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

# The pods are in the namespace "logs" of the context "staging". This kubectl reads only files in JSON.
setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    mkdir bin
    cat > bin/kubectl << 'END'
#!/bin/sh
case "$1 $2" in
"config current-context") exec jq -r '.["current-context"]' "${KUBECONFIG%%:*}" ;;
"config view") exec cat "${5#--kubeconfig=}" ;;
"get --context=staging") exec curl -fsS --unix-socket "$API_OF_KUBECTL" "http://localhost$4" ;;
proxy*) [ "$3" != --context=staging ] || [ -e "$SIM/no-api" ] || exec python3 "$SIM_KUBE" "$SIM" "${2#--unix-socket=}" ;;
esac
echo "no such cluster" >&2
exit 1
END
    cat > bin/note << 'END'
#!/bin/sh
jq -r --arg hook "$1" '.["current-context"] as $name |
    [$hook, $name, (.contexts[] | select(.name == $name).context.namespace)] | join(" ")' "$KUBECONFIG" >> seen
echo "$KUBECONFIG" >> paths
cp "$KUBECONFIG" copy
END
    chmod +x bin/*
    export PATH=$PWD/bin:$PATH KUBECONFIG=$PWD/config SIM=$sim SIM_KUBE=$BATS_TEST_DIRNAME/../../fake/sim_kube.py
    use_context staging
    jq '.cluster = {driver: "kubernetes", sizes: .cluster.sizes}' "$sim/plan.yml" > pods.yml
}

teardown() {
    rm -f hold
    [ -z "${api_pid-}" ] || kill "$api_pid"
    sim_end
}

use_context() {
    jq -n --arg current "$1" '{"current-context": $current, users: [{name: "me", user: {token: "token-of-me"}}],
        contexts: [{name: "staging", context: {namespace: "shop"}}, {name: "production", context: {}}]}' > config
}

# study HOOKS: writes study.yml, with these hooks besides hooks.apply
study() {
    jq '.factors = {variant: ["a", "b"], fault: "noop"} | .limits.noop = "100ms" | .hooks = {apply: "note apply"} + '"$1" pods.yml > study.yml
}
KILL_ONCE='test -e killed || { touch killed; kill -KILL $PPID; }'

files_are_gone() { ! xargs -n1 dirname < paths | xargs ls -d 2> /dev/null | grep -q .; }

@test "every hook and check gets the pods' namespace, in a private file of its own that no output has" {
    study '([("guard", "before_trial", "before_stop", "after_rejoin", "after_trial", "at_end", "restore") | {(.): "note \(.)"}] | add)'
    cp config before
    rejoin check study.yml --connect | grep 'hooks and command checks use the context staging and the namespace logs'
    rejoin run study.yml --yes --db d.sqlite --set factors.fault=stop --set 'probe.checks.shop.command=note check' \
        --set 'hooks.before_trial=note before_trial; stat -c %a "$KUBECONFIG" "${KUBECONFIG%/*}" > modes; echo {} > "$KUBECONFIG"' > said 2>&1
    [ "$(cut -d' ' -f1 seen | sort -u | xargs)" = 'after_rejoin after_trial apply at_end before_stop before_trial check guard restore' ]
    [ "$(cut -d' ' -f2- seen | sort -u)" = 'staging logs' ]
    [ "$(xargs < modes)" = '600 700' ]
    [ -z "$(sort paths | uniq -d)" ]
    wait_for files_are_gone
    cmp config before
    grep -q token-of-me copy
    run ! grep -a token-of-me said d.sqlite d.sqlite.hooks.log
}

@test "after kill -9, a hook keeps its file until it has ended" {
    for hook in apply before_trial; do
        study "{$hook: \"sh hook.sh\"}"
        echo 'note "$0"; echo > began; while [ -e hold ]; do sleep 0.05; done' > hook.sh
        rm -f paths began
        touch hold
        rejoin run study.yml --yes --db "$hook.sqlite" 3>&- &
        pid=$!
        wait_for test -s began
        kill -KILL "$pid"
        wait "$pid" || true
        were_none_removed_for_a_while
        rm hold
        wait_for files_are_gone
        echo true > hook.sh
        rejoin heal "$hook.sqlite"
    done
}

@test "what a hook leaves in the background keeps the file until it has ended, and rejoin does not wait" {
    echo 'while [ -e hold ]; do sleep 0.05; done' > wait.sh
    for launcher in 'env -i timeout 600' setsid; do
        rm -f d.sqlite*
        touch hold
        rejoin run pods.yml --yes --db d.sqlite --set "hooks.before_trial=note before_trial; $launcher sh wait.sh &"
        were_none_removed_for_a_while
        rm hold
        wait_for files_are_gone
    done
}

# The sweeper looks once a second, and its not acting is no event to wait for.
were_none_removed_for_a_while() {
    sleep 1.5
    [ -e "$(tail -n 1 paths)" ]
}

@test "a hook that is cut off leaves no file" {
    # The path is written by a builtin, because a busy machine may start no program before the timeout.
    rejoin run pods.yml --yes --db d.sqlite --set 'probe.checks.slow={command: "echo $KUBECONFIG >> paths; sleep 60", timeout: 3s}'
    [ -s paths ]
    files_are_gone
}

@test "heal and --resume keep to the pods, whatever is current by then" {
    study "{after_trial: \"$KILL_ONCE\"}"
    run -137 rejoin run study.yml --yes --db d.sqlite
    use_context production
    touch "$sim/no-api"
    run -5 rejoin heal d.sqlite
    [[ $output == *"cannot find the drill's pods"* ]]
    [ "$(wc -l < seen)" -eq 1 ]
    rm "$sim/no-api"
    rejoin heal d.sqlite
    run -3 rejoin run study.yml --yes --db d.sqlite --resume
    [ "$(wc -l < seen)" -eq 2 ]
    use_context staging
    rejoin run study.yml --yes --db d.sqlite --resume
    [ "$(uniq -c seen | xargs)" = '4 apply staging logs' ]
}

@test "without the pods, heal runs after_rejoin with a kubeconfig that names no cluster" {
    jq '.hooks = {before_stop: "'"$KILL_ONCE"'", after_rejoin: "note after_rejoin; test -e works"}' pods.yml > runbook.yml
    run -137 rejoin run runbook.yml --yes --db d.sqlite
    use_context production
    run -5 rejoin heal d.sqlite
    [[ $output == *"hooks.after_rejoin gets a kubeconfig without a cluster: cannot find the drill's pods"*"--done n1"* ]]
    [ "$(jq -c '[.clusters, .contexts, .users]' copy)" = '[[],[],[]]' ]
    use_context staging
    run -5 rejoin heal d.sqlite
    [ "$(tail -n 1 seen)" = 'after_rejoin staging logs' ]
    use_context production
    mkdir by-hand
    cp d.sqlite* by-hand
    rejoin heal by-hand/d.sqlite --yes --done n1
    touch works
    rejoin heal d.sqlite
    rejoin verify d.sqlite
}

@test "paths are relative to the file that defines an entry, and the first such file wins" {
    mkdir first second
    touch first/token second/token
    jq '.users = [{name: "me", user: {tokenFile: "token", exec: {command: "./login"}}}]' config > first/config
    jq -n '{users: [{name: "me", user: {token: "other"}}, {name: "you", user: {tokenFile: "token", "client-key": "/key", exec: {command: "aws"}}}],
        clusters: [{name: "c", cluster: {"certificate-authority": "ca.crt"}}]}' > second/config
    KUBECONFIG=first/config::missing:second/config rejoin check pods.yml --connect --set 'hooks.guard=note guard'
    [ "$(jq -r '.users[].user | .tokenFile, .exec.command' copy | xargs)" = "$PWD/first/token $PWD/first/./login $PWD/second/token aws" ]
    [ "$(jq -r '.users[1].user["client-key"], .clusters[0].cluster["certificate-authority"]' copy | xargs)" = "/key $PWD/second/ca.crt" ]
}

@test "with a proxy of the user's own, a context only counts if it leads to the same pod" {
    python3 "$SIM_KUBE" "$sim" "$PWD/api" 3>&- &
    api_pid=$!
    wait_for test -S api
    check=(rejoin check pods.yml --connect --set 'hooks.guard=note guard' --set "cluster.kubernetes.host=unix://$PWD/api")
    API_OF_KUBECTL=$PWD/api "${check[@]}"
    API_OF_KUBECTL=$PWD/elsewhere "${check[@]}" | grep 'get no current context, because kubectl does not reach the pods'
    [ "$(xargs < seen)" = 'guard staging logs guard kubectl-does-not-reach-the-pods' ]
}

@test "a hook must name the namespace if the pods are in several" {
    echo '{"n2": {"metadata": {"namespace": "metrics"}}}' > "$sim/twist"
    rejoin check pods.yml --connect --set 'hooks.guard=note guard' | grep 'but must name a namespace'
    [ "$(cat seen)" = 'guard staging the-pods-are-in-several-namespaces' ]
}
