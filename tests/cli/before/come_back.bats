#!/usr/bin/env bats
# Would the node come back? check --connect says what would happen, and run refuses it before any fault.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    echo '{"shop": ["n1", "n2", "n3"]}' > "$sim/indices"
}

teardown() {
    [ -z "${api_pid:-}" ] || kill "$api_pid"
    sim_end
}

# says STATUS PATTERN [OPTION...]: check --connect exits with STATUS, and one of its lines matches
says() {
    local line
    run rejoin check "$sim/plan.yml" --connect "${@:3}"
    echo "$output"
    [ "$status" -eq "$1" ]
    for line in "${lines[@]}"; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ $line != "  "$2 ]] || return 0
    done
    return 1
}

# is_quiet [OPTION...]: the cluster is ready, without a warning
is_quiet() {
    says 0 "ok health is green" "$@"
    [[ $output != *" ! "* ]]
}

# refused CAUSE ALLOW: by check and by run, unless the plan allows it
refused() {
    says 3 "!! $1, so *; *, or add allow: \[$2\]"
    run rejoin run "$sim/plan.yml" --yes --db refused.sqlite
    echo "$output"
    [ "$status" -eq 3 ]
    # shellcheck disable=SC2053 # it is a pattern
    [[ $output == *"error: "*": "$1* ]]
    [ ! -e refused.sqlite ]
    all_up
    says 0 " ! $1, so *; the plan allows that ($2)" --set "allow=[$2]"
}

info() { echo "$1" > "$sim/info"; }
responses() { echo "$1" > "$sim/responses"; }
in_days() { date -ud "$1 days" +%Y-%m-%dT%H:%M:%S.000Z; }
handshakes() { sort "$sim/handshakes" | paste -sd ' '; }

TLS='{"*": {"settings": {"xpack": {"security": {"transport": {"ssl": {"enabled": "true"}}}}}}}'
OPENSEARCH='{"*": {"plugins": [{"name": "opensearch-security"}]}}'

# listed FILE DAYS [SUBJECT]: an entry of /_ssl/certificates; with SUBJECT, one that is only trusted
listed() {
    local is_own=true
    [[ -z ${3:-} ]] || is_own=false
    echo "{\"path\": \"$1\", \"subject_dn\": \"CN=${3:-node}\", \"issuer\": \"CN=ca\", \"has_private_key\": $is_own,
           \"expiry\": \"$(in_days "$2")\"}"
}

# shows DAYS NODE...: their transport ports show a certificate that expires then
shows() {
    local node
    : > index
    printf '%s\n' '[ca]' default_ca=a '[a]' database=index new_certs_dir=. rand_serial=yes default_md=sha256 policy=p \
        '[p]' commonName=supplied > ca.cnf
    openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj /CN=node -out request 2> /dev/null
    openssl ca -batch -config ca.cnf -selfsign -keyfile key -startdate 20200101000000Z -notext \
        -enddate "$(date -ud "$1 days" +%Y%m%d%H%M%SZ)" -in request -out certificate 2> /dev/null
    for node in "${@:2}"; do cat key certificate > "$sim/transport-$node.pem"; done
}

@test "a healthy cluster passes, and check says what it cannot see" {
    is_quiet
    grep -qx '  ok the seed hosts lead to master-eligible nodes' <<< "$output"
    grep -qx '  ok all nodes have version 8.19.0' <<< "$output"
    grep -qx '  ok shard allocation is enabled' <<< "$output"
    grep -qx '  ok the disks are below the low watermark' <<< "$output"
    grep -v 'which zone may fail' <<< "$output" | grep -A1 -x 'not checked' | grep -q 'what only the hosts show'
    [ ! -e "$sim/handshakes" ]
}

# bats test_tags=slow
@test "what the credentials may not ask, or the server does not tell, is not checked and stops no drill" {
    responses '{"/_nodes/settings,jvm,plugins": 403, "/_nodes/stats/fs": 500, "/_nodes/shutdown": 400,
                "/_cluster/state/blocks": 403}'
    says 0 "seed hosts: these credentials may not GET /_nodes/settings,jvm,plugins"
    says 0 "disk watermarks: HTTP status 500 for GET /_nodes/stats/fs"
    [[ $output != *"ok the seed hosts"* && $output != *"ok the disks"* ]]
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite
    responses '{}'
    info '{"n2": {"settings": null}}'
    says 0 "seed hosts of n2: the cluster does not tell"
}

