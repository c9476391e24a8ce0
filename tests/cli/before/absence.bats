#!/usr/bin/env bats
# What check says about the keys that keep a node down: the time estimate, the notice, and the warning.
# shellcheck disable=SC2154 # run sets stderr
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_TMPDIR" || exit 1
    cat > pods.yml << 'END'
schema: 4
trials: 3
warmup: 0
cluster:
  sizes: {3: {hosts: ["http://127.0.0.1:1", "http://127.0.0.1:2", "http://127.0.0.1:3", "http://127.0.0.1:4"]}}
  driver: kubernetes
END
    sed s/kubernetes/command/ pods.yml > hosts.yml
    echo '  command:' >> hosts.yml
    printf '    %s: ["true", "{node}"]\n' stop start pause resume >> hosts.yml
}

# trial_takes SECONDS PLAN KEY=VALUE...
trial_takes() {
    local sets=("${@:3}")
    run -0 --separate-stderr rejoin check "$2" "${sets[@]/#/--set=}"
    echo "$output$stderr"
    [[ $output == *" trials of about $1 s,"* ]]
}

@test "a raised hold is estimated and announced, and the default is not" {
    trial_takes 1820 hosts.yml pause.hold=30m
    [[ $output == *"about 91 min"*"nodes are kept down for 30 min after a new master is elected (pause.hold)"* ]]
    [ -z "$stderr" ]
    trial_takes 20 hosts.yml pause.hold=2s factors.target=rolling
    [[ $output$stderr != *pause.hold* ]]
    trial_takes 20 hosts.yml pause.hold=30m factors.fault=noop
    [[ $output$stderr != *pause.hold* ]]
}

@test "a hold counts only for the trials that hit the master" {
    trial_takes 20 hosts.yml pause.hold=400s factors.target=non_master
    [[ $output != *pause.hold* ]]
    [[ $stderr == *"hosts.yml: pause.hold applies only if the fault hits the master, so the trials with"* ]]
    for pair in random:120 rolling:120 rolling_master_first:320; do
        trial_takes "${pair#*:}" hosts.yml pause.hold=400s "factors.target=${pair%:*}"
        [[ $stderr == *"some trials with the target ${pair%:*} will not keep their node down" ]]
    done
}

@test "a trial waits for the hold even if its node restarts by itself" {
    trial_takes 440 pods.yml pause.hold=400s
    [[ $output != *pause.hold* && $stderr == *"pause.hold cannot keep a stopped node down"* ]]
    trial_takes 420 hosts.yml pause.hold=400s cluster.command.start=auto
    [[ $output != *pause.hold* && $stderr == *"restart by themselves" ]]
    trial_takes 515 hosts.yml pause.hold=400s cluster.command.start=auto factors.fault=pause
    [[ $output == *pause.hold* && -z $stderr ]]
}

@test "a hold prolongs neither a timed fault nor a loss of quorum" {
    trial_takes 110 hosts.yml pause.hold=400s factors.fault=pause factors.for=90s
    [[ $output == *"a fault lasts for up to 90 s (factors.for)"* && $stderr == *"pause.hold does not prolong"* ]]
    trial_takes 20 hosts.yml pause.hold=400s factors.target=cascade 'allow=[quorum_loss]'
    [[ $stderr == *"pause.hold does not keep nodes down after a loss of quorum"* ]]
}

@test "of a hold and the wait for an alert, the longer one counts" {
    local alerts=(probe.alerts.prometheus=http://127.0.0.1:5 probe.alerts.wait=40s probe.alerts.keep_down=300s)
    trial_takes 330 hosts.yml "${alerts[@]}" pause.hold=200s
    [[ $output == *"5 min (probe.alerts.keep_down)"* ]]
    trial_takes 430 hosts.yml "${alerts[@]}" pause.hold=400s
    [[ $output == *"(pause.hold)"* ]]
}
