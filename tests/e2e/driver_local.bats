#!/usr/bin/env bats
# What the local driver needs of the real launcher and server. Its faults are drilled in run.bats and faults.bats, and
# tests/unit/collector/driver/local/test_action.c tests the order of its actions with a stub.

load common
load services # copy_dist

setup_file() {
    export HOME_DIR=$PWD/build/dist/elasticsearch-8.19.0
    export DRIVE=$BATS_FILE_TMPDIR/drive
    # all of the collector but its main, as the Makefile links unit tests
    local objects
    # by their sources: a file that was removed may have left its object
    mapfile -t objects < <(find collector schema lib -name '*.c' | sed "s|^|$BIN/obj/|; s|c$|o|")
    "${CC:-$(.ci/libraries compiler)}" -std=gnu23 -D_GNU_SOURCE -I. -o "$DRIVE" tests/e2e/driver_local.c \
        "${objects[@]}" "$BIN"/obj/gen/{sql,doc,plan_doc}.o \
        -larchive -lcurl -ljansson -lsqlite3 -lyaml -lssl -lcrypto -lz -lunistring -lm
}

setup() {
    WORK=$(mktemp -du /tmp/rejoin-e2e-XXXXXX)
}

# Nothing of a run may be left, however it ended.
teardown() {
    "$DRIVE" --sweep "$WORK" > /dev/null || true
    rm -rf "$WORK-user"
}

# pids of the run in $WORK
alive() {
    has_variable "^REJOIN_RUN=$WORK$"
}

nothing_left() {
    [ -z "$(alive)" ]
    [ ! -e "$WORK" ]
    await has_no_jvm_sockets
}

@test "closed in the middle of the start" {
    run "$DRIVE" "$HOME_DIR" "$WORK" 2 open close
    [ "$status" -eq 0 ]
    nothing_left
}

@test "a node that does not come up is explained" {
    SETTING=no.such=1 run "$DRIVE" "$HOME_DIR" "$WORK" 1 open gone:1 explain:1
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *"unknown setting [no.such]"* ]]
    nothing_left
}

@test "kill -9 of the collector ends a running node, and sweep a paused one; a closed distribution is copied" {
    # Root's nodes run as other users, who cannot reach this folder.
    mkdir -m 700 "$BATS_TEST_TMPDIR/closed"
    copy_dist "$HOME_DIR" "$BATS_TEST_TMPDIR/closed/home"
    "$DRIVE" "$BATS_TEST_TMPDIR/closed/home" "$WORK" 2 open up act:1:pause hang > "$BATS_TEST_TMPDIR/out" 3>&- &
    local pid=$!
    await grep -q '^acted n1 pause' "$BATS_TEST_TMPDIR/out"
    [ "$(alive | wc -l)" -eq 4 ]
    kill -9 "$pid"
    one_alive() { [ "$(alive | wc -l)" -eq 1 ]; }
    await one_alive
    run "$DRIVE" --sweep "$WORK"
    [ "$output" = "swept 1" ]
    nothing_left
}

@test "as an ordinary user: a cluster that is opened again is the same, and a node can be stopped" {
    local place=$WORK-user as=() # bats' own folder is closed to others
    mkdir "$place"
    cp -r "$HOME_DIR" "$place/home"
    cp "$DRIVE" "$place/drive"
    if ((EUID == 0)); then
        chown -R 65534:65534 "$place"
        as=(setpriv --reuid 65534 --regid 65534 --clear-groups)
    fi
    run "${as[@]}" env HOME="$place" "$place/drive" "$place/home" "$WORK" 1 open up close open up act:1:stop gone:1
    echo "$output"
    rmdir /tmp/hsperfdata_nobody 2> /dev/null || true # every Java of a user with a name makes one
    [ "$status" -eq 0 ]
    [ "$(grep -c '^up after' <<< "$output")" -eq 2 ]
    nothing_left
}
