#!/usr/bin/env bats
# data/examples: the rules that notice failures, and their probe. tests/e2e/http/alerts.bats has them on real nodes.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim is sim_start's
load ../common/sim_common.bash

setup() {
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    probe=$root/data/examples/change-probe
    cd "$BATS_TEST_TMPDIR" || return 1
}

teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

start_cluster() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    mapfile -t urls < <(grep -oE 'http://127.0.0.1:[0-9]+' "$sim/plan.yml")
    mkdir textfiles
}

probe_value() { curl -fsS "${urls[1]}/_cluster/settings" | grep -oP 'change_probe": *"\K[^"]+'; }

@test "failure-alerts.yml: each failure fires its rule, and a healthy cluster none" {
    promtool --version || skip "promtool is missing"
    promtool check rules --lint-fatal "$root/data/examples/failure-alerts.yml" "$root/data/studies/alerts/usual.yml"
    promtool test rules "$root/tests/cases/alerts/failure-alerts.test.yml"
}

@test "change-probe: makes a real change each time, through the first node that accepts it" {
    local began first
    start_cluster
    began=$(date +%s)
    "$probe" shop textfiles "${urls[@]}"
    [ "$(grep -c PUT "$sim/requests")" -eq 1 ]
    [ "$(ls textfiles)" = change-probe-shop.prom ]
    [ "$(sed -n 's/^elasticsearch_change_accepted_timestamp_seconds{cluster="shop"} //p' textfiles/*)" -ge "$began" ]
    first=$(probe_value)

    rm "$sim/up-n1"
    wait_for bash -c "! curl -fs ${urls[0]}/_cluster/settings"
    "$probe" shop textfiles "${urls[@]}"
    [ "$(probe_value)" != "$first" ]

    promtool --version || skip "promtool is missing"
    promtool check metrics < textfiles/change-probe-shop.prom
}

@test "change-probe: if no node accepts the change, it fails and keeps the last time" {
    start_cluster
    echo before > textfiles/change-probe-shop.prom
    touch "$sim/need-auth"
    run "$probe" shop textfiles "${urls[@]}"
    [ "$status" -eq 1 ]
    [ "${lines[2]}" = "change-probe: a node answered with status 401" ]
    [ "$(cat textfiles/*)" = before ]

    echo 'user = "probe:secret"' > .curlrc
    CURL_HOME=$PWD "$probe" shop textfiles "${urls[@]}"
    grep -q '^elasticsearch_change_accepted' textfiles/*

    run "$probe" shop textfiles
    [ "$status" -eq 2 ]
}
