#!/usr/bin/env bats
# tests/run, on a small project whose build does nothing: what runs, what is left out, and what counts as a failure.
# bats file_tags=thorough
bats_require_minimum_version 1.5.0

setup() {
    local root=$BATS_TEST_DIRNAME/../../.. program
    cd "$BATS_TEST_TMPDIR" || exit 1
    PATH=${PATH//"$BATS_LIBEXEC:"/} # It has a bats that only works for this one.
    mkdir -p build docs tests/{unit,e2e,lint,cli/project,cases/report}
    cp "$root"/tests/{run,run-test,checks.mk} tests
    echo '%: ; @:' > Makefile
    for program in tests/undeclared build/{rejoin,fake-node,simulate}; do script "$program" true; done
    echo word > docs/drill.md
    bats_file e2e/run true
    bats_file cli/project/docs true
    bats_file cli/project/other true
}

# script FILE COMMAND
script() {
    printf '#!/bin/sh\n%s\n' "$2" > "$1"
    chmod +x "$1"
}

# bats_file NAME COMMAND: a file with one test. Its teardown makes build/torn-down.
bats_file() {
    printf 'teardown() { touch build/torn-down; }\n@%s "one" {\n%s\n}\n' test "$2" > "tests/$1.bats"
}

# repeats N_LEFT_OUT NAME...: just these checks run
repeats() {
    run tests/run --changed check
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $output == *"Left out: $1 tests"* ]]
    [ "$(grep -oE '^(plain|real|simulator)/[^ ]+' <<< "$output" | sort | xargs)" = "${*:2}" ]
}

@test "only --changed leaves tests out, and only those that have passed with the same inputs" {
    local all=(plain/cli/project/{docs,other}.bats real/e2e/run.bats simulator/1-200)
    repeats 0 "${all[@]}"
    touch docs/drill.md build/rejoin
    repeats 4
    run -0 tests/run check
    [ "${lines[-1]}" = "6 passed, 0 failed, 0 skipped" ]

    echo other > docs/drill.md
    repeats 3 plain/cli/project/docs.bats
    echo helper > tests/helper
    repeats 0 "${all[@]}"
    rm tests/helper
    repeats 0 "${all[@]}"
    script build/rejoin :
    repeats 0 "${all[@]}"
}

@test "a test that has failed or was skipped runs again, and the others go on" {
    bats_file cli/project/other false
    bats_file cli/project/docs skip
    run -1 tests/run --changed check
    [ "${lines[-1]}" = "4 passed, 1 failed, 1 skipped" ]
    run -1 tests/run --changed check
    [ "${lines[-1]}" = "2 passed, 1 failed, 1 skipped" ]
}

@test "nothing is built or tested after lint has failed" {
    script tests/lint/links false
    run -1 tests/run lint check
    [[ $output == *"because lint failed"* ]]
    [ ! -e build/check-logs/build ]
}

@test "a test that hangs is interrupted and fails, and its teardown runs" {
    mkfifo never
    bats_file cli/project/other 'touch build/hangs; cat never'
    # On a busy machine, the limit can expire before the test has begun.
    for limit in 1 4 16 64; do
        rm -f build/torn-down
        TIME_LIMIT=${limit}s run -1 tests/run --named build other
        [[ $output == *"timed out after ${limit}s"* ]]
        [ ! -e build/hangs ] || break
    done
    [ -e build/torn-down ]
}
