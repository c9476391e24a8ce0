#!/usr/bin/env bats
# A dead machine and a partition, with the plans that init writes. Each node has a network namespace with an sshd, and
# another one connects them. Only systemd and sudo are stand-ins. tests/cases/drills/firewall.txt has the other cases.
# shellcheck disable=SC2154 # what bats' run sets
load common
load services
load ../cli/common/namespace

NODES=(1 2 3)

on_host() { in_namespace ssh -oBatchMode=yes "10.99.0.1$1" "$2"; }
health() { in_namespace curl -fs -m 5 "http://10.99.0.11:9200/_cluster/health"; }
is_green() { [[ $(health) == *'"status":"green"'*'"number_of_nodes":3'* ]]; }
all_rules() { for i in "${NODES[@]}"; do on_host "$i" 'nft list ruleset'; done; }
drill() { in_namespace rejoin "$@"; }

# The namespace for control groups hides the service or container in which this test runs.
start_host() {
    local pid
    unshare -nmC sh -c 'mount -t tmpfs none /run && mkdir /run/sshd && exec "$@"' sh /usr/sbin/sshd -De -f /dev/null \
        -h "$PWD/host-key" -oStrictModes=no -oPidFile=none -oAuthorizedKeysFile="$PWD/key.pub" \
        "-oSetEnv=HOME=$PWD PATH=$PATH:/usr/sbin NODE=n$1" 2> "sshd-$1.log" 3>&- &
    pid=$!
    echo "$pid" >> sshd.pids
    await grep 'Server listening' "sshd-$1.log"
    in_namespace ip link add "host$1" up master lan type veth peer name eth0 netns "$pid"
    nsenter -t "$pid" -n sh -ec "ip link set lo up; ip address add 10.99.0.1$1/24 dev eth0; ip link set eth0 up"
}

# The host has a firewall that accepts established connections. With keep-alives, a failover takes 12 s instead of 92 s.
start_node() {
    local config=$SERVICE_DIR/n$1/config
    on_host "$1" "nft 'add table inet filter; add chain inet filter input { type filter hook input priority 0; };
        add rule inet filter input ct state established accept'"
    "$SERVICE" make "n$1" 9200 9300 $((64200 + $1)) '10.99.0.11, 10.99.0.12, 10.99.0.13'
    sed -i "s/^network.host: .*/network.host: 10.99.0.1$1/" "$config/elasticsearch.yml"
    printf '%s\n' transport.tcp.keep_{'idle: 2','interval: 2','count: 5'} >> "$config/elasticsearch.yml"
    # The bootstrap checks apply to a node that listens beyond loopback.
    echo 'node.store.allow_mmap: false' >> "$config/elasticsearch.yml"
    sed -i 's/UseSerialGC/UseParallelGC/' "$config/jvm.options"
    on_host "$1" 'systemctl start elasticsearch'
}

setup_file() {
    local i
    ((EUID == 0)) && namespace_start && in_namespace nft list tables || return 0
    services_prepare
    cc -shared -fPIC -o "$SERVICE_HOME/open_files.so" "$E2E/open_files.c"
    sed -i "1a export LD_PRELOAD=$SERVICE_HOME/open_files.so" "$SERVICE_HOME/bin/elasticsearch-env"
    cd "$BATS_FILE_TMPDIR" || return 1
    stand_in_for_systemd
    ssh-keygen -q -t ed25519 -N '' -f host-key
    ssh-keygen -q -t ed25519 -N '' -f key
    printf '10.99.0.1? %s\n' "$(cat host-key.pub)" > known_hosts
    printf '#!/bin/sh\nexec %s -F /dev/null -i %s/key -oUserKnownHostsFile=%s/known_hosts "$@"\n' \
        "$(command -v ssh)" "$PWD" "$PWD" > bin/ssh
    chmod +x bin/ssh
    in_namespace sh -ec 'ip link add lan up type bridge; ip address add 10.99.0.1/24 dev lan'
    for i in "${NODES[@]}"; do start_host "$i"; done
    for i in "${NODES[@]}"; do start_node "$i"; done
    await is_green
    export DOCKER_HOST=unix:///nonexistent
}

teardown_file() {
    [ ! -e "$BATS_FILE_TMPDIR/sshd.pids" ] || xargs kill < "$BATS_FILE_TMPDIR/sshd.pids"
    [ -z "${SERVICE_DIR-}" ] || services_end
    namespace_end
}

teardown() {
    [ -n "${SERVICE_DIR-}" ] || return 0
    await is_green
    check_or_keep_recordings
}

# drill_with FAULT: one trial, after which the hosts' rules are as before
drill_with() {
    local before
    [ -n "${SERVICE_DIR-}" ] || skip "needs root, network namespaces and nftables"
    before=$(all_rules)
    drill init 10.99.0.11:9200 -o plan.yml --set "factors.fault=$1"
    drill check plan.yml --connect
    [ "$(all_rules)" = "$before" ]
    drill run plan.yml --db drill.sqlite --yes --set trials=1 --set study.rto=5m --set limits.rejoin=600s
    [ "$(all_rules)" = "$before" ]
    [ "$(sql drill.sqlite 'SELECT outcome FROM trial')" = recovered ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
    # The other nodes got no reset, so they noticed nothing until the keep-alives had failed.
    [ "$(sql drill.sqlite "SELECT min(value_s) > 5 FROM v_metric WHERE metric = 'reelection'")" -eq 1 ]
    [ "$(sql drill.sqlite "SELECT count(*) > 0 FROM v_log_event WHERE kind = 'elected'")" -eq 1 ]
}

@test "a dead machine, from an unedited plan" { drill_with vanish; }

@test "a partition, from an unedited plan" { drill_with partition; }

@test "check asks the kernel only about a sample, and a host that refuses it gets no fault" {
    local nft=$BATS_FILE_TMPDIR/bin/nft
    [ -n "${SERVICE_DIR-}" ] || skip "needs root, network namespaces and nftables"
    drill init 10.99.0.11:9200 -o plan.yml --set 'factors.fault=[vanish, partition]'
    # shellcheck disable=SC2016 # for that script
    printf '#!/bin/sh\necho "$*" >> %s/calls\n[ "$NODE" != n2 ] || { echo "Error: Operation not supported" >&2; exit 1; }\n' "$PWD" > "$nft"
    chmod +x "$nft"
    run drill run plan.yml --db drill.sqlite --yes
    rm "$nft"
    [ "$status" -eq 3 ]
    [[ $output == *'node n2: its host does not take firewall rules (nft -c: Error: Operation not supported)'* ]]
    [ "$(grep -c '^-c .*192.0.2.1' calls)" -eq 3 ]
    [ "$(grep -c -v '^-c ' calls)" -eq 0 ]
    [ "$(grep -c '10[.]99[.]\|9[23]00' calls)" -eq 0 ]
}
