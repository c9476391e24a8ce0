#!/usr/bin/env bats
# check uses the size of the cluster state for the forecast and for the duration, and says where its knowledge ends.
# shellcheck disable=SC2154 # sim_start's
load state_common.bash

says() { grep -qF -- "$1" out; }
omits() { ! grep -F -- "$1" out; }

@test "a cluster within the study gets a time of its own" {
    check_with 100 100 "$(stats 100 30000)" --set factors.target=random
    says "killed: 0.3 to 3.1 s with its 100 indices, 30000 fields, 100 primary shards and 100 replicas"
    says "failover takes 0.3 to 3.1 s if the master is stopped (with nearby nodes), "
    omits "in our tests"
    says "of about 37 s, plus pauses"
    says "this includes 17 s per trial to recover a node's 40 shard copies"
    omits extrapolated
}

@test "servers that do not store equal mappings once count the fields by type" {
    check_with 1 0 '{"indices": {"count": 1, "mappings": {"field_types": [{"count": 7}, {"count": 5}]}}}'
    says "with its 1 index, 12 fields, 1 primary shard and 0 replicas"
}

@test "beyond the study, the forecast gives no time of its own, and the duration says that it is extrapolated" {
    check_with 1000 1000 "$(stats 1000 5)" --set factors.target=random
    says "0.3 to 1.5 s if there are only a few indices"
    says "this cluster has 1000 primary shards and 1000 replicas, which is more than we tested, so run a drill to measure it"
    says "this includes 170 s per trial to recover a node's 400 shard copies"
    says "this is an extrapolation"
    check_with 10 0 "$(stats 10 60001)"
    says "this cluster has 10 indices, 60001 fields, 10 primary shards and 0 replicas, which is more than we tested"
}

@test "statistics that are refused or make no sense are not used" {
    for answer in 403 "$(stats -1 5)" "$(stats 9223372036854775807 5)"; do
        check_with 10 10 "$answer"
        says "0.3 to 1.5 s if there are only a few indices"
        omits "this cluster has"
    done
}

@test "only a master with data needs time for shards" {
    echo master > "$sim/roles"
    check_with 100 100 "$(stats 100 0)"
    omits "this includes"
    echo master data_hot > "$sim/roles"
    check_with 100 100 "$(stats 100 0)"
    says "this includes 17 s"
}

@test "for nodes that rejoin makes, the plan tells" {
    rejoin check "$BATS_TEST_DIRNAME/../../../data/studies/state/copies.yml" > out
    says "this includes 38 s per trial to recover a node's 90 shard copies"
    omits extrapolated
}
