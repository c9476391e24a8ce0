#!/usr/bin/env bats
# The transcripts of studies that meet trouble, and of what they leave in the cluster.
# bats file_tags=thorough
load transcript.bash

@test "dynamic settings" { has_transcript study_settings; }

@test "hooks" { has_transcript study_hooks; }

@test "sizes" { has_transcript study_sizes; }
