# shellcheck shell=bash
# Simulated monitoring for each test: $monitor is its folder, $monitor_url its address. It needs sim_common.bash.

# monitor_start FOLDER
monitor_start() {
    monitor=$1
    mkdir "$monitor"
    python3 "$BATS_TEST_DIRNAME/../../fake/sim_monitor.py" "$monitor" > "$monitor/said" 2>&1 3>&- &
    monitor_pid=$!
    wait_for test -e "$monitor/url"
    # shellcheck disable=SC2034 # the tests use it
    monitor_url=$(< "$monitor/url")
}

monitor_end() {
    kill "$monitor_pid"
    wait "$monitor_pid" 2> /dev/null || true
}
