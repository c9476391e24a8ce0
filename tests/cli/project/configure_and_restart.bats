#!/usr/bin/env bats
# data/examples/configure-and-restart, on a simulated cluster whose health is green without a node, as with dedicated masters.
# tests/e2e/http/study.bats runs it on real nodes.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

SCRIPT=$BATS_TEST_DIRNAME/../../../data/examples/configure-and-restart

# Each node's host is the folder NODE, and has the name NODE.localhost. The script restart-NODE replaces its next restart, and
# the script unit answers systemctl show, with the number of the question as $1. With the file simple, a failed start
# exits with 0. If the script drop succeeds for a command, ssh cannot connect.
setup() {
    local node
    sim_start "$BATS_TEST_TMPDIR/sim"
    mapfile -t urls < <(jq -r '.cluster.sizes[].hosts | to_entries[] | .key as $i | .value | sub("127.0.0.1"; "n\($i + 1).localhost")' \
        "$sim/plan.yml")
    mkdir bin
    cat > bin/ssh << 'END'
#!/bin/bash
host=${*: -2:1}
[ ! -e drop ] || ! sh drop "${*: -1}" || exit 255
cd "${host%%.*}" || exit 255
NODE=${host%%.*} exec sh -c "${*: -1}"
END
    cat > bin/systemctl << 'END'
#!/bin/sh
case $1 in
show) echo >> ../asked; exec sh ../unit "$(wc -l < ../asked)" ;;
reset-failed) exec rm -f ../start-limit-hit ;;
esac
[ ! -e ../start-limit-hit ] || exit 1
echo "$NODE" >> ../restarted
[ ! -e "../restart-$NODE" ] || { mv "../restart-$NODE" ../once; exec sh ../once; }
rm -f "../sim/up-$NODE" ../asked
while [ -e "../sim/pid-$NODE" ]; do sleep 0.02; done
! grep -q unknown "$ES_CONFIG" || exec test -e ../simple
[ ! -e ../slow ] || exit 0
touch "../sim/up-$NODE"
until [ -e "../sim/pid-$NODE" ]; do sleep 0.02; done
rm -f ../unit
END
    printf '#!/bin/sh\nshift\nexec "$@"\n' > bin/sudo
    # The script polls faster, so the tests count its questions instead of seconds.
    printf '#!/bin/sh\nexec %s 0.02\n' "$(command -v sleep)" > bin/sleep
    chmod +x bin/*
    export PATH=$PWD/bin:$PATH ES_CONFIG="my node's.yml"
    for node in n1 n2 n3; do
        mkdir "$node"
        printf 'cluster.name: sim' > "$node/$ES_CONFIG"
    done
    echo 'transport.tcp.keep_idle: 2' > tuned.yml
    echo 'unknown: 1' > typo.yml
}

teardown() { sim_end; }

# has_settings NODE LINE...: apart from comments and empty lines
has_settings() { [ "$(grep -v -e '^#' -e '^$' "$1/$ES_CONFIG")" = "$(printf '%s\n' "${@:2}")" ]; }

@test "each variant replaces the one before, as text, and an empty one leaves the original" {
    # shellcheck disable=SC2016 # no shell may expand it
    local odd='node.attr.note: "$(touch expanded) `id` \n %s"'
    "$SCRIPT" tuned.yml "${urls[@]}"
    printf '\xef\xbb\xbf%s\r\nb: 1' "$odd" > windows.yml
    "$SCRIPT" windows.yml "${urls[@]}"
    has_settings n3 'cluster.name: sim' "$odd" 'b: 1'
    "$SCRIPT" /dev/null "${urls[@]}"
    [ "$(cat n?/*)" = "$(printf 'cluster.name: sim\n%.0s' 1 2 3)" ]
    [ "$(xargs < restarted)" = 'n1 n2 n3 n1 n2 n3 n1 n2 n3' ]
    all_up
}

@test "the markers around a YAML document are left out, and text after one is refused" {
    local text
    for text in '---\na: 1' '# why\n\n---\na: 1\n...\n' '\xef\xbb\xbf---\r\na: 1\r\n...\r\n' '--- \t\na: 1\n... # end' \
        '%YAML 1.1\n--- # caf\xe9\na: 1'; do
        printf %b "$text" > marked.yml
        "$SCRIPT" marked.yml "${urls[0]}"
        has_settings n1 'cluster.name: sim' 'a: 1'
    done
    echo --- > marked.yml
    "$SCRIPT" marked.yml "${urls[0]}"
    [ "$(cat n1/*)" = 'cluster.name: sim' ]
    echo '--- {a: 1}' > marked.yml
    run -126 "$SCRIPT" marked.yml "${urls[0]}"
    [[ $output == *"expected only a comment after '---'"* ]]
}

@test "a node that has rejoined keeps its settings, but no further node restarts while one is missing or health is not green" {
    local restart
    for restart in 'rm ../sim/up-n3; systemctl' 'echo yellow > ../sim/health; systemctl' \
        'echo yellow > ../sim/health; systemctl; exit 1'; do
        echo "$restart" > restart-n1
        ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
        [[ ${lines[-1]} == *"n1.localhost"*"has rejoined and keeps the new settings"*"not green with 3 nodes"* ]]
        has_settings n1 'cluster.name: sim' 'transport.tcp.keep_idle: 2'
        [ "$(xargs < restarted)" = 'n1 n1' ] # The stand-in calls itself.
        rm -f "$sim/health" restarted
        touch "$sim/up-n3"
        wait_for has_all_nodes
    done
}

has_all_nodes() { curl -fsS "${urls[0]}/_cluster/health" | jq -e '.number_of_nodes == 3'; }

# is_rolled_back MESSAGE: n1 has restarted twice and runs with its original file, and no other node has restarted.
is_rolled_back() {
    [[ $1 == *"n1.localhost"*"runs with its previous settings again;"* ]]
    [ "$(cat n1/*)" = 'cluster.name: sim' ]
    [ "$(xargs < restarted)" = 'n1 n1' ]
    all_up
    rm restarted
}

# shellcheck disable=SC2016 # The stand-in's shell expands these.
@test "with Type=simple, a service that has stopped or keeps crashing is rolled back without waiting for the timeout" {
    local unit
    touch simple
    for unit in 'echo ActiveState=failed; touch ../start-limit-hit' 'echo ActiveState=inactive' \
        'echo ActiveState=activating; echo SubState=auto-restart' 'echo ActiveState=active; echo NRestarts=$1' \
        'echo ActiveState=active; echo MainPID=$1'; do
        # If the script keeps asking, the node joins, and the test fails without a long wait.
        echo "$unit; [ \$1 -lt 20 ] || touch ../sim/up-n1" > unit
        run -1 "$SCRIPT" typo.yml "${urls[@]}"
        is_rolled_back "${lines[-1]}"
    done
}

# shellcheck disable=SC2016 # The stand-in's shell expands these.
@test "a slow start is not rolled back, even after one crash, or if systemctl or ssh gives no answer" {
    local unit
    touch slow
    for unit in 'echo ActiveState=active; echo MainPID=7; echo NRestarts=4' 'echo ActiveState=activating; echo SubState=start' \
        'case $1 in 1) echo MainPID=7 ;; 2) echo SubState=auto-restart ;; *) echo MainPID=8; echo NRestarts=1 ;; esac' \
        true 'echo 4711' 'exit 1' 'exit 255'; do
        echo "[ \$1 -lt 6 ] || touch ../sim/up-n1; $unit" > unit
        "$SCRIPT" tuned.yml "${urls[0]}"
        [ "$(wc -l < asked)" -ge 6 ]
    done
    [ "$(wc -l < restarted)" -eq 7 ]
    has_settings n1 'cluster.name: sim' 'transport.tcp.keep_idle: 2'
}

@test "a node that runs but does not rejoin is rolled back after the timeout" {
    local restart
    for restart in true 'rm ../sim/up-n1' 'rm ../sim/up-n1; exec tail -f /dev/null'; do
        echo "$restart" > restart-n1
        echo 'echo ActiveState=active; echo MainPID=7' > unit
        ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
        is_rolled_back "${lines[-1]}"
    done
}

@test "a lost connection stops neither a restart that has begun nor a rollback" {
    echo 'systemctl; exit 255' > restart-n1
    "$SCRIPT" tuned.yml "${urls[@]}"
    has_settings n3 'cluster.name: sim' 'transport.tcp.keep_idle: 2'
    "$SCRIPT" /dev/null "${urls[0]}"
    rm restarted
    # shellcheck disable=SC2016 # The stand-in's shell expands it.
    echo 'case $1 in *reset-failed*) rm drop ;; *) false ;; esac' > drop
    run -1 "$SCRIPT" typo.yml "${urls[@]}"
    [ ! -e drop ]
    is_rolled_back "${lines[-1]}"
}

@test "a node that does not start gets its previous settings back" {
    "$SCRIPT" tuned.yml "${urls[@]}"
    run -1 "$SCRIPT" typo.yml "${urls[@]}"
    [[ ${lines[-1]} == *"n1.localhost"*"runs with its previous settings again"* ]]
    has_settings n1 'cluster.name: sim' 'transport.tcp.keep_idle: 2'
    [ "$(xargs < restarted)" = 'n1 n2 n3 n1 n1' ]
    all_up
}

@test "a restart that hangs or loses its connection is not repeated while the old process runs" {
    local restart
    for restart in 'exec tail -f /dev/null' 'exit 255'; do
        echo "$restart" > restart-n1
        ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
        [[ ${lines[-1]} == *"timed out or lost its connection"* ]]
    done
    [ "$(xargs < restarted)" = 'n1 n1' ]
}

@test "nothing changes if a file, a host, the password or green health is lacking" {
    run -126 "$SCRIPT" missing.yml "${urls[@]}"
    mv n3 gone
    run -126 "$SCRIPT" tuned.yml "${urls[@]}"
    mv gone n3
    touch "$sim/need-auth"
    run -126 "$SCRIPT" tuned.yml "${urls[@]}"
    [[ ${lines[-1]} == *ES_USER*ES_PASSWORD* ]]
    echo yellow > "$sim/health"
    ES_PASSWORD=secret ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
    [[ ${lines[-1]} == *"is not green"* ]]
    [ ! -e restarted ]
    has_settings n1 'cluster.name: sim'
}
