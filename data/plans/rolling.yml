# What does a rolling restart cost, and should the master go last? Each trial restarts every node once.
schema: 4
study:
  name: rolling
  objective: Does the order of a rolling restart matter?
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 3
factors:
  fault: stop
  target: [rolling, rolling_master_first]
trials: 10
warmup: 0
order: {block: 1}
pause: {between: 0s}
probe: {write: 20ms}
