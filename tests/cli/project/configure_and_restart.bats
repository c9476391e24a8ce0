#!/usr/bin/env bats
# data/examples/configure-and-restart, on a simulated cluster whose health is green without a node, as with dedicated masters.
# tests/e2e/http/study.bats runs it on real nodes.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

SCRIPT=$BATS_TEST_DIRNAME/../../../data/examples/configure-and-restart

# Each node's host is the folder NODE, and has the name NODE.localhost. The file restart-NODE replaces its restart.
setup() {
    local node
    sim_start "$BATS_TEST_TMPDIR/sim"
    mapfile -t urls < <(jq -r '.cluster.sizes[].hosts | to_entries[] | .key as $i | .value | sub("127.0.0.1"; "n\($i + 1).localhost")' \
        "$sim/plan.yml")
    mkdir bin
    cat > bin/ssh << 'END'
#!/bin/bash
host=${*: -2:1}
cd "${host%%.*}" || exit 255
NODE=${host%%.*} exec sh -c "${*: -1}"
END
    cat > bin/systemctl << 'END'
#!/bin/sh
echo "$NODE" >> ../restarted
[ ! -e "../restart-$NODE" ] || exec sh "../restart-$NODE"
rm -f "../sim/up-$NODE"
while [ -e "../sim/pid-$NODE" ]; do sleep 0.02; done
! grep -q unknown "$ES_CONFIG" && touch "../sim/up-$NODE"
END
    printf '#!/bin/sh\nshift\nexec "$@"\n' > bin/sudo
    chmod +x bin/*
    export PATH=$PWD/bin:$PATH ES_CONFIG="my node's.yml"
    for node in n1 n2 n3; do
        mkdir "$node"
        printf 'cluster.name: sim' > "$node/$ES_CONFIG"
    done
    echo 'transport.tcp.keep_idle: 2' > tuned.yml
}

teardown() { sim_end; }

# has_settings NODE LINE...: apart from comments
has_settings() { [ "$(grep -v '^#' "$1/$ES_CONFIG")" = "$(printf '%s\n' "${@:2}")" ]; }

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

@test "no further node restarts while one is the old process, one is missing, or health is not green" {
    local restart
    for restart in true 'rm ../sim/up-n1' 'rm ../sim/up-n3; rm ../restart-n1; systemctl' \
        'echo yellow > ../sim/health; rm ../restart-n1; systemctl'; do
        echo "$restart" > restart-n1
        ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
        [[ ${lines[-1]} == *"n1.localhost"*"has not rejoined a green cluster of 3 nodes"* ]]
        [ "$(uniq restarted)" = n1 ]
        rm -f "$sim/health"
        touch "$sim"/up-n{1,3}
        wait_for has_all_nodes
    done
}

has_all_nodes() { curl -fsS "${urls[0]}/_cluster/health" | jq -e '.number_of_nodes == 3'; }

@test "a node that does not start gets its previous settings back" {
    "$SCRIPT" tuned.yml "${urls[@]}"
    echo 'unknown: 1' > typo.yml
    run -1 "$SCRIPT" typo.yml "${urls[@]}"
    [[ ${lines[-1]} == *"n1.localhost"*"runs with its previous settings again"* ]]
    has_settings n1 'cluster.name: sim' 'transport.tcp.keep_idle: 2'
    [ "$(xargs < restarted)" = 'n1 n2 n3 n1 n1' ]
    all_up
}

@test "a restart that hangs or loses its connection is not repeated" {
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
    [[ ${lines[-1]} == *ES_PASSWORD* ]]
    echo yellow > "$sim/health"
    ES_PASSWORD=secret ES_TIMEOUT=3 run -1 "$SCRIPT" tuned.yml "${urls[@]}"
    [[ ${lines[-1]} == *"is not green"* ]]
    [ ! -e restarted ]
    has_settings n1 'cluster.name: sim'
}
