#!/usr/bin/env bats
# 3, 4 and 5 master-eligible nodes of one real cluster: five containers on a bridge network, of which es02 and es04 are
# dedicated masters. A stopped container gives up its address. With DIST=opensearch-2.19.1, they run that instead.
# shellcheck disable=SC2154 # what common.bash sets
load common
load containers
load ../cli/common/namespace

DIST=${DIST:-elasticsearch-8.19.0}
PRODUCT=${DIST%%-*}

# make_node NODE ROLES OPTION...
make_node() {
    local dir=$LAB/$1 prefix=ES
    [[ $PRODUCT == elasticsearch ]] || prefix=OPENSEARCH
    node_folder_make "$dir"
    cat > "$dir/config/$PRODUCT.yml" << END
cluster.name: docker-cluster
node.name: $1
node.roles: [$2]
network.host: 0.0.0.0
path.data: /node/data
path.logs: /node/logs
discovery.seed_hosts: [es01, es03, es05]
cluster.initial_master_nodes: [es01, es03, es05]
cluster.routing.allocation.disk.threshold_enabled: false
node.store.allow_mmap: false
END
    [[ $PRODUCT == opensearch ]] || echo 'xpack.security.enabled: false' >> "$dir/config/$PRODUCT.yml"
    sed -i 's/UseSerialGC/UseParallelGC/' "$dir/config/jvm.options" # A bootstrap check refuses the other.
    cp "$LAB/open_files.so" "$dir"
    chown -R 65534:65534 "$dir"
    container_run "$1" --user 65534:65534 -v "$HOME_8:/es:ro" -v "$dir:/node" -v "$dir/tmp:/tmp" -e PATH=/usr/bin:/bin \
        -e "${prefix}_JAVA_HOME=$(java_home "$DIST")" -e "${prefix}_PATH_CONF=/node/config" -e "${prefix}_TMPDIR=/tmp" \
        -e CLI_JAVA_OPTS=-XX:TieredStopAtLevel=1 -e "node.name=$1" -e LD_PRELOAD=/node/open_files.so "${@:3}" -- "/es/bin/$PRODUCT"
}

# Prints the members, and the number of voters among them.
write_query() {
    cat > "$LAB/ask" << 'END'
#!/bin/sh
curl -fsS localhost:9200/_cluster/state/nodes,metadata | jq -r '.nodes as $nodes | ([.nodes[].name] | sort | join(",")) + " " +
    (.metadata.cluster_coordination.last_committed_config | if all($nodes[.]) then length | tostring else "absent" end)'
END
    chmod +x "$LAB/ask"
}

is_full() { [ "$(in_namespace "$LAB/ask")" = 'es01,es02,es03,es04,es05 5' ]; }

setup_file() {
    namespace_start || {
        export LAB_WHY="needs root for a network namespace"
        return 0
    }
    lab_engine
    [[ -z $LAB_WHY ]] || return 0
    export LAB_NETWORK=lab
    HOME_8=$PWD/build/dist/$DIST
    cc -shared -fPIC -o "$LAB/open_files.so" "$E2E/open_files.c"
    tar -c -T /dev/null | docker import - rejoin-empty > /dev/null
    docker network create lab > /dev/null
    write_query
    make_node es01 'master, data' -p 9200:9200
    make_node es02 master
    make_node es03 'master, data'
    make_node es04 master
    make_node es05 'master, data'
    await is_full || {
        docker logs --tail 20 es01
        return 1
    }
}

teardown_file() {
    local code=0
    lab_end || code=1
    namespace_end
    return $code
}

three_are_down() { [ "$(docker ps -q | wc -l)" -eq 2 ]; }
is_unlocked() { [[ $(in_namespace curl -fsS localhost:9200/_cluster/settings) != *rejoin* ]]; }

# interrupt SIGNAL CODE COMMAND...: signals it in a trial of size 3
interrupt() {
    local pid code=0
    exec_in_namespace env --default-signal "${@:3}" 3>&- &
    pid=$!
    await three_are_down
    kill "-$1" "$pid"
    wait "$pid" || code=$?
    [ "$code" -eq "$2" ]
}

@test "three commands compare the sizes, despite Ctrl-C and kill -9 while the spares are down" {
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    local study=(rejoin run sizes.yml --db sizes.sqlite --yes --set limits.rejoin=10m --set trials=1 --set warmup=0
        --set "hooks.before_trial=echo \$REJOIN_CLUSTER \$($LAB/ask) >> seen")

    in_namespace rejoin init localhost:9200 -o sizes.yml --set 'factors.master_eligible=[3, 4, 5]' --set cluster.resize=true
    interrupt INT 4 "${study[@]}"
    await is_full
    is_unlocked
    interrupt KILL 137 "${study[@]}" --resume
    in_namespace rejoin heal sizes.sqlite
    await is_full
    in_namespace "${study[@]}" --resume
    await is_full
    is_unlocked
    diff <(sort -u seen) - << 'END'
3-master-eligible es01,es03,es05 3
4-master-eligible es01,es02,es03,es05 3
5-master-eligible es01,es02,es03,es04,es05 5
END
    rejoin workbook sizes.sqlite
    rejoin verify sizes.sqlite
}

@test "a study of sizes passes while an application opens and closes many indices" {
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    in_namespace rejoin init localhost:9200 -o busy.yml --set 'factors.master_eligible=[3, 5]' --set cluster.resize=true
    exec_in_namespace "$E2E/many_indices" localhost:9200 > steps 3>&- &
    application=$!
    run in_namespace rejoin run busy.yml --db busy.sqlite --yes --set limits.rejoin=10m --set limits.gate=3m --set trials=1 --set warmup=0
    echo "$output"
    touch enough
    sql busy.sqlite "SELECT trial_id, detail FROM incident WHERE kind = 'health_red'"
    [ "$status" -eq 0 ]
    wait "$application"
    grep -q opened steps
    await is_full
}
