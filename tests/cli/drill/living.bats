#!/usr/bin/env bats
# An application creates, changes and deletes indices during a drill. That neither hides harm nor counts as harm.
# bats file_tags=thorough
# shellcheck disable=SC2154 # drill's
bats_require_minimum_version 1.5.0
load anomaly_common.bash

teardown() { cluster_end; }

@test "a new index does not hide a copy that is still recovering, and --resume waits for that copy too" {
    cluster anomaly=stuck_recovery phase=joined yellow=1 app=creates
    drill --set 'allow=[unassigned_shards]' --set limits.rejoin=2s
    [ "$code" -eq 1 ]
    grep -F 'shards are still recovering; go on with --resume' ran
    drill --set 'allow=[unassigned_shards]' --set limits.rejoin=2s --resume
    [ "$code" -eq 3 ]
    grep -F 'shards are still starting' ran
    [ "$(n_stops)" -eq 1 ]
}

@test "an index that is starting does not make a lost copy look as if it were recovering" {
    cluster anomaly=lost_copy yellow=1 app=creates_slowly
    drill --set 'allow=[unassigned_shards]'
    [ "$code" -eq 1 ]
    grep -F 'The cluster was not left as it was: 1 of 11 shard copies did not come back, in shop.' said
}

@test "no node is stopped while the replica of a new index is starting, even if the plan accepts yellow" {
    cluster yellow=1 app=creates_slowly
    drill --set 'allow=[unassigned_shards]'
    [ "$(sql 'SELECT outcome, reason FROM trial' | xargs)" = 'recovered| gate_failed|shards are still recovering' ]
    [ "$(n_stops)" -eq 1 ]
}

@test "a copy that is lost between two trials ends the run" {
    cluster anomaly=late_loss phase=between yellow=1
    drill --set 'allow=[unassigned_shards]'
    [ "$code" -eq 1 ]
    grep -F 'the cluster changed after the last trial: shop has lost a shard copy' ran
    [ "$(n_stops)" -eq 1 ]
}

@test "a yellow cluster that does not show its copies is not drilled" {
    cluster yellow=1
    touch no-routing
    drill --set 'allow=[unassigned_shards]'
    grep -F 'no node has shown the shard copies' ran
    [ "$(n_stops)" -eq 0 ]
}

@test "deleting an index or a replica, or adding a replica, is no harm" {
    for app in deletes drops_replica adds_replica; do
        cluster yellow=1 app=$app
        drill --set 'allow=[unassigned_shards]' --set trials=1
        [ "$code" -eq 0 ]
        cluster_end
    done
}

@test "a new index that spoils health fails no trial, but ends the run and is named" {
    for health in yellow red; do
        cluster app=creates_$health
        drill --set limits.rejoin=2s --set limits.gate=1s
        [ "$code" -eq 1 ]
        [ "$(sql 'SELECT outcome FROM trial')" = recovered ]
        grep -F "the run ends here, because health is $health, as copies that were added to new meanwhile are not" ran
        [ "$(gate_code)" -eq 6 ]
        cluster_end
    done
}

@test "every report says that health was red during a trial, although it is green afterwards" {
    local words='In trial 1, health was red for at least'
    cluster anomaly=red_for_a_while phase=elected
    drill --set trials=1 --set pause.hold=1s
    tr -s ' \n' ' ' < ran | grep -F "$words"
    grep -F "$words" said
    rejoin summary d.sqlite --format json | grep -F "$words"
    [ "$(gate_code)" -eq 0 ]
    grep -F "$words" gated
    rejoin gate d.sqlite --require 'n>=1' --format json | grep -F "$words"
    rejoin page d.sqlite -o d.html
    grep -qF "$words" d.html
    rejoin workbook d.sqlite -o d.xlsx
    python3 -m zipfile -e d.xlsx book
    grep -rqF "$words" book
}

@test "an election, during which every node reports red, is not reported as that" {
    cluster anomaly=outage phase=joined
    drill --set trials=1 --set limits.rejoin=10s
    [ "$(sql 'SELECT count(*) FROM health_poll WHERE status = 1')" -gt 2 ]
    [ "$(sql "SELECT count(*) FROM incident WHERE kind = 'health_red'")" -eq 0 ]
}

@test "check waits for shards that are starting, for limits.gate, and does not advise to allow them" {
    cluster starts=3
    run -0 rejoin check plan.yml --connect --set limits.gate=60s
    [[ $output == *"health is green"* ]]
    cluster_end
    cluster starts=600
    run -3 rejoin check plan.yml --connect --set limits.gate=1s
    [[ $output == *"shards are still starting"* ]]
    [[ $output != *unassigned_shards* ]]
}

@test "check does not call yellow ok, even if the plan accepts it" {
    cluster yellow=1
    run -0 rejoin check plan.yml --connect --set 'allow=[unassigned_shards]'
    [[ $output == *" ! health is yellow; the plan allows that"* ]]
}
