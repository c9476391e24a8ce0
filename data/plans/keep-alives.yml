# Do TCP keep-alives shorten the failover after the master's machine dies? The fault vanish needs root.
schema: 4
study: {name: keep-alives}
cluster: {driver: local, home: build/dist/elasticsearch-8.19.0, nodes: 3}
factors:
  fault: vanish
  variant:
    default: {}
    keep-alives: {transport.tcp.keep_idle: 2, transport.tcp.keep_interval: 2, transport.tcp.keep_count: 5}
trials: 6
warmup: 0
order: {block: 1}
