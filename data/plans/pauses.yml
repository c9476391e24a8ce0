# How long may the master hang before it is replaced, and when does the cluster accept changes again? A pause stands
# for a long garbage collection, a frozen virtual machine or a slow disk.
schema: 4
study:
  name: pauses
  objective: Does a shorter leader check help when the master hangs?
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 3
factors:
  fault: pause
  for: [2s, 5s, 15s, 35s]
  settings:
    cluster.fault_detection.leader_check.timeout: [10s, 2s]
trials: 3
order: {block: 3}
probe: {write: 50ms}
