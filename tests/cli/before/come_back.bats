#!/usr/bin/env bats
# Would the node come back? check --connect says what would happen, and run refuses it before any fault.
# The wording and the rare cases are in come_back.txt and certificates.txt of tests/cases/drills.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's
load ../common/catalog.bash
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    echo '{"shop": ["n1", "n2", "n3"]}' > "$sim/indices"
}

teardown() {
    [ -z "${api_pid:-}" ] || kill "$api_pid"
    sim_end
}

# says STATUS PATTERN [OPTION...]: check --connect exits with STATUS, and one of its lines matches. A message of
# messages.sed has its name there, and in $output.
says() {
    local line
    run rejoin check "$sim/plan.yml" --connect "${@:3}"
    output=$(messages <<< "$output")
    echo "$output"
    [ "$status" -eq "$1" ]
    while IFS= read -r line; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ $line != "  "$2 ]] || return 0
    done <<< "$output"
    return 1
}

# is_quiet [OPTION...]: the cluster is ready, without a warning
is_quiet() {
    says 0 "ok \[green\]" "$@"
    [[ $output != *" ! "* ]]
}

# refused CAUSE ALLOW: by check and by run, unless the plan allows it
refused() {
    # Nothing advises a value with which the trial would fail.
    if [[ $2 == unassigned_shards ]]; then
        says 3 "!! $1*"
        [[ $output != *"allow: [$2]"* ]]
    else
        says 3 "!! $1*allow: \[$2\]"
    fi
    run rejoin run "$sim/plan.yml" --yes --db refused.sqlite
    echo "$output"
    [ "$status" -eq 3 ]
    # shellcheck disable=SC2053 # it is a pattern
    [[ $output == *"error: "*": "$1* ]]
    [ ! -e refused.sqlite ]
    all_up
    says 0 " ! $1* \[allowed $2\]" --set "allow=[$2]"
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
    [[ $output == *"ok [seed hosts]"*"ok [version 8.19.0]"*"ok [allocation]"*"ok [disks]"* ]]
    grep -vF '[zones unchecked]' <<< "$output" | grep -A1 -x 'not checked' | grep -qF '[hosts only]'
    [ ! -e "$sim/handshakes" ]
}

# bats test_tags=slow
@test "what the credentials may not ask, or the server does not tell, is not checked and stops no drill" {
    responses '{"/_nodes/settings,jvm,plugins": 403, "/_nodes/stats/fs": 500, "/_nodes/shutdown": 400,
                "/_cluster/state/blocks": 403}'
    says 0 "seed hosts: *credentials* GET /_nodes/settings,jvm,plugins"
    says 0 "disk watermarks: * 500 * GET /_nodes/stats/fs"
    [[ $output != *"ok [seed hosts]"* && $output != *"ok [disks]"* ]]
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite
    responses '{}'
    info '{"n2": {"settings": null}}'
    says 0 "seed hosts on n2: \[unknown\]"
}

# bats test_tags=slow
@test "certificates that Elasticsearch lists" {
    info "$TLS"
    responses "{\"/_ssl/certificates\": [$(listed ca.pem -9 ca), $(listed ca.pem 900 ca), $(listed ca.pem -9 other),
                $(listed node.pem 400)]}"
    is_quiet
    says 0 "ok \[certificates $(date -ud '400 days' +%Y-)*"
    responses "{\"/_ssl/certificates\": [$(listed ca.pem 29 ca), $(listed node.pem 400)]}"
    says 0 " ! n1, n2 and n3: * ca.pem * 29 days*"
    # The authority has an authority of its own.
    responses "{\"/_ssl/certificates\": [$(listed ca.pem 900 ca | sed 's/"issuer": "CN=ca"/"issuer": "CN=root"/'),
                $(listed root.pem 29 root), $(listed node.pem 400)]}"
    says 0 " ! n1, n2 and n3: * root.pem * 29 days*"
    [ ! -e "$sim/handshakes" ]
    responses "{\"/_ssl/certificates\": [$(listed node.pem 400)],
                \"n3/_ssl/certificates\": [$(listed http.p12 400), $(listed transport.p12 -3)]}"
    refused "n3: *certificate expired" expired_certificates
    says 0 "ok \[green\]" --set factors.fault=noop
}

