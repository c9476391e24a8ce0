#!/usr/bin/env bats
# The transcripts of drills that stop a data node.
load transcript.bash

# bats test_tags=thorough
@test "the target data, and what rejoin refuses to rebuild" { has_transcript data_target; }

# bats test_tags=thorough
@test "a data node is kept down until its shards are rebuilt" { has_transcript rebuilds; }

# bats test_tags=thorough
@test "what becomes of a rebuild if something else goes wrong" { has_transcript rebuild_results; }

# bats test_tags=thorough
@test "the progress of a rebuild on a terminal" { has_transcript progress; }
