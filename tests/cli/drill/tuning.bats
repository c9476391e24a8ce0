#!/usr/bin/env bats
# The settings of TCP, recovery and allocation: what is recorded, and what compare, --resume and --pool make of it.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/sim_common.bash

DELAY=index.unassigned.node_left.delayed_timeout
HEAP=jvm.mem.heap_max_in_bytes
THROTTLE=indices.recovery.max_bytes_per_sec

teardown() { sim_end; }

# cluster_has PERSISTENT [INDEX=DELAY...]: the members of a JSON object, and indices with a delay or without
cluster_has() {
    python3 -c 'import json, sys
indices = {name: {"state": "open"} | ({"settings": {"index": {"unassigned": {"node_left": {"delayed_timeout": delay}}}}} if delay else {})
           for name, delay in (word.split("=") for word in sys.argv[2:])}
defaults = {"cluster.publish.timeout": "30s", "indices.recovery.max_bytes_per_sec": "40mb", "http.port": "9200",
            "cluster.routing.allocation.enable": "all", "transport.tcp.keep_idle": "-1"}
print(json.dumps({"/_cluster/settings": {"persistent": json.loads("{%s}" % sys.argv[1]), "defaults": defaults},
                  "/_cluster/state/metadata": {"cluster_uuid": "sim", "metadata": {"indices": indices}}}))' "$@" > "$sim/responses"
}

drill() { rejoin run "$sim/plan.yml" --yes --set trials=1 --db "$@"; }

value() { sqlite3 "$1" "SELECT DISTINCT value, source FROM v_setting WHERE name = '$2'"; }

# refuses WORDS COMMAND...
refuses() {
    run "${@:2}"
    echo "$output"
    [ "$status" -ne 0 ]
    [[ $output == *"$1"* ]]
}

@test "a changed setting is named, and refuses --resume and --pool; routine changes do not" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    cluster_has '' shop=
    drill a.sqlite
    [ "$(value a.sqlite $DELAY)" = '1m|default' ]
    [ "$(value a.sqlite transport.tcp.keep_idle)" = '-1|default' ]
    [ -z "$(value a.sqlite http.port)" ]

    cluster_has '"cluster.routing.allocation.exclude._ip": "192.0.2.1", "cluster.routing.allocation.enable": "ALL"' \
        shop=60s .tasks=0 rejoin-drill-1=0
    drill a.sqlite --resume --set trials=2
    drill same.sqlite
    rejoin merge pooled.sqlite a.sqlite same.sqlite
    rejoin summary pooled.sqlite --pool

    cluster_has '' shop=5m logs=0 .ds-events-1=0s other=
    refuses "$DELAY is 0ms, 1m, 5m, but the recording has 1m" drill a.sqlite --resume --set trials=3
    cluster_has '"cluster.routing.allocation.awareness.force.zone.values": "a,b"'
    refuses 'zone.values is a,b, but the recording has no value' drill a.sqlite --resume --set trials=3
    drill unset.sqlite
    rejoin compare a.sqlite unset.sqlite --format md | grep 'zone.values.*not set.*a,b'
    rejoin merge unset-pooled.sqlite a.sqlite unset.sqlite
    refuses zone.values rejoin summary unset-pooled.sqlite --pool

    cluster_has "\"$THROTTLE\": \"200mb\"" shop=0 other=
    drill b.sqlite
    [ "$(value b.sqlite $DELAY)" = '0ms, 1m|index' ]
    rejoin compare a.sqlite b.sqlite --format md | tee compared
    grep "delayed.*: 1m versus 0ms, 1m" compared
    grep "max.*bytes.*: 40mb versus 200mb" compared
    [ "$(grep -c 'not recorded' compared)" -eq 0 ]
    rejoin merge both.sqlite a.sqlite b.sqlite
    refuses "$THROTTLE (200mb; 40mb)" rejoin summary both.sqlite --pool
}