# bats test_tags=slow
@test "an expired certificate that is not the one for transport is a warning" {
    info "$TLS"
    responses "{\"/_ssl/certificates\": [$(listed http.p12 -3), $(listed nodes.p12 400)]}"
    says 0 " ! n1, n2 and n3: * http.p12 expired *"
    # The names of these files say nothing, so the transport port decides.
    responses "{\"/_ssl/certificates\": [$(listed a.p12 -3), $(listed b.p12 400)]}"
    shows 400 n1 n3
    shows -3 n2
    says 3 "!! n2: *certificate expired *"
    says 3 " ! n1 and n3: * a.p12 expired *"
}

@test "certificates that only the transport port shows" {
    info "$OPENSEARCH"
    responses '{"/_ssl/certificates": 400}'
    says 0 "transport certificates: *handshake* (*)"
    shows 9 n1 n2 n3
    says 0 " ! n1, n2 and n3: *certificate * 9 days*"
    shows -3 n2 n3
    refused "n2 and n3: *certificate expired" expired_certificates
}

# bats test_tags=slow
@test "a node that does not know where the others are" {
    info '{"n1": {"settings": {"discovery": null}}}'
    refused "n1: discovery.seed_hosts *not set" missing_seeds
    # These addresses are only compared, since the nodes use no TLS.
    info '{"n1": {"transport_address": "127.0.0.1:9300", "settings": {"discovery": {"seed_hosts": "n1, localhost:9300"}}}}'
    says 3 "!! n1: discovery.seed_hosts *itself, so *"
    info '{"n1": {"transport_address": "127.0.0.1:9301", "settings": {"discovery": {"seed_hosts": ["127.0.0.1"]}}}}'
    says 3 "!! n1: discovery.seed_hosts *only loopback*"
    info '{"n1": {"settings": {"discovery": null}}, "n2": {"transport_address": "127.0.0.1:9301"}}'
    is_quiet
    info '{"n1": {"settings": {"discovery": {"seed_hosts": ["192.0.2.51"]}}}}'
    says 0 " ! n1: discovery.seed_hosts *transport address*"
    [[ $output != *"ok [seed hosts]"* ]]
    info '{"*": {"settings": {"discovery": {"seed_hosts": null, "seed_providers": "file"}}}}'
    is_quiet
    says 0 "seed hosts: *discovery.seed_providers"
    # A node that is paused keeps what it knows.
    info '{"n1": {"settings": {"discovery": null}}}'
    is_quiet --set factors.fault=pause --set 'cluster.command.pause=[echo, "{node}"]' \
        --set 'cluster.command.resume=[echo, "{node}"]'
}

# bats test_tags=slow
@test "initial master nodes that are still set are advice, which run does not repeat" {
    info '{"*": {"settings": {"cluster": {"initial_master_nodes": ["n1"]}}}}'
    says 0 " ! n1, n2 and n3: cluster.initial_master_nodes *"
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite > said 2>&1
    run grep initial_master_nodes said
    [ "$status" -eq 1 ]
}

# bats test_tags=slow
@test "an upgrade that is half done, and nobody to take over" {
    info '{"*": {"version": "8.19.10"}, "n2": {"version": "8.19.9"}}'
    refused "n2: * 8.19.9 * 8.19.10," upgrade
    info '{"n1": {"version": "9.2.0"}}'
    says 0 " ! n2 and n3: * 8.19.0 * 9.2.0, *replicas*"
    info '{"n3": {"roles": ["master", "voting_only"]}}'
    is_quiet
    info '{"*": {"roles": ["master", "voting_only"]}, "n1": {"roles": ["master"]}}'
    refused "n1: *voting-only" quorum_loss
    is_quiet --set factors.target=non_master
}

