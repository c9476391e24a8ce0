# Three real nodes in containers of a Docker engine that is the tests' own: its data, socket and pid file are in a
# temporary folder, and it makes neither a firewall rule nor a link. No image is fetched: an empty one, with the
# machine's programs mounted read-only, is enough. Load common, services and secured first; after secured_start the
# nodes are secured, and say that they are at FIRST_PORT + 16..18, where fronts may stand.
# shellcheck shell=bash

# lab_engine: the engine without nodes. Where none can run it leaves in LAB_WHY why not.
lab_engine() {
    local program
    [[ $(id -u) -eq 0 ]] || LAB_WHY="needs root to start an engine"
    for program in dockerd docker iptables; do
        command -v "$program" > /dev/null || LAB_WHY="needs $program"
    done
    export LAB_WHY=${LAB_WHY:-}
    [[ -z $LAB_WHY ]] || return 0
    LAB=$(mktemp -d /tmp/rejoin-e2e-XXXXXX) # short: the names of sockets are
    chmod 755 "$LAB"
    export LAB DOCKER_HOST=unix://$LAB/sock
    lab_around > "$LAB/before"
    engine_start || {
        LAB_WHY="dockerd does not start: $(grep -E 'level=(error|fatal)|^failed' "$LAB/log" | tail -1)"
        lab_end
    }
}

lab_start() {
    lab_engine
    [[ -z $LAB_WHY ]] || return 0
    tar -c -T /dev/null | docker import - rejoin-empty > /dev/null
    FIRST_PORT=$(free_ports)
    export FIRST_PORT
    local i
    for i in 1 2 3; do container_make "$i"; done
    await cluster_is_green || {
        for i in 1 2 3; do docker logs --tail 5 "es-node$i"; done
        return 1
    }
}

# The first line of each test.
lab_is_ready() {
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    await cluster_is_green
}

# Containers go on without it (--live-restore). It may only make links and rules in a namespace of the test's own.
# In Docker's usual control group, all containers together would get only as much CPU time as one node of another test.
engine_start() {
    local dockerd=(dockerd --iptables=false)
    [[ -z ${NAMESPACE:-} ]] || dockerd=(nsenter -t "$NAMESPACE" -n dockerd)
    setsid "${dockerd[@]}" --data-root "$LAB/data" --exec-root "$LAB/exec" --bridge=none --live-restore \
        --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent=/ \
        -H "$DOCKER_HOST" -p "$LAB/pid" >> "$LAB/log" 2>&1 < /dev/null 3>&- &
    disown
    await docker version || { tail -40 "$LAB/log" && return 1; }
}

is_gone() {
    ! grep -q '^State:.[^Z]' "/proc/$1/status" 2> /dev/null
}

# engine_end [SIGNAL]: also its containerd, which one that is killed leaves behind, and takes for running when it is
# started again too soon.
engine_end() {
    local file pid
    for file in "$LAB/pid" "$LAB/exec/containerd/containerd.pid"; do
        pid=$(cat "$file" 2> /dev/null) || continue
        kill "-${1:-TERM}" "$pid" 2> /dev/null || true
        await is_gone "$pid"
        rm -f "$file"
    done
}

# container_run NAME OPTION... -- COMMAND...: with the machine's programs, on its network or on LAB_NETWORK.
container_run() {
    local name=$1 options=() m
    shift
    while [[ $1 != -- ]]; do options+=("$1"); shift; done
    for m in /usr /bin /lib /lib64 /etc/java-*; do
        [[ ! -e $m ]] || options+=(-v "$m:$m:ro")
    done
    docker run -d --name "$name" --network "${LAB_NETWORK:-host}" "${options[@]}" rejoin-empty "${@:2}" > /dev/null
}