@test "OpenSearch's default delay is recorded, and --resume notices if it has changed" {
    local default=cluster.routing.allocation.unassigned.node_left.delayed_timeout
    sim_start "$BATS_TEST_TMPDIR/sim"
    cluster_has "\"$default\": \"4h\"" shop= logs=5m
    drill new.sqlite
    [ "$(value new.sqlite $DELAY)" = '5m, 4h|index' ]

    cluster_has "\"$default\": \"4h\"" shop=1m logs=5m
    refuses "$DELAY is 1m, 5m" drill new.sqlite --resume --set trials=2
    cluster_has "\"$default\": \"1h\"" shop= logs=5m
    refuses "$default is 1h" drill new.sqlite --resume --set trials=2
}

@test "what a study has not recorded is no difference, is not the same, and is not added later" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    cluster_has "\"$THROTTLE\": \"200mb\"" shop=0
    drill new.sqlite
    drill old.sqlite
    sqlite3 old.sqlite "DELETE FROM effective_setting WHERE name <> 'cluster.publish.timeout'"
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" old.sqlite

    drill old.sqlite --resume --set trials=2
    [ "$(sqlite3 old.sqlite 'SELECT DISTINCT name FROM effective_setting')" = cluster.publish.timeout ]
    rejoin compare old.sqlite new.sqlite | tee compared
    grep -x 'The TCP, recovery and allocation settings were not recorded in A.' compared
    grep 'no differences in product, version, election settings, ' compared
    rejoin merge both.sqlite old.sqlite new.sqlite
    rejoin summary both.sqlite --pool
}

@test "the heap size is recorded, and only a clearly different one prevents --resume, but not --pool" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    cluster_has ''
    drill small.sqlite
    echo 0 > "$sim/heap"
    drill small.sqlite --resume --set trials=2
    drill unknown.sqlite
    head=$(sqlite3 unknown.sqlite 'SELECT lower(hex(head)) FROM study_seal')
    echo 8589934592 > "$sim/heap"
    refuses "$HEAP is 8589934592, but the recording has 268435456" drill small.sqlite --resume --set trials=3
    drill unknown.sqlite --resume --set trials=2
    drill large.sqlite
    [ "$(value small.sqlite $HEAP)" = '268435456|node' ]
    [ "$(sqlite3 large.sqlite "SELECT count(*) FROM v_setting WHERE name = '$HEAP' AND value = '8589934592'")" -eq 3 ]
    [ -z "$(value unknown.sqlite $HEAP)" ]
    rejoin verify unknown.sqlite
    rejoin verify unknown.sqlite --head "$head" | grep "^genuine  *$head"

    rejoin summary small.sqlite unknown.sqlite large.sqlite --pool --full | tr -s '\n ' ' ' | grep 'heap size'
    rejoin summary small.sqlite unknown.sqlite --pool --full > pooled
    [ "$(tr -s '\n ' ' ' < pooled | grep -c 'heap size')" -eq 0 ]
}

@test "after a restart has put edited settings into effect, the proposed command restarts all nodes" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    drill a.sqlite
    run drill a.sqlite --resume --set trials=3 --set "hooks.before_trial=echo 8589934592 > $sim/heap"
    echo "$output"
    [ "$status" -eq 1 ]
    [[ $output != *--resume* ]]
    eval "${output##*Next: }"
    [ "$(sqlite3 a-restart.sqlite "SELECT count(DISTINCT victim_node_id) FROM trial WHERE outcome = 'recovered'")" -eq 3 ]
    drill new.sqlite
}

@test "after ten nodes, a default of a tuning setting is not repeated" {
    python3 -c 'import json
print(json.dumps({"nodes": [[f"n{i}", "md" if i < 4 else "d", {}] for i in range(1, 12)]}))' > "$BATS_TEST_TMPDIR/layout.json"
    sim_start "$BATS_TEST_TMPDIR/sim" "$BATS_TEST_TMPDIR/layout.json"
    cluster_has '"transport.tcp.keep_idle": "2"'
    drill a.sqlite
    drill a.sqlite --resume --set trials=2
    [ "$(sqlite3 a.sqlite "SELECT count(*) FROM v_setting WHERE name IN ('$THROTTLE', 'transport.tcp.keep_idle',
        'cluster.publish.timeout') GROUP BY name ORDER BY name" | xargs)" = '11 10 11' ]
}
