#!/usr/bin/env bats
# A zone of real nodes fails at once. data/studies/zones has the other layouts.
load common.bash

@test "two zones with a voting-only tiebreaker survive the loss of the master's zone" {
    plan kill 1
    run rejoin run plan.yml --db drill.sqlite --set cluster.nodes=5 --set factors.master_eligible=3 \
        --set cluster.voting_only=n3 --set 'cluster.zones.nodes={a: [n1, n4], b: [n2, n5]}' \
        --set cluster.zones.attribute=rack --set factors.target=zone
    echo "$output"
    [ "$status" -eq 0 ]
    nothing_is_left

    local lost
    lost=$(sql drill.sqlite "SELECT old_master, new_master, taken, survived FROM v_trial JOIN loss USING (trial_id)
        WHERE outcome = 'recovered'")
    [[ $lost == 'n1|n2|["n1","n4"]|1' || $lost == 'n2|n1|["n2","n5"]|1' ]]
    [ "$(sql drill.sqlite "SELECT name FROM node WHERE roles LIKE '%voting_only%'")" = n3 ]
    rejoin summary drill.sqlite
    rejoin verify drill.sqlite
}
