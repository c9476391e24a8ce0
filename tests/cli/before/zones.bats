#!/usr/bin/env bats
# check --connect says which zone may fail, for each layout in tests/cases/zones.
# shellcheck disable=SC2154 # sim_start's
load ../common/catalog.bash
load ../common/sim_common.bash

teardown() { sim_end; }

layout() { sim_start "$BATS_TEST_TMPDIR/sim" "$BATS_TEST_DIRNAME/../../cases/zones/$1.json"; }

# says [OPTION...]: the check's lines about zones are those on stdin, and it has changed nothing.
says() {
    cat > expected
    run rejoin check "$sim/plan.yml" --connect "$@"
    echo "$output"
    sed -n '/^  1\. /d; /^  .*zone/s/^ *//p' <<< "$output" | messages > said
    diff expected said
    [ "$(grep -vc _has_privileges "$sim/requests")" -eq 0 ] # that POST only asks
}

@test "three zones may each fail" {
    layout three-zones
    says << END
ok [zone north safe, 2 of 3]
ok [zone south safe, 2 of 3]
ok [zone west safe, 2 of 3]
END
    [ "$status" -eq 0 ]
}

@test "without awareness, one zone has all copies of a shard; that does not stop a drill of the master" {
    layout no-awareness
    says << END
! [zone north has index logs-1, 2 of 3]
ok [zone south safe, 2 of 3]
ok [zone west safe, 2 of 3]
END
    [ "$status" -eq 0 ]
}

@test "of two zones, one has the quorum" {
    layout two-zones
    says << END
! [zone north has quorum, 1 of 3]
ok [zone south safe, 2 of 3]
END
}

@test "a tiebreaker's zone is not known, until the plan names it" {
    layout tiebreaker
    says << END
! [zone north safe without tie, 2 of 3]
! [zone south safe without tie, 2 of 3]
! [no zone tie]
END
    says --set 'cluster.zones.nodes={south: tie}' << END
! [zone south has quorum, 1 of 3]
ok [zone north safe, 2 of 3]
END
}

@test "four master-eligible nodes are safe only until the votes move" {
    layout four-eligible
    says << END
ok [zone north safe, 2 of 3]
! [zone north may get quorum, eligible 2 of 4]
ok [zone south safe, 2 of 3]
ok [zone west safe, 2 of 3]
END
}

@test "the same nodes after the votes have moved" {
    layout four-eligible-votes-moved
    says << END
! [zone north has quorum, 1 of 3]
ok [zone south safe, 3 of 3]
ok [zone west safe, 2 of 3]
END
}

@test "five master-eligible nodes, and an index without a replica" {
    layout five-eligible
    says << END
! [zone west has index scratch, 4 of 5]
ok [zone north safe, 3 of 5]
ok [zone south safe, 3 of 5]
END
}

@test "unknown zones are said to be unknown, and cannot be drilled" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    says <<< "[zones unchecked] [no zones]"
    [ "$status" -eq 0 ]
    says --set cluster.zones.attribute=rack --set factors.target=zone << END
!! the plan targets a zone, but no node has node.attr.rack; correct cluster.zones.attribute
END
    [ "$status" -eq 3 ]
    run rejoin check "$sim/plan.yml" --connect --set factors.target=zone --set 'cluster.zones.nodes={a: n2, b: [n3, m1]}'
    [ "$status" -eq 3 ]
    [[ $output == *"!! cluster.zones.nodes lists m1, "* ]]
    messages <<< "$output" | grep -F '!! [no zone n1]'
}

@test "without the routing table, no zone is said to keep its shards" {
    layout two-zones
    echo '{"/_cluster/state/routing_table": 403}' > "$sim/responses"
    says << END
! [zone north has quorum, 1 of 3]
ok [zone south not needed, 2 of 3]
[indices unchecked] [unknown]
END
    run rejoin check "$sim/plan.yml" --connect --set factors.target=each_zone --set allow=quorum_loss
    [ "$status" -eq 3 ]
    [[ $output == *"!! zone south might hold all copies of a shard"*"add allow: [unavailable_indices]"* ]]
}
