#!/usr/bin/env bats
# Drills on the simulated clock do just what tests/cases/drills says. "UPDATE=1 make test T=scripts" writes that anew.
# bats file_tags=thorough

# has_transcript NAME
has_transcript() {
    local script=$BATS_TEST_DIRNAME/../../cases/drills/$1.txt transcript=$BATS_TEST_TMPDIR/transcript
    "$BIN/simulate" --script < "$script" > "$transcript"
    run grep -B 40 ' breaks: ' "$transcript"
    echo "$output"
    [ "$status" -eq 1 ]
    [ -z "${UPDATE:-}" ] || cp "$transcript" "$script"
    diff -u -F '^# ' "$script" "$transcript"
}

@test "each fault and each target" { has_transcript faults; }

@test "troubles of the cluster and of the collector" { has_transcript troubles; }

@test "commands and hooks that go wrong" { has_transcript commands; }

@test "probes" { has_transcript probes; }

@test "logs and counters" { has_transcript logs; }

@test "pods, and nodes that rejoin has made" { has_transcript drivers; }

@test "runs that end early, and go on" { has_transcript sessions; }

@test "heal" { has_transcript heal; }

@test "watch" { has_transcript watch; }

@test "check: is the cluster ready?" { has_transcript ready; }

@test "check: would a node come back?" { has_transcript come_back; }

@test "check: certificates" { has_transcript certificates; }
