#!/usr/bin/env bats
# Searches, alerts and checks on real nodes, with Debian's Prometheus, Alertmanager and exporters, and the rules of
# data/examples. The faults that take minutes are drilled in data/studies/alerts.
load ../shared

# serve NAME COMMAND...: runs until teardown_file
serve() {
    REJOIN_RUN=$SERVICE_DIR/monitoring "${@:2}" > "$SERVICE_DIR/$1.log" 2>&1 < /dev/null 3>&- &
    disown
}

monitoring_start() {
    local i targets=
    for i in 1 2 3; do
        serve "exporter-$i" prometheus-elasticsearch-exporter --es.uri="http://127.0.0.1:$((FIRST_PORT + i))" \
            --web.listen-address="127.0.0.1:$((FIRST_PORT + 3 + i))"
        targets+="${targets:+, }'127.0.0.1:$((FIRST_PORT + 3 + i))'"
    done
    echo '{route: {receiver: nobody}, receivers: [{name: nobody}]}' > "$SERVICE_DIR/alertmanager.yml"
    serve alertmanager prometheus-alertmanager --config.file="$SERVICE_DIR/alertmanager.yml" \
        --storage.path="$SERVICE_DIR/alertmanager" --web.listen-address="$ALERTMANAGER" --cluster.listen-address=
    # Our rules with other times, and one that always fires.
    sed 's/interval: 15s/interval: 1s/; s/for: 30s/for: 10s/; s/for: 5m/for: 5h/' \
        "$EXAMPLES/failure-alerts.yml" > "$SERVICE_DIR/rules.yml"
    echo '      - {alert: Watchdog, expr: vector(1)}' >> "$SERVICE_DIR/rules.yml"
    cat > "$SERVICE_DIR/prometheus.yml" << EOF
global: {scrape_interval: 3s}
rule_files: [rules.yml]
alerting: {alertmanagers: [{static_configs: [{targets: ["$ALERTMANAGER"]}]}]}
scrape_configs: [{job_name: elasticsearch, static_configs: [{targets: [$targets]}]}]
EOF
    serve prometheus prometheus --config.file="$SERVICE_DIR/prometheus.yml" --storage.tsdb.path="$SERVICE_DIR/series" \
        --web.listen-address="$PROMETHEUS"
}

setup_file() {
    export EXAMPLES=$PWD/data/examples PROMETHEUS=127.0.0.1:$((FIRST_PORT + 7)) ALERTMANAGER=127.0.0.1:$((FIRST_PORT + 8))
    monitoring_start
}

monitors() { has_variable "^REJOIN_RUN=$SERVICE_DIR/monitoring$"; }

has_no_monitors() { [[ -z $(monitors) ]]; }

teardown_file() {
    monitors | xargs -r kill -KILL
    await has_no_monitors
}

has_result() { curl -fsS --data-urlencode "query=$1" "http://$PROMETHEUS/api/v1/query" | grep -q '"value"'; }

is_watchdog_listed() { curl -fsS "http://$ALERTMANAGER/api/v2/alerts" | grep -q Watchdog; }

# fired DB CONDITION: prints the names of such alerts
fired() { sql "$1" "SELECT DISTINCT alert FROM v_probe_interval WHERE state = 'firing' AND $2"; }

@test "a killed master: searches are answered, our rule fires, the checks pass, and gate can require all that" {
    local master
    await has_result 'count(elasticsearch_jvm_uptime_seconds) == 3 unless on () ALERTS{alertname="ElasticsearchNodeSilent"}'
    await is_watchdog_listed
    service_plan kill
    cat >> plan.yml << EOF
probe:
  search: {every: 200ms, timeout: 60s}
  alerts:
    alertmanager: http://$ALERTMANAGER
    match: [Watchdog, ElasticsearchNodeSilent]
    timeout: 60s
    keep_down: 300s
    wait: 4s
    required: true
  checks:
    prometheus: {url: "http://$PROMETHEUS/-/ready", timeout: 60s, required: true}
    changes: {command: "$EXAMPLES/change-probe e2e $PWD http://127.0.0.1:$((FIRST_PORT + 1))", when: after, required: true}
EOF
    rejoin run plan.yml --yes --db kill.sqlite
    sql kill.sqlite "SELECT * FROM v_probe_interval"
    nothing_stays_done kill.sqlite
    [[ $(get /_cat/indices) != *rejoin* ]]
    grep -q '^elasticsearch_change_accepted_timestamp_seconds{cluster="e2e"} [0-9]' change-probe-e2e.prom
    # The cluster is shared, and change-probe leaves its setting there.
    curl -fsS -X PUT -H 'Content-Type: application/json' "http://127.0.0.1:$((FIRST_PORT + 1))/_cluster/settings" \
        -d '{"persistent": {"cluster.metadata.change_probe": null}}'

    master=$(sql kill.sqlite "SELECT old_master FROM v_trial")
    [ "$(fired kill.sqlite "begin_lo_s IS NULL AND alert = 'Watchdog'")" = Watchdog ]
    [ "$(fired kill.sqlite "begin_lo_s > 0
        AND json_extract(labels, '$.instance') = '127.0.0.1:$((FIRST_PORT + 3 + ${master#n}))'")" = ElasticsearchNodeSilent ]
    rejoin summary kill.sqlite
    rejoin gate kill.sqlite --require 'first_alert.max<60m' --require failed_searches=0 --require failed_checks=0
    run rejoin gate kill.sqlite --require 'first_alert.max<100ms'
    [ "$status" -eq 1 ]

    # Prometheus also lists alerts that are only pending, as ElasticsearchNotMonitored is without change-probe's file.
    await has_result 'ALERTS{alertname="ElasticsearchNotMonitored"}'
    service_plan noop
    cat >> plan.yml << EOF
probe:
  search: {every: 200ms, timeout: 60s}
  alerts: {prometheus: "http://$PROMETHEUS", match: [Watchdog, ElasticsearchNotMonitored], timeout: 60s, wait: 2s}
EOF
    rejoin run plan.yml --yes --db noop.sqlite
    sql noop.sqlite "SELECT * FROM v_probe_interval"
    [ "$(fired noop.sqlite 1)" = Watchdog ]
    rejoin gate noop.sqlite --require partial_searches=0 --require failed_searches=0
}
