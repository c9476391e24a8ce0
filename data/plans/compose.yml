# The services of a compose file, each called like its node, with their HTTP ports on this machine.
# Run it in the folder of the compose file. It needs Compose 2, which is called "docker compose". (Without compose the docker driver needs no commands at all.)
#   rejoin check data/plans/compose.yml     shows what would be done
schema: 4
study:
  name: compose
  objective: How long are we without a master when its container stops, dies or hangs?
cluster:
  driver: command
  sizes:
    3: {hosts: ["http://localhost:9200", "http://localhost:9201", "http://localhost:9202"]}
  command:
    shell: true
    env: [DOCKER_HOST, DOCKER_CONTEXT, COMPOSE_FILE, COMPOSE_PROJECT_NAME]
    stop: docker compose stop --timeout 50 {node}
    kill: docker compose kill {node}
    start: docker compose start {node}
    pause: docker compose pause {node}
    # unpausing what is not paused is an error there, and none here
    resume: test -z "$(docker compose ps --quiet --status paused {node})" || docker compose unpause {node}
    # a paused container runs; 255: nothing is known where the engine does not answer
    status: >-
      id=$(docker compose ps --quiet --status running --status paused {node}) || exit 255; test -n "$id"
factors:
  fault: [stop, kill, pause]
trials: 10
limits: {max_downtime: 30m}
