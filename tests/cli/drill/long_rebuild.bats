#!/usr/bin/env bats
# A simulated rebuild of almost three hours on 30 nodes: its memory, its recording, and a second failure near its end.
# bats file_tags=slow

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# drill COMMAND...: each of 27 data nodes holds 40 copies of 50 GB, and the cluster state changes every 10 s.
drill() {
    local shards=() i
    for i in $(seq 0 539); do shards+=("n$((4 + i % 27)),n$((4 + (i + 1 + i / 27) % 27))"); done
    printf '$ %s\n' 'cluster until_rebuilt brief default_limits default_polls nodes=30 eligible=3 dedicated churn=10' \
        'data * disk=4000' "index logs 50 ${shards[*]}" 'setting indices.recovery.max_bytes_per_sec=19mb' "$@" \
        'run limits.rebuild=3h study.require=rebuild.max<180m' \
        "select 'bytes ' || (page_count * page_size) FROM pragma_page_count, pragma_page_size" \
        "sql VACUUM INTO '$PWD/a.sqlite'" > script
    python3 -c 'import resource, subprocess
subprocess.run(["simulate", "--script"], check=True)
print("memory", resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024)' < script | grep -v '^\$' | tee transcript
}

megabytes() { awk -v name="$1" '$1 == name { print int($2 / 1e6) }' transcript; }

@test "it stays below 200 MB of memory, and its recording below 100 MB" {
    drill 'after 0 start setting indices.recovery.max_bytes_per_sec=1000mb'
    echo "# memory: $(megabytes memory) MB, recording: $(megabytes bytes) MB" >&3
    grep -F 'exit code 0' transcript
    [ "$(sqlite3 a.sqlite "SELECT min(lo_us) / 60000000 FROM metric WHERE metric = 'rebuild'")" -ge 165 ]
    [ "$(megabytes memory)" -lt 200 ]
    [ "$(megabytes bytes)" -lt 100 ]
}

@test "a second failure after 160 minutes brings the node back within seconds" {
    drill "after 9600 removed event 'second crash' n17"
    awk 'is_down { sum += $1 } /second crash/ { is_down = 1 } $2 == "start" { print sum; exit }' transcript > seconds
    echo "# restarted after $(cat seconds) s" >&3
    grep -Ex '[0-9](\.[0-9])?' seconds
}
