#!/usr/bin/env bats
# Whatever the plan did not call for ends the trial at once, and the run.
# shellcheck disable=SC2154 # drill's
load anomaly_common.bash

teardown() { cluster_end; }

@test "a second node crashes: the target is started, and the other node is named" {
    cluster anomaly=crash phase=elected
    drill
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    grep -F 'Trial 1 ended early, because n3 also stopped responding, and the cluster had no master.' said
    grep -F 'The cluster was not left as it was: n3 is missing' said
    [ "$(sql 'SELECT count(*) FROM open_step')" -eq 0 ]
    [ "$(gate_code)" -eq 1 ]
    grep -F 'nothing unplanned' gated
}

@test "the password changes: the target is started, and the credentials are named" {
    cluster anomaly=password
    drill
    [ "$code" -eq 5 ]
    grep ' start n1' log
    grep -E 'error: n[23] no longer accepted the credentials \(HTTP 401\)' ran
}

@test "limits.max_downtime ends a trial, which counts as timed out" {
    cluster anomaly=no_election
    drill --set limits.max_downtime=1s
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    [ "$(sql 'SELECT outcome FROM trial')" = no_reelection ]
    grep -F 'ended early, because limits.max_downtime was reached' said
}

@test "an outage after the recovery counts against the objective" {
    cluster anomaly=outage phase=joined
    drill --set trials=1 --set study.rto=1s
    [ "$(sql 'SELECT outcome FROM trial')" = recovered ]
    # The truth is 1.5 s or a little more.
    [ "$(sql "SELECT hi_us >= 1.5e6 FROM metric WHERE metric = 'later_outage'")" -eq 1 ]
    grep -F 'Failed: the objective was missed in 1 trial.' said
    grep -F 'In 1 trial, the cluster lost its master again' said
}

# bats test_tags=slow
@test "a node that hangs and takes the quorum ends the trial, although no master can remove it" {
    for phase in stop elected; do
        cluster anomaly=hang "phase=$phase"
        drill --set pause.hold=2s
        [ "$code" -eq 1 ]
        grep -F 'ended early, because n3 also stopped responding, and the cluster had no master; if it was only slow, raise poll.timeout.' said
        cluster_end
    done
}

# bats test_tags=slow
@test "nodes that answer later than poll.timeout are neither dead nor moved, and the drill goes on" {
    cluster anomaly=late_answers phase=stop
    drill --set poll.timeout=100ms --set limits.rejoin=60s --set limits.gate=60s
    [ "$code" -eq 0 ]
    [ "$(n_stops)" -eq 2 ]
    [ "$(sql 'SELECT sum(timeout) FROM poll_count')" -gt 0 ]
    [ "$(sql "SELECT count(*) FROM incident WHERE kind IN ('unplanned', 'address_changed', 'no_response')")" -eq 0 ]
}

# bats test_tags=slow
@test "a target that crashes after its return ends the run" {
    cluster anomaly=crash_loop phase=joined
    drill --set limits.rejoin=30s
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    grep -F 'ended early, because n1 restarted again after it was back' said
}

# bats test_tags=slow
@test "a slow node has not gone away, neither in the election nor while the target boots" {
    for phase in stop start; do
        cluster anomaly=slow "phase=$phase"
        drill --set trials=1 --set limits.rejoin=30s
        [ "$code" -eq 0 ]
        grep -F 'Passed' said
        [ "$(sql 'SELECT sum(timeout) > 0 FROM poll_count')" -eq 1 ]
        [ "$(sql "SELECT count(*) FROM incident WHERE kind IN ('also_went_away', 'unplanned')")" -eq 0 ]
        cluster_end
    done
}

# bats test_tags=slow
@test "a node that restarts between two trials keeps the second from beginning" {
    cluster anomaly=restart phase=between
    drill
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    grep -F 'Trial 2 ended early, because the cluster changed after the last trial: n3 restarted.' said
    [ "$(gate_code)" -eq 1 ]
}

# bats test_tags=slow
@test "survivors that respond but do not reach each other end the first election" {
    cluster anomaly=apart
    drill
    [ "$code" -eq 1 ]
    [ "$(n_stops)" -eq 1 ]
    grep -F 'ended early, because the remaining nodes could not reach each other' said
    [ "$(sql 'SELECT count(*) FROM open_step')" -eq 0 ]
}

# bats test_tags=slow
@test "a long election among survivors that reach each other is measured, and the target is left alone" {
    cluster anomaly=long_election
    drill --set trials=1
    [ "$code" -eq 0 ]
    [ "$(awk '$2 == "asked" { print $3, $4 }' log | sort -u | xargs)" = 'n2 id-n2,id-n3 n3 id-n2,id-n3' ]
}

# bats test_tags=slow
@test "one survivor that reaches nobody does not end an election for which the others have a quorum" {
    cluster anomaly=long_election nodes=5 alone=n5
    drill --set trials=1
    [ "$code" -eq 0 ]
    grep ' asked n5 ' log
}
