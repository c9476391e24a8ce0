# The script run adds the hosts, and sets the name, the scope and the number of trials.
schema: 4
study:
  name: rebuild
  objective: Does the estimate of a rebuild hold?
  environment: nodes with a loop disk each, on an otherwise idle machine with two cores
  require: "rebuild.max<30m"
cluster:
  driver: command
  command:
    timeout: 300s
    env: [SERVICE_DIR, SERVICE_HOME, SERVICE_JAVA]
    stop: [tests/e2e/service, stop, "{node}"]
    kill: [tests/e2e/service, kill, "{node}"]
    start: [tests/e2e/service, start, "{node}"]
    status: [tests/e2e/service, status, "{node}"]
factors: {fault: stop, target: data, until: rebuilt}
pause: {between: 12s} # The servers cache sizes for up to 10 s.
poll: {fast: 1s, rejoin: 1s, idle: 1s, timeout: 5s}
limits: {gate: 300s, rejoin: 600s}
