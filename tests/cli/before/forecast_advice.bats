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

# service IMAGE [VARIABLES]
service() {
    echo "services: {a: {image: '$1', scale: 3, environment: {discovery.seed_hosts: a, ${2-}}}}"
}

@test "the environment is neither counted nor advised if the image ignores it" {
    for image in bitnami/elasticsearch:8.17.0 docker.io/bitnamilegacy/opensearch:2 wazuh/wazuh-indexer:4.14.0; do
        forecast <<< "$(service "$image" "$KEYS")"
        says "$USUAL" ignored: transport.tcp.keep_count "search.yml on every node"
        omits environment
    done
    misplaced "$(pods "env: [$PAIRS]" | sed 's|image: |&bitnami/|')"
    misplaced "$(config_map "$KEYS"; pods 'envFrom: [{configMapRef: {name: search}}]' | sed 's|image: |&bitnami/|')"
    misplaced "{master: {masterOnly: true, replicaCount: 3}, extraEnvVars: [$PAIRS]}"
    misplaced "{image: {repository: wazuh/wazuh-indexer, tag: 4.9.0}, replicas: 3, extraEnvs: [$PAIRS]}"
    omits extraEnvs:
    counted "$(config_map "elasticsearch.yml: $FILE"; pods '' | sed 's|image: |&bitnami/|')"
    forecast <<< "$(service bitnami/elasticsearch 'discovery.type: single-node')"
    says "$USUAL" discovery.type
    forecast <<< "$(service elasticsearch 'discovery.type: single-node')"
    nobody
}

@test "only an official image is known to pass its environment on" {
    for image in elasticsearch:8.19.0 docker.io/library/elasticsearch docker.elastic.co/elasticsearch/elasticsearch:9.0.0 opensearchproject/opensearch:2; do
        counted "$(service "$image" "$KEYS")"
        omits "the image"
    done
    for image in example.com/search/elasticsearch:8.19.0 wazuh/wazuh-indexer:5.0.0; do
        counted "$(service "$image" "$KEYS")"
        says "assumed: the image passes environment variables to the server as settings"
        forecast <<< "$(service "$image")"
        says "assumed: the image" advice:
    done
}

@test "the resource of another operator is not taken for a chart's values" {
    local resource='apiVersion: kubedb.com/v1, kind: Elasticsearch'
    for spec in 'replicas: 3' 'topology: {master: {replicas: 3}, data: {replicas: 2}}'; do
        misplaced "{$resource, spec: {$spec, extraEnvs: [$PAIRS]}}"
        says "the operator's manual"
        omits chart
        misplaced "{$resource, spec: {$spec, extraConfig: {$KEYS}}}"
    done
    counted "{$resource, spec: {replicas: 3, podTemplate: {spec: {containers: [{env: [$PAIRS]}]}}}}"
    says "assumed: the image"
    counted "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {values: {esJavaOpts: x, replicas: 3, extraEnvs: [$PAIRS]}}}"
}

@test "a pool that is switched off has no nodes" {
    forecast <<< '{image: {name: opensearch}, data: {replicas: 1}, master: {enabled: true, replicas: 5}}'
    says "5 master-eligible nodes"
    forecast <<< '{image: {name: opensearch}, data: {replicas: 1}, master: {enabled: false, replicas: 5}}'
    says "the file does not list the master-eligible nodes"
    omits "5 master-eligible"
    forecast <<< 'nodePools: [{replicas: 1, roles: [master]}, {enabled: False, replicas: 2, roles: [master]}]'
    nobody
    forecast <<< 'nodePools: [{replicas: 1, roles: [master]}, {enabled: true, replicas: 2, roles: [master]}]'
    says "3 master-eligible nodes"
}
