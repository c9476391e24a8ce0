#!/usr/bin/env bats
# The script for auditors gives the verdict of rejoin. tests/cli/evidence/auditor.bats compares fewer recordings.

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

@test "every published recording is verified, and gets the verdict of list" {
    python3 "$BATS_TEST_DIRNAME/../cli/evidence/auditor.py" verdicts "$BATS_TEST_DIRNAME"/../../data/studies/*/recordings/*.xz
}

@test "1,000 random drills get the verdict of list" {
    python3 "$BATS_TEST_DIRNAME/../cli/evidence/auditor.py" random 1000
}

@test "100 random drills get the confidence intervals of gate" {
    python3 "$BATS_TEST_DIRNAME/../cli/evidence/auditor.py" bounds 100
}