# bats test_tags=slow
@test "a cluster that is read-only, and data in memory" {
    responses '{"/_cluster/state/blocks": {"blocks": {"global": {"6": {"description": "cluster read-only (api)"}}}}}'
    says 3 "!! \[read-only cluster.blocks.read_only\]" --set factors.fault=noop
    responses '{"/_nodes/stats/fs": {"nodes": {"id-n1": {"fs": {"data": [{"type": "tmpfs"}]}}}}}'
    says 0 " ! n1: *tmpfs*machine*"
    run rejoin run "$sim/plan.yml" --yes --db drill.sqlite
    [ "$status" -eq 0 ]
    [[ $output == *"warning: n1: "*tmpfs* ]]
}

# data_on TYPE: the file system of n1's data
data_on() { responses "{\"/_nodes/stats/fs\": {\"nodes\": {\"id-n1\": {\"fs\": {\"data\": [{\"type\": \"$1\"}]}}}}${2:+, $2}}"; }

@test "data that may not outlive a stop needs a copy on a node that stays up" {
    data_on tmpfs
    echo '{"shop": ["n1"]}' > "$sim/indices"
    says 0 " ! n1: *tmpfs*machine*" --set allow=unavailable_indices
    info '{"*": {"build_type": "tar", "jvm": {"pid": 1}}}'
    refused "n1: *tmpfs* shop " data_loss
    data_on overlay
    says 3 "!! n1: *not on a volume* shop *"
    data_on ext4
    says 0 "data directories on n1: *docker or kubernetes*" --set allow=unavailable_indices
    data_on tmpfs
    echo '{"shop": ["n1", "n2"], "logs": ["n3"], "rejoin-drill-x": ["n1"]}' > "$sim/indices"
    says 0 " ! n1: *tmpfs*container*" --set allow=unavailable_indices
    says 3 "!! n1: *tmpfs* shop *" --set factors.target=majority --set 'allow=[quorum_loss]'
    data_on tmpfs '"/_cluster/state/routing_table": 403'
    says 3 "!! n1: *tmpfs*other copies*"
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
    says 0 " ! n2: pod logs/n2 has no volume at /data, so *"
    echo '{"shop": ["n2"]}' > "$sim/indices"
    refused "n2: pod logs/n2 * /data, * shop " data_loss
    folder /data '/srv (/dev/sdb)' ext4 # a link
    says 0 "ok \[data directories\]" --set allow=unavailable_indices
    folder /srv/data '/srv (tmpfs)' tmpfs
    says 3 "!! n2: *tmpfs* shop *"
}

@test "archived settings are refused, with the request that removes them" {
    local put='PUT /_cluster/settings' all='{"archived.\*": null}'
    responses '{"/_cluster/settings": {"persistent": {"archived.a.b": "1"}, "transient": {}}}'
    says 3 "!! * archived.a.b, * $put {\"persistent\": $all}" --set factors.fault=noop
    run rejoin run "$sim/plan.yml" --yes --db refused.sqlite
    [[ $status -eq 3 && $output == *'error: '*' archived.a.b, '* ]]
    [ ! -e "$sim/requests" ] || [ "$(grep -c PUT "$sim/requests")" -eq 0 ]
    run rejoin check --hosts "$(grep -oE -m1 'http://[0-9.:]+' "$sim/plan.yml" | head -n 1)"
    [ "$status" -eq 0 ]
    grep '^   ! .* archived\.a\.b, ' <<< "$output"
    responses '{"/_cluster/settings": {"persistent": {}, "transient": {"archived.c": "1"}}}'
    says 3 "!! * archived.c, * $put {\"transient\": $all}"
    responses '{"/_cluster/settings": {"persistent": {"archived.a": "1"}, "transient": {"archived.c": ["1"]}}}'
    says 3 "!! * archived.a and archived.c, * $put {\"persistent\": $all, \"transient\": $all}"
    responses '{"/_cluster/settings": {"persistent": {"cluster.metadata.archived.a": "archived.b"}}}'
    is_quiet
}

@test "shard allocation that was left off" {
    responses '{"/_cluster/settings": {"transient": {"cluster.routing.allocation.enable": "primaries"},
                                       "persistent": {"cluster.routing.allocation.enable": "all"}}}'
    refused "*transient* cluster.routing.allocation.enable * primaries" unassigned_shards
    echo '{"shop": ["n1"]}' > "$sim/indices"
    says 0 " ! *transient* cluster.routing.allocation.enable * primaries, *no replica*" --set allow=unavailable_indices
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

