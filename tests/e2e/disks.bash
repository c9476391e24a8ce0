# Real nodes with a loop disk each, for the tests and for data/studies/rebuild. Load common and services first.
# shellcheck shell=bash

# mount_disks SIZE NODE...
mount_disks() {
    local node
    for node in "${@:2}"; do
        mkdir -p "$SERVICE_DIR/$node/data"
        truncate -s "$1" "$SERVICE_DIR/$node.img"
        mkfs.ext4 -q -m 0 -N 4096 -O ^has_journal "$SERVICE_DIR/$node.img"
        mount -o loop "$SERVICE_DIR/$node.img" "$SERVICE_DIR/$node/data"
    done
}

# dedicated_start DIST DATA_NODES SIZE: n1 to n3 are dedicated masters. The data nodes follow, and alternate between two
# values of the attribute "room".
dedicated_start() {
    local i
    services_prepare "$1"
    for ((i = 1; i <= 3 + $2; i++)); do
        if ((i <= 3)); then
            service_make "$i" 'node.roles: [master]'
        else
            mount_disks "$3" "n$i"
            service_make "$i" 'node.roles: [data]' "node.attr.room: r$((i % 2))"
        fi
        "$SERVICE" start "n$i"
    done
    await health_is green $((3 + $2))
    enable_watermarks
}

# hosts_of NODES: prints the URLs of so many nodes as a YAML list
hosts_of() {
    echo "[$(seq -s ', ' -f '"http://127.0.0.1:%g"' $((FIRST_PORT + 1)) $((FIRST_PORT + $1)))]"
}

disks_end() {
    local image
    [ -n "${SERVICE_DIR:-}" ] || return 0
    services_kill
    for image in "$SERVICE_DIR"/*.img; do umount -l "${image%.img}/data" || true; done
    services_end
}

enable_watermarks() {
    send PUT /_cluster/settings <<< '{"persistent": {"cluster.routing.allocation.disk.threshold_enabled": true,
        "cluster.info.update.interval": "10s"}}'
}

set_recovery_rate() {
    send PUT /_cluster/settings <<< '{"persistent": {"indices.recovery.max_bytes_per_sec": "'"$1"'"}}'
}

# send METHOD PATH: to a node other than $lost, with the body on standard input
send() {
    local port=$((FIRST_PORT + 1))
    [ "${lost:-}" != n1 ] || port=$((FIRST_PORT + 2))
    curl -fsS -m 120 -X "$1" -H 'Content-Type: application/json' --data-binary @- "http://127.0.0.1:$port$2"
}

# health_is COLOR NODES: and no shard is being copied
health_is() {
    send GET /_cluster/health < /dev/null |
        grep -q "\"status\":\"$1\".*\"number_of_nodes\":$2,.*\"relocating_shards\":0,\"initializing_shards\":0,"
}

# create_index SHARDS REPLICAS MB [SETTING]: the primaries get about so many megabytes
create_index() {
    send PUT '/logs?wait_for_active_shards=all&timeout=100s' <<< '{"mappings": {"enabled": false}, "settings": {
        "number_of_shards": '"$1"', "number_of_replicas": '"$2"', "unassigned.node_left.delayed_timeout": "2s",
        "store.stats_refresh_interval": 0, "refresh_interval": -1, "merge.policy.segments_per_tier": 50'"${4:+, $4}"'}}'
    python3 "$E2E/fill_index.py" "http://127.0.0.1:$((FIRST_PORT + 1))/logs" "$3"
}

# used_percent NODE...: of their disks together
used_percent() {
    local folders=("${@/#/$SERVICE_DIR/}")
    df -B1 --output=size,avail "${folders[@]/%//data}" | awk 'NR > 1 { size += $1; free += $2 } END { printf "%.0f\n", 100 - 100 * free / size }'
}

# The master reads the disks only at intervals. master_sees PERCENT
master_sees() {
    send POST '/_cluster/allocation/explain?include_disk_info=true' <<< '{"index": "logs", "shard": 0, "primary": true}' |
        grep -oP '"used_disk_percent":\K[0-9]+' | awk -v want="$1" '($1 - want) ^ 2 <= 4 { n++ } END { exit !n || n < NR }'
}

# master_sees_node NODE: the same for that node's present usage
master_sees_node() {
    send POST '/_cluster/allocation/explain?include_disk_info=true' <<< '{"index": "logs", "shard": 0, "primary": true}' |
        jq -e --arg node "$1" --argjson want "$(used_percent "$1")" \
            '.cluster_info.nodes[] | select(.node_name == $node).least_available.used_disk_percent - $want | fabs <= 2'
}

# fill_disks_to PERCENT NODE...
fill_disks_to() {
    local node
    for node in "${@:2}"; do
        rm -f "$SERVICE_DIR/$node/data/filler"
        fallocate -l "$(($1 - $(used_percent "$node")))M" "$SERVICE_DIR/$node/data/filler"
    done
    await master_sees "$1"
}
