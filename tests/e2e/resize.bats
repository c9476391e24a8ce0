#!/usr/bin/env bats
# One cluster of real nodes takes each size in turn.
load common.bash

@test "a cluster shrinks and grows, and each trial has the nodes and voters of its size" {
    plan stop 1
    run rejoin run plan.yml --db drill.sqlite --set cluster.resize=true --set cluster.nodes=5 \
        --set 'factors.master_eligible=[5, 3, 4]' --set order.interleave=false
    echo "$output"
    [ "$status" -eq 0 ]
    nothing_is_left

    [ "$(sql drill.sqlite "SELECT group_concat(master_eligible) FROM v_trial WHERE outcome = 'recovered'")" = 5,3,4 ]
    [ "$(sql drill.sqlite "SELECT count(DISTINCT uuid) FROM cluster")" -eq 1 ]
    # These roles are what the nodes themselves reported.
    [ "$(sql drill.sqlite "SELECT group_concat(n) FROM (SELECT sum(roles LIKE '%master%') n FROM node
        GROUP BY cluster_id ORDER BY cluster_id)")" = 5,3,4 ]
}
