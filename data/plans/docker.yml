# Containers that are called as their nodes are, with their HTTP ports on this machine.
#   rejoin check data/plans/docker.yml     shows what would be done
schema: 4
study:
  name: docker
  objective: How long are we without a master when its container stops, dies or hangs?
cluster:
  driver: docker
  sizes:
    3: {hosts: ["http://localhost:9200", "http://localhost:9201", "http://localhost:9202"]}
  # where names differ:
  # docker: {containers: {es01: project-es01-1}}
factors:
  fault: [stop, kill, pause]
trials: 10
limits: {max_downtime: 30m}
