# The files of this folder share three nodes with TLS and passwords: see ../shared.bash.
# shellcheck shell=bash
source tests/e2e/setup_suite.bash
source "$PWD/tests/e2e/common.bash"
source tests/e2e/services.bash
source tests/e2e/secured.bash

setup_suite() {
    set_environment
    secured_start
    (cd "$SERVICE_TLS" && sign transport 20240101000000Z 20440101000000Z IP:127.0.0.1) >> "$SERVICE_TLS/log" 2>&1
    services_start elasticsearch-8.19.0
}

teardown_suite() {
    services_end
    rm -rf "$SERVICE_TLS"
}
