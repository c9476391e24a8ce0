# For the tests of rejoin init with nodes that only describe themselves.
# shellcheck shell=bash disable=SC2154 # bats's

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    export DOCKER_HOST=unix:///nonexistent
    # without a configuration, the real one asks port 8080 of this machine
    mkdir bin
    printf '#!/bin/sh\necho "no configuration" >&2; exit 1\n' > bin/kubectl
    printf '#!/bin/sh\necho "no route to host" >&2; exit 255\n' > bin/ssh
    chmod +x bin/*
    PATH=$PWD/bin:$PATH
}

teardown() {
    [ -z "${engine_pid:-}" ] || kill "$engine_pid" 2> /dev/null || true
    [ -z "${nodes_pid:-}" ] || { kill "$nodes_pid" && wait "$nodes_pid"; } 2> /dev/null || true
}

# nodes JSON: starts them; tests/fake/described.py says what JSON may have
nodes() {
    mkdir nodes
    python3 "$BATS_TEST_DIRNAME/../../fake/described.py" nodes "$1" > nodes/said 2>&1 3>&- &
    nodes_pid=$!
    wait_for test -e nodes/ready
}

port() { cat "nodes/$1"; }

# finds TEXT... [-- ARG...]: init with es1's address makes a plan, and prints each TEXT
finds() {
    local texts=() text
    while (($#)) && [[ $1 != -- ]]; do texts+=("$1"); shift; done
    run rejoin init --hosts "${hosts:-localhost:$(port es1)}" -o plan.yml "${@:2}"
    echo "$output"
    cat plan.yml
    [ "$status" -eq 0 ]
    for text in "${texts[@]}"; do [[ $output == *"$text"* ]]; done
    rejoin check plan.yml > /dev/null
}

# refuses STATUS TEXT [ARG...]: one line says why, and there is no plan
refuses() {
    run rejoin init --hosts "${hosts:-localhost:$(port es1)}" -o plan.yml "${@:3}"
    echo "$output"
    [ "$status" -eq "$1" ]
    [ "$(grep -vc '^usage: ' <<< "$output")" -eq 1 ]
    [[ $output == *"$2"* ]]
    [ ! -e plan.yml ]
}

# engine CONTAINER...: see sim_engine.py
engine() {
    touch nodes/plan.yml nodes/up-{es1,es2,es3}
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_engine.py" nodes engine "$@" > engine.said 2>&1 3>&- &
    engine_pid=$!
    wait_for test -S engine
    export DOCKER_HOST=unix://$PWD/engine
}
