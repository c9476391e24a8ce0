# The files of this folder share a Kubernetes with three Elasticsearch pods. If it cannot run here, KUBE_WHY says why.
# shellcheck shell=bash
source tests/e2e/setup_suite.bash
source "$PWD/tests/e2e/common.bash"
source tests/e2e/services.bash
source tests/e2e/containers.bash
source tests/e2e/kubernetes/cluster.bash
source tests/e2e/kubernetes/pods.bash

setup_suite() {
    KUBE_WHY=$(kube_obstacle)
    export KUBE_WHY
    [[ -z $KUBE_WHY ]] || return 0
    kernel_parameters > "$BATS_SUITE_TMPDIR/kernel_parameters"
    kube_start
    set_environment # It turns off name resolution, which kube_start needs for its downloads.
    pods_start
}

teardown_suite() { kube_end; }
