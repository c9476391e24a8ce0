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
    echo word > docs/credentials.md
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

@test "with a bats that has no tags, its files are skipped with the reason, and the other checks run" {
    script build/bats 'echo Bats 1.2.1'
    run -0 env PATH="$PWD/build:$PATH" tests/run check
    [[ $output == *"skip needs bats 1.8 or later"* && $output == *simulator/1-200* ]]
    [[ $output == *" 0 failed, 3 skipped" ]]
}

@test "only --changed leaves tests out, and only those that have passed with the same inputs" {
    local all=(plain/cli/project/{docs,other}.bats real/e2e/run.bats simulator/1-200)
    repeats 0 "${all[@]}"
    touch docs/credentials.md build/rejoin
    repeats 4
    run -0 tests/run check
    [ "${lines[-1]}" = "6 passed, 0 failed, 0 skipped" ]

    echo other > docs/credentials.md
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

# tagged_tests NAME TAG...: a file with a test for each tag, which adds its name, tag and build folder to build/ran. It
# fails if another test of tests/e2e is running.
tagged_tests() {
    local tag alone=
    [[ $1 != e2e/* ]] || alone='mkdir build/cluster; sleep 0.2; rmdir build/cluster'
    mkdir -p "tests/${1%/*}"
    for tag in "${@:2}"; do
        printf '# bats test_tags=%s\n@%s "%s" {\n%s\n%s\n}\n' "$tag" test "$tag" "$alone" "echo $1 $tag \${BIN##*/} >> build/ran"
    done > "tests/$1.bats"
}

@test ".ci/run selects tests by their tags, runs one cluster at a time, and counts a failure of make check" {
    mkdir -p .ci build/check-san tests/oracles
    cp "$BATS_TEST_DIRNAME/../../../.ci/run" .ci
    cp build/{rejoin,fake-node,simulate} build/check-san
    touch build/oracle tests/oracles/{check,sentences}.py
    script .ci/deps true
    echo 'check: ; @tests/run check' >> Makefile
    sed -i -E 's/^(lint-[a-z0-9-]+ :=) /\1 true /' tests/checks.mk
    tagged_tests cli/project/other quick thorough slow thorough,slow
    tagged_tests cli/scripts/faults thorough
    tagged_tests e2e/alone push nightly
    tagged_tests e2e/suite/first nightly
    tagged_tests e2e/suite/second push
    bats_file cli/project/docs false
    run -1 .ci/run
    echo "$output"
    [[ $output == *"the whole run"*lint*"thorough cli"*"failed: plain/cli/project/docs.bats"* ]]
    [[ ${lines[-1]} == *" passed, 1 failed, 0 skipped" ]]
    diff - <(sort build/ran) << END
cli/project/other quick build
cli/project/other thorough build
cli/scripts/faults thorough check-san
e2e/alone push build
e2e/suite/second push build
END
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