# node_folder_make FOLDER: with all but elasticsearch.yml
node_folder_make() {
    mkdir -p "$1"/{config,data,logs,tmp}
    cp -r "$HOME_8/config/." "$1/config"
    grep -vE 'UseG1GC|UseConcMarkSweepGC|Xlog:gc|HeapDumpPath|ErrorFile|HeapDumpOnOutOfMemory' \
        "$HOME_8/config/jvm.options" > "$1/config/jvm.options"
    printf '%s\n' -XX:+UseSerialGC -Xms256m -Xmx256m -XX:TieredStopAtLevel=1 -Duser.timezone=UTC \
        >> "$1/config/jvm.options"
}

# node_run CONTAINER NODE OPTION...: with the folder LAB/NODE
node_run() {
    local dir=$LAB/$2
    chown -R 65534:65534 "$dir" # nobody
    # Only the driver reads node.name there: nothing turns the environment into settings.
    container_run "$1" --user 65534:65534 -v "$HOME_8:/es:ro" -v "$dir:/node" -v "$dir/tmp:/tmp" \
        -e PATH=/usr/bin:/bin -e ES_JAVA_HOME="$(java_home)" -e ES_PATH_CONF=/node/config -e ES_TMPDIR=/tmp \
        -e CLI_JAVA_OPTS=-XX:TieredStopAtLevel=1 -e "node.name=$2" "${@:3}" -- /es/bin/elasticsearch
}

# container_make N: es-nodeN with node.name es-nodeN on FIRST_PORT + N.
container_make() {
    local node=es-node$1 i seeds=''
    local dir=$LAB/es-node$1
    for i in 1 2 3; do seeds+="${seeds:+, }127.0.0.1:$((FIRST_PORT + 10 + i))"; done
    node_folder_make "$dir"
    cat > "$dir/config/elasticsearch.yml" << END
cluster.name: e2e
node.name: $node
network.host: 127.0.0.1
http.port: $((FIRST_PORT + $1))
transport.port: $((FIRST_PORT + 10 + $1))
path.data: /node/data
path.logs: /node/logs
discovery.seed_hosts: [$seeds]
cluster.initial_master_nodes: [es-node1, es-node2, es-node3]
discovery.initial_state_timeout: 0s
xpack.security.enabled: false
cluster.routing.allocation.disk.threshold_enabled: false
END
    if [[ -n ${SERVICE_TLS:-} ]]; then
        secure "$dir/config" "$LAB" "$HOME_8" "$(java_home)"
        echo "http.publish_port: $((FIRST_PORT + 15 + $1))" >> "$dir/config/elasticsearch.yml" # its front's
    fi
    node_run "$node" "$node"
}

# container_state N: running, paused, exited
container_state() {
    docker inspect -f '{{.State.Status}}' "es-node$1"
}

all_run() {
    local i
    for i in 1 2 3; do [[ $(container_state "$i") == running ]] || return 1; done
}

# What an engine might leave on the machine.
lab_around() {
    iptables -S | grep -E "^-P|DOCKER" # other tests cut nodes off meanwhile
    ip -o link | cut -d: -f2
    grep -F "${LAB:?}/" /proc/mounts || true
}

# Processes that belong to the lab, by the folder on their command line.
lab_processes() {
    pgrep -f -- "${LAB:?}/" | grep -vx "$$" || true
}

lab_is_idle() {
    [[ -z $(lab_processes) ]]
}

lab_end() {
    if [[ -z ${LAB:-} || ! -d $LAB ]]; then return 0; fi
    local pid
    if ! docker version > /dev/null 2>&1; then engine_end KILL; engine_start; fi
    docker -H "unix://$LAB/sock" ps -aq | xargs -r docker -H "unix://$LAB/sock" rm -f > /dev/null 2>&1 || true
    engine_end TERM
    PATIENCE_S=10 await lab_is_idle || for pid in $(lab_processes); do kill -KILL "$pid"; done
    awk -v dir="$LAB/" 'index($2, dir) == 1 { print $2 }' /proc/mounts |
        sort -r | xargs -r umount
    lab_around > "$LAB.after"
    diff "$LAB/before" "$LAB.after"
    local same=$?
    rm -rf "$LAB" "$LAB.after"
    return $same
}
