# For the tests of rejoin forecast.
bats_require_minimum_version 1.5.0

# shellcheck disable=SC2034 # the tests use them
USUAL="network fails: 92 to 100 s" SLOW="network fails: 152 to 160 s" QUICK="network fails: 10 to 16 s"

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# forecast [OPTION...]: of standard input, into the file out
forecast() {
    rejoin forecast - "$@" > out
    cat out
}

says() {
    for text in "$@"; do grep -qF -- "$text" out || { echo "missing: $text"; return 1; }; done
}

omits() {
    for text in "$@"; do ! grep -F -- "$text" out || return 1; done
}

# nobody TEXT...: no time is given
nobody() {
    says "no node can take over" "$@" && ! grep -E '[0-9] s\b' out
}

# refused TEXT: standard input gets one line with this text, and no forecast
refused() {
    local code=0
    rejoin forecast - > forecast.txt 2> out || code=$?
    cat out forecast.txt
    [[ $code = 3 && ! -s forecast.txt && $(wc -l < out) = 1 ]] && says "$1"
}
