#!/usr/bin/env bats
# rejoin check PLAN --connect says what the failures of the master would cost. Nothing is done for that.
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() { sim_end; }

# costs LINE...: these lines, and no others
costs() {
    rejoin check "$sim/plan.yml" --connect > out || true
    cat out
    sed -n "/^if the master fails: /,/^$/p" out | sed '1d;$d' > said
    printf '%s\n' "${@/#/  }" | diff - said
}

# costs_nothing_known: there is no such section
costs_nothing_known() {
    rejoin check "$sim/plan.yml" --connect > out || true
    cat out
    grep -qx connected out
    ! grep "if the master fails" out
}

@test "the forecast follows the cluster's settings" {
    costs "its process is stopped or killed: about 0.5 s" \
        "its machine dies or its network fails: about 94 s; about 15 s with net.ipv4.tcp_retries2=5 on every node" \
        "its process hangs: about 94 s" \
        "its disk hangs: until the disk works again"
    echo 1s 2 > "$sim/checks"
    costs "its process is stopped or killed: about 0.5 s" \
        "its machine dies or its network fails: about 35 s; about 14 s with net.ipv4.tcp_retries2=5 on every node" \
        "its process hangs: about 35 s" \
        "its disk hangs: until the disk works again"
    [ ! -s "$sim/requests" ] || ! grep -v _has_privileges "$sim/requests"
}

@test "nothing is said that is not known" {
    echo 10.0.0 > "$sim/version"
    costs_nothing_known
    rm "$sim/version"
    echo soon 3 > "$sim/checks"
    costs_nothing_known
    rm "$sim/checks"
    touch "$sim/masterless"
    costs_nothing_known
}

@test "without a quorum there is no forecast" {
    rm "$sim/up-n3"
    wait_for test ! -e "$sim/pid-n3"
    python3 - "$sim/plan.yml" << 'END'
import json, sys
plan = json.load(open(sys.argv[1]))
plan["cluster"]["sizes"] = {2: {"hosts": plan["cluster"]["sizes"]["3"]["hosts"][:2]}}
plan["allow"] = ["quorum_loss"]
json.dump(plan, open(sys.argv[1], "w"))
END
    costs_nothing_known
    grep "1 voter is missing" out
}
