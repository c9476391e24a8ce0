#!/usr/bin/env bats
# The advice of rejoin forecast works as it is printed, and a setting counts only where it takes effect.
load forecast_common.bash

KEYS='transport.tcp.keep_idle: "2", transport.tcp.keep_interval: "2", transport.tcp.keep_count: "5"'
PAIRS='{name: transport.tcp.keep_idle, value: "2"}, {name: transport.tcp.keep_interval, value: "2"}, {name: transport.tcp.keep_count, value: "5"}'
FILE='"transport.tcp.keep_idle: 2\ntransport.tcp.keep_interval: 2\ntransport.tcp.keep_count: 5"'

# pasted PLACE INDENT TEXT: the advice for the text names this place, and works at the text's end
pasted() {
    forecast <<< "$3"
    says "$USUAL" "$1" "also apply to remote cluster connections"
    { echo "$3"; sed -n "s/^      /$(printf "%$2s")/p" out; } > pasted.yml
    cat pasted.yml
    counted "$(< pasted.yml)"
}

counted() {
    forecast <<< "$1"
    says "$QUICK" && omits advice "not counted"
}

misplaced() {
    forecast <<< "$1"
    says "$USUAL" "ignored: transport.tcp.keep_idle, transport.tcp.keep_interval and transport.tcp.keep_count (line" advice:
}

# pods KEYS_OF_THE_SERVER [KEYS_OF_THE_POD] [SIDECAR]
pods() {
    echo "{apiVersion: apps/v1, kind: StatefulSet, spec: {replicas: 3, template: {spec: {containers: [{image: elasticsearch, $1}, ${3-}], ${2-}}}}}"
}

config_map() {
    printf '{apiVersion: v1, kind: ConfigMap, metadata: {name: search}, data: {%s}}\n---\n' "$1"
}

@test "each form of advice can be pasted into its kind of file" {
    pasted "elasticsearch.yml or opensearch.yml" 0 'cluster.name: a'
    pasted ConfigMap 4 $'apiVersion: v1\nkind: ConfigMap\ndata:\n  opensearch.yml: |\n    cluster.name: a'
    local service=$'services:\n  a:\n    image: elasticsearch\n    scale: 3\n    environment:\n'
    pasted environment 6 "$service      - cluster.name=a"
    pasted environment 6 "$service      cluster.name: a"
    pasted "env section" 8 $'apiVersion: apps/v1\nkind: StatefulSet\nspec:\n replicas: 3\n template:\n  spec:\n   containers:\n    - image: elasticsearch\n      env:'
    pasted nodeSet 4 $'nodeSets:\n- count: 3\n  config:'
    pasted general.additionalConfig 4 $'nodePools: [{replicas: 3, roles: [cluster_manager]}]\ngeneral:\n  additionalConfig:'
    pasted Bitnami 0 'master: {masterOnly: true, replicaCount: 3}'
    grep -x extraConfig: pasted.yml
}

@test "the advice for Elastic's and OpenSearch's charts is a list of extraEnvs" {
    for values in $'replicas: 3\nesConfig:\n  elasticsearch.yml: |\n    cluster.name: a' $'replicas: 3\nroles: [master]' \
        $'config:\n  opensearch.yml: |\n    cluster.name: a' 'opensearchJavaOpts: -Xmx1g'; do
        pasted "chart's values" 0 "$values"
        diff - <(tail -n 4 pasted.yml) << 'END'
extraEnvs:
  - {name: transport.tcp.keep_idle, value: "2"}
  - {name: transport.tcp.keep_interval, value: "2"}
  - {name: transport.tcp.keep_count, value: "5"}
END
    done
    pasted "chart's values, under search (line 2)" 2 $'replicaCount: 1\nsearch:\n  nodeGroup: master\n  replicas: 3'
}

@test "charts: the keys of esConfig and config are names of files" {
    counted "{replicas: 3, esConfig: {elasticsearch.yml: $FILE}}"
    counted "{replicas: 3, config: {opensearch.yml: $FILE}}"
    counted "{replicas: 3, config: {opensearch.yml: {$KEYS}}}"
    counted "{spec: {values: {replicas: 3, extraEnvs: [$PAIRS]}}}"
    for place in "esConfig: {$KEYS}" "config: {$KEYS}" "extraConfig: {$KEYS}" "$KEYS" "extraEnvs: {$KEYS}" "env: [$PAIRS]" \
        "esConfig: {custom.yml: $FILE}" "esConfig: {elasticsearch.yml: {$KEYS}}" "config: {elasticsearch.yml: $FILE}"; do
        misplaced "{replicas: 3, $place}"
    done
    misplaced "{config: {opensearch.yml: 'cluster.name: a', $KEYS}}"
    misplaced "{config: {$KEYS}}"
    misplaced "{spec: {values: {esConfig: {$KEYS}}}}"
    misplaced "{extraEnvs: [$PAIRS], elasticsearch: {replicas: 3}}"
    # Other charts have other places.
    counted "{elasticsearch: {config: {$KEYS}, extraEnvs: [], master: {replicas: 3}}}"
}

@test "Kubernetes: a ConfigMap that is mounted makes a file of each key" {
    local mount='volumes: [{configMap: {name: search}}]'
    counted "$(config_map "$KEYS"; pods 'envFrom: [{configMapRef: {name: search}}]')"
    counted "$(config_map "node.yml: ${FILE%\"}\\ncluster.name: a\""; pods '' "$mount")"
    counted "$(config_map "$KEYS")"
    misplaced "$(config_map "$KEYS"; pods '' "$mount")"
    misplaced "$(config_map "custom.yml: $FILE"; pods '' "$mount")"
    misplaced "$(config_map "elasticsearch.yml: 'cluster.name: a', $KEYS")"
    misplaced "$(pods '' "env: [$PAIRS]")"
    forecast <<< "$(pods '' '' "{image: envoy, env: [$PAIRS]}")"
    says "$USUAL"
}

@test "other files have their places too" {
    misplaced "{cluster: {name: a, $KEYS}}"
    misplaced "services: {a: {image: elasticsearch, scale: 3, build: {args: {$KEYS}}}}"
    misplaced "{config: {$KEYS}, nodeSets: [{count: 3}]}"
    misplaced "{bootstrap: {additionalConfig: {$KEYS}}, nodePools: [{replicas: 3, roles: [cluster_manager]}]}"
    forecast <<< "services: {a: {image: elasticsearch, scale: 3, command: 'elasticsearch -Des.cluster.publish.timeout=1s'}}"
    says "$USUAL"
    forecast <<< "services: {a: {image: opensearch, scale: 3, environment: [ES_SETTING_CLUSTER_PUBLISH_TIMEOUT=1s]}}"
    says "$USUAL"
    counted "{es_cluster_name: a, es_config: {$KEYS}}"
}

@test "a server does not set its kernel" {
    for text in $'cluster.name: a\nnet.ipv4.tcp_retries2: 5' '{replicas: 3, esConfig: {elasticsearch.yml: "net.ipv4.tcp_retries2: 5"}}' \
        'services: {a: {image: elasticsearch, scale: 3, environment: [net.ipv4.tcp_retries2=5]}}' \
        "$(pods 'env: [{name: net.ipv4.tcp_retries2, value: "5"}]')"; do
        forecast <<< "$text"
        says "$USUAL" "ignored: net.ipv4.tcp_retries2"
    done
    forecast <<< "$(pods '' 'initContainers: [{command: [sysctl, -w, net.ipv4.tcp_retries2=5]}]')"
    says "network fails: 12 to 18 s"
}
