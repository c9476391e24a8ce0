#!/usr/bin/env bats
# probe.alerts: which alerts count, what a monitoring system in trouble is recorded as, and who gets which secret.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's, monitor_start's and bats's
load ../common/sim_common.bash
load ../common/monitor_common.bash

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    monitor_start "$BATS_TEST_TMPDIR/monitor"
    drill=(rejoin run "$sim/plan.yml" --yes --db d.sqlite --set probe.alerts.every=50ms --set probe.alerts.wait=0s
        --set poll.fast=100ms --set poll.timeout=20s)
    prometheus=(--set "probe.alerts.prometheus=$monitor_url")
}

teardown() {
    [ ! -e said ] || cat said
    for pid in ${drill_pid:-} ${front_pid:-}; do kill "$pid" 2> /dev/null || true; done
    rm -f "$sim/start-waits"
    monitor_end
    sim_end
}

# Runs a drill whose node n1 stays down until finish_drill.
begin_drill() {
    touch "$sim/start-waits"
    "${drill[@]}" "$@" > said 2>&1 3>&- &
    drill_pid=$!
    wait_for start_waits
}

finish_drill() {
    rm "$sim/start-waits"
    wait "$drill_pid"
    drill_pid=
}

has_requests() { (($(wc -l < "$monitor/requests") >= $1)); }
await_answers() { wait_for has_requests $(($(wc -l < "$monitor/requests") + 3)); }

# set_file NAME: gives a file of the monitor what is on standard input, and waits until it has answered so
set_file() {
    cat > new
    mv new "$monitor/$1"
    await_answers
}

fired() { sqlite3 d.sqlite "SELECT group_concat(alert, ' ') FROM (SELECT DISTINCT alert FROM probe_interval ORDER BY 1)"; }

alerts_of_all_states() {
    local down="\"unless\": \"$sim/up-n1\""
    cat > "$monitor/alerts" << END
[{"labels": {"alertname": "Down", "severity": "critical"}, $down},
 {"labels": {"alertname": "Yellow", "severity": "info"}, $down},
 {"labels": {"alertname": "Pending", "severity": "critical"}, "state": "pending", $down},
 {"labels": {"alertname": "Silenced", "severity": "critical"}, "state": "silenced", $down},
 {"labels": {"alertname": "Inhibited", "severity": "critical"}, "state": "inhibited", $down}]
END
}

@test "Prometheus: pending alerts and those that do not match do not count" {
    alerts_of_all_states
    begin_drill --set "probe.alerts.prometheus=$monitor_url/prom/" --set 'probe.alerts.match=["severity=~crit.*", "alertname!=Silenced"]'
    await_answers
    finish_drill
    [ "$(fired)" = "Down Inhibited" ]
    [ "$(sqlite3 d.sqlite "SELECT labels FROM probe_interval WHERE alert = 'Down'")" = '{"alertname":"Down","severity":"critical"}' ]
    [ "$(sort -u "$monitor/requests")" = /prom/api/v1/alerts ]
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM metric WHERE metric = 'first_alert' AND censored < 1")" = 1 ]
    rejoin verify d.sqlite
}

@test "Alertmanager: silenced and inhibited alerts do not count" {
    alerts_of_all_states
    begin_drill --set "probe.alerts.alertmanager=$monitor_url/api/v2/alerts?receiver=pager"
    await_answers
    finish_drill
    [ "$(fired)" = "Down Yellow" ]
    [ "$(sort -u "$monitor/requests")" = '/api/v2/alerts?receiver=pager' ]
}

# reads_as_prometheus PREFIX
reads_as_prometheus() {
    alerts_of_all_states
    begin_drill --set "probe.alerts.prometheus=$monitor_url$1"
    await_answers
    finish_drill
    [ "$(fired)" = "Down Inhibited Silenced Yellow" ]
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM probe_interval WHERE state = 'unknown'")" = 0 ]
}

@test "Thanos Ruler is read as Prometheus is" { reads_as_prometheus /thanos; }

@test "Grafana is read as Prometheus is" { reads_as_prometheus /api/prometheus/grafana; }

@test "Grafana: a rule without data and a missing prefix each name the address that works" {
    local check=(rejoin check "$sim/plan.yml" --connect --set "probe.alerts.prometheus=$monitor_url/api/prometheus/grafana")
    echo '[{"labels": {"alertname": "Backup"}, "state": "NoData"}]' > "$monitor/alerts"
    lists_it() { curl -fsS "$monitor_url/api/v1/alerts" | grep -q Backup; }
    wait_for lists_it
    "${check[@]}" | grep ' ! probe.alerts: .* NoData or Error state; .* /api/alertmanager/grafana$'
    "${check[@]}" --set probe.alerts.match=Down | grep 'ok probe.alerts: '
    echo 404 > "$monitor/mode"
    "${check[@]}" | grep "HTTP status 404; .* for Grafana, the prefix is /api/prometheus/grafana$"
}

