# The pods es-0 to es-2, and the pod in which rejoin runs. Load common, services, containers and cluster first.
# shellcheck shell=bash

pods_start() {
    kubectl create namespace logging
    elasticsearch_start
    rejoin_pod_start
    kubectl wait --timeout=10m --for=jsonpath='{.status.readyReplicas}'=3 statefulset/es || { pods_describe && return 1; }
    kubectl wait --timeout=10m --for=condition=Ready pod/rejoin
}

elasticsearch_start() {
    local pod
    mkdir -m 755 "$KUBE/es"
    copy_dist "$HOME_8" "$KUBE/es/home"
    # As in the official image, the nodes report that they run in containers. Only then does init look for pods.
    sed -i 's/^ES_DISTRIBUTION_TYPE=.*/ES_DISTRIBUTION_TYPE=docker/' "$KUBE/es/home/bin/elasticsearch-env"
    ln -s "$(java_home)" "$KUBE/es/java"
    cc -shared -fPIC -o "$KUBE/es/open_files.so" "$E2E/open_files.c"
    for pod in es-0 es-1 es-2; do pod_folder_make "$KUBE/nodes/$pod"; done
    kubectl create -f - < "$E2E/kubernetes/elasticsearch.yml"
}

pod_folder_make() {
    node_folder_make "$1"
    sed -i 's/UseSerialGC/UseParallelGC/' "$1/config/jvm.options" # A bootstrap check refuses the serial collector.
    # The names of new pods would otherwise resolve up to a minute late.
    printf '%s\n' -Des.networkaddress.cache{,.negative}.ttl=1 >> "$1/config/jvm.options"
    cat > "$1/config/elasticsearch.yml" << END
cluster.name: e2e
network.host: 0.0.0.0
path.data: /node/data
path.logs: /node/logs
discovery.seed_hosts: es
cluster.initial_master_nodes: [es-0, es-1, es-2]
cluster.routing.allocation.disk.threshold_enabled: false
node.store.allow_mmap: false
xpack.security.enabled: false
END
    chown -R 65534:65534 "$1"
}

# Applies the documented manifest. Its optional ClusterRole is taken away again, so rejoin has only the Role.
rejoin_pod_start() {
    sed 's|image: rejoin:latest|image: localhost/rejoin:e2e|' "$E2E/../../data/examples/kubernetes.yml" | kubectl create -f -
    kubectl delete clusterrolebinding rejoin-machines
}

in_rejoin_pod() { kubectl exec rejoin -- "$@"; }

# Copies the plans and recordings from rejoin's pod to the current folder.
fetch_drills() { in_rejoin_pod tar -cf - . | tar -xf - --no-overwrite-dir; }

# Prints what helps to understand a failure.
pods_describe() {
    tail -n 5 "$KUBE"/logs/*
    kubectl get pods,events
    kubectl logs --selector app=es --prefix --tail 15
}
