# On one cluster of three: how much of the time without a master is the JVM's own shutdown?
# SIGTERM closes the HTTP port first and the transport last; SIGKILL closes everything at once.
schema: 4
study:
  name: stop-vs-kill
  objective: Is a killed master replaced faster than one that is stopped?
cluster:
  driver: local
  home: build/dist/elasticsearch-8.19.0
  nodes: 3
  heap: 256m
factors:
  master_eligible: 3
  fault: [stop, kill]
trials: 30
warmup: 2
order: {interleave: true, block: 10, seed: 7}
