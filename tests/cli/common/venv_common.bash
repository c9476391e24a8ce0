# For tests that need large Python packages of their own.

# python_venv NAME PIP_ARGUMENT...: makes the virtual environment build/NAME-venv once, and sets venv to it. Skips the
# test if the packages cannot be had.
python_venv() {
    local root=$BATS_TEST_DIRNAME/../../.. name=$1
    shift
    mkdir -p "$root/build"
    venv=$(cd "$root/build" && pwd)/$name-venv
    exec 8> "$venv.lock"
    flock 8
    if [ ! -e "$venv/.complete" ]; then
        # setup_suite.bash turns name resolution off, but pip needs it.
        (python3 -m venv "$venv" &&
            env -u RES_OPTIONS "$venv/bin/pip" install -q --disable-pip-version-check --retries 1 "$@" &&
            touch "$venv/.complete") > "$BATS_TEST_TMPDIR/venv.log" 2>&1 ||
            skip "PyPI does not give $*: $(tail -1 "$BATS_TEST_TMPDIR/venv.log")"
    fi
    exec 8>&-
}
