# shellcheck shell=bash
# What the collector notes of its runs (collector/safety/heal/trust.h) stays out of the home folder of whoever runs the tests.
setup_suite() {
    export XDG_STATE_HOME=$BATS_SUITE_TMPDIR/state
}