# bats test_tags=slow
@test "a disk above the low watermark" {
    local full="n1: * 87% *watermark"
    disk_of_n1 100 13
    refused "$full" unassigned_shards
    disk_of_n1 10000 1300 # more than the headroom
    is_quiet
    disk_of_n1 10000 1300 0.85
    says 3 "!! $full*"
    disk_of_n1 100 13 12gb
    is_quiet
    THRESHOLD=false disk_of_n1 100 13 85%
    is_quiet
    disk_of_n1 100 13 14000mb
    echo '{"shop": ["n1", "n2"]}' > "$sim/indices"
    says 3 "!! $full*" # n3 has room, but may be of another tier
    echo '{"shop": ["n2", "n3"], "logs": ["n1"]}' > "$sim/indices"
    says 0 " ! $full; *" --set allow=unavailable_indices # n1 has only a primary
}

# bats test_tags=slow
@test "shutdown records that were left behind" {
    responses '{"/_nodes/shutdown": {"nodes": [{"node_id": "id-n1", "type": "RESTART"}]}}'
    says 0 " ! n1: * RESTART; *DELETE /_nodes/id-n1/shutdown"
    responses '{"/_nodes/shutdown": {"nodes": [{"node_id": "id-n2", "type": "REMOVE"}]}}'
    refused "n2: * REMOVE (/_nodes/id-n2/shutdown)" unassigned_shards
}

@test "the checks are repeated before every fault" {
    echo '{"n3": {"settings": {"discovery": null}}}' > later
    run rejoin run "$sim/plan.yml" --yes --db drill.sqlite --set trials=3 --set "hooks.after_trial=cp $PWD/later $sim/info"
    echo "$output"
    [ "$status" -eq 3 ]
    messages <<< "$output" | grep -F '[no next fault] n3: discovery.seed_hosts '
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

@test "responses of the wrong shape are no reason to refuse" {
    info '{"*": {"version": 8, "roles": "master", "transport_address": "[", "plugins": [1, {"name": "opensearch-security"}]},
           "n1": {"transport_address": "n1:99999999999999999999", "settings": {"transport": {"port": "-9--99999999999999999999"},
                                                                               "discovery": {"seed_hosts": [1, "", "]:"]}}}}'
    responses '{"/_ssl/certificates": [1, {"has_private_key": true, "expiry": "soon"}], "/_nodes/shutdown": {"nodes": [{}]},
                "/_nodes/stats/fs": {"nodes": {"id-n1": {"fs": {"data": [{"total_in_bytes": "much"}, 7]}}}},
                "/_cluster/state/blocks": []}'
    says 0 "transport certificates on n1: *handshake* (not an IP address with a port)"
    [[ $output == *"versions: [unknown]"* && $output == *"voting-only nodes: [unknown]"* ]]
    [[ $output != *"ok [disks]"* ]]
}

@test "one stuck index among 10,000 shards is found with a few requests, and no cluster gets more than 200" {
    python3 - "$sim/responses" << 'END'
import json
import sys

copies = [{"state": "STARTED", "node": f"id-n{i}", "primary": i == 1} for i in (1, 2)]
indices = {f"logs-{i}": {"shards": dict.fromkeys(range(10), copies)} for i in range(1000)}
rules = {"logs-999": {"settings": {"index": {"routing": {"allocation": {"require": {"_name": "nowhere"}}}}}}}
routing = {"/_cluster/state/routing_table": {"routing_table": {"indices": indices}}}
json.dump(routing | {"/_cluster/state/metadata": {"metadata": {"indices": rules}}}, open(sys.argv[1], "w"))
json.dump(routing | {"/_cluster/state/metadata": 403}, open("without-settings", "w"))
END
    echo logs-999 > "$sim/stuck"
    says 3 '!! n1 and n2: *logs-999*'
    [ "$(wc -l < "$sim/explained")" -eq 4 ]

    rm "$sim/explained"
    mv without-settings "$sim/responses"
    says 0 'allocation rules: * of 2000 kinds*'
    [ "$(wc -l < "$sim/explained")" -le 200 ]
}
