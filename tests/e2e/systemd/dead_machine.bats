#!/usr/bin/env bats
# "Drill a dead machine" of docs/drill.md, on hosts with a real systemd and sudo: with host names, TLS, a password, and the
# manual's sudo rule. The operator is not root, and types only what the guide and rejoin print.
# shellcheck disable=SC2154 # what bats' run sets
load ../common
load ../services

bats_require_minimum_version 1.5.0

HOSTS=(es1 es2 es3)

ops() { "$E2E/systemd/lab" ops "$@"; }
on() { "$E2E/systemd/lab" on "$@"; }

setup() {
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    work=$LAB/operator
    cd "$work" || return 1
}

teardown() { [[ -n $LAB_WHY ]] || check_or_keep_recordings; }

# guide VERB: prints the guide's command
guide() { sed -n '/^## Drill a dead machine/,/^## /p' "$E2E/../../docs/drill.md" | grep "^rejoin $1 "; }

# suggested REGEX: prints the command at the end of the line of $output that begins like this
suggested() { grep -oP "^$1 \Krejoin .*" <<< "$output"; }

# Prints the lines for elasticsearch.yml that $output advises.
advised_settings() { grep -oP '^ +\K[a-z_]+(\.[a-z_]+)+: \S+$' <<< "$output"; }

# enter STATUS COMMAND: the operator's shell runs the command, which must exit with this status. Sets $output.
enter() {
    echo "\$ $2"
    [ -n "$2" ]
    run ops bash -c "$2" < /dev/null
    echo "$output"
    [ "$status" -eq "$1" ]
}

get() { ops bash -c "curl -fsS -m 120 --cacert http_ca.crt -u \"elastic:\$ES_PASSWORD\" 'https://es1:9200$1'"; }

# Prints what a drill must leave as it was: each host's firewall and service, and the settings, which include the lock.
state_of_lab() {
    local host
    for host in "${HOSTS[@]}"; do
        on "$host" nft list ruleset
        on "$host" systemctl is-active elasticsearch
    done
    get /_cluster/settings
}

# is_proper_drill DB: after the run that has set $output
is_proper_drill() {
    local hash
    hash=$(sql "$1" "SELECT lower(hex(head)) FROM study_seal")
    [[ $output == *"audit hash: $hash"* ]]
    ops rejoin verify "$1" --head "$hash"
    [ "$(recorded_hosts "$1")" = "${HOSTS[*]}" ]
    [ "$(sql "$1" "SELECT DISTINCT outcome FROM trial")" = recovered ]
    [ "$(sql "$1" "$OPEN")" -eq 0 ]
    [ "$(sql "$1" "SELECT count(DISTINCT node_id) FROM log_event")" -eq 3 ]
    state_of_lab > "$BATS_TEST_TMPDIR/after"
    diff "$BATS_TEST_TMPDIR"/{before,after}
}

@test "the guide's dead machine misses the RTO, and passes after the steps that rejoin prints" {
    local host settings restart repeat
    # On a busy machine, a node's start and a TLS handshake can take longer than the default limits.
    local options='--yes --set limits.rejoin=10m --set limits.gate=5m --set poll.timeout=10s'
    state_of_lab > "$BATS_TEST_TMPDIR/before"
    run ! ops ssh es1 sudo -n true

    enter 3 "$(guide init)"
    enter 0 "$(suggested ' +')"
    enter 0 "$(guide check)"
    settings=$(advised_settings)

    enter 1 "$(guide run) --set trials=1 $options"
    [[ $output == *Failed:* ]]
    [ "$(advised_settings)" = "$settings" ]
    restart=$(suggested 'To restart .*?')
    repeat=$(suggested 'To repeat .*?')
    is_proper_drill machine.sqlite

    for host in "${HOSTS[@]}"; do on "$host" tee -a /etc/elasticsearch/elasticsearch.yml <<< "$settings"; done
    enter 0 "$restart"
    is_proper_drill "${restart##* }"
    [ "$(sql "${restart##* }" "SELECT victim FROM v_trial ORDER BY victim" | xargs)" = "${HOSTS[*]}" ]

    enter 0 "$(guide check)"
    [ -z "$(advised_settings)" ]
    enter 0 "$repeat"
    [[ $output == *Passed:* ]]
    is_proper_drill "${repeat##* }"
    [ "$(sql "${repeat##* }" "SELECT fault FROM v_trial")" = vanish ]
}
