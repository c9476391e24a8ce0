#!/usr/bin/env bats
# The fault disk freezes only a file system that is the node's own. impact.bats has those that plainly hold more.
# shellcheck disable=SC2154 # sim's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

@test "what the nodes cannot tell about their disks is said" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    disk=(--connect --set factors.fault=disk --set 'cluster.command.freeze=["true"]' --set 'cluster.command.thaw=["true"]')
    run -0 rejoin check "$sim/plan.yml" "${disk[@]}"
    [[ $output == *"?? disk fault: "*"bind mount"* ]]
    echo '{"n2": {"build_type": "tar", "jvm": {"pid": 1}}}' > "$sim/info" # as in OpenSearch's image
    run -3 rejoin check "$sim/plan.yml" "${disk[@]}"
    [[ $output == *"!! disk fault: n2"*container*"allow: [shared_disk]"* ]]
    echo '{"n1": "/a (/dev/sdb)", "n2": "/b (/dev/sdb)"}' > "$sim/disks"
    run -3 rejoin check "$sim/plan.yml" "${disk[@]}"
    [[ $output == *"!! disk fault: "*"n1's data "*" of n2"* ]]
}

# own_disk MOUNTS ARGUMENT...: runs the example after these commands, in a mount namespace, where nothing is frozen
own_disk() {
    PATH=$PWD/bin:$PATH unshare -m sh -c "$1"' && exec "$@"' sh "$BATS_TEST_DIRNAME/../../../data/examples/own-disk" "${@:2}"
}

@test "the example freezes a whole file system, and no folder of one" {
    unshare -m true || skip "needs a mount namespace"
    cd "$BATS_TEST_TMPDIR"
    mkdir bin data other
    printf '#!/bin/sh\necho "$@" >> frozen\n' > bin/fsfreeze
    chmod +x bin/fsfreeze
    run -1 own_disk true freeze data
    [[ $output == *"is not the mount point"* ]]
    run -1 own_disk 'mount -t tmpfs none other && mkdir other/part && mount --bind other/part data' freeze data
    [[ $output == *"is only a part of a file system"* ]]
    run -1 own_disk 'mount -t tmpfs none other && mount --bind other data' freeze data
    [[ $output == *"also mounted elsewhere"* ]]
    [ ! -e frozen ]
    own_disk 'mount -t tmpfs none data' freeze data
    [ "$(cat frozen)" = "--freeze $(pwd -P)/data" ]
}
