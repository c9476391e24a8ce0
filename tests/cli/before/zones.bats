#!/usr/bin/env bats
# check --connect says which zone may fail, for each layout in tests/cases/zones.
# shellcheck disable=SC2154 # sim_start's
load ../common/sim_common.bash

teardown() { sim_end; }

layout() { sim_start "$BATS_TEST_TMPDIR/sim" "$BATS_TEST_DIRNAME/../../cases/zones/$1.json"; }

# says [OPTION...]: the check's lines about zones are those on stdin, and it has changed nothing.
says() {
    cat > expected
    run rejoin check "$sim/plan.yml" --connect "$@"
    echo "$output"
    sed -n '/^  1\. /d; /^  .*zone/s/^ *//p' <<< "$output" > said
    diff expected said
    [ "$(grep -vc _has_privileges "$sim/requests")" -eq 0 ] # that POST only asks
}

@test "three zones may each fail" {
    layout three-zones
    says << END
ok zone north may fail: 2 of 3 voters stay, and every shard keeps a copy
ok zone south may fail: 2 of 3 voters stay, and every shard keeps a copy
ok zone west may fail: 2 of 3 voters stay, and every shard keeps a copy
END
    [ "$status" -eq 0 ]
}

@test "without awareness, one zone has all copies of a shard; that does not stop a drill of the master" {
    layout no-awareness
    says << END
! zone north must not fail: 2 of 3 voters stay, but index logs-1 would lose all copies of a shard
ok zone south may fail: 2 of 3 voters stay, and every shard keeps a copy
ok zone west may fail: 2 of 3 voters stay, and every shard keeps a copy
END
    [ "$status" -eq 0 ]
}

@test "of two zones, one has the quorum" {
    layout two-zones
    says << END
! zone north must not fail: there would be no master, because only 1 of 3 voters stays
ok zone south may fail: 2 of 3 voters stay, and every shard keeps a copy
END
}

@test "a tiebreaker's zone is not known, until the plan names it" {
    layout tiebreaker
    says << END
! zone north may fail if tie is elsewhere: 2 of 3 voters stay, and every shard keeps a copy
! zone south may fail if tie is elsewhere: 2 of 3 voters stay, and every shard keeps a copy
! the zone of tie is not known; add it to cluster.zones.nodes
END
    says --set 'cluster.zones.nodes={south: tie}' << END
! zone south must not fail: there would be no master, because only 1 of 3 voters stays
ok zone north may fail: 2 of 3 voters stay, and every shard keeps a copy
END
}

@test "four master-eligible nodes are safe only until the votes move" {
    layout four-eligible
    says << END
ok zone north may fail: 2 of 3 voters stay, and every shard keeps a copy
! zone north is safe only until the votes move: it has 2 of 4 master-eligible nodes, and one restart can give it most of the votes
ok zone south may fail: 2 of 3 voters stay, and every shard keeps a copy
ok zone west may fail: 2 of 3 voters stay, and every shard keeps a copy
END
}

@test "the same nodes after the votes have moved" {
    layout four-eligible-votes-moved
    says << END
! zone north must not fail: there would be no master, because only 1 of 3 voters stays
ok zone south may fail: 3 of 3 voters stay, and every shard keeps a copy
ok zone west may fail: 2 of 3 voters stay, and every shard keeps a copy
END
}

@test "five master-eligible nodes, and an index without a replica" {
    layout five-eligible
    says << END
! zone west must not fail: 4 of 5 voters stay, but index scratch would lose all copies of a shard
ok zone north may fail: 3 of 5 voters stay, and every shard keeps a copy
ok zone south may fail: 3 of 5 voters stay, and every shard keeps a copy
END
}

@test "unknown zones are said to be unknown, and cannot be drilled" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    says <<< "which zone may fail: the nodes name no zones; set cluster.zones.attribute or cluster.zones.nodes"
    [ "$status" -eq 0 ]
    says --set cluster.zones.attribute=rack --set factors.target=zone << END
!! the plan takes a zone, but no node has node.attr.rack; correct cluster.zones.attribute
END
    [ "$status" -eq 3 ]
    run rejoin check "$sim/plan.yml" --connect --set factors.target=zone --set 'cluster.zones.nodes={a: n2, b: [n3, m1]}'
    [ "$status" -eq 3 ]
    [[ $output == *"!! cluster.zones.nodes names m1, which the cluster does not have"* ]]
    [[ $output == *"!! the zone of n1 is not known"* ]]
}

@test "without the routing table, no zone is said to keep its shards" {
    layout two-zones
    echo '{"/_cluster/state/routing_table": 403}' > "$sim/responses"
    says << END
! zone north must not fail: there would be no master, because only 1 of 3 voters stays
ok zone south is not needed for a master: 2 of 3 voters stay
which indices a zone's loss affects: the cluster does not tell
END
    run rejoin check "$sim/plan.yml" --connect --set factors.target=each_zone --set allow=quorum_loss
    [ "$status" -eq 3 ]
    [[ $output == *"!! zone south may hold all copies of a shard"*"add allow: [unavailable_indices]"* ]]
}
