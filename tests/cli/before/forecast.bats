#!/usr/bin/env bats
# rejoin forecast FILE says what the failures of a master would cost, from settings that somebody saved.
# forecast_files.bats has the files of compose, Kubernetes, Helm and Ansible.
load forecast_common.bash

@test "the forecast follows the file and the kernel's setting" {
    printf 'cluster.name: shop\ncluster.publish.timeout: 10s\ncluster.initial_master_nodes: [a, b, c]\n' > elasticsearch.yml
    rejoin forecast elasticsearch.yml > out
    diff - out << 'END'
typical failover time if the master fails (individual failovers can take longer)
  3 master-eligible nodes, according to cluster.initial_master_nodes (line 3)
  its process is stopped or killed: 0.3 to 1.5 s if there are only a few indices
    in our tests on two CPU cores, 600 indices added 2.0 s, 60000 fields added 0.5 s, and 300 replicas added 3.1 s
  its machine dies or its network fails: 52 to 80 s
  its process hangs: 52 to 80 s
  its disk hangs: 70 to 138 s on OpenSearch; on Elasticsearch, until the disk recovers
  already set: cluster.publish.timeout: 10s (line 2)
  assumed: all master-eligible nodes have these settings
  assumed: the nodes are nearby, as in the zones of one region
  assumed: net.ipv4.tcp_retries2 is at the Linux default of 15
  advice: TCP keep-alives would cut the failover time after a machine or network failure to 10 to 16 s, unless there is a proxy between the nodes
    they also apply to remote cluster connections, so a network outage of that length would interrupt cross-cluster search and replication
    set this in elasticsearch.yml or opensearch.yml on every node, then restart them one by one:
      transport.tcp.keep_idle: 2
      transport.tcp.keep_interval: 2
      transport.tcp.keep_count: 5
END
    forecast --tcp-retries 3 < elasticsearch.yml
    says "network fails: 3 to 7 s" "set: net.ipv4.tcp_retries2: 3, according to --tcp-retries"
    omits advice "is at the Linux default"
}

@test "a node's configuration may set nothing that matters" {
    # as Debian's package installs it
    printf '%s\n' '#cluster.name: my-application' 'path.data: /var/lib/elasticsearch' 'path.logs: /var/log/elasticsearch' | forecast
    says "$USUAL" "assuming 3 master-eligible nodes" "settings: all relevant"
    forecast <<< "# cluster.name: all is commented out"
    says "$USUAL"
}

@test "settings are read in every form" {
    for text in 'cluster.publish.timeout: 5s' $'cluster:\n  publish:\n    timeout: 5s' $'cluster:\n  name: a\n  publish.timeout: 5s' \
        $'cluster: {name: a}\ncluster.publish.timeout: 5 S' $'\xef\xbb\xbfcluster.publish.timeout: "5s"\r\n' \
        "cluster.publish.timeout: \${WAIT:5s}"; do
        forecast <<< "$text"
        says "network fails: 42 to 60 s" "on OpenSearch; on Elasticsearch"
    done
    says "assumed: the variable WAIT (line 1) has its default"
    forecast <<< $'cluster.name: a\nmonitor.fs.health.enabled: false'
    says "disk hangs: until the disk recovers"
    forecast <<< '{"defaults": {"cluster.publish.timeout": "5s", "cluster.follower_lag.timeout": "90000ms", "a": "\ud83d\ude00"}}'
    says "network fails: 42 to 60 s" "disk hangs: until the disk recovers"
    omits follower_lag
    forecast << 'END'
GET _cluster/settings
{
	"persistent" : {"cluster": {"publish": {"timeout": "5s"}, "remote": {"far": {"transport": {"ping_schedule": "5s"}}}}},
	"defaults" : {"cluster.publish.timeout": "30s", "discovery.zen.minimum_master_nodes": "-1",
	              "monitor": {"fs": {"health": {"healthy_timeout_threshold": "60s"}}}}
}
END
    says "network fails: 42 to 60 s" "disk hangs: 65 to 133 s" "set: cluster.publish.timeout: 5s, as a cluster setting (line 3)"
    omits ping_schedule Elasticsearch
}

