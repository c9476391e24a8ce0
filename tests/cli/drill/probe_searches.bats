#!/usr/bin/env bats
# probe.search: what is asked of which node, how answers are told apart, and what is refused before the fault.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's
load ../common/sim_common.bash

# One process answers all polls and searches. On a busy machine, that must not look like a second node's failure.
setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    drill=(rejoin run "$sim/plan.yml" --yes --db d.sqlite --set probe.search.every=100ms --set poll.fast=100ms --set poll.timeout=20s)
}

teardown() {
    [ ! -e said ] || cat said
    [ -z "${drill_pid:-}" ] || kill "$drill_pid" 2> /dev/null || true
    rm -f "$sim/start-waits"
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

n_searches() { grep -c "^${1:-n.} POST /[^ ]*/_search?" "$sim/requests"; }
has_searches() { (($(n_searches "$2") >= $1)); }

# answer_with MODE [NODE]: until NODE, or any, has got four more searches
answer_with() {
    echo "$*" > mode
    mv mode "$sim/search"
    wait_for has_searches $(($(n_searches "${2:-}") + 4)) "${2:-}"
}

# has_interval STATE DETAIL
has_interval() {
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM probe_interval WHERE state = '$1' AND detail LIKE '$2'")" -gt 0 ] || {
        sqlite3 d.sqlite 'SELECT state, n_answers, detail FROM probe_interval'
        return 1
    }
}

states() { sqlite3 d.sqlite 'SELECT group_concat(state) FROM (SELECT DISTINCT state FROM probe_interval ORDER BY 1)'; }

@test "its own index has a shard for each data node, is searched past the cache, and is removed" {
    "${drill[@]}" --set probe.search.slow=20s --set probe.search.timeout=30s --set probe.search.required=true
    index=$(sqlite3 d.sqlite 'SELECT subject FROM probe')
    grep -q "PUT /$index?.*\"number_of_shards\":3,\"number_of_replicas\":1" "$sim/requests"
    grep -q "POST /$index/_bulk?refresh=true" "$sim/requests"
    grep -q "DELETE /$index?" "$sim/requests"
    [ "$(grep -c "POST /$index/_search?request_cache=false&" "$sim/requests")" = "$(n_searches)" ]
    for node in n2 n3; do has_searches 1 "$node"; done
    # The node that was stopped is no outage for a client.
    [ "$(states)" = ok ]
    rejoin verify d.sqlite
}

@test "heal removes the index of a collector that was killed" {
    killed d.sqlite --set probe.search.every=50ms
    index=$(grep -om 1 'PUT /rejoin-drill-[^?]*' "$sim/requests")
    rejoin heal d.sqlite
    grep -q "DELETE ${index#PUT }?" "$sim/requests"
}

@test "partial, slow and failed answers are told apart, and no document is recorded" {
    begin_drill --set probe.search.index='shop-*' --set 'probe.search.query={match: {title: shoe}}' \
        --set probe.search.slow=250ms --set probe.search.timeout=30s
    for mode in partial 429 missing slow timed-out; do answer_with "$mode"; done
    finish_drill
    has_interval partial 'node n_: 2 of 3 shards responded: node_disconnected_exception'
    has_interval failed 'node n_: HTTP status 429%'
    has_interval partial 'node n_: 2 of 3 shards responded'
    has_interval slow 'node n_: took %'
    has_interval partial 'node n_: the search timed out on some shards'
    [ "$(cat d.sqlite* said | grep -ac Alice)" = 0 ]
    # Apart from the drill's mark, it sent nothing but this search.
    [ "$(grep -v /_cluster/ "$sim/requests" | sed 's/^n. //; s/?[^ ]*//' | sort -u)" = \
        'POST /shop-*/_search {"query":{"match":{"title":"shoe"}}}' ]
}

@test "a search that one node refuses goes to the next" {
    begin_drill --set probe.search.index=shop --set probe.search.slow=20s --set probe.search.timeout=30s
    answer_with reset n2
    answer_with 503 n3
    finish_drill
    [ "$(states)" = ok ]
}

@test "searches that hang on one node do not hold up those on another" {
    begin_drill --set probe.search.index=shop --set probe.search.slow=500ms --set probe.search.timeout=2s
    answer_with hang n2
    answer_with hang n2
    wait_for has_searches $(($(n_searches) + 20))
    finish_drill
    has_interval failed 'node n2: no response within probe.search.timeout'
    # Complete answers lie between the failed ones.
    [ "$(sqlite3 d.sqlite "SELECT count(*) > 2 FROM probe_interval WHERE state = 'failed'")" = 1 ]
    [ "$(sqlite3 d.sqlite 'SELECT outcome FROM trial')" = recovered ]
}

# is_refused MODE TEXT OPTION...: one line, before any node was stopped
is_refused() {
    rm -f d.sqlite*
    echo "$1" > "$sim/search-now"
    run "${drill[@]}" "${@:3}"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $(grep -v '^  Next: ' <<< "$output" | tail -n 1) == *"error: probe.search: $2"* ]]
    [ "$(sqlite3 d.sqlite 'SELECT count(*) FROM step')" = 0 ]
}

@test "a search that cannot work is an error before the fault, not an outage" {
    is_refused 404 "no index matches 'shop'" --set probe.search.index=shop
    is_refused 403 "these credentials are not allowed to search 'shop'" --set probe.search.index=shop
    is_refused 400 "the cluster rejected the search (HTTP 400): no" --set probe.search.index=shop
    is_refused partial "the search returns partial results even without a fault"
    grep -q "DELETE /rejoin-drill-" "$sim/requests"
    touch "$sim/no-index"
    is_refused ok "cannot create index rejoin-drill-"
    [ "${lines[-1]}" = '  Next: rejoin heal d.sqlite' ] # The index may exist, and could not be removed.
}

@test "a plan cannot make the probe write, or leave a context open" {
    run "${drill[@]}" --set probe.search.index=shop/_doc
    [ "$status" -eq 2 ]
    [[ $output == *"probe.search.index: the name of an index cannot contain '/'"* ]]
    run "${drill[@]}" --set probe.search.index=shop --set 'probe.search.query={pit: {id: x}}'
    [ "$status" -eq 2 ]
    [[ $output == *"probe.search.query: 'pit' is not allowed"* ]]
    [ ! -e "$sim/requests" ]
}
