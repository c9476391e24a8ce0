# The files of this folder share the hosts of ./lab. If it cannot run here, LAB_WHY says why.
# shellcheck shell=bash
source tests/e2e/setup_suite.bash

setup_suite() {
    export LAB=$BATS_SUITE_TMPDIR/lab LAB_WHY
    LAB_WHY=$(tests/e2e/systemd/lab obstacle)
    [[ -z $LAB_WHY ]] || return 0
    LAB_OWNER=$$ tests/e2e/systemd/lab up
    set_environment # It turns off name resolution, which the first lab needs for its downloads.
}

teardown_suite() { tests/e2e/systemd/lab down; }
