#!/usr/bin/env bats
# The transcripts of how a drill, a study or a watch ends, and how it is healed and resumed.
load transcript.bash

# bats test_tags=thorough
@test "runs that end early, and go on" { has_transcript sessions; }

# bats test_tags=thorough
@test "heal" { has_transcript heal; }

@test "updates that arrive after the drill" { has_transcript late_updates; }

# bats test_tags=thorough
@test "what stays of a trial that is cut short" { has_transcript interruptions; }

# bats test_tags=thorough
@test "studies of settings" { has_transcript study_settings; }

# bats test_tags=thorough
@test "studies with hooks" { has_transcript study_hooks; }

# bats test_tags=thorough
@test "studies of sizes" { has_transcript study_sizes; }

@test "verdicts, and the exit codes of run and gate" { has_transcript verdicts; }

# bats test_tags=thorough
@test "waits for shards, and for a node that cannot be reached" { has_transcript waits; }

# bats test_tags=thorough
@test "watch" { has_transcript watch; }

# bats test_tags=thorough
@test "stalls and rejected credentials outside trials" { has_transcript own_trouble; }
