#!/usr/bin/env bats
# Which red health fails a drill, on real nodes. DIST picks the server. tests/cases/drills/red_health.txt has the other cases.
# shellcheck disable=SC2154 # what bats' run sets
load common
load services

: "${DIST:=elasticsearch-8.19.0}"

setup_file() { [ ! -e "build/dist/$DIST/.complete" ] || services_start "$DIST"; }

teardown_file() { [ -z "${SERVICE_DIR-}" ] || services_end; }

teardown() {
    [ -n "${SERVICE_DIR-}" ] || return 0
    kill_jobs
    await cluster_is_green_without_indices
    check_or_keep_recordings
}

# ask METHOD PATH [BODY]: of the first node that responds
ask() {
    local i
    for i in 1 2 3; do
        curl -fs -m 5 -X "$1" -H 'Content-Type: application/json' ${3:+-d "$3"} "http://127.0.0.1:$((FIRST_PORT + i))$2" && return
    done
}

cluster_is_green_without_indices() {
    local index
    for index in $(ask GET '/_cat/indices?h=index&expand_wildcards=all'); do ask DELETE "/$index"; done
    cluster_is_green
}

prepare() {
    [ -n "${SERVICE_DIR-}" ] || skip "$DIST was not fetched: make dist-versions"
    service_plan "$1"
}

# drill CODE OPTION...
drill() {
    run rejoin run plan.yml --yes --db drill.sqlite "${@:2}"
    echo "$output"
    [ "$status" -eq "$1" ]
    nothing_stays_done drill.sqlite
}

red_health() { sql drill.sqlite "SELECT detail FROM incident WHERE kind = 'health_red'"; }

@test "an index that the plan accepts may turn red, and the auditor is told" {
    prepare kill
    ask PUT /scratch-1 '{"settings": {"number_of_shards": 3, "number_of_replicas": 0, "hidden": true}}'
    await cluster_is_green
    drill 0 --set 'may_turn_red=scratch-*'
    [[ $(red_health) == *'; index scratch-1 was unavailable, which the plan accepts' ]]
    rejoin verify drill.sqlite | grep '^health .*scratch-1'
}

create_orders_during_pause() {
    await eval '! nobody_is_paused'
    # The request may time out while the master waits for the paused node.
    ask PUT '/orders?wait_for_active_shards=0' '{"settings": {"routing.allocation.require._name": "nobody"}}' || true
}

@test "a new index that no node takes fails the drill, and the node comes back at once" {
    prepare pause
    create_orders_during_pause 3>&- &
    drill 1 --set factors.target=non_master --set factors.for=20m --set limits.gate=15s --set limits.rejoin=15s
    [[ $(red_health) == *'; index orders was unavailable, which the plan does not accept' ]]
    [ "$(sql drill.sqlite 'SELECT outcome FROM trial')" = disturbed ]
}

use_indices() {
    local i
    for ((i = 1; ; i++)); do
        ask PUT "/logs-$i" || true
        ask POST "/archive/$( ((i % 2)) && echo _close || echo _open)" || true
        ask DELETE "/logs-$((i - 3))" || true
        # On a busy machine, the index would otherwise never be green.
        await cluster_is_green
        read -rt 2 <> <(:) || true
    done > used
}

@test "indices may be created, closed, opened and deleted during a drill" {
    prepare '[kill, pause]'
    ask PUT /archive '{"settings": {"number_of_shards": 3}}'
    await cluster_is_green
    use_indices 3>&- &
    # Each opening is a recovery, so rejoin waits for all of limits.gate before it compares the copies again.
    drill 0 --set limits.gate=40s
    grep -q '"closed":true' used
}
