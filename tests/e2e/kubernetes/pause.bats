#!/usr/bin/env bats
# The fault pause on real pods, and the real kubectl in a hook. rejoin runs in a pod with the documented Role.

load ../common
load ../services
load cluster
load pods

teardown() {
    [[ -z $KUBE_WHY ]] || return 0
    [[ ${BATS_TEST_COMPLETED-} == 1 ]] || pods_describe || true
    kubectl delete pod with-kubectl --now
}

# The documented pod has no shell and no kubectl, so this one takes them from the machine.
start_pod_with_kubectl() {
    mkdir -m 755 "$KUBE/tools"
    install "$(command -v rejoin)" "$KUBE/bin/kubectl" "$KUBE/tools"
    kubectl create -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: with-kubectl}
spec:
  serviceAccountName: rejoin
  containers:
    - name: rejoin
      image: localhost/rejoin:e2e
      workingDir: /tmp
      env: [{name: PATH, value: "/tools:/usr/bin"}]
      volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: tools, mountPath: /tools, readOnly: true}]
  volumes: [{name: usr, hostPath: {path: /usr}}, {name: tools, hostPath: {path: /run/cluster/tools}}]
END
    kubectl wait --timeout=10m --for=condition=Ready pod/with-kubectl
}

in_pod() { kubectl exec with-kubectl -- "$@"; }
stopped_processes() { for pod in es-0 es-1 es-2; do kubectl exec "$pod" -c elasticsearch -- sh -c 'grep -h "^State:.T" /proc/[0-9]*/status; true'; done; }
is_any_paused() { [[ -n $(stopped_processes) ]]; }

@test "a pod is paused and resumed, also by heal, and a hook's kubectl sees the pods" {
    [[ -z $KUBE_WHY ]] || skip "$KUBE_WHY"
    start_pod_with_kubectl
    in_pod rejoin init --hosts es-0.es:9200 --set factors.fault=pause --set trials=1 --set warmup=0 --set limits.gate=300s \
        --set 'hooks.before_trial=kubectl get pods --selector app=es --output name > pods'
    in_pod rejoin check e2e.yml --connect | grep "use this pod's service account and the namespace logging"
    in_pod rejoin run e2e.yml --yes --set factors.for=5s
    [ "$(in_pod cat pods | xargs)" = 'pod/es-0 pod/es-1 pod/es-2' ]
    [ -z "$(stopped_processes)" ]

    in_pod sh -c 'echo $$ > pid; exec rejoin run e2e.yml --yes --db killed.sqlite' 3>&- &
    await is_any_paused
    # shellcheck disable=SC2016 # the pod's shell expands it
    in_pod sh -c 'kill -KILL "$(cat pid)"'
    wait $! || true
    is_any_paused
    in_pod rejoin heal killed.sqlite
    [ -z "$(stopped_processes)" ]
    [ -z "$(in_pod ls /dev/shm)" ]
}
