# shellcheck shell=bash
# A network namespace of a test's own, for addresses and ports that must not be the machine's.

# namespace_start: makes one with nothing but loopback, and sets NAMESPACE to the pid that keeps it. Fails if it may not.
namespace_start() {
    unshare -n true 2> /dev/null || return 1
    unshare -n tail --pid=$$ -f /dev/null 3>&- &
    export NAMESPACE=$!
    while [[ /proc/$NAMESPACE/ns/net -ef /proc/self/ns/net ]]; do sleep 0.01; done
    in_namespace ip link set lo up
}

namespace_end() { [[ -z ${NAMESPACE:-} ]] || kill "$NAMESPACE"; }
in_namespace() { nsenter -t "$NAMESPACE" -n "$@"; }
# The same for a command in the background, whose pid must be in $!
exec_in_namespace() { exec nsenter -t "$NAMESPACE" -n "$@"; }