# bats test_tags=slow
@test "certificates that Elasticsearch lists" {
    info "$TLS"
    responses "{\"/_ssl/certificates\": [$(listed ca.pem -9 ca), $(listed ca.pem 900 ca), $(listed ca.pem -9 other),
                $(listed node.pem 400)]}"
    is_quiet
    says 0 "ok the transport certificates are valid until $(date -ud '400 days' +%Y-)*"
    responses "{\"/_ssl/certificates\": [$(listed ca.pem 29 ca), $(listed node.pem 400)]}"
    says 0 " ! n1, n2 and n3: a certificate in ca.pem expires in 29 days, on *; renew it"
    # The authority has an authority of its own.
    responses "{\"/_ssl/certificates\": [$(listed ca.pem 900 ca | sed 's/"issuer": "CN=ca"/"issuer": "CN=root"/'),
                $(listed root.pem 29 root), $(listed node.pem 400)]}"
    says 0 " ! n1, n2 and n3: a certificate in root.pem expires in 29 days, on *; renew it"
    [ ! -e "$sim/handshakes" ]
    responses "{\"/_ssl/certificates\": [$(listed node.pem 400)],
                \"n3/_ssl/certificates\": [$(listed http.p12 400), $(listed transport.p12 -3)]}"
    refused "n3: the transport certificate expired on * UTC" expired_certificates
    says 0 "ok health is green" --set factors.fault=noop
}

# bats test_tags=slow
@test "an expired certificate that is not the one for transport is a warning" {
    info "$TLS"
    responses "{\"/_ssl/certificates\": [$(listed http.p12 -3), $(listed nodes.p12 400)]}"
    says 0 " ! n1, n2 and n3: a certificate in http.p12 expired on *"
    # The names of these files say nothing, so the transport port decides.
    responses "{\"/_ssl/certificates\": [$(listed a.p12 -3), $(listed b.p12 400)]}"
    shows 400 n1 n3
    shows -3 n2
    says 3 "!! n2: the transport certificate expired on *"
    says 3 " ! n1 and n3: a certificate in a.p12 expired on *"
}

@test "certificates that only the transport port shows" {
    info "$OPENSEARCH"
    responses '{"/_ssl/certificates": 400}'
    says 0 "transport certificates: *no handshake with the transport port (*)"
    shows 9 n1 n2 n3
    says 0 " ! n1, n2 and n3: the transport certificate expires in 9 days, on *"
    shows -3 n2 n3
    refused "n2 and n3: the transport certificate expired on *" expired_certificates
}

@test "a certificate that could expire during a trial is refused" {
    info "$TLS"
    responses "{\"/_ssl/certificates\": [$(listed node.pem '50 minutes 0')]}"
    says 0 " ! n1, n2 and n3: a certificate in node.pem expires on * UTC; renew it"
    says 3 "!! n1, n2 and n3: the transport certificate expires on * UTC, perhaps during a trial, so *" \
        --set limits.rejoin=1h
}

# bats test_tags=slow
@test "a node that does not know where the others are" {
    info '{"n1": {"settings": {"discovery": null}}}'
    refused "n1: discovery.seed_hosts is not set" missing_seeds
    # These addresses are only compared, since the nodes use no TLS.
    info '{"n1": {"transport_address": "127.0.0.1:9300", "settings": {"discovery": {"seed_hosts": "n1, localhost:9300"}}}}'
    says 3 "!! n1: discovery.seed_hosts names only the node itself, so *"
    info '{"n1": {"transport_address": "127.0.0.1:9301", "settings": {"discovery": {"seed_hosts": ["127.0.0.1"]}}}}'
    says 3 "!! n1: discovery.seed_hosts names only loopback addresses of no master-eligible node, so *"
    info '{"n1": {"settings": {"discovery": null}}, "n2": {"transport_address": "127.0.0.1:9301"}}'
    is_quiet
    info '{"n1": {"settings": {"discovery": {"seed_hosts": ["192.0.2.51"]}}}}'
    says 0 " ! n1: discovery.seed_hosts has the transport address of no other master-eligible node, so *"
    [[ $output != *"ok the seed hosts"* ]]
    info '{"*": {"settings": {"discovery": {"seed_hosts": null, "seed_providers": "file"}}}}'
    is_quiet
    says 0 "seed hosts: they come from discovery.seed_providers"
    # A node that is paused keeps what it knows.
    info '{"n1": {"settings": {"discovery": null}}}'
    is_quiet --set factors.fault=pause --set 'cluster.command.pause=[echo, "{node}"]' \
        --set 'cluster.command.resume=[echo, "{node}"]'
}

