# A first look: stop the elected master of a cluster with 3, 4 and 5 master-eligible nodes, three times
# each. `make demo` runs it with two. That is too few to show a difference; three-four-five.yml has enough.
# Without a clone of rejoin, unpack an Elasticsearch and add --set cluster.home=FOLDER.
schema: 4
study:
  name: demo
  objective: How long is a cluster of 3, 4 or 5 master-eligible nodes without a master?
  hypothesis: A new master within 30 s, whatever the size.
  rto: 30s
  environment: one machine, nodes as local processes
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 5 # with every size, so that the machine carries the same load
  heap: 256m
  resize: true
factors:
  master_eligible: [3, 4, 5]
  fault: stop
trials: 3
warmup: 0
order: {seed: 3} # with this seed the sizes are 3, 4, 5, 5, 4, 3, so each change restarts one node
pause: {between: 0s, jitter: 500ms}
# five nodes on two cores: a poll costs a node CPU, and faster ones would be felt in what they measure
poll: {fast: 20ms, rejoin: 50ms}
