#!/usr/bin/env bats
# `rejoin logs` against the polls of every published recording. tests/cli/logs/logs.bats tries two.

@test "no answer contradicts the polls, from all logs or from one" {
    local root=$BATS_TEST_DIRNAME/../.. file name wrong=0 n=0
    cd "$BATS_TEST_TMPDIR"
    for file in "$root"/data/studies/*/recordings/*.sqlite.xz "$root"/{data/recorded,tests/released}/*.sqlite; do
        name=$(basename "$file" .xz)
        xz -dcf "$file" > "$name"
        python3 "$root/tests/cli/logs/logs_recorded.py" "$name" 0 --parts >> checked || wrong=1
        rm "$name"
        n=$((n + 1))
    done
    cat checked
    [ "$wrong" -eq 0 ]
    # most recordings have logs; those of other hosts have none
    [ "$(grep -c ': [1-9][0-9]* trials' checked)" -gt $((n / 2)) ]
}

@test "no answer contradicts 1,000 simulated clusters" {
    python3 "$BATS_TEST_DIRNAME/../cli/logs/logs_simulated.py" 1 1000
}
