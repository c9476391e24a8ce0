#!/usr/bin/env bats
# What check says that a role needs, if the cluster does not report what the credentials may do. On real nodes,
# tests/e2e/https/tls.bats and opensearch_security.bats show that these privileges are enough.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    export PASSWORD=secret
    user=(--user drill --password-env PASSWORD)
}

teardown() { sim_end; }

check() {
    rejoin check "$sim/plan.yml" --connect "$@" > said
    cat said
}

@test "OpenSearch: the names are its own, and only those that the plan needs" {
    local bulk=indices:data/write/bulk base="cluster_monitor, cluster:admin/settings/update"
    touch "$sim/opensearch"
    check "${user[@]}"
    grep 'the drill needs cluster_monitor and cluster:admin/settings/update$' said
    check "${user[@]}" --set probe.search=1s
    grep "the drill needs $base and $bulk\$" said
    grep 'probe.search .* needs the privileges create_index, index, read and indices:admin/delete on rejoin-drill-\*$' said
    check "${user[@]}" --set probe.write=1s --set factors.fault=handover
    grep "the drill needs $base, cluster:admin/voting_config/\\*, $bulk and indices:data/read/mget\$" said
    grep 'probe.write .* indices:admin/delete on ' said
    [ "$(grep -c 'these credentials have' said)" -eq 0 ]
}

@test "Elasticsearch: so are its names" {
    check "${user[@]}" --set probe.search=1s --set probe.write=1s
    grep 'the drill needs monitor and cluster:admin/settings/update$' said
    [ "$(grep -c 'needs the privileges create_index, index, read and delete_index on ' said)" -eq 2 ]
}

@test "without credentials, no cluster privileges are named" {
    check
    grep '^ready: ' said
    [ "$(grep -c 'cluster privileges' said)" -eq 0 ]
}

@test "Elasticsearch 7 is asked only if it has security" {
    echo 7.17.28 > "$sim/version"
    echo '{"/_security/_authenticate": 405}' > "$sim/responses"
    check
    [ ! -s "$sim/requests" ]
    echo '{"/_security/_authenticate": {"username": "drill"}}' > "$sim/responses"
    check
    grep _has_privileges "$sim/requests"
}

@test "a role without privileges on the test index is refused for probe.write" {
    local granted='{"/_security/user/_has_privileges": {"index": {"rejoin-drill-*":
        {"create_index": true, "index": true, "read": true, "delete_index": true}}}}'
    echo "$granted" > "$sim/responses"
    check "${user[@]}" --set probe.write=1s
    grep 'ok probe.write: these credentials have ' said
    echo "${granted//true/false}" > "$sim/responses"
    run rejoin check "$sim/plan.yml" --connect "${user[@]}" --set probe.write=1s
    [ "$status" -eq 3 ]
    [[ $output == *'probe.write: these credentials lack create_index, '*'or remove probe.write'* ]]
}
