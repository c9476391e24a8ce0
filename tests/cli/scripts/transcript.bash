# shellcheck shell=bash
# Drills on the simulated clock do just what tests/cases/drills says. "UPDATE=1 make test T=cli/scripts" writes that anew.
# shellcheck disable=SC2154 # bats sets status and output

setup() {
    cases=$BATS_TEST_DIRNAME/../../cases/drills
    cd "$BATS_TEST_TMPDIR" || return 1
}

# has_transcript NAME
has_transcript() {
    local script=$cases/$1.txt transcript=$1.txt
    "$BIN/simulate" --script < "$script" > whole
    sed -E -f "$cases/messages.sed" whole > "$transcript"
    run grep -B 40 ' breaks: ' "$transcript"
    echo "$output"
    [ "$status" -eq 1 ]
    [ -z "${UPDATE:-}" ] || cp "$transcript" "$script"
    diff -u -F '^# ' "$script" "$transcript"
}
