#!/usr/bin/env bats
# After each trial, the cluster is compared with what it was.
# shellcheck disable=SC2154 # drill's
load anomaly_common.bash

teardown() { cluster_end; }

# fails_with TEXT: the first trial has ended the run, and run, summary and gate say this of the cluster
fails_with() {
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    [ "$(sql 'SELECT outcome FROM trial')" = disturbed ]
    grep -F "$1" ran
    grep -F "The cluster was not left as it was: $1" said
    [ "$(gate_code)" -eq 1 ]
    tr -s ' \n' ' ' < gated | grep -F "$1"
}

@test "a cluster that is left red fails the drill in every report, and both states are recorded" {
    cluster anomaly=red phase=joined
    drill --set limits.rejoin=2s
    fails_with 'health went from green to red'
    [ "$(sql 'SELECT moment, health, copies_started FROM cluster_state ORDER BY moment DESC' | xargs)" = \
        'before|green|12 after|red|12' ]
    rejoin summary d.sqlite | head -1 | grep -F 'green to red'
    rejoin summary d.sqlite --format json | grep -F 'green to red'
    rejoin page d.sqlite -o d.html
    grep -qF 'green to red' d.html
    rejoin workbook d.sqlite -o d.xlsx
    python3 -m zipfile -e d.xlsx book
    grep -rqF 'green to red' book
}

@test "a node that comes back with another version ends the run, also if the cluster state has no versions" {
    cluster anomaly=new_version terse=1
    drill
    fails_with 'n1 came back with version 8.19.4 instead of 8.19.0'
    [ "$(sql "SELECT json_extract(nodes, '$.n1.version') FROM cluster_state ORDER BY moment DESC" | xargs)" = '8.19.0 8.19.4' ]
}

@test "a plan can allow that" {
    cluster anomaly=new_version
    drill --set trials=1 --set 'allow=[upgrade]'
    [ "$code" -eq 0 ]
    grep -F Passed said
}

# bats test_tags=slow
@test "a node that comes back without its data, or with other roles, ends the run" {
    cluster anomaly=new_id
    drill --set 'allow=[upgrade]'
    fails_with 'n1 came back without its data, with the node id id-new instead of id-n1'
    cluster_end
    cluster anomaly=new_roles
    drill --set 'allow=[data_loss]'
    fails_with 'n1 lost the role data'
}

# bats test_tags=slow
@test "a cluster that was yellow and has lost a further copy is worse" {
    cluster anomaly=lost_copy yellow=1
    drill --set 'allow=[unassigned_shards]'
    fails_with '1 of 11 shard copies did not come back'
}

# bats test_tags=slow
@test "a recovery that makes progress is waited for beyond the limits" {
    cluster anomaly=recovery phase=joined
    drill --set limits.rejoin=3s --set limits.gate=1s
    [ "$code" -eq 0 ]
    grep -F 'Passed: both trials recovered' said
}

# bats test_tags=slow
@test "one that does not is no failure, but ends the run and says what to raise" {
    cluster anomaly=stuck_recovery phase=joined
    drill
    [ "$code" -eq 1 ]
    [ "$(sql 'SELECT outcome FROM trial')" = recovered ]
    grep -F 'shards were still recovering; raise limits.rejoin' said
    [ "$(gate_code)" -eq 6 ]
}

# bats test_tags=slow
@test "after --resume the cluster is no longer called worse, but the trial has still failed" {
    cluster anomaly=red phase=joined
    drill
    touch mended
    drill --resume
    [ "$code" -eq 1 ]
    [ "$(grep -c 'The cluster was not left' said)" -eq 0 ]
    grep -F 'Trial 1 did not leave the cluster as it was: health went from green to red.' said
    [ "$(gate_code)" -eq 1 ]
}