# bats test_tags=slow
@test "initial master nodes that are still set are advice, which run does not repeat" {
    info '{"*": {"settings": {"cluster": {"initial_master_nodes": ["n1"]}}}}'
    says 0 " ! n1, n2 and n3: cluster.initial_master_nodes is still set, so *"
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite > said 2>&1
    run grep initial_master_nodes said
    [ "$status" -eq 1 ]
}

# bats test_tags=slow
@test "an upgrade that is half done, and nobody to take over" {
    info '{"*": {"version": "8.19.10"}, "n2": {"version": "8.19.9"}}'
    refused "n2: version 8.19.9 is older than the 8.19.10 of the other nodes" upgrade
    info '{"n1": {"version": "9.2.0"}}'
    says 0 " ! n2 and n3: version 8.19.0 is older than the 9.2.0 of other nodes, so *"
    info '{"n3": {"roles": ["master", "voting_only"]}}'
    is_quiet
    info '{"*": {"roles": ["master", "voting_only"]}, "n1": {"roles": ["master"]}}'
    refused "n1: all other master-eligible nodes are voting-only" quorum_loss
    is_quiet --set factors.target=non_master
}

# bats test_tags=slow
@test "a cluster that is read-only, and data in memory" {
    responses '{"/_cluster/state/blocks": {"blocks": {"global": {"6": {"description": "cluster read-only (api)"}}}}}'
    says 3 "!! the cluster is read-only (cluster.blocks.read_only), so *; reset that setting" --set factors.fault=noop
    responses '{"/_nodes/stats/fs": {"nodes": {"id-n1": {"fs": {"data": [{"type": "tmpfs"}]}}}}}'
    says 0 " ! n1: the data is in memory (tmpfs), so it is lost when the machine restarts; *"
    run rejoin run "$sim/plan.yml" --yes --db drill.sqlite
    [ "$status" -eq 0 ]
    [[ $output == *"warning: n1: the data is in memory"* ]]
}

# data_on TYPE: the file system of n1's data
data_on() { responses "{\"/_nodes/stats/fs\": {\"nodes\": {\"id-n1\": {\"fs\": {\"data\": [{\"type\": \"$1\"}]}}}}${2:+, $2}}"; }

@test "data that may not outlive a stop needs a copy on a node that stays up" {
    local memory='n1: the data is in memory (tmpfs)' exposed='and index shop may have no copy on a node that stays up'
    data_on tmpfs
    echo '{"shop": ["n1"]}' > "$sim/indices"
    says 0 " ! $memory, so it is lost when the machine restarts; *"
    info '{"*": {"build_type": "tar", "jvm": {"pid": 1}}}'
    refused "$memory, $exposed" data_loss
    data_on overlay
    says 3 "!! n1: the data is on no volume, $exposed, so *"
    data_on ext4
    says 0 "data folders of n1: only a plan with the driver docker or kubernetes sees the volumes"
    data_on tmpfs
    echo '{"shop": ["n1", "n2"], "logs": ["n3"], "rejoin-drill-x": ["n1"]}' > "$sim/indices"
    says 0 " ! $memory, so it is lost when the container restarts; *"
    says 3 "!! $memory, $exposed, so *" --set factors.target=majority --set 'allow=[quorum_loss]'
    data_on tmpfs '"/_cluster/state/routing_table": 403'
    says 3 "!! $memory, and the cluster does not tell whether it has other copies, so *"
}

@test "a pod whose data lies beside its volume, or in one that is in memory" {
    # folder PATH MOUNT TYPE: of every node; the pods have a persistent volume at /srv
    folder() {
        local node="{\"fs\": {\"data\": [{\"path\": \"$1\", \"mount\": \"$2\", \"type\": \"$3\"}]}}"
        responses "{\"/_nodes/stats/fs\": {\"nodes\": {\"id-n1\": $node, \"id-n2\": $node, \"id-n3\": $node}}}"
    }
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_kube.py" "$sim" "$PWD/api" 3>&- &
    api_pid=$!
    wait_for test -S api
    python3 - "$sim/plan.yml" "$PWD/api" << 'END'
import json, sys
plan = json.load(open(sys.argv[1]))
plan["cluster"] = {"driver": "kubernetes", "sizes": plan["cluster"]["sizes"], "kubernetes": {"host": "unix://" + sys.argv[2]}}
json.dump(plan, open(sys.argv[1], "w"))
END
    folder /data '/ (overlay)' overlay
    says 0 " ! n2: pod logs/n2 has no volume at /data, so a stop may lose its data; *"
    echo '{"shop": ["n2"]}' > "$sim/indices"
    refused "n2: pod logs/n2 has no volume at /data, and index shop may have no copy on a node that stays up" data_loss
    folder /data '/srv (/dev/sdb)' ext4 # a link
    says 0 "ok the data folders outlive a stop"
    folder /srv/data '/srv (tmpfs)' tmpfs
    says 3 "!! n2: the data is in memory (tmpfs), and index shop *"
}

