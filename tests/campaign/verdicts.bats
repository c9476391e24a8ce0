#!/usr/bin/env bats
# One verdict for every published recording and some hundred simulated ones. tests/cli/report/verdict.bats tries a few.

@test "all verbs agree on each drill, also after a merge" {
    local root=$BATS_TEST_DIRNAME/../.. file
    cd "$BATS_TEST_TMPDIR"
    for file in "$root"/data/studies/*/recordings/*.sqlite.xz "$root"/{data/recorded,tests/released}/*.sqlite; do
        xz -dcf "$file" > "$(basename "$(dirname "${file%/*}")")-$(basename "$file" .xz)"
    done
    simulate --keep "$PWD" 1-300
    "$root/tests/cli/report/verdicts.py" --archives 40 ./*.sqlite
}
