#!/usr/bin/env bats
# All that programs read from a release is still there, with the same values. tests/released/exceptions.txt has what may
# differ. UPDATE=1 changes nothing here.
# bats file_tags=thorough
bats_require_minimum_version 1.5.0

setup() {
    released=$(realpath "$BATS_TEST_DIRNAME/../../released")
    mapfile -t versions < <(basename -s .sqlite "$released"/*.sqlite | sort -V)
    cd "$BATS_TEST_TMPDIR" || exit 1
}

@test "programs that were written for the latest release still work" {
    "$released/outputs.py" check "${versions[-1]}"
}

@test "programs that were written for each earlier release still work" {
    local version status=0
    for version in "${versions[@]::${#versions[@]}-1}"; do
        "$released/outputs.py" check "$version" || status=1
    done
    [ "$status" -eq 0 ]
}

# edited SCRIPT WORD: checks the commands with that word, while this script of sed changes what rejoin-report prints
edited() {
    mkdir -p bin
    printf '#!/bin/sh\n"%s" "$@" | sed -E "%s"\n' "$(command -v rejoin-report)" "$1" > bin/rejoin-report
    chmod +x bin/rejoin-report
    PATH=$PWD/bin:$PATH UPDATE=1 "$released/outputs.py" check 1.5.0 "$2"
}

@test "a renamed field, another value, a moved column and another exit code are found; a new field or sentence passes" {
    run -1 edited 's/p_holm/p_adjusted/' 'compare sizes.sqlite'
    [[ $output == *".comparisons[].pairs[].p_holm is gone"* && $output == *".rows[].p_holm is gone"* ]]
    run -1 edited 's/not_shown/shown/' 'compare sizes.sqlite --format json'
    [[ $output == *".verdict changed from 'not_shown' to 'shown'"* ]]
    run -1 edited 's/^/first,/' 'list demo.sqlite --trials'
    [[ $output == *".heads.column 1 changed"* ]]
    run -1 edited '' 'gate failed.sqlite'
    [[ $output == *"exit code changed from 1 to 0"* ]]
    run -0 edited 's/^[{]/{\"added\": 1,/; s/no significant difference/nothing/' 'compare sizes.sqlite --format json'
}
