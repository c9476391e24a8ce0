#!/usr/bin/env bats
# The sizes that data/examples/fill-index accepts, with a stand-in for curl. tests/e2e/http/amounts.bats runs it on real nodes.
# bats file_tags=thorough
bats_require_minimum_version 1.5.0

SCRIPT=$BATS_TEST_DIRNAME/../../../data/examples/fill-index

# The stand-ins are functions, because 1gb takes a thousand requests.
# shellcheck disable=SC2317 # The script calls them.
setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    curl() {
        echo "$*" >> requests
        [[ $* != *_bulk* ]] || cat >> documents
        echo '{"errors":false}'
    }
    sleep() { :; }
    export -f curl sleep
}

@test "kb and mb give that much text, in any case" {
    local size
    for size in 1kb:1000 25KB:25000 1500Kb:1500000 1mb:1000000 3MB:3000000; do
        "$SCRIPT" "${size%:*}"
        [ "$(jq -s 'map(.text | length) | add' documents)" -eq "${size#*:}" ]
        rm documents
    done
}

@test "1gb is 1000mb" {
    # shellcheck disable=SC2317 # The script calls it.
    head() { echo "$2" >> sizes; }
    export -f head
    "$SCRIPT" 1Gb
    [ "$(uniq -c sizes | xargs)" = '1000 750000' ]
}

@test "a bad size is refused before the index is deleted" {
    local size
    for size in '' 100 mb 0mb 010mb -1mb 1.5gb '1 gb' 1g 1tb 1mbb 99999999999999999999gb; do
        run -2 "$SCRIPT" "$size"
        [ "$output" = "expected a size in whole kb, mb or gb, such as 100mb, got '$size'" ]
    done
    run -2 "$SCRIPT"
    [ ! -e requests ]
}
