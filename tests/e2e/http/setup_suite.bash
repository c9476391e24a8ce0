# The files of this folder share three nodes without TLS: see ../shared.bash.
# shellcheck shell=bash
source tests/e2e/setup_suite.bash
source "$PWD/tests/e2e/common.bash"
source tests/e2e/services.bash

setup_suite() {
    set_environment
    SERVICE_SNAPSHOTS=1 services_start elasticsearch-8.19.0
}

teardown_suite() { services_end; }
