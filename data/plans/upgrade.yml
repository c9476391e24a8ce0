# Can the old and the new version elect and join each other, and what does the upgrade cost? Each trial takes a new
# cluster, stops every node once, and starts it again with the new version.
schema: 4
study:
  name: upgrade
  objective: What does the upgrade from 8.19 to 9.2 cost?
  require: ['lost_writes=0']
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  upgrade: build/dist/elasticsearch-9.2.0
  nodes: 3
factors:
  fault: stop
  target: [rolling, rolling_master_first]
trials: 3
warmup: 0
order: {block: 1}
pause: {between: 0s}
probe: {write: 20ms}
