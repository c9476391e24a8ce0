#!/usr/bin/env bats
# data/examples: the files are what other tools accept, and do what they are for.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim is sim_start's
load ../common/sim_common.bash

setup() {
    examples=$(realpath "$BATS_TEST_DIRNAME/../../../data/examples")
    cd "$BATS_TEST_TMPDIR" || return 1
}

teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

@test "every file is YAML" {
    python3 -c 'import sys, yaml
for path in sys.argv[1:]:
    assert all(yaml.safe_load_all(open(path, encoding="utf-8"))), path' "$examples"/*.yml
}

@test "alerts.yml and the metrics are what Prometheus accepts" {
    promtool --version || skip "promtool is missing"
    rejoin metrics "$examples/../recorded/demo.sqlite" > drill.prom
    promtool check rules "$examples/alerts.yml"
    promtool check metrics < drill.prom
}

# fires RECORDING DAYS ALERT...: exactly these alerts fire for its metrics, that long after its last trial
fires() {
    rejoin metrics "$1" | python3 -c 'import json, sys
rules, days, *alerts = sys.argv[1:]
samples = [line.rsplit(" ", 1) for line in sys.stdin if not line.startswith("#")]
now = max(float(value) for name, value in samples if "last_trial" in name) + float(days) * 86400
# The clock of promtool starts at 0.
series = [{"series": name, "values": str(int(float(value) - now)) if "timestamp" in name else value.strip()}
          for name, value in samples]
check = {"expr": "group by (alertname) (ALERTS)", "eval_time": "1m",
         "exp_samples": [{"labels": "{alertname=%s}" % json.dumps(alert), "value": 1} for alert in alerts]}
json.dump({"rule_files": [rules], "tests": [{"interval": "1m", "input_series": series, "promql_expr_test": [check]}]},
          sys.stdout)' "$examples/alerts.yml" "${@:2}" > test.yml
    promtool test rules test.yml
}

simulated() { printf '$ %s\n' "${@:2}" "sql VACUUM INTO '$PWD/$1.sqlite'" | simulate --script > /dev/null; }

@test "alerts.yml: a failed drill fires without a requirement, and a rebuild is no failover drill" {
    promtool --version || skip "promtool is missing"
    local rebuild=('cluster until_rebuilt' "clock $((60 * 86400))" 'index logs 1 n1,n2')
    simulated failover cluster 'run'
    simulated late 'cluster boot=30' 'run limits.rejoin=10s' 'wait 60' heal
    simulated rebuild "${rebuild[@]}" 'run'
    simulated stuck "${rebuild[@]}" 'after 5 removed data * other=99' 'run study={}'
    simulated refused cluster 'command stop is refused' 'run'
    rejoin merge both.sqlite failover.sqlite rebuild.sqlite
    fires failover.sqlite 89
    fires failover.sqlite 91 NoFailoverDrill
    fires late.sqlite 1 DrillFailed
    fires rebuild.sqlite 1 NoFailoverDrill
    fires stuck.sqlite 1 DrillFailed NoFailoverDrill
    # A stop that failed says nothing about the last failover.
    fires refused.sqlite 1 DrillIncomplete
    fires both.sqlite 29
    fires both.sqlite 31 NoFailoverDrill
}

@test "compose.yml: the nodes start with the vm.max_map_count that Linux has by default" {
    python3 -c 'import sys, yaml
services = yaml.safe_load(open(sys.argv[1], encoding="utf-8"))["services"]
assert len(services) == 3, services
for name, service in services.items():
    assert service["environment"]["node.store.allow_mmap"] == "false", name' "$examples/compose.yml"
}

# runs_job FILE EXPECTED_STATUS: runs the job in a pipeline file on the simulated cluster
runs_job() {
    local status=0
    GITHUB_STEP_SUMMARY=drill.md python3 "$BATS_TEST_DIRNAME/run_job.py" "$examples/$1" > said 2>&1 || status=$?
    cat said
    [ "$status" -eq "$2" ]
    all_up
    grep -qF "| set-ups |" drill.md
}

# job_reports FILE: the job has the exit code of a drill that fails, and of a gate that does, and always a JUnit file
job_reports() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    jq '.study.rto = "1m"' "$sim/plan.yml" > drill.yml
    runs_job "$1" 0
    grep -q '<testsuite .*failures="0"' gate.xml

    rm drill.sqlite gate.xml drill.md
    jq '.study.require = "rejoin.max<1s"' "$sim/plan.yml" > drill.yml
    echo 2 > "$sim/slow"
    runs_job "$1" 1
    grep -A 1 'name="rejoin.max&lt;1s"' gate.xml | grep '<failure '
}

@test "gitlab.yml: a drill that fails leaves a JUnit file and fails the job" {
    job_reports gitlab.yml
}

@test "github.yml: a drill that fails leaves a JUnit file and fails the job" {
    job_reports github.yml
    # The runner signals only the process of a step.
    grep -q 'run: exec rejoin run ' "$examples/github.yml"
    # the summary of the job begins with the gate's table
    [[ $(head -n 1 drill.md) == "| verdict | requirement |"* ]]
    grep -E '^\| fail \| rejoin.max' drill.md
}

@test "set-delay changes the indices of data streams, but no system index" {
    cd "$BATS_TEST_TMPDIR"
    mkdir bin
    cat > bin/curl << 'END'
#!/bin/sh
[ "$3" = GET ] || exec echo "$4" >> changed
echo '{"shop": {}, ".ds-logs-1": {}, ".opendistro_security": {}, ".ds-.fleet-1": {}}'
END
    chmod +x bin/curl
    PATH=$PWD/bin:$PATH "$BATS_TEST_DIRNAME/../../../data/examples/set-delay" es1 0
    [ "$(xargs < changed)" = 'es1/shop/_settings es1/.ds-logs-1/_settings' ]
}
