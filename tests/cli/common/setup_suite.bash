# shellcheck shell=bash

# With --filter-tags, bats 1.8 leaves IFS set to a comma, so teardown_suite could not split its list of processes.
IFS=$' \t\n'

set_environment() {
    # Tests expect a decimal point, English messages and the order of bytes.
    export LC_ALL=C.UTF-8
    unset LANGUAGE
    # The names of simulated nodes must not reach a name server, which may take seconds to refuse each.
    export RES_OPTIONS=attempts:0
    # What the collector notes of its runs (collector/safety/heal/trust.h) stays out of the user's home folder.
    export XDG_STATE_HOME=$BATS_SUITE_TMPDIR/state
    # init must not ask the user's own container engine or Kubernetes.
    export DOCKER_HOST=unix:///nonexistent KUBECONFIG=/nonexistent
    unset KUBERNETES_SERVICE_HOST
}

setup_suite() { set_environment; }
