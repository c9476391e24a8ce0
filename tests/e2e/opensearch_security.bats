#!/usr/bin/env bats
# OpenSearch with its security plugin and the demo configuration, as its packages and images come, and a user who has the
# roles of docs/credentials.md.
# shellcheck disable=SC2154 # what bats' run sets
load common
load services
load secured

DIST=opensearch-2.19.1
PLUGIN=build/dist/opensearch-security-2.19.1.0

setup_file() {
    [[ -e build/dist/$DIST/.complete && -e $PLUGIN/.complete ]] || return 0
    services_start "$DIST" install_security_plugin "$PLUGIN"
}

teardown_file() { [ -z "${SERVICE_DIR-}" ] || services_end; }

# as_admin METHOD PATH [BODY]
as_admin() {
    curl -sS --fail-with-body --cacert "$SERVICE_TLS/ca.pem" -u "$SERVICE_USER:$SERVICE_PASSWORD" -X "$1" \
        -H 'Content-Type: application/json' ${3:+-d "$3"} "https://127.0.0.1:$((FIRST_PORT + 1))$2"
}

# The user drill gets the documented roles and no other. By default, everybody also has own_index, which hides a lack of
# cluster permissions.
add_user() {
    local api=/_plugins/_security/api role
    for role in rejoin rejoin_more; do
        as_admin PUT "$api/roles/$role" "$(sed -n "\\|^PUT $api/roles/$role\$|,/^\`/{ /^[{ ]/p }" "$E2E/../../docs/credentials.md")"
    done
    as_admin PUT "$api/internalusers/drill" \
        "{\"password\": \"$SERVICE_PASSWORD\", \"opendistro_security_roles\": [\"rejoin\", \"rejoin_more\"]}"
    as_admin DELETE "$api/rolesmapping/own_index"
}

# knows_user NODE: a new user reaches each node a moment later, and the first login is slow on a busy machine
knows_user() { SERVICE_USER=drill FIRST_PORT=$((FIRST_PORT + $1 - 1)) get /_nodes/_local/jvm; }

is_audited() { get "/security-auditlog-*/_count?q=audit_category:$1" | grep '"count":[1-9]'; }

# Reads the nodes' logs, because the audit log also has MISSING_PRIVILEGES for a missing shard, even for the user admin.
refused_requests() { zgrep -h 'No .*-level perm match' "$SERVICE_DIR"/n?/logs/e2e*.log*; }

@test "from one address to verify, as the README has it, with the documented roles" {
    local command node
    [ -n "${SERVICE_DIR-}" ] || skip "OpenSearch or its security plugin was not fetched: make dist-versions"
    add_user
    stand_in_for_systemd
    export DOCKER_HOST=unix:///nonexistent

    run rejoin init --hosts "127.0.0.1:$((FIRST_PORT + 1))" -o drill.yml
    echo "$output"
    [ "$status" -eq 3 ]
    command=${lines[-1]}
    await is_audited FAILED_LOGIN
    cp "$SERVICE_TLS/ca.pem" root-ca.pem
    export OPENSEARCH_PASSWORD=$SERVICE_PASSWORD
    for node in 1 2 3; do await knows_user "$node"; done
    # If this test itself runs in a service, init only writes a draft, which leaves the nodes' service to the user.
    bash -c "${command/--user admin/--user drill} --set cluster.driver=command"
    sed -i 's/ SERVICE/ opensearch@{node}/; s/^  fault: stop/  fault: handover/; s/^trials: 3/trials: 1/' drill.yml
    printf '%s\n' '  rejoin: 600s' 'probe: {search: 500ms, write: 500ms}' 'poll: {timeout: 30s, rejoin: 200ms}' >> drill.yml

    await cluster_is_green
    rejoin check drill.yml --connect > checked
    # check names all that the roles have.
    privileges=$(get /_plugins/_security/api/roles | python3 -c 'import json, sys
roles = json.load(sys.stdin)
for role in roles["rejoin"], roles["rejoin_more"]:
    print(*role["cluster_permissions"], *(a for i in role["index_permissions"] for a in i["allowed_actions"]))')
    [ -n "$privileges" ]
    for privilege in $privileges; do
        grep -F " $privilege" <(grep ' needs ' checked)
    done

    rejoin run drill.yml --db drill.sqlite --yes
    [ "$(sql drill.sqlite "SELECT outcome FROM trial")" = recovered ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM probe_interval WHERE state = 'ok'")" -gt 0 ]
    [ "$(sql drill.sqlite "SELECT found > 0 AND lost = 0 FROM write_count")" -eq 1 ]
    [ "$(sql drill.sqlite "SELECT shards > 0 AND shards_reused + shards_copied > 0 FROM v_amount")" -eq 1 ]
    rejoin workbook drill.sqlite
    unzip -tq drill.xlsx
    rejoin archive drill.sqlite
    rejoin verify drill.sqlite

    # A rebuild needs no further privilege.
    as_admin PUT '/shop?wait_for_active_shards=all' '{"settings": {"number_of_shards": 3}}'
    rejoin run drill.yml --db rebuild.sqlite --yes --set 'factors={fault: kill, target: data, until: rebuilt}'
    [ "$(sql rebuild.sqlite "SELECT rebuild_s > 0 AND had_write_copy AND fullest_used_bytes > 0 FROM v_rebuild")" -eq 1 ]

    nothing_stays_done drill.sqlite
    get /_cat/indices | tee indices
    grep -F security-auditlog indices
    [ "$(grep -c rejoin-drill indices)" -eq 0 ]
    await is_audited SSL_EXCEPTION
    run refused_requests
    echo "$output"
    [ "$status" -eq 1 ]

    # The logs do show both kinds of refusal.
    SERVICE_USER=drill run get /_snapshot
    SERVICE_USER=drill run get '/security-auditlog-*/_count'
    refused_requests | grep 'No cluster-level'
    refused_requests | grep 'No index-level'
}
