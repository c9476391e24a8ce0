# Three nodes to try rejoin on. The commands of README.md and docs/drill.md work with them as they are.
#   docker compose -f data/examples/compose.yml up -d --wait    # Compose 1: docker-compose, without --wait
#   docker compose -f data/examples/compose.yml down            # removes them again
# data/plans/docker.yml is a plan for them too.
x-node: &node
  image: elasticsearch:8.19.0
  healthcheck:
    test: curl -fsS 'localhost:9200/_cluster/health?wait_for_nodes=3&timeout=5s'
    interval: 5s
    retries: 60
x-settings: &settings
  cluster.name: my-cluster # so that init writes my-cluster.yml
  cluster.initial_master_nodes: es01,es02,es03
  discovery.seed_hosts: es01,es02,es03
  # With these three, the loss of a machine costs seconds instead of a minute and a half: see docs/tune.md.
  transport.tcp.keep_idle: "2"
  transport.tcp.keep_interval: "2"
  transport.tcp.keep_count: "5"
  xpack.security.enabled: "false"
  node.store.allow_mmap: "false" # or the nodes demand a higher vm.max_map_count than Linux has by default
  ES_JAVA_OPTS: -Xms512m -Xmx512m
services:
  es01:
    <<: *node
    environment: {<<: *settings, node.name: es01}
    ports: ["127.0.0.1:9200:9200"]
  es02:
    <<: *node
    environment: {<<: *settings, node.name: es02}
    ports: ["127.0.0.1:9201:9200"]
  es03:
    <<: *node
    environment: {<<: *settings, node.name: es03}
    ports: ["127.0.0.1:9202:9200"]
