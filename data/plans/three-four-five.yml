# 3, 4 or 5 master-eligible nodes? Each size gets eleven turns of two trials. `make study` runs it, and
# docs/choose-a-size.md explains the result. For a narrower answer, add --set trials=100.
# Without a clone of rejoin, unpack an Elasticsearch and add --set cluster.home=FOLDER.
schema: 4
study:
  name: three-four-five
  objective: Do more master-eligible nodes make re-election or rejoin faster or slower?
  hypothesis: A fourth makes no difference, because it does not vote; a fifth costs little.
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
trials: 22
warmup: 1 # the first failover of new processes is slower
pause: {between: 0s, jitter: 500ms}
poll: {fast: 20ms, rejoin: 100ms}