@test "archived settings are refused, with the request that removes them" {
    local so='so it refuses every change of a setting; send PUT /_cluster/settings' all='{"archived.\*": null}'
    responses '{"/_cluster/settings": {"persistent": {"archived.a.b": "1"}, "transient": {}}}'
    says 3 "!! the cluster has the setting archived.a.b, $so {\"persistent\": $all}" --set factors.fault=noop
    run rejoin run "$sim/plan.yml" --yes --db refused.sqlite
    [[ $status -eq 3 && $output == *'error: '*': the cluster has the setting archived.a.b, '* ]]
    [ ! -e "$sim/requests" ] || [ "$(grep -c PUT "$sim/requests")" -eq 0 ]
    run rejoin check --hosts "$(grep -oE -m1 'http://[0-9.:]+' "$sim/plan.yml" | head -n 1)"
    [[ $status -eq 0 && $output == *' ! the cluster has the setting archived.a.b, '* ]]
    responses '{"/_cluster/settings": {"persistent": {}, "transient": {"archived.c": "1"}}}'
    says 3 "!! the cluster has the setting archived.c, $so {\"transient\": $all}"
    responses '{"/_cluster/settings": {"persistent": {"archived.a": "1"}, "transient": {"archived.c": ["1"]}}}'
    says 3 "!! the cluster has the settings archived.a and archived.c, $so {\"persistent\": $all, \"transient\": $all}"
    responses '{"/_cluster/settings": {"persistent": {"cluster.metadata.archived.a": "archived.b"}}}'
    is_quiet
}

@test "shard allocation that was left off" {
    responses '{"/_cluster/settings": {"transient": {"cluster.routing.allocation.enable": "primaries"},
                                       "persistent": {"cluster.routing.allocation.enable": "all"}}}'
    refused "the transient setting cluster.routing.allocation.enable is primaries" unassigned_shards
    echo '{"shop": ["n1"]}' > "$sim/indices"
    says 0 " ! the transient setting cluster.routing.allocation.enable is primaries, so no replica is allocated; *"
}

@test "shard allocation that the file of the next master turns off" {
    info '{"n2": {"settings": {"cluster": {"routing": {"allocation": {"enable": "none"}}}}}}'
    says 0 " ! n2: the node setting cluster.routing.allocation.enable is none, so *"
    [[ $output != *"ok shard allocation"* ]]
    responses '{"/_cluster/settings": {"persistent": {"cluster.routing.allocation.enable": "all"}}}'
    says 0 "ok shard allocation is enabled"
}

# disk_of_n1 TOTAL_GB AVAILABLE_GB [WATERMARK]: the other disks are empty
disk_of_n1() {
    local empty='{"fs": {"data": [{"total_in_bytes": 1e13, "available_in_bytes": 1e13}]}}' settings=
    [[ -z ${3:-} ]] || settings=", \"/_cluster/settings\": {
        \"persistent\": {\"cluster.routing.allocation.disk.watermark.low\": \"$3\"},
        \"defaults\": {\"cluster.routing.allocation.disk\": {\"threshold_enabled\": \"${THRESHOLD:-true}\",
                                                           \"watermark.low.max_headroom\": \"200GB\"}}}"
    responses "{\"/_nodes/stats/fs\": {\"nodes\": {\"id-n2\": $empty, \"id-n3\": $empty, \"id-n1\": {\"fs\": {\"data\": [
        {\"total_in_bytes\": $(($1 << 30)), \"free_in_bytes\": $(($1 << 30)), \"available_in_bytes\": $(($2 << 30))}]}}}}$settings}"
}

@test "without the routing table, it says that replicas were not checked" {
    responses '{"/_cluster/settings": {"transient": {"cluster.routing.allocation.enable": "none"}},
                "/_cluster/state/routing_table": 403}'
    says 0 "shard allocation: these credentials may not GET /_cluster/state/routing_table"
}

# bats test_tags=slow
@test "a disk above the low watermark" {
    local full="n1: the disk is 87 % full and above the low watermark"
    disk_of_n1 100 13
    refused "$full" unassigned_shards
    disk_of_n1 10000 1300 # more than the headroom
    is_quiet
    disk_of_n1 10000 1300 0.85
    says 3 "!! $full, so *"
    disk_of_n1 100 13 12gb
    is_quiet
    THRESHOLD=false disk_of_n1 100 13 85%
    is_quiet
    disk_of_n1 100 13 14000mb
    echo '{"shop": ["n1", "n2"]}' > "$sim/indices"
    says 3 "!! $full, so *" # n3 has room, but may be of another tier
    echo '{"shop": ["n2", "n3"], "logs": ["n1"]}' > "$sim/indices"
    says 0 " ! $full; free some space"
}

