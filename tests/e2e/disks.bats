#!/usr/bin/env bats
# What check predicts for nodes with disks of their own, beside what a real cluster does after a node is killed by hand.
# DIST names another folder of build/dist. Each disk has 100 MiB, and the default watermarks.
# shellcheck disable=SC2154,SC2030,SC2031 # run sets output, and each test has its own $lost
bats_require_minimum_version 1.5.0
load common
load services
load disks

setup_file() {
    cd "$BATS_TEST_DIRNAME/../.." || return 1
    may_freeze || return 0
    services_start "${DIST:-}" mount_disks 100M n1 n2 n3 n4
    enable_watermarks
    set_recovery_rate 2mb
}

teardown_file() { disks_end; }

setup() {
    [ -n "${SERVICE_DIR:-}" ] || skip "loop devices need root"
    cd "$BATS_TEST_TMPDIR" || return 1
}

teardown() {
    [ -n "${SERVICE_DIR:-}" ] || return 0
    rm -f "$SERVICE_DIR"/n?/data/filler
    send DELETE /logs < /dev/null
    [ -z "${lost:-}" ] || "$SERVICE" start "$lost"
    await health_is green "$(find "$SERVICE_DIR" -maxdepth 1 -name '*.net' | wc -l)"
}

is_stuck_for_space() {
    health_is yellow "$1" && send GET /_cluster/allocation/explain < /dev/null | grep -q '"can_allocate":"no".*disk_threshold'
}

# check_exits_with CODE
check_exits_with() {
    run rejoin check --hosts "127.0.0.1:$((FIRST_PORT + 1))"
    echo "$output"
    [ "$status" -eq "$1" ]
}

kill_node() {
    lost=$1
    "$SERVICE" kill "$lost"
}

# rebuild_matches NODES OTHER...: once so many nodes are green, compares the fullest of the others with the prediction in $output
rebuild_matches() {
    local begun=$SECONDS predicted measured node
    await health_is green "$1"
    predicted=$(grep -oP 'would be about \K[0-9]+(?=% full)' <<< "$output")
    measured=$(for node in "${@:2}"; do used_percent "$node"; done | sort -n | tail -n 1)
    echo "# predicted $predicted% and $(grep -oP 'at least [0-9]+ s' <<< "$output"); measured $measured% and $((SECONDS - begun)) s" >&3
    (((predicted - measured) ** 2 <= 25))
}

worst_node() { grep -oP 'n[0-9](?= holds)' <<< "$output"; }

# warns_and_sticks LOST FULL NODES: both verbs warn of the full node, and so many nodes then stay yellow
warns_and_sticks() {
    await master_sees_node "$2"
    check_exits_with 0
    grep '^! n. holds .* can get stuck' <<< "$output"
    run -1 rejoin capacity "127.0.0.1:$((FIRST_PORT + 1))"
    grep "^$1 .* no_room .*$2.* need" <<< "$output" | sed 's/^/# /' | grep . >&3
    kill_node "$1"
    await is_stuck_for_space "$3"
    echo "# stuck at $(used_percent "$2")% on $2" >&3
}

# restart_with NODE:SETTING...: replaces these settings in the nodes' files
restart_with() {
    local each node name
    services_kill
    for each; do
        IFS=: read -r node name _ <<< "$each"
        sed -i -e "1i ${each#*:}" -e "/^$name:/d" "$SERVICE_DIR/$node"/config/*search.yml
    done
    for node in n1 n2 n3 n4; do "$SERVICE" start "$node"; done
    await health_is green 4
}

@test "with room, the disks end as full as predicted" {
    create_index 12 1 45
    check_exits_with 0
    [[ $output == *"a delay of 2 s (recovery rate: 2mb)"* ]]
    kill_node "$(worst_node)"
    mapfile -t others < <(printf '%s\n' n1 n2 n3 | grep -vx "$lost")
    rebuild_matches 2 "${others[@]}"
}

@test "without room, check warns, and the rebuild gets stuck" {
    create_index 12 1 45
    fill_disks_to 82 n1 n2 n3
    check_exits_with 0
    grep '^! n. holds .* below the low watermark' <<< "$output" | sed 's/^/# /' | grep . >&3
    kill_node "$(worst_node)"
    await is_stuck_for_space 2
}

@test "a restart is refused if a shard would not return, and passes once there is room" {
    create_index 1 2 20
    fill_disks_to 76 n1 n2 n3
    check_exits_with 3
    [[ $output == *"!! n1"*"a shard of index logs "*"high disk watermark"* ]]
    kill_node n3
    await health_is yellow 2
    "$SERVICE" start n3
    lost=
    await is_stuck_for_space 3
    fill_disks_to 66 n1 n2 n3
    send POST /_cluster/reroute?filter_path=acknowledged < /dev/null
    await health_is green 3
    fill_disks_to 66 n1 n2 n3 # n3 may have received the shard anew, on top of that usage.
    check_exits_with 0
}

@test "one disk with little room makes the rebuild stick, although the other has plenty" {
    create_index 12 1 66
    fallocate -l 37M "$SERVICE_DIR/n2/data/filler"
    warns_and_sticks n3 n2 2
}

# This adds a fourth node, which the later tests need too.
@test "in two zones of two nodes, one disk gets all copies" {
    local -A zone=([n1]=a [n2]=a [n3]=b [n4]=b) neighbour=([n1]=n2 [n2]=n1 [n3]=n4 [n4]=n3)
    local node
    services_kill
    service_make 4
    for node in n1 n2 n3 n4; do
        sed -i "s/^cluster.initial_master_nodes.*/node.attr.zone: ${zone[$node]}/" "$SERVICE_DIR/$node"/config/*search.yml
        "$SERVICE" start "$node"
    done
    await health_is green 4
    send PUT /_cluster/settings <<< '{"persistent": {"cluster.routing.allocation.awareness.attributes": "zone"}}'
    create_index 12 1 50
    await health_is green 4
    check_exits_with 0
    kill_node "$(worst_node)"
    [[ $output == *"on ${neighbour[$lost]}, would be "* ]]
    rebuild_matches 3 "${neighbour[$lost]}"
}

@test "in zones of 2, 1 and 1 nodes, half-full disks are not enough" {
    restart_with 'n4:node.attr.zone: c'
    create_index 20 1 98
    await health_is green 4
    warns_and_sticks n3 n4 3
}

@test "a warm node with data_content is no room for hot shards" {
    [[ ${DIST:-} != opensearch* ]] || skip "OpenSearch has no data tiers"
    send PUT /_cluster/settings <<< '{"persistent": {"cluster.routing.allocation.awareness.attributes": null}}'
    restart_with n{1,2,3}':node.roles: [master, data_hot, data_content]' 'n4:node.roles: [master, data_warm, data_content]'
    create_index 18 1 98 '"routing.allocation.include._tier_preference": "data_hot"'
    warns_and_sticks n3 n2 3
}