@test "every answer that is no whole list is unknown, with its reason" {
    declare -A reasons=([down]='Empty reply' [401]='requires credentials' [503]='HTTP status 503' [login]='web page'
        [redirect]='does not follow redirects' [nonsense]='not Prometheus' [cut]='remaining\|missing' [endless]='larger than 16 MiB')
    begin_drill "${prometheus[@]}" --set probe.alerts.timeout=30s
    for mode in "${!reasons[@]}"; do
        set_file mode <<< "$mode"
        set_file mode <<< ok
    done
    finish_drill
    sqlite3 d.sqlite "SELECT detail FROM probe_interval WHERE state = 'unknown'" | tee details
    for reason in "${reasons[@]}"; do grep -q "$reason" details; done
    # The redirect was neither followed nor recorded.
    [ "$(sort -u "$monitor/requests")" = /api/v1/alerts ]
    [ "$(cat d.sqlite* said | grep -ac t0ken)" = 0 ]
}

@test "a monitoring system that hangs does not keep the node down" {
    echo "hang unless $sim/up-n1" > "$monitor/mode"
    "${drill[@]}" "${prometheus[@]}" --set probe.alerts.timeout=60s
    all_up
    # The request that hung was answered once the node was back, long before its time was up.
    [ "$(sqlite3 d.sqlite 'SELECT slowest_us < 60e6 AND skipped > 0 FROM probe')" = 1 ]
    [ "$(sqlite3 d.sqlite 'SELECT outcome FROM trial')" = recovered ]
}

@test "a monitoring system that is down or never responds is not read as no alert" {
    for mode in down hang; do
        echo "$mode" > "$monitor/mode"
        rm -f d.sqlite*
        "${drill[@]}" "${prometheus[@]}" --set probe.alerts.timeout=100ms
        all_up
        [ "$(sqlite3 d.sqlite 'SELECT DISTINCT state FROM probe_interval')" = unknown ]
        [ "$(sqlite3 d.sqlite "SELECT count(*) FROM metric WHERE metric = 'first_alert'")" = 0 ]
    done
}

@test "thousands of alerts, and names of any characters, are recorded as text" {
    begin_drill --set "probe.alerts.alertmanager=$monitor_url"
    {
        printf '[{"status":{"state":"active"},"labels":{"alertname":"=1+1\\u0000\\ufffd\\u001b[2J<b>"}}'
        printf ',{"status":{"state":"active"},"labels":{"alertname":"Many","n":"%d"}}' {1..2000}
        printf ']'
    } | set_file body
    rm "$monitor/body"
    finish_drill
    [ "$(fired)" = "$(printf '=1+1 \357\277\275 [2J<b> Many')" ]
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM probe_interval WHERE alert = 'Many' AND json_valid(labels)")" = 2000 ]
    rejoin verify d.sqlite
}

@test "the cluster and the monitoring system each get only their own secret, and it is kept nowhere" {
    export ES_PASSWORD=correct-horse MONITOR_TOKEN=battery-staple
    cluster=(--set cluster.auth.user=drill --set cluster.auth.password_env=ES_PASSWORD)
    touch "$sim/need-auth"
    "${drill[@]}" "${prometheus[@]}" "${cluster[@]}"
    [ "$(sort -u "$monitor/requests")" = /api/v1/alerts ]

    rm d.sqlite* "$monitor/requests"
    echo "Bearer $MONITOR_TOKEN" > "$monitor/need-auth"
    echo "[{\"labels\": {\"alertname\": \"Echo\", \"header\": \"Bearer $MONITOR_TOKEN\"}}]" > "$monitor/alerts"
    "${drill[@]}" "${prometheus[@]}" "${cluster[@]}" --set probe.alerts.auth.bearer_env=MONITOR_TOKEN > said 2>&1
    [ "$(sort -u "$monitor/requests")" = "/api/v1/alerts Bearer $MONITOR_TOKEN" ]
    [ "$(fired)" = Echo ]
    rejoin page d.sqlite
    [ "$(cat d.sqlite* d.html said | grep -ac -e "$ES_PASSWORD" -e "$MONITOR_TOKEN")" = 0 ]
}

@test "a secret that is missing is an error before the fault" {
    pid_before=$(< "$sim/pid-n1")
    run "${drill[@]}" "${prometheus[@]}" --set probe.alerts.auth.bearer_env=NO_SUCH_TOKEN
    echo "$output"
    [ "$status" -eq 3 ]
    [[ ${lines[-1]} == *"probe.alerts.auth: "*NO_SUCH_TOKEN* ]]
    [ ! -e "$monitor/requests" ]
    [ "$(< "$sim/pid-n1")" = "$pid_before" ]
}

@test "over TLS, the server must have a certificate of the plan's CA" {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout node.key -out ca.crt -subj /CN=monitor \
        -addext subjectAltName=IP:127.0.0.1
    cat node.key ca.crt > node.pem
    python3 "$BATS_TEST_DIRNAME/../../fake/tls_front.py" "$PWD" "${monitor_url##*:}" > front.log 2>&1 3>&- &
    front_pid=$!
    wait_for test -e fronts
    drill+=(--set "probe.alerts.prometheus=https://127.0.0.1:$(< fronts)")

    # What the plan allows for the cluster does not hold for the monitoring system.
    "${drill[@]}" --set cluster.tls.insecure=true --set probe.alerts.every=1s
    [[ $(sqlite3 d.sqlite 'SELECT state, detail FROM probe_interval') == unknown*certificate* ]]
    rm d.sqlite*
    "${drill[@]}" --set probe.alerts.tls.ca="$PWD/ca.crt"
    [ "$(sqlite3 d.sqlite 'SELECT DISTINCT state FROM probe_interval')" = ok ]
}
