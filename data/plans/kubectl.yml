# Pods of a StatefulSet, each called like its node: one that is deleted comes back by itself. Run it where
# the pods' own names resolve, in the cluster or through a VPN: a port-forward dies with its pod.
#   rejoin check data/plans/kubectl.yml     shows what would be done
schema: 4
study:
  name: kubectl
  objective: How long are we without a master when its pod is deleted, and when its JVM is killed?
cluster:
  driver: command
  sizes:
    3:
      hosts:
        - http://elasticsearch-master-0.elasticsearch-master-headless:9200
        - http://elasticsearch-master-1.elasticsearch-master-headless:9200
        - http://elasticsearch-master-2.elasticsearch-master-headless:9200
  command:
    env: [KUBECONFIG]
    timeout: 150s # the pod's own grace period is 120 s
    stop: [kubectl, --namespace=elastic, delete, pod, "{node}"]
    # A forced delete only asks the node to end, so this kills its JVM inside the container. The command exits
    # with 137 when the container is gone. Kubernetes starts it again, each time after a longer pause.
    # OpenSearch's node is process 1 of its container, which this cannot kill: leave the fault out.
    kill:
      - sh
      - -c
      - kubectl --namespace=elastic exec {node} -- sh -c 'kill -KILL $(grep -lx java /proc/[0-9]*/comm |
        cut -d/ -f3 | grep -vx 1) && sleep 60; exit 1' || test $? = 137
    start: auto
    logs: [kubectl, --namespace=elastic, logs, "{node}", "--since-time={since}"]
factors:
  fault: [stop, kill]
trials: 10
limits: {rejoin: 10m, max_downtime: 30m}
pause: {between: 30s, jitter: 1s}
