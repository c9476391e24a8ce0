#!/usr/bin/env bats
# The manual pages, as a terminal of 80 columns shows them.
# bats file_tags=thorough

setup_file() {
    export LC_ALL=C.UTF-8 MANWIDTH=80 root=$BATS_TEST_DIRNAME/../../..
    "$root/.ci/man" "$BIN" "$BATS_FILE_TMPDIR/man"
    cd "$BATS_FILE_TMPDIR/man" || return 1
    local page
    for page in *; do man -l "$page" > "$page.txt"; done
}

setup() { cd "$BATS_FILE_TMPDIR/man" || return 1; }

# example_commands: the commands of the section that begins with "examples" in any case, one a line
example_commands() {
    sed -n '/^Examples:$/I,/^\S/{ /^ *rejoin /,$p }' | sed -E '/^(\S|$)/d; :a; /\\$/{ N; s/\\\n//; ta }; s/ +/ /g'
}

@test "no line is longer than 80 columns" {
    [ "$(find . -name '*.txt' -size +0 | wc -l)" -gt 15 ]
    run grep -E '.{81}' ./*.txt
    echo "$output"
    [ "$status" -eq 1 ]
}

@test "rejoin(1) has every exit code" {
    for code in 0 1 2 3 4 5 6; do grep -E "^ +$code\$" rejoin.1.txt; done
    grep -A 1 'rejoin gate$' rejoin.1.txt | grep -F 'A requirement or the RTO was not met'
}

@test "the page of each verb has every option of its help" {
    local page verb
    for page in rejoin-*.1.txt; do
        verb=${page#rejoin-}
        rejoin help "${verb%.1.txt}" > shown
        if grep -q 'help credentials' shown; then rejoin help credentials >> shown; fi
        sed -nE '/^Options:$/,/^Examples:$/s/^  (-., |    )(--[a-z-]+).*/\2/p' shown > wanted
        [ -s wanted ]
        sed -nE '/^OPTIONS$/,/^EXAMPLES$/s/^ {7}(-., )?(--[a-z-]+).*/\2/p' "$page" | diff wanted -
    done
}

@test "the examples of each verb are the commands of its help, each on its own line" {
    local page verb
    for page in rejoin-*.1.txt; do
        verb=${page#rejoin-}
        rejoin help "${verb%.1.txt}" | example_commands > wanted
        [ -s wanted ]
        sed 's/^EXAMPLES$/&:/' "$page" | example_commands | diff wanted -
    done
}

@test "the example of a plan is still YAML that means the same" {
    python3 - "$root/data/plans/README.md" rejoin-plan.5.txt << 'END'
import sys
import textwrap
import yaml

readme, page = (open(name, encoding="utf-8").read() for name in sys.argv[1:])
wanted = textwrap.dedent(readme[readme.index("\n    ") + 1:].split("\n\n")[0])
start = page.index(wanted.split("\n")[0])
shown = textwrap.dedent(page[page.rindex("\n", 0, start) + 1:].split("\n\n")[0])
assert len(wanted.split("\n")) > 3 and yaml.safe_load(shown) == yaml.safe_load(wanted), shown
END
}
