# Which losses does each size survive? Nodes killed at once (the master alone, half of the master-eligible
# nodes, most of them) and one after another until there is no master. On a small machine ten minutes.
schema: 4
study:
  name: tolerance
  objective: How many of 2, 3, 4 or 5 master-eligible nodes can be lost, at once and one after another?
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 5
factors:
  master_eligible: [2, 3, 4, 5]
  fault: kill
  target: [master, half, majority, cascade]
allow: [quorum_loss]
trials: 1
warmup: 0
poll: {fast: 20ms, rejoin: 50ms}
limits: {quorum_loss: 5s}
pause: {between: 0s, jitter: 100ms}
