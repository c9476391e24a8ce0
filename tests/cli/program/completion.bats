#!/usr/bin/env bats
# Completion: what the programs know, at the place where it fits.
# shellcheck disable=SC1091,SC2034,SC2154 # for the completion

setup() {
    demo=$BATS_TEST_DIRNAME/../../cases/recorded/demo.sqlite
    source "$BATS_TEST_DIRNAME/../../../docs/completion.bash"
}

# completes WANTED WORD...: of a command line that ends there
completes() {
    local wanted=$1
    shift
    COMP_WORDS=(rejoin "$@")
    COMP_CWORD=$#
    _rejoin || true # compgen fails if nothing fits
    echo "${COMPREPLY[*]}"
    [ "${COMPREPLY[*]}" = "$wanted" ]
}

@test "the help lists every metric, and so does completion" {
    local main=(reelection usable rejoin not_green) others
    others=$(sed -n 's/.*"metric": {"enum": \[\(.*\)\]}.*/\1/p' "$BATS_TEST_DIRNAME/../../../report/render/summary/summary.schema.json" |
        grep -oE '[a-z_]+' | grep -vxF "${main[@]/#/-e}" | xargs)
    completes "${main[*]} $others" summary "$demo" --metric ""
}

@test "verbs, options, metrics, factors and levels" {
    completes "summary sign" s
    completes "page plan" help p
    completes "cluster credentials commands checks" help plan c
    completes "--api-key-env --api-key-file" init --a
    completes "" summary --a
    completes "--resume" run --r
    completes "reelection rejoin redundancy rejoin_all recovery rebuild" summary "$demo" --metric re
    completes "fault" summary "$demo" --by f
    completes "fault=" summary "$demo" --where f
    completes "3 4 5" summary "$demo" --where size =
    completes "stop" summary "$demo" --where fault = s
}

@test "levels are all that the recording has, and only these" {
    local drill=$BATS_TEST_TMPDIR/drill.sqlite
    python3 "$BATS_TEST_DIRNAME/../common/make-drill.py" "$drill" --sizes 3 --trials 1 --heap "$(seq -s, 1 20)"
    completes "$(seq -s ' ' 1 20)" summary "$drill" --where heap =
    completes "" summary "$drill" --where nonsense =
    completes "" summary "$BATS_TEST_DIRNAME/completion.bats" --where size =
}

@test "levels are completed in shells that do not part words at =, such as zsh" {
    completes "size=3 size=4 size=5" summary "$demo" --where size=
    completes "fault=stop" summary "$demo" --where fault=s
}
