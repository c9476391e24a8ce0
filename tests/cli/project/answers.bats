#!/usr/bin/env bats
# The simulator and the fakes send no field that real nodes do not send in the same state: see tests/fake/answers.py.

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

compare() {
    run "$BATS_TEST_DIRNAME/../../fake/answers.py" "$@" 3>&-
    echo "$output"
}

# answers_as CLUSTER PRODUCT N: it knows at least N of the requests, counted over all states
answers_as() {
    compare "$1" "$2"
    [ "$status" -eq 0 ]
    [ "${output%% *}" -ge "$3" ]
}

@test "the simulator answers as Elasticsearch" { answers_as simulator elasticsearch 101; }

@test "fake-node answers as Elasticsearch" { answers_as fake-node elasticsearch 54; }

@test "fake-node answers as OpenSearch" { answers_as fake-node opensearch 52; }

@test "sim_cluster.py answers as Elasticsearch" { answers_as sim_cluster elasticsearch 96; }

@test "sim_large.py answers as Elasticsearch" { answers_as sim_large elasticsearch 75; }

@test "described.py answers as Elasticsearch" { answers_as described elasticsearch 21; }

@test "described.py answers as OpenSearch" { answers_as described opensearch 21; }

@test "a field, a type, a status or a telling value that the server does not send is found" {
    echo '{"/_cluster/health": {"discovered_master": true, "status": "green", "timed_out": 0},
           "/_cluster/state/blocks": 403}' > responses
    compare sim_cluster elasticsearch
    [ "$status" -eq 1 ]
    [[ $output == *"following, health: .discovered_master is a boolean, unlike the server's"* ]]
    [[ $output == *"following, health: .timed_out is a number,"* ]]
    [[ $output == *"following, blocks: the status is 403,"* ]]
    [[ $output == *"cut off, health: .status is green,"* ]]
}
