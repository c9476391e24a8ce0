#!/usr/bin/env bats
# The transcripts of the drivers, hooks and probes of a drill.
load transcript.bash

# bats test_tags=thorough
@test "commands and hooks that go wrong" { has_transcript commands; }

# bats test_tags=thorough
@test "the login while a node is kept down" { has_transcript keepalive; }

# bats test_tags=thorough
@test "hooks.before_stop and hooks.after_rejoin" { has_transcript runbook; }

# bats test_tags=thorough
@test "probes" { has_transcript probes; }

# bats test_tags=thorough
@test "which nodes get a copy of the write probe's index" { has_transcript write_copies; }

# bats test_tags=thorough
@test "logs and counters" { has_transcript logs; }

# bats test_tags=thorough
@test "pods, and nodes that rejoin has made" { has_transcript drivers; }

# bats test_tags=thorough
@test "Docker, Kubernetes, ssh, and what else a stop must wait for" { has_transcript platforms; }

# bats test_tags=thorough
@test "what a cluster held and copied" { has_transcript amounts; }
