# What 'rejoin init' writes for three services, with other commands, one trial and a hold of a minute. See run.
schema: 4
study:
  name: capacity
  rto: 30s
  environment: three nodes on one machine with two cores
cluster:
  driver: command
  command:
    timeout: 120s
    env: [SERVICE_DIR, SERVICE_HOME, SERVICE_JAVA]
    stop: [tests/e2e/service, stop, "{node}"]
    kill: [tests/e2e/service, kill, "{node}"]
    start: [tests/e2e/service, start, "{node}"]
    status: [tests/e2e/service, status, "{node}"]
  sizes:
    3:
      hosts: ["http://127.0.0.1:9201", "http://127.0.0.1:9202", "http://127.0.0.1:9203"]
factors:
  fault: stop
trials: 1
warmup: 0
pause:
  hold: 60s
poll: {fast: 50ms, rejoin: 200ms} # The nodes share their two cores with rejoin.
limits:
  max_downtime: 30m
