#!/usr/bin/env bats
# The transcripts of the checks before a drill.
load transcript.bash

@test "check: is the cluster ready?" { has_transcript ready; }

@test "check: would a node come back?" { has_transcript come_back; }

@test "check: which indices could turn red?" { has_transcript last_copies; }

@test "check: shards that are too large to come back" { has_transcript large_shards; }

@test "check: the loss of a data node" { has_transcript lost_nodes; }

@test "check: certificates" { has_transcript certificates; }
