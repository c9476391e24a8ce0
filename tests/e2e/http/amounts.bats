#!/usr/bin/env bats
# What a restart reuses and copies, beside the figures of a real cluster.
load ../shared

# send METHOD PATH: with the body on standard input
send() { curl -fsS -m 120 -X "$1" -H 'Content-Type: application/json' --data-binary @- "http://127.0.0.1:$((FIRST_PORT + 1))$2"; }

# fill INDEX DOCUMENTS: it gets a copy on every node. Without a delay, the master does not wait for a copy that is lost.
fill() {
    send PUT "/$1?wait_for_active_shards=all&timeout=100s" \
        <<< '{"settings": {"number_of_replicas": 2, "index.unassigned.node_left.delayed_timeout": 0}}'
    seq "$2" | sed 's/.*/{"index": {}}\n{"n": &}/' | send POST "/$1/_bulk?refresh=true&filter_path=errors" | grep false
    send POST "/$1/_flush" < /dev/null
}

# figure PATH KEY...: one value of the response
figure() {
    get "$1" | python3 -c 'import functools, json, sys
print(functools.reduce(lambda at, key: at[key], sys.argv[1:], json.load(sys.stdin)))' "${@:2}"
}

@test "a restart reuses one copy, and copies the other, which the node has lost" {
    local lost victim sizes sent
    # In its first 30 s, an index with more documents would be copied too: its retention leases have not advanced yet.
    fill kept 1
    fill lost 2000
    lost=$(figure /lost/_settings lost settings index uuid)
    service_plan kill
    # shellcheck disable=SC2016 # the script's own argument
    printf '#!/bin/sh\nrm -r "%s/$1/data/indices/%s/0"\nexec "%s" start "$1"\n' "$SERVICE_DIR" "$lost" "$SERVICE" > start
    chmod +x start
    sed -i "s|^    start: .*|    start: [$PWD/start, \"{node}\"]|" plan.yml

    rejoin run plan.yml --yes --db drill.sqlite --set probe.write=500ms --set pause.hold=0s
    sql drill.sqlite 'SELECT * FROM v_amount'
    victim=$(sql drill.sqlite 'SELECT victim FROM v_trial')
    sent=$(get '/lost/_recovery' | python3 -c 'import json, sys
print(*(copy["index"]["size"]["recovered_in_bytes"] for copy in json.load(sys.stdin)["lost"]["shards"]
        if copy["target"]["name"] == sys.argv[1]))' "$victim")
    [ "$sent" -gt 10000 ]
    [ "$(sql drill.sqlite 'SELECT documents, shards, shards_reused, shards_copied, copied_bytes, exact FROM v_amount')" \
        = "2001|6|1|1|$sent|1" ]
    # The servers cache sizes, and a restart writes a new commit.
    sizes="$(figure /kept/_stats _all primaries store size_in_bytes), $(figure /_stats _all total store size_in_bytes)"
    [ "$(sql drill.sqlite "WITH server (kept, held) AS (VALUES ($sizes))
        SELECT reused_bytes BETWEEN 0.9 * kept AND 1.1 * kept, held_bytes BETWEEN 0.9 * held AND 1.1 * held
        FROM v_amount, server")" = '1|1' ]
    send DELETE /kept,lost < /dev/null
}

@test "the study of amounts in docs/more-studies.md replaces only its own index, and deletes it at the end" {
    local root=$BATS_TEST_DIRNAME/../../.. address="s/localhost:9200/127.0.0.1:$((FIRST_PORT + 1))/"
    sed "$address" "$root/data/examples/fill-index" > fill-index
    chmod +x fill-index
    stand_in_for_systemd
    fill rejoin-capacity-of-others 1
    send PUT /_index_template/quick \
        <<< '{"index_patterns": ["rejoin-capacity"], "template": {"settings": {"unassigned.node_left.delayed_timeout": 0}}}'
    send PUT /rejoin-capacity-of-others/_settings <<< '{"number_of_replicas": 1}'
    run ./fill-index 2
    [ "$status" -eq 2 ]

    sed -n '/^rejoin init .*amounts.yml/,/^rejoin run/p' "$root/docs/more-studies.md" |
        sed "$address; s/1000mb/3mb/; s/100mb/1mb/; s/^rejoin run.*/& --yes --set trials=1/" | bash -e
    [ "$(sql amounts.sqlite 'SELECT cluster, documents FROM v_amount JOIN v_trial USING (trial_id) ORDER BY 1' | xargs)" = \
        '1mb|101 3mb|301' ]
    [ "$(sql amounts.sqlite 'SELECT count(rebuild_s) FROM v_rebuild')" -eq 2 ]
    [ "$(get '/_cat/indices?h=index,docs.count' | xargs)" = 'rejoin-capacity-of-others 1' ]
    send DELETE /rejoin-capacity-of-others < /dev/null
    send DELETE /_index_template/quick < /dev/null
}
