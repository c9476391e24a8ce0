#!/usr/bin/env bats
# tests/lint/assertions finds the commands whose failure bash would ignore, and no others.
# shellcheck disable=SC2016 # the lines are for another shell

# finds STATUS LINE...: what the lint says of a function that begins with these lines
finds() {
    printf '%s\n' 'f() {' "${@:2}" '    true' '}' > "$BATS_TEST_TMPDIR/a.bash"
    run "$BATS_TEST_DIRNAME/../../lint/assertions" "$BATS_TEST_TMPDIR/a.bash"
    echo "$*: $output"
    [ "$status" -eq "$1" ]
}

@test "a failure to the left of && or after ! is found, with its line" {
    finds 1 '    [ -s a ] && [ -s b ]'
    [[ $output == *"a.bash:2: a failure here would not end the test"* ]]
    finds 1 '    grep -q a file &&' '        grep -q b file'
    finds 1 '    ! grep -q a file'
    finds 1 '    for a in b; do ((a)) && ((b)); done'
    finds 1 "    echo \"it's\" 'a \"' \"\$(echo ')')\" # it's" '    a && b'
    finds 1 '    cat << END' "it's" 'END' '    a && b'
    [[ $output == *"a.bash:5: "* ]]
}

@test "conditions, texts and the last command of a function are left alone" {
    finds 0 '    [[ -s a && -s b ]]'
    finds 0 '    ((a && b << 2))'
    finds 0 '    a && b || return 1'
    finds 0 '    if a && b; then c; fi'
    finds 0 '    (cd a && b)'
    finds 0 "    sh -c 'a &&" "        b'"
    finds 0 '    cat << END' 'a && b' 'END'
    finds 0 '    a && b' '}' 'g() {'
}
