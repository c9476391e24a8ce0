#!/usr/bin/env bats
# The transcripts of each fault, and what else can happen to a cluster during a trial.
load transcript.bash

# bats test_tags=thorough
@test "each fault and each target" { has_transcript faults; }

# bats test_tags=thorough
@test "troubles of the cluster and of the collector" { has_transcript troubles; }

# bats test_tags=thorough
@test "red health" { has_transcript red_health; }

# bats test_tags=thorough
@test "what happens outside the trials" { has_transcript monitor; }

# bats test_tags=thorough
@test "gaps in which rejoin reaches no node" { has_transcript contact; }

@test "when the outage begins" { has_transcript onset; }

@test "the firewall table of a dead machine or a partition" { has_transcript firewall; }
