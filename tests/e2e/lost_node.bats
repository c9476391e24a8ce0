#!/usr/bin/env bats
# The rows of capacity for two master-eligible data nodes, beside what the cluster does after each node is killed.
# disks.bats compares the figures on space.
# shellcheck disable=SC2154,SC2030,SC2031 # run sets output, and each test has its own $lost
bats_require_minimum_version 1.5.0
load common
load services
load disks

setup_file() {
    local i
    cd "$BATS_TEST_DIRNAME/../.." || return 1
    services_prepare
    for i in 1 2; do
        service_make "$i"
        sed -i 's/^cluster.initial_master_nodes.*/cluster.initial_master_nodes: [n1]/' "$SERVICE_DIR/n$i/config/elasticsearch.yml"
        echo 'node.roles: [master, data_hot, data_content]' >> "$SERVICE_DIR/n$i/config/elasticsearch.yml"
        "$SERVICE" start "n$i"
    done
    await health_is green 2
    create_index 2 1 1
}

teardown_file() { services_end; }

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# The tests share the nodes, and each brings back those that it has killed.
teardown() { :; }

# ask_capacity CODE
ask_capacity() {
    run --separate-stderr rejoin capacity "127.0.0.1:$((FIRST_PORT + 1))" --format json
    jq -r '.nodes[] | "# \(.node): \(.result); \(.reason)"' <<< "$output" >&3
    [ "$status" -eq "$1" ]
}

row_of() { jq -e ".nodes[] | select(.node == \"$1\") | $2" <<< "$output"; }

set_setting() { send PUT /_cluster/settings <<< "{\"persistent\": {\"cluster.$1\": $2}}"; }

kill_node() {
    lost=$1
    "$SERVICE" kill "$lost"
    await is_down "$lost"
}

is_down() { ! "$SERVICE" status "$1"; }

# bring_back NODES
bring_back() {
    "$SERVICE" start "$lost"
    lost=
    await health_is green "$1"
}

# has_no_master NUMBER: of the node to ask
has_no_master() {
    curl -sS "127.0.0.1:$((FIRST_PORT + $1))/_cluster/health?master_timeout=1s" | grep master_not_discovered_exception
}

# is_refused_by DECIDER: a copy is unassigned, and no delay holds it back
is_refused_by() { send GET /_cluster/allocation/explain < /dev/null | grep -q "\"can_allocate\":\"no\".*\"decider\":\"$1\""; }

@test "without the node that has no vote, the cluster stays yellow, and its shard limit falls" {
    set_setting max_shards_per_node 5
    ask_capacity 1
    row_of n2 '.result == "no_node" and .shard_limit_reached == false'
    set_setting max_shards_per_node 4
    ask_capacity 1
    row_of n2 '.shard_limit_reached'
    kill_node n2
    await is_refused_by same_shard
    health_is yellow 1
    send POST /logs/_doc <<< '{}'
    run ! send PUT /new <<< '{"settings": {"number_of_replicas": 0}}'
    set_setting max_shards_per_node 5
    send PUT /new <<< '{"settings": {"number_of_replicas": 0}}'
    send DELETE /new < /dev/null
    set_setting max_shards_per_node null
    bring_back 2
}

@test "without the only voter, the cluster has no master, and an empty replacement does not help" {
    ask_capacity 1
    row_of n1 '.result == "no_master" and .minimum_time_s == null'
    kill_node n1
    await has_no_master 2
    service_make 3
    sed -i '/^cluster.initial_master_nodes/d' "$SERVICE_DIR/n3/config/elasticsearch.yml"
    "$SERVICE" start n3
    await grep 'an election requires a node with id.*have only discovered non-quorum.*{n3}' "$SERVICE_DIR"/n2/logs/*.log
    has_no_master 2
    has_no_master 3
    "$SERVICE" kill n3
    await is_down n3
    bring_back 2
}

@test "with desired nodes, the copies of the last cold node do not return to the hot nodes" {
    rm -rf "$SERVICE_DIR/n3/data/"*
    echo 'node.roles: [data_cold]' >> "$SERVICE_DIR/n3/config/elasticsearch.yml"
    "$SERVICE" start n3
    await health_is green 3
    send PUT /logs/_settings <<< '{"routing.allocation.include._tier_preference": "data_cold,data_hot"}'
    await health_is green 3
    ask_capacity 1
    row_of n3 '.result == "fits" and .size_bytes > 0'
    jq -n '{nodes: [["n1", "master,data_hot,data_content"], ["n2", "master,data_hot,data_content"], ["n3", "data_cold"]] |
        map({settings: {"node.name": .[0], "node.roles": .[1] | split(",")}, processors: 1, memory: "1gb", storage: "1gb"})}' |
        send PUT /_internal/desired_nodes/history/1
    ask_capacity 1
    row_of n3 '.result == "no_node"'
    kill_node n3
    await is_refused_by data_tier
    send DELETE /_internal/desired_nodes < /dev/null
    send POST /_cluster/reroute?filter_path=acknowledged < /dev/null
    await health_is green 2
}
