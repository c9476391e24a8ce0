#!/usr/bin/env bats
# Real nodes in containers on a bridge network, laid out like Elastic's compose file: TLS with a certificate for each
# node's name, a password, and a published port only for es01. Its container setup ends and frees its address, so every
# node that is restarted gets another one. An application uses the cluster all the time.
# shellcheck disable=SC2154 # what common.bash sets
load common
load secured
load containers
load ../cli/common/namespace

NODES=(es01 es02 es03)

# compose_node NODE OPTION...
compose_node() {
    local config=$LAB/$1/config others=" ${NODES[*]}"
    others=${others/ $1/}
    node_folder_make "$LAB/$1"
    cat > "$config/elasticsearch.yml" << END
cluster.name: docker-cluster
node.name: $1
network.host: 0.0.0.0
path.data: /node/data
path.logs: /node/logs
discovery.seed_hosts: [$(xargs <<< "$others" | tr ' ' ,)]
cluster.initial_master_nodes: [es01, es02, es03]
cluster.routing.allocation.disk.threshold_enabled: false
node.store.allow_mmap: false
END
    (cd "$SERVICE_TLS" && sign node 20240101000000Z 20440101000000Z "DNS:$1,DNS:localhost,IP:127.0.0.1") 2> /dev/null
    secure "$config" "$LAB" "$HOME_8" "$(java_home)"
    sed -i "/^$SERVICE_USER:/{ p; s/^[^:]*/application/ }" "$config/users"
    echo superuser:application >> "$config/users_roles"
    sed -i 's/UseSerialGC/UseParallelGC/' "$config/jvm.options" # A bootstrap check refuses the other.
    cp "$LAB/open_files.so" "$LAB/$1"
    node_run "lab-$1-1" "$1" --network-alias "$1" -e LD_PRELOAD=/node/open_files.so \
        --label com.docker.compose.project=lab --label "com.docker.compose.service=$1" "${@:2}"
}

is_green() {
    in_namespace curl -sf --cacert "$SERVICE_TLS/ca.pem" -u "$SERVICE_USER:$ES_PASSWORD" \
        https://localhost:9200/_cluster/health | grep -q '"status":"green".*"number_of_nodes":3'
}

setup_file() {
    namespace_start || {
        export LAB_WHY="needs root for a network namespace"
        return 0
    }
    lab_engine
    [[ -z $LAB_WHY ]] || return 0
    secured_start
    export ES_PASSWORD=$SERVICE_PASSWORD LAB_NETWORK=lab
    cc -shared -fPIC -o "$LAB/open_files.so" "$E2E/open_files.c"
    tar -c -T /dev/null | docker import - rejoin-empty > /dev/null
    docker network create lab > /dev/null
    container_run lab-setup-1 -- /usr/bin/sleep infinity
    compose_node es01 -p 9200:9200
    compose_node es02
    compose_node es03
    await is_green || {
        docker logs --tail 20 lab-es01-1
        return 1
    }
    docker kill lab-setup-1 > /dev/null
}

teardown_file() {
    local code=0
    lab_end || code=1
    namespace_end
    rm -rf "${SERVICE_TLS:-}"
    return $code
}

addresses() { docker inspect -f '{{.NetworkSettings.Networks.lab.IPAddress}}' lab-es0{2,3}-1; }
n_done() { grep -c "$1" application.log; }

# bats test_tags=push
@test "the README's commands, from init to verify, while nodes change their addresses and indices come and go" {
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    local before n_rollovers options=(--db drill.sqlite --yes --set limits.rejoin=10m --set poll.rejoin=200ms)
    # On a busy machine, a TLS handshake alone can take longer than the default timeout.
    options+=(--set poll.timeout=10s)
    before=$(addresses)
    # The variable lets teardown find it.
    REJOIN_RUN=$work/ exec_in_namespace python3 "$E2E/application.py" "$SERVICE_TLS/ca.pem" application > application.log 3>&- &
    await n_done deleted

    in_namespace rejoin init --hosts https://localhost:9200 -o drill.yml --ca "$SERVICE_TLS/ca.pem" --user "$SERVICE_USER" \
        --password-env ES_PASSWORD
    grep -q 'driver: docker' drill.yml
    in_namespace rejoin check drill.yml --connect
    n_rollovers=$(n_done rolled)
    # Two different nodes are stopped, so at least one has no published port.
    in_namespace rejoin run drill.yml "${options[@]}" --set trials=2
    [ "$(n_done rolled)" -gt "$n_rollovers" ]
    [ "$(addresses)" != "$before" ]
    in_namespace rejoin run drill.yml "${options[@]}" --set trials=3 --resume
    [ "$(sql drill.sqlite "SELECT group_concat(outcome) FROM trial")" = recovered,recovered,recovered ]
    # The engine's machine cannot resolve the containers' names, so the plan has their addresses in cluster.addresses.
    [ "$(recorded_hosts drill.sqlite)" = "localhost es02 es03" ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM v_metric WHERE metric = 'boot' AND hi_us IS NOT NULL")" -eq 3 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM incident WHERE kind IN ('left_worse', 'mark_left')")" -eq 0 ]
    # Each new index is red for a moment, which is no incident. But if the stop catches one before it has a replica, health
    # really is red until the node is back.
    [ "$(sql drill.sqlite "SELECT count(*) FROM incident i WHERE kind = 'health_red' AND
        2e6 * CAST(substr(detail, instr(detail, 'at least ') + 9) AS REAL) <
        (SELECT min(lo_us) FROM metric m WHERE m.trial_id = i.trial_id AND metric = 'node_away')")" -eq 0 ]

    rejoin workbook drill.sqlite
    rejoin archive drill.sqlite
    rejoin verify drill.tar.gz
}
