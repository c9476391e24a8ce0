# A real Kubernetes with one node, which leaves the machine as it was. Its scripts and configuration are in cluster/;
# start reading at cluster/node. Load common and containers first.
# shellcheck shell=bash

# Prints why this machine cannot run the cluster, or nothing if it can.
kube_obstacle() {
    if ((EUID != 0)); then
        echo "needs root to start Kubernetes"
    elif ! command -v micromamba > /dev/null; then
        echo "needs micromamba to install Kubernetes"
    elif [[ $(uname -m) != x86_64 ]]; then
        echo "needs x86-64 for the pinned packages of Kubernetes"
    elif ! command -v containerd > /dev/null || [[ ! -x /usr/lib/cni/bridge ]]; then
        echo "needs containerd and the CNI plugins; run make deps"
    elif ! unshare --pid --fork --mount-proc --net --cgroup true 2> /dev/null; then
        echo "needs the privilege to create namespaces"
    elif [[ ! -w $(findmnt -nf -t cgroup2 -o TARGET) ]]; then
        echo "needs a writable cgroup2 file system"
    fi
}

# Starts the cluster without pods. Sets KUBE to its folder, which a hostPath volume finds at /run/cluster.
kube_start() {
    local scripts=$E2E/kubernetes/cluster programs
    export KUBE=$BATS_SUITE_TMPDIR/kubernetes
    mkdir -p "$KUBE/logs"
    programs=$("$scripts/install")
    ln -s "$programs" "$KUBE/bin"
    "$scripts/make-image" > "$KUBE/image.tar"
    # setsid keeps ^C from interrupting the clean-up.
    setsid "$E2E/isolate" "$KUBE" $$ "$scripts/node" &> "$KUBE/logs/node.log" < /dev/null 3>&- &
    export KUBE_PID=$!
    await kube_start_is_over
    [[ -e $KUBE/ready ]] || { tail -n 5 "$KUBE"/logs/* && return 1; }
}

# Bats only takes note of a ^C, so await would go on.
kube_start_is_over() { [[ -e $KUBE/ready || -n ${BATS_INTERRUPTED-} ]] || is_gone "$KUBE_PID"; }

kube_end() {
    [[ -n ${KUBE_PID-} ]] || return 0
    kill "$KUBE_PID" 2> /dev/null || true
    await is_gone "$KUBE_PID"
}

# kubectl as the administrator. It runs on the node, so pass files through standard input and output.
kubectl() {
    local pid
    pid=$(< "$KUBE/pid")
    nsenter --target "$pid" --mount --net --pid="/proc/$pid/ns/pid_for_children" \
        env -i HOME=/run KUBECONFIG=/run/config/kubeconfig.yml /run/bin/kubectl "$@"
}

# Prints the machine's writable kernel parameters, except those that the kernel changes by itself, and those of single
# network interfaces, which come and go.
kernel_parameters() {
    find /proc/sys -type f -perm -u=rw ! -name ns_last_pid ! -name perf_event_max_sample_rate \
        ! -regex '.*/\(conf\|neigh\)/.*' -print -o -path '*/conf/all/*' -print | LC_ALL=C sort | xargs grep -s '' || true
}
