# Does the first new master stay? With five master-eligible nodes a second election follows now and then, and
# winners are deposed before anybody sees them. `make elections` runs it: about 20 minutes, on a quiet machine.
schema: 4
study:
  name: elections
  objective: How often is the first new master of five not the last?
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 5
factors:
  master_eligible: 5
  fault: stop
trials: 60
order: {block: 60}
pause: {between: 0s, jitter: 500ms}
poll: {fast: 20ms, rejoin: 50ms}
