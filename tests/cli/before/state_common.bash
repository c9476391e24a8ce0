# For the tests of what check --connect makes of a cluster's indices, fields and shards.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() { sim_end; }

# check_with PRIMARIES REPLICAS STATS [OPTION...]: the cluster has five data nodes, and STATS is its answer to
# GET _cluster/stats. The output of both forms of check goes to the file out.
check_with() {
    echo "{\"/_cluster/stats\": $3, \"/_cluster/health\": {\"status\": \"green\", \"number_of_nodes\": 3,
        \"number_of_data_nodes\": 5, \"active_primary_shards\": $1, \"active_shards\": $(($1 + $2))}}" > "$sim/responses"
    rejoin check --hosts "$(grep -oE 'http://[0-9.:]+' "$sim/plan.yml" | head -n 1)" > out || true
    rejoin check "$sim/plan.yml" --connect "${@:4}" | tee -a out
    return "${PIPESTATUS[0]}"
}

# stats INDICES FIELDS
stats() { echo "{\"indices\": {\"count\": $1, \"mappings\": {\"total_deduplicated_field_count\": $2}}}"; }