@test "without a successor there is no time" {
    forecast <<< "discovery.type: single-node"
    nobody "1 master-eligible node, because discovery.type (line 1) makes this a single-node cluster"
    forecast <<< $'discovery.seed_hosts: [127.0.0.1, "[::1]"]\ncluster.initial_cluster_manager_nodes: [a]'
    nobody "assumed: no master-eligible nodes were added after"
    forecast <<< "cluster.initial_master_nodes: a,b"
    nobody "only one of two nodes has a vote"
    forecast --master-eligible 2 <<< "cluster.name: a"
    nobody "according to --master-eligible"
}

@test "a cluster may have grown since it was formed" {
    forecast <<< $'discovery.seed_hosts: [a, b, c]\ncluster.initial_master_nodes: [a]'
    says "$USUAL" "3 master-eligible nodes, according to discovery.seed_hosts (line 1)" "assumed: each seed host is"
    forecast --master-eligible 5 <<< "cluster.initial_master_nodes: [a]"
    says "$USUAL" "5 master-eligible nodes"
    # Two seeds may be the two others.
    forecast <<< "discovery.seed_hosts: [b, c]"
    says "assuming 3 master-eligible nodes"
    forecast <<< "node.roles: [data]"
    says "which are not master-eligible"
}

@test "if the count is a guess, the first line says that nobody may take over" {
    local pods='{apiVersion: v1, kind: StatefulSet, spec: {replicas: 3, containers: [{image: elasticsearch}]}}'
    # shellcheck disable=SC2016 # the variables are the file's
    for text in 'cluster.name: a' 'discovery.seed_hosts: [127.0.0.1, "[::1]"]' 'discovery.seed_hosts: [a, b]' \
        'discovery.seed_hosts: [a, b, c]' 'esJavaOpts: -Xmx1g' '{nodeGroup: a, replicas: "${N:-3}"}' \
        '{nodeGroup: a, replicas: 3, roles: "${ROLES}"}' "$pods"; do
        forecast <<< "$text"
        [[ $(sed -n 2p out) = "  the file does not list the master-eligible nodes; if there are fewer than three,"*--master-eligible ]]
        forecast --master-eligible 3 <<< "$text"
        omits nobody
    done
    for text in 'cluster.initial_master_nodes: [a, b, c]' '{nodeGroup: a, replicas: 3}'; do
        forecast <<< "$text"
        omits nobody
    done
}

@test "what is set is not advised" {
    keep=$'transport.tcp.keep_idle: 2\ntransport.tcp.keep_interval: 2\ntransport.tcp.keep_count: 5'
    forecast <<< "$keep"
    says "network fails: 10 to 16 s" "process hangs: 92 to 100 s" "no proxy or service mesh"
    omits advice
    forecast <<< "${keep//transport/network}"
    says "network fails: 10 to 16 s" "set: network.tcp.keep_idle: 2 (line 1)"
    forecast <<< "$keep"$'\ntransport.ping_schedule: 5s'
    says "$USUAL"
    [ "$(grep '^      ' out)" = "      transport.ping_schedule: -1" ]
    forecast <<< $'network.tcp.keep_alive: false\nnetwork.tcp.keep_idle: 60\ntransport.tcp.keep_idle: 1'
    says "$USUAL" "      transport.tcp.keep_alive: true" "      transport.tcp.keep_count: 5"
    omits "      transport.tcp.keep_idle" network.tcp.keep_idle
}

@test "version 6 is refused, but not its settings in version 7" {
    refused ":2: discovery.zen.minimum_master_nodes: this setting is from version 6 or older" <<< $'cluster.name: a\ndiscovery.zen.minimum_master_nodes: 2'
    refused ":1: Elasticsearch 6.8.23 uses an older election algorithm" <<< "services: {a: {image: 'elasticsearch:6.8.23'}}"
    refused ":1: version 4.0.0 is not recognized" <<< "services: {a: {image: 'opensearchproject/opensearch:4.0.0'}}"
    forecast <<< $'cluster.initial_master_nodes: [a, b, c]\ndiscovery.zen.minimum_master_nodes: 2'
    says "$USUAL"
}

