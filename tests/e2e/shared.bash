# For test files that share one cluster, which setup_suite.bash of their folder starts. Each test gets a green cluster
# without indices or settings, and must leave it so. After a failed test, a new cluster replaces it.
# shellcheck shell=bash
load ../common
load ../services

cluster_is_clean() {
    cluster_is_green || return 1
    [[ $(get /_cluster/health) == *'"active_primary_shards":0,'* ]] || return 1
    [[ $(get /_cluster/settings) == *'"persistent":{},"transient":{}'* ]]
}

replace_cluster() {
    local node
    rm -f "$SERVICE_DIR/crash"
    services_kill
    rm -rf "$SERVICE_DIR"/n?/data/*
    for node in n1 n2 n3; do "$SERVICE" start "$node"; done
    await cluster_is_green
}

# A file that has a teardown of its own calls this last.
release_cluster() {
    local code=0
    kill_jobs
    # After ^C, no other test follows.
    [[ -z ${BATS_INTERRUPTED-} ]] || return 0
    check_or_keep_recordings || code=1
    if [[ ${BATS_TEST_COMPLETED-} != 1 ]] || ! await cluster_is_clean; then
        replace_cluster
        code=1
    fi
    remove_jvm_sockets
    return $code
}

teardown() { release_cluster; }