# bats test_tags=slow
@test "shutdown records that were left behind" {
    responses '{"/_nodes/shutdown": {"nodes": [{"node_id": "id-n1", "type": "RESTART"}]}}'
    says 0 " ! n1: there is a shutdown record of type RESTART; *DELETE /_nodes/id-n1/shutdown"
    responses '{"/_nodes/shutdown": {"nodes": [{"node_id": "id-n2", "type": "REMOVE"}]}}'
    refused "n2: there is a shutdown record of type REMOVE (/_nodes/id-n2/shutdown)" unassigned_shards
}

@test "the checks are repeated before every fault" {
    echo '{"n3": {"settings": {"discovery": null}}}' > later
    run rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set trials=3 --set "hooks.after_trial=cp $PWD/later $sim/info"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"not ready for the next fault: n3: discovery.seed_hosts is not set, so "* ]]
    [ "$(sqlite3 drill.sqlite "SELECT count(*) FROM step WHERE action = 'stop'")" -eq 1 ]
    all_up
    rm "$sim/info"
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set trials=3 --resume
    [ "$(sqlite3 drill.sqlite "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -eq 3 ]
}

@test "if they fail, hooks.after_trial still undoes what hooks.before_trial did" {
    echo '{"n3": {"settings": {"discovery": null}}}' > later
    run rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set "hooks.before_trial=cp later $sim/info" \
        --set "hooks.after_trial=echo \$REJOIN_OUTCOME >> seen"
    [ "$status" -eq 3 ]
    [ "$(cat seen)" = gate_failed ]
}

# bats test_tags=slow
@test "during a drill, only a node that was restarted gets another handshake" {
    info "$OPENSEARCH"
    shows 400 n1 n2 # n3 shows nothing
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set trials=2
    # One before the drill, and one before its first fault.
    [ "$(handshakes)" = "n1 n1 n1 n2 n2 n3 n3" ]
}

@test "without a plan: no word of allow, and what only concerns a restart by hand" {
    # check_hosts STATUS LINE
    check_hosts() {
        run rejoin check --hosts "$(grep -om1 '127.0.0.1:[0-9]*' "$sim/plan.yml")" --connect
        echo "$output"
        [ "$status" -eq "$1" ]
        [[ $output == *"  $2"* && $output != *"add allow"* && $output != *"during the drill"* ]]
    }
    info '{"n2": {"settings": {"discovery": null}}}'
    check_hosts 3 "!! n2: discovery.seed_hosts is not set, so the node would not find its cluster after a restart; list"
    info '{"*": {"roles": ["master", "voting_only"]}, "n1": {"roles": ["master"]}}'
    check_hosts 3 "!! n1: all other master-eligible nodes are voting-only"
    info '{}'
    responses '{"/_cluster/settings": {"persistent": {"cluster.routing.allocation.enable": "primaries"}}}'
    check_hosts 0 " ! the persistent setting cluster.routing.allocation.enable is primaries; reset it after the restart"
    responses '{}'
    touch "$sim/moved-n3"
    check_hosts 0 "whether n3 responds to clients: not reachable from here"
    sim_end
    sim_start "$BATS_TEST_TMPDIR/alone" 1
    check_hosts 0 " ! the cluster has no master"
}

@test "responses of the wrong shape are no reason to refuse" {
    info '{"*": {"version": 8, "roles": "master", "transport_address": "[", "plugins": [1, {"name": "opensearch-security"}]},
           "n1": {"transport_address": "n1:99999999999999999999", "settings": {"transport": {"port": "-9--99999999999999999999"},
                                                                               "discovery": {"seed_hosts": [1, "", "]:"]}}}}'
    responses '{"/_ssl/certificates": [1, {"has_private_key": true, "expiry": "soon"}], "/_nodes/shutdown": {"nodes": [{}]},
                "/_nodes/stats/fs": {"nodes": {"id-n1": {"fs": {"data": [{"total_in_bytes": "much"}, 7]}}}},
                "/_cluster/state/blocks": []}'
    says 0 "transport certificates of n1: no handshake with the transport port (not an IP address with a port)"
    [[ $output == *"versions: the cluster does not tell"* && $output == *"voting-only nodes: the cluster does not tell"* ]]
    [[ $output != *"ok the disks"* ]]
}