@test "a file that has nothing to do with it gets one line" {
    for text in "services: {}" "{}" "[cluster.name]" "cluster: {driver: local}" $'path.data: /x\nserver.host: 0.0.0.0' \
        $'node.name: logstash\napi.http.host: 0.0.0.0' "services: {a: {image: kibana, environment: [cluster.name=a]}}"; do
        refused ":1: no Elasticsearch or OpenSearch settings or nodes found; pass a node's configuration" <<< "$text"
    done
    refused ": the file is empty, or has only comments" <<< "# a comment"
    refused ":1: this is an error response" <<< '{"error": "no handler"}'
    refused ":1: this response does not include the node-level settings" <<< '{"persistent": {}, "transient": {}}'
    refused ":2: this Service contains no Elasticsearch or OpenSearch settings" <<< $'---\napiVersion: v1\nkind: Service'
    refused ":3: not valid YAML or JSON" <<< $'cluster.name: a\n\n b: c: d'
    refused ":2: not valid YAML or JSON" <<< '{"defaults": {"cluster.name":'
    refused ":2: not valid YAML or JSON: found a tab" <<< $'cluster:\n\tname: a'
    refused "found a non-breaking space" <<< $'cluster.name:\xc2\xa0a\nnode.name: b'
    run -3 rejoin forecast <(head -c 100000 "$(command -v rejoin)")
    [[ ${#lines[@]} = 1 && $output == *"not valid YAML or JSON"* ]]
    run -3 rejoin forecast nowhere.yml
    [ "$output" = "rejoin: error: nowhere.yml: cannot read the settings: No such file or directory" ]
}

@test "a value that cannot be used gets its line" {
    refused ":2: cluster.publish.timeout: expected a whole number with a unit, such as 30s, from 1ms to 365d, got '1.5s'" <<< $'\ncluster.publish.timeout: 1.5s'
    refused ":1: cluster.publish.timeout: expected" <<< "cluster.publish.timeout: [5s]"
    refused ":1: transport.tcp.keep_idle: expected a whole number from -1 to 300, got '2s'" <<< "transport.tcp.keep_idle: 2s"
    refused ":1: cluster.publish.timeout: \${WAIT} is a variable or a template" <<< "cluster.publish.timeout: \${WAIT}"
    refused ":2: cluster.publish.timeout: conflicts with an earlier value (line 1)" <<< $'cluster.publish.timeout: 5s\ncluster: {publish.timeout: 6s}'
}

@test "a template gets its line" {
    refused ":2: this is a template" <<< $'cluster.name: a\nnode.name: {{ inventory_hostname }}'
    refused ":2: this is a template" <<< $'cluster.name: a\n{% if master %}\nnode.master: true\n{% endif %}'
    refused ":1: this is a template" <<< $'{{- if .Values.enabled }}\nkind: StatefulSet\n{{- end }}'
    refused ":3: this is a template" <<< $'es_config: |\n  cluster.name: a\n  {% if slow %}\n  cluster.publish.timeout: 5s\n  {% endif %}'
    refused ":1: expected a number of nodes, got '__COUNT__'" <<< "nodeSets: [{name: a, count: __COUNT__}]"
}

@test "endless files end" {
    { echo "a0: &a0 [x, x]"; for i in {1..40}; do echo "a$i: &a$i [*a$((i - 1)), *a$((i - 1))]"; done; } | refused "the file is too complex to search"
    printf '%9999s' '' | tr ' ' '[' | refused "nested too deeply; the limit is 100 levels"
    refused "alias that refers to an undefined anchor" <<< "a: &a [*a]"
    refused "the file is too complex to search" <<< "services: {a: {extends: b}, b: {extends: a}}"
    refused "is a variable" <<< "{A: '\${B}\${B}', B: '\${A}\${A}', cluster.publish.timeout: '\${A}'}"
}
