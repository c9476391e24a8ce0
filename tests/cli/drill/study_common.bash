# shellcheck shell=bash
# A simulated cluster with a hook, and plans for studies of it.
# shellcheck disable=SC2016,SC2154 # for the inner shell; sim_start's and bats's
load ../common/sim_common.bash

RATE=indices.recovery.max_bytes_per_sec

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    echo "{\"$RATE\": \"40mb\", \"search.max_buckets\": \"65536\", \"cluster.publish.timeout\": \"30s\"}" > "$sim/defaults"
    # It changes a node setting, and waits while the test holds it.
    cat > apply.sh << 'END'
echo "begin $1" >> applied
if [ -e "hold-$1" ]; then mv "hold-$1" held; while [ -e held ]; do sleep 0.02; done; fi
echo "{\"*\": {\"settings\": {\"tuning\": \"$1\"}}}" | sed 's/"plain"/null/' > info
mv info sim/info
echo "end $1" >> applied
END
}

teardown() {
    rm -f held
    sim_end
}

# plan FILTER: writes study.yml, with one trial for each variant
plan() { jq '.schema = 4 | .pause.hold = "0s" | '"$1" "$sim/plan.yml" > study.yml; }
settings_plan() { plan ".factors.settings = {\"$RATE\": [\"200mb\", null], \"search.max_buckets\": [100]} | ${1:-.}"; }
hook_plan() { plan '.factors.variant = ["plain", "tuned"] | .order.interleave = false | .hooks.apply = "sh apply.sh $REJOIN_VARIANT" | '"${1:-.}"; }

url() { jq -r '.cluster.sizes[].hosts[1]' "$sim/plan.yml"; }
put() { curl -fsS -X PUT -d "{\"persistent\": $1}" "$(url)/_cluster/settings" > /dev/null; }
persistent() { curl -fsS "$(url)/_cluster/settings" | jq -c .persistent; }
is_locked() { [[ $(persistent) == *cluster.metadata.rejoin.* ]]; }
verdict() { rejoin summary s.sqlite --format json | jq -r '.studies[0].verdict'; }

study() {
    run rejoin run study.yml --yes --db "${db:-s.sqlite}" "$@"
    echo "$status $output"
}

# Starts the study in the background, as a terminal would.
begin_study() {
    env --default-signal rejoin run study.yml --yes --db s.sqlite > said 2>&1 3>&- &
    pid=$!
}

ends_with() {
    local code=0
    wait "$pid" || code=$?
    cat said
    [ "$code" -eq "$1" ]
}
