#!/usr/bin/env bats
# The kubernetes driver on real pods: what a drill does to the Service that clients use.
# shellcheck disable=SC2030,SC2031 # what bats' run sets

load ../common
load ../services
load cluster
load pods

teardown() {
    [[ -z $KUBE_WHY ]] || return 0
    if [[ ${BATS_TEST_COMPLETED-} != 1 ]]; then
        pods_describe || true
        fetch_drills || true
    fi
    check_or_keep_recordings
}

# endpoints [--watch]: prints a line with the addresses of the Service's Ready pods, and another after each change. Unlike
# EndpointSlices, the Endpoints of a Service are always one object.
endpoints() {
    kubectl get endpoints es-http --output jsonpath='{.subsets[*].addresses[*].ip}{"\n"}' "$@" 2> /dev/null
}

has_three_endpoints() { [[ $(endpoints | wc -w) -eq 3 ]]; }

# Every new pod gets a new address, so a watch that has ended early cannot pass for an up-to-date one.
watch_is_up_to_date() { [[ $(tail -n 1 endpoints.log) == "$(endpoints)" ]]; }

# bats test_tags=push
@test "with the documented Role and the plan of init, the Service always keeps two of its three endpoints" {
    [[ -z $KUBE_WHY ]] || skip "$KUBE_WHY"
    await has_three_endpoints
    endpoints --watch > endpoints.log 2>&1 3>&- & # It ends with the cluster.
    await watch_is_up_to_date

    in_rejoin_pod rejoin init --hosts es-0.es:9200
    # Without a pause, only rejoin's wait for Ready keeps the second trial from beginning too early.
    in_rejoin_pod rejoin run e2e.yml --yes --set trials=2 --set warmup=0 --set pause.between=0s \
        --set limits.gate=300s --set limits.reelection=300s --set limits.rejoin=600s

    await has_three_endpoints
    await watch_is_up_to_date
    cat endpoints.log
    fewest_endpoints=$(awk '{ print NF }' endpoints.log | sort -n | head -n 1)
    [ "$fewest_endpoints" -eq 2 ]

    fetch_drills
    grep -q 'driver: kubernetes' e2e.yml
    # The plan has no addresses, so libcurl asks the cluster's DNS for each pod until that pod is replaced.
    [ "$(recorded_hosts e2e.sqlite)" = "es-0.es es-1.es es-2.es" ]
    [ "$(grep -c 'addresses:' e2e.yml)" -eq 0 ]
    [ "$(sql e2e.sqlite "SELECT group_concat(outcome) FROM trial")" = recovered,recovered ]
    [ "$(sql e2e.sqlite "$OPEN")" -eq 0 ]
    [ "$(sql e2e.sqlite "SELECT count(DISTINCT trial_id) FROM log_event WHERE kind = 'applied'")" -eq 2 ]

    # The cluster has left the kernel parameters of the machine alone.
    grep -q overcommit_memory "$BATS_SUITE_TMPDIR/kernel_parameters"
    kernel_parameters | diff "$BATS_SUITE_TMPDIR/kernel_parameters" -
}

pod_uids() { kubectl get pods --selector app=es --output jsonpath='{range .items[*]}{.metadata.uid}{"\n"}{end}'; }

# is_refused VERB OPTION...
is_refused() {
    run in_rejoin_pod rejoin "$1" unready.yml "${@:2}"
    echo "$status $output"
    [ "$status" -eq 3 ]
    [[ $output == *"allow: [unready_nodes]"* ]]
}

@test "a pod that never becomes Ready is the only one that is deleted, however often the drill is run" {
    [[ -z $KUBE_WHY ]] || skip "$KUBE_WHY"
    await has_three_endpoints
    pod_uids > before
    touch "$KUBE"/nodes/es-{0,1,2}/unready
    in_rejoin_pod rejoin init --hosts es-0.es:9200 -o unready.yml --set trials=3 --set warmup=0 --set limits.gate=30s

    run in_rejoin_pod rejoin run unready.yml --yes --db unready.sqlite
    echo "$status $output"
    [ "$status" -eq 1 ]
    [[ $output == *"is not Ready"* ]]
    pod_uids > after
    [ "$(grep -cxFf before after)" -eq 2 ]

    in_rejoin_pod rejoin heal unready.sqlite
    is_refused check --connect
    is_refused run --yes --db unready.sqlite --resume
    is_refused run --yes --db unready.sqlite --resume
    is_refused run --yes --db anew.sqlite
    pod_uids | diff after -
    [ "$(endpoints | wc -w)" -eq 2 ]

    # After the repair, nothing is in the way. A new pod does not have to wait for the sidecar's back-off.
    rm "$KUBE"/nodes/*/unready
    kubectl delete pod "$(kubectl get endpoints es-http --output jsonpath='{..notReadyAddresses[0].targetRef.name}')"
    await has_three_endpoints
    in_rejoin_pod rejoin check unready.yml --connect
}
