#!/usr/bin/env bats
# rejoin forecast finds nodes and settings in the files that run a cluster.
load forecast_common.bash

LONG=cluster.fault_detection.leader_check.timeout

@test "compose: only the servers count, and anchors bring their settings" {
    forecast << END
x-node: &node
  image: docker.elastic.co/elasticsearch/elasticsearch:\${VERSION}
  environment: &settings {discovery.seed_hosts: "a,b,c", $LONG: 30s}
services:
  a: {<<: *node}
  b: {<<: *node, environment: {<<: *settings, node.name: b}}
  c: {extends: {service: a}}
  store: {<<: *node, environment: {node.roles: data, $LONG: 1s}}
  setup: {<<: *node, command: bin/elasticsearch-certutil ca}
  wait: {image: "elasticsearch:8.19.0", command: [sh, -c, "until curl a:9200; do sleep 1; done"]}
  exporter: {image: quay.io/prometheuscommunity/elasticsearch-exporter}
  app: {image: shop, environment: [ELASTICSEARCH_DISCOVERY_SEED_HOSTS=a]}
END
    says "3 master-eligible nodes (lines 5, 6 and 7)" "$SLOW" "set: $LONG: 30s (line 3)" '      transport.tcp.keep_idle: "2"'
}

@test "compose: replicas, commands, sysctls and Elastic's names for variables" {
    forecast << 'END'
services:
  search:
    build: .
    deploy: {replicas: "${N:-3}"}
    command: elasticsearch -Etransport.tcp.keep_count=3
    sysctls: [net.ipv4.tcp_keepalive_intvl=1]
    env_file: search.env
    volumes: ["./node.yml:/usr/share/elasticsearch/config/elasticsearch.yml:ro"]
    environment:
      - discovery.seed_hosts=search
      - ES_SETTING_TRANSPORT_TCP_KEEP__IDLE=1
      - CLUSTER_PUBLISH_TIMEOUT=1s
END
    says "3 master-eligible nodes (line 4)" "network fails: 3 to 7 s" "keep_count: 3 (line 5)" "keep_idle: 1 (line 11)" \
        "no relevant settings in search.env and ./node.yml" "variable N (line 4) has its default"
    omits publish advice
}

@test "compose: several clusters, and a part of one" {
    forecast << 'END'
services:
  a: {image: elasticsearch, environment: [discovery.type=single-node]}
  b: {image: elasticsearch, environment: [cluster.name=left]}
  c: {image: elasticsearch, environment: [cluster.name=left]}
  d: {image: elasticsearch, environment: [cluster.name=right]}
END
    nobody "  a (line 2):" "  left (line 3):" "    2 master-eligible nodes" "  right (line 5):"
    forecast <<< "services: {a: {image: elasticsearch, environment: ['cluster.initial_master_nodes=a,b,c']}}"
    says "3 master-eligible nodes, according to cluster.initial_master_nodes" "      - transport.tcp.keep_idle=2"
    forecast << 'END'
services:
  a: {image: elasticsearch, environment: ['cluster.initial_master_nodes=a,b,c']}
  b: {image: elasticsearch, environment: [node.master=false]}
  c: {image: elasticsearch, environment: [node.roles=]}
END
    nobody "1 master-eligible node (line 2)"
    forecast << 'END'
services:
  a: {image: bitnami/elasticsearch, environment: [ELASTICSEARCH_NODE_TYPE=master]}
  b: {image: bitnami/elasticsearch, environment: [ELASTICSEARCH_NODE_TYPE=data]}
  c: {build: ., environment: {SHOP_ES_MASTER: "false"}}
  d: {build: ., environment: {REDIS_MASTER: "true"}}
END
    nobody "1 master-eligible node (line 2)"
}

@test "Kubernetes: each workload gets its own ConfigMap, variables and kernel" {
    cat > manifests.yml << END
apiVersion: v1
kind: ConfigMap
metadata: {name: masters}
data:
  elasticsearch.yml: |
    node.roles: \${ROLES}
    $LONG: 30s
---
apiVersion: v1
kind: ConfigMap
metadata: {name: stores}
data: {elasticsearch.yml: "node.roles: [data]\n$LONG: 1s"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: masters}
spec:
  replicas: 3
  template:
    spec:
      volumes: [{name: config, configMap: {name: masters}}]
      containers:
        - {name: exporter, image: elasticsearch-exporter:1.7.0}
        - {name: server, image: "elasticsearch:8.19.0", env: [{name: ROLES, value: master}]}
      initContainers: [{name: kernel, image: busybox, command: [sh, -c, "sysctl -w vm.max_map_count=262144"]}]
status: {replicas: 1}
---
apiVersion: apps/v1
kind: StatefulSet
spec:
  replicas: 6
  template: {spec: {containers: [{image: "elasticsearch:8.19.0"}], volumes: [{configMap: {name: stores}}]}}
---
apiVersion: apps/v1
kind: DaemonSet
spec: {template: {spec: {containers: [{image: busybox, command: [sysctl, -w, net.ipv4.tcp_retries2=3]}]}}}
END
    forecast < manifests.yml
    says "3 master-eligible nodes (line 18)" "$SLOW" "set: $LONG: 30s (line 7)" '      - {name: transport.tcp.keep_idle, value: "2"}'
    for command in "sysctl -w net.ipv4.tcp_retries2=5" "echo 5 > /proc/sys/net/ipv4/tcp_retries2"; do
        sed "s|sysctl -w vm.max_map_count=262144|$command|" manifests.yml | forecast
        says "network fails: 12 to 18 s" "set: net.ipv4.tcp_retries2: 5 (line 25)"
        omits advice
    done
    sed '/replicas: 3/d' manifests.yml | forecast
    nobody
}

