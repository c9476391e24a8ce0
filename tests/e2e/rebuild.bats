#!/usr/bin/env bats
# Drills that keep a data node down until its shards are rebuilt, beside what an independent client sees. The cluster has
# three dedicated masters, and three data nodes with a disk of 100 MiB each. DIST names another folder of build/dist.
# shellcheck disable=SC2154,SC2030,SC2031 # run sets output, and each test has its own $drill
bats_require_minimum_version 1.5.0
load common
load services
load disks

setup_file() {
    cd "$BATS_TEST_DIRNAME/../.." || return 1
    may_freeze || return 0
    [[ -z ${DIST:-} || -e build/dist/$DIST/.complete ]] || return 0
    dedicated_start "${DIST:-}" 3 100M
}

teardown_file() { disks_end; }

setup() {
    may_freeze || skip "loop devices need root"
    [ -n "${SERVICE_DIR:-}" ] || skip "$DIST could not be fetched"
    work=$BATS_TEST_TMPDIR
    cd "$work" || return 1
    set_recovery_rate 512kb
    cat > plan.yml << END
schema: 4
study: {name: e2e, require: "rebuild.max<30m"}
cluster:
  driver: command
  sizes: {3: {hosts: $(hosts_of 6)}}
  command:
    timeout: 300s
    env: [SERVICE_DIR, SERVICE_HOME, SERVICE_JAVA]
    stop: [sh, $work/stop, "{node}"]
    kill: [$SERVICE, kill, "{node}"]
    start: [$SERVICE, start, "{node}"]
    status: [$SERVICE, status, "{node}"]
factors: {fault: stop, target: data, until: rebuilt}
probe: {write: 500ms, search: 500ms}
poll: {fast: 200ms, rejoin: 500ms, idle: 250ms}
limits: {gate: 300s, rejoin: 600s}
END
    # The fault takes effect between the command and the moment when the node no longer responds.
    cat > stop << END
at=\$(date +%s.%N)
$SERVICE stop \$1 || exit
while curl -so /dev/null -m 10 127.0.0.1:\$(($FIRST_PORT + \${1#n})); do :; done
date "+\$at,%s.%N" >> $work/stops.csv
END
}

teardown() {
    local node
    [ -n "${SERVICE_DIR:-}" ] || return 0
    kill_jobs
    rm -f "$SERVICE_DIR"/n?/data/filler
    send DELETE /logs < /dev/null
    for node in n4 n5 n6; do "$SERVICE" start_and_wait "$node"; done
    await health_is green 6
    check_or_keep_recordings
}

start_bystander() {
    await health_is green 6
    python3 "$E2E/bystander.py" "http://127.0.0.1:$((FIRST_PORT + 1))" 3>&- &
    await test -s acknowledged
}

# seen QUERY: of the recording and the bystander's polls. The view "rebuilt" has a row for each stop, in seconds.
seen() {
    sqlite3 -readonly -bail drill.sqlite \
        'CREATE TEMP TABLE poll (sent REAL, done REAL, status, nodes INT, initializing INT, relocating INT, delayed INT)' \
        'CREATE TEMP TABLE stop (at REAL, silent REAL)' \
        '.import --csv --schema temp polls.csv poll' '.import --csv --schema temp stops.csv stop' \
        "CREATE TEMP VIEW rebuilt AS
         SELECT *, (SELECT max(sent) FROM poll WHERE done < green) - silent AS lo, green - at AS hi,
                green - (SELECT min(done) FROM poll WHERE sent > at AND initializing > 0) AS copying
         FROM (SELECT rowid AS trial_id, at, silent,
                      (SELECT min(done) FROM poll WHERE sent > at AND nodes = 5 AND status = 'green') AS green FROM stop)" "$1"
}

# drill_exits_with CODE [OPTION...]
drill_exits_with() {
    run rejoin run plan.yml --yes --db drill.sqlite "${@:2}"
    echo "$output"
    [ "$status" -eq "$1" ]
}

# verdict_is VERDICT GATE_CODE
verdict_is() {
    [ "$(rejoin summary drill.sqlite --format json | jq -r '.studies[].verdict')" = "$1" ]
    run "-$2" rejoin gate drill.sqlite
}

ends_green_with_all_writes() {
    get /_cluster/health | grep '"status":"green".*"number_of_nodes":6,'
    nothing_stays_done drill.sqlite
    [[ $(get '/_cat/indices?expand_wildcards=all') != *rejoin* ]]
    jq -Rn '{ids: [inputs]}' acknowledged | send POST '/logs/_mget?_source=false' > found.json
    jq -e '.docs | length > 0 and all(.found)' found.json
    echo "# found all $(jq '.docs | length' found.json) acknowledged writes of the bystander" >&3
}

# The sizes of unfinished copies are in the statistics from which rejoin predicts how full a disk gets.
is_copying() {
    get '/_nodes/stats/indices/store?level=shards' | jq -e '(.nodes | length) == 5 and any(.nodes[].indices;
        .store.reserved_in_bytes > 0 and any(.shards.logs[]?[]; .routing.state == "INITIALIZING" and .store.size_in_bytes > 1e6))'
}

is_copying_or_over() { is_copying || ! kill -0 "$drill"; }

# signal_during_rebuild SIGNAL CODE
signal_during_rebuild() {
    local code=0
    create_index 6 1 40
    start_bystander
    env --default-signal=INT rejoin run plan.yml --yes --db drill.sqlite 3>&- &
    drill=$!
    await is_copying_or_over
    kill "-$1" "$drill"
    wait "$drill" || code=$?
    [ "$code" -eq "$2" ]
}

@test "a rebuild of a minute is timed within a second, and the next trial waits for the rebalancing" {
    create_index 12 1 52
    start_bystander
    drill_exits_with 0 --set trials=2 --set limits.gate=40s
    ends_green_with_all_writes
    verdict_is passed 0
    [ "$(seen "SELECT count(*) FROM v_trial JOIN rebuild USING (trial_id)
        WHERE outcome = 'recovered' AND had_write_copy AND acknowledged_writes > 0 AND lost_writes = 0")" -eq 2 ]

    # Both times are intervals, which a busy machine widens.
    local both="rebuilt JOIN metric USING (trial_id) WHERE metric = 'rebuild' AND origin = 'fault_issued'"
    seen "SELECT printf('# rejoin: %.2f to %.2f s; bystander: %.2f to %.2f s', lo_us / 1e6, hi_us / 1e6, lo, hi) FROM $both" >&3
    [ "$(seen "SELECT count(*) FROM $both AND copying >= 60 AND lo_us / 1e6 < hi + 1 AND hi_us / 1e6 > lo - 1")" -eq 2 ]

    # Nothing moves from the last poll before the second stop until the node has left.
    local moves="poll, (SELECT max(at) AS at FROM stop) WHERE nodes = 6 AND initializing + relocating > 0
        AND sent > (SELECT min(green) FROM rebuilt) AND sent < (SELECT max(green) FROM rebuilt)"
    seen "SELECT printf('# shards moved back for %.1f s, until %.1f s before the second stop', max(sent) - min(done), at - max(done))
        FROM $moves" >&3
    [ "$(seen "SELECT max(sent) - min(done) > 40 AND max(sent) < at FROM $moves")" -eq 1 ]
}

@test "Ctrl-C during the rebuild brings the node back" {
    signal_during_rebuild INT 4
    await health_is green 6
    ends_green_with_all_writes
    [ "$(seen 'SELECT outcome FROM trial')" = aborted ]
    [ "$(seen 'SELECT found > 0 AND lost_writes = 0 FROM v_trial JOIN write_count USING (trial_id)')" -eq 1 ]
    verdict_is not_finished 6
}

@test "after kill -9 during the rebuild, heal brings the node back" {
    signal_during_rebuild KILL 137
    fault_is_open drill.sqlite
    rejoin heal drill.sqlite
    await health_is green 6
    ends_green_with_all_writes
    [ "$(seen 'SELECT outcome FROM trial JOIN rebuild USING (trial_id)')" = aborted ]
    verdict_is not_finished 6
}

# The master remembers the full disks for a while, so this comes last.
@test "shards of a tenth of a disk that do not fit are refused, and fail the drill if they are allowed" {
    set_recovery_rate 2mb
    create_index 6 1 60
    start_bystander
    fill_disks_to 77 n4 n5 n6
    drill_exits_with 3
    [[ $output == *"low watermark"*unassigned_shards* ]]
    [ ! -e stops.csv ]

    rm -f drill.sqlite*
    while sleep 2; do for node in n4 n5 n6; do used_percent "$node"; done; done > percents 3>&- &
    drill_exits_with 1 --set allow=unassigned_shards
    ends_green_with_all_writes
    verdict_is cluster_failed 1
    # Running recoveries go on after rejoin has given up, so a disk can still pass the flood stage.
    seen "SELECT printf('# fullest disk: %.1f%% recorded, and at most $(sort -n percents | tail -n 1)%% according to df',
        100.0 * fullest_used_bytes / fullest_total_bytes) FROM rebuild" >&3
    [ "$(seen "SELECT count(*) FROM incident WHERE kind = 'not_rebuilt'")" -eq 1 ]
    [ "$(seen "SELECT censored FROM metric WHERE metric = 'rebuild' AND origin = 'fault_issued'")" -eq 1 ]
}
