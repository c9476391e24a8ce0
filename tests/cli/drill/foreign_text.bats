#!/usr/bin/env bats
# No bytes in a path, a name or a message abort a drill, or spoil an output. SEEDS=1-100 tries more.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start sets sim
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }

teardown() { sim_end; }

try() { "$BATS_TEST_DIRNAME/foreign_text.py" "$sim" "$1" "${SEEDS:-1-4}"; }

@test "the paths of the plan and the recording" { try paths; }

@test "the names of the drill and the nodes" { try names; }

@test "what hooks print" { try hooks; }

@test "what the commands of a fault print" { try commands; }

@test "a server's message" { try servers; }