@test "operators: each resource is a cluster, and each pool has its roles" {
    forecast << END
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: orders}
spec:
  version: 8.19.0
  nodeSets:
    - {name: left, count: 2, config: {$LONG: 30s}}
    - {name: tiebreaker, count: 1, config: {node.roles: [master, voting_only]}}
    - {name: stores, count: 6, config: {node: {roles: [data]}}}
---
apiVersion: kibana.k8s.elastic.co/v1
kind: Kibana
spec: {version: 8.19.0, count: 2}
---
apiVersion: opensearch.org/v1
kind: OpenSearchCluster
metadata: {name: events}
spec:
  general: {version: 2.19.1}
  dashboards: {replicas: 3}
  nodePools: [{component: managers, replicas: 1, roles: [cluster_manager]}, {component: hot, replicas: 3, roles: [data]}]
END
    says "  orders (line 1):" "3 master-eligible nodes (lines 7 and 8)" "$SLOW" "set: $LONG: 30s, only on left (line 7)" \
        "the config of every nodeSet" "  events (line 15):" "1 master-eligible node (line 21)" "no node can take over"
    forecast << END
cluster:
  name: events
  general: {image: opensearchproject/opensearch, additionalConfig: {$LONG: 30s}}
  nodePools: [{component: all, replicas: 3, roles: [cluster_manager, data]}]
END
    says "$SLOW" "disk hangs: 90 to 158 s" general.additionalConfig
}

@test "Helm: the count is the server's, not the application's" {
    forecast << END
replicas: 3
roles: {master: "true", data: "false"}
esConfig:
  elasticsearch.yml: |
    # $LONG: 1s
    $LONG: 30s
END
    says "3 master-eligible nodes (line 1)" "$SLOW" "set: $LONG: 30s (line 6)" "the chart's values"
    forecast <<< $'replicas: 3\nsingleNode: true'
    nobody "singleNode (line 2)"
    forecast <<< $'replicaCount: 3\nimage: {repository: shop}\nelasticsearch: {replicas: 1}\nopensearch: {enabled: false, replicas: 3}'
    nobody "1 master-eligible node (line 3)"
    forecast <<< $'replicaCount: 1\nelasticsearch: {esJavaOpts: -Xmx1g}'
    says "assuming 3 master-eligible nodes"
    forecast <<< "{extraConfig: {$LONG: 30s}, master: {replicaCount: 3}, data: {replicaCount: 2}, metrics: {replicaCount: 1}, test: {image: elasticsearch}}"
    says "3 master-eligible nodes (line 1)" "$SLOW"
    refused "no Elasticsearch or OpenSearch settings or nodes" <<< "{replicaCount: 3, elasticsearch: {host: search, replicas: 1}}"
}

@test "Ansible: plays, variables, and lines that tasks write" {
    forecast << END
- hosts: stores
  roles: [elastic.elasticsearch]
  vars: {es_config: {node.master: false, $LONG: 1s}}
- hosts: masters
  roles: [master]
  vars:
    patience: 30s
    es_config:
      node.name: "{{ inventory_hostname }}"
      cluster.initial_master_nodes: "{{ groups['masters'] | join(',') }}"
      $LONG: "{{ patience }}"
END
    says "assuming 3 master-eligible nodes" "$SLOW" "set: $LONG: 30s (line 11)"
    forecast << 'END'
- hosts: all
  vars: {es_transport_tcp_keep_idle: 2}
  tasks:
    - lineinfile: {path: /etc/elasticsearch/elasticsearch.yml, line: "transport.tcp.keep_interval: 2"}
    - sysctl: {name: net.ipv4.tcp_keepalive_probes, value: 5}
END
    says "$QUICK" "assumed: es_transport_tcp_keep_idle (line 2) sets transport.tcp.keep_idle"
    refused ":1: Elasticsearch 6.8.0 uses an older" <<< "es_version: 6.8.0"
}

@test "GET _nodes/settings: each node has its own" {
    forecast << 'END'
{"cluster_name": "maps", "nodes": {
  "1": {"name": "m1", "version": "3.3.0", "roles": ["cluster_manager"], "settings": {"cluster": {"publish": {"timeout": "5s"}}}},
  "2": {"name": "m2", "version": "3.3.0", "roles": ["cluster_manager"], "settings": {"cluster.publish.timeout": "5s"}},
  "3": {"name": "m3", "version": "3.3.0", "roles": ["cluster_manager"], "settings": {"cluster": {"name": "maps"}}},
  "4": {"name": "c1", "version": "3.3.0", "roles": [], "settings": {"cluster.publish.timeout": "1s"}}}}
END
    says "3 master-eligible nodes (lines 2, 3 and 4)" "network fails: 42 to 100 s" "timeout: 5s, only on m1 and m2 (lines 2 and 3)" opensearch.yml
}

@test "the example for compose needs no advice" {
    forecast < "$BATS_TEST_DIRNAME/../../../data/examples/compose.yml"
    says "3 master-eligible nodes" "$QUICK"
    omits advice
}
