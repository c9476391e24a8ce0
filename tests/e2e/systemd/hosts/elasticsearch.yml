# install.bash adds the settings for TLS. Everything that affects a failover has its default.
cluster.name: my-cluster
network.host: 0.0.0.0
path.data: /var/lib/elasticsearch
path.logs: /var/log/elasticsearch
discovery.seed_hosts: [es1, es2, es3]
cluster.initial_master_nodes: [es1, es2, es3]
cluster.routing.allocation.disk.threshold_enabled: false
node.store.allow_mmap: false
