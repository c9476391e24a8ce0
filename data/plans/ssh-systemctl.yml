# Elasticsearch as a service on hosts that ssh reaches without a password. What sudo must allow there:
# systemctl stop, start and kill of elasticsearch, iptables, and cat of the log.
# Let ssh share one connection for each host: docs/platforms.md has the options.
#   rejoin check data/plans/ssh-systemctl.yml     shows what would be done
schema: 4
study:
  name: ssh-systemctl
  objective: How long are we without a master when its service stops, dies, hangs or is cut off?
  hypothesis: A new master within 30 s, whatever happens to the old one.
  rto: 30s
  scope: the three master-eligible nodes of the search platform
  environment: staging
  approver: head of platform operations
  ticket: CHG-1234
cluster:
  driver: command
  sizes:
    3: {hosts: ["http://es1:9200", "http://es2:9200", "http://es3:9200"]}
  command:
    env: [SSH_AUTH_SOCK]
    timeout: 120s # a clean stop may take as long
    stop: [ssh, -oBatchMode=yes, "{host}", sudo systemctl stop elasticsearch]
    kill: [ssh, -oBatchMode=yes, "{host}", sudo systemctl kill --signal=KILL elasticsearch]
    start: [ssh, -oBatchMode=yes, "{host}", sudo systemctl start elasticsearch]
    # both JVMs of the service, launcher and server
    pause: [ssh, -oBatchMode=yes, "{host}", sudo systemctl kill --signal=STOP elasticsearch]
    resume: [ssh, -oBatchMode=yes, "{host}", sudo systemctl kill --signal=CONT elasticsearch]
    # the process, not the state: a service that is being stopped is not active and still runs
    status: [ssh, -oBatchMode=yes, "{host}", "systemctl show --property=MainPID --value elasticsearch | grep -vx 0"]
    # a chain of its own, so that mending takes away all of it and nothing else
    cut:
      - ssh
      - -oBatchMode=yes
      - "{host}"
      - >-
        sudo iptables -w -N rejoin || exit 1; for h in {others}; do
        sudo iptables -w -A rejoin -s $h -p tcp --dport 9300 -j DROP &&
        sudo iptables -w -A rejoin -d $h -p tcp --dport 9300 -j DROP || exit 1; done;
        sudo iptables -w -I INPUT -j rejoin && sudo iptables -w -I OUTPUT -j rejoin
    # the first line fails if sudo refuses; the others may fail
    mend:
      - ssh
      - -oBatchMode=yes
      - "{host}"
      - >-
        sudo iptables -w -nL INPUT > /dev/null || exit 1;
        while sudo iptables -w -D INPUT -j rejoin 2> /dev/null; do :; done;
        while sudo iptables -w -D OUTPUT -j rejoin 2> /dev/null; do :; done;
        sudo iptables -w -F rejoin 2> /dev/null; sudo iptables -w -X rejoin 2> /dev/null;
        ! sudo iptables -w -nL rejoin 2> /dev/null
    # Replace "elasticsearch" in the file name with your cluster.name. Unlike the plain log, the JSON log has a time zone:
    # UTC since Elasticsearch 8, and the host's before. This prints the entries from {since} on, and fails without a log.
    logs:
      - ssh
      - -oBatchMode=yes
      - "{host}"
      - >-
        sudo cat /var/log/elasticsearch/elasticsearch_server.json |
        LC_ALL=C awk -v utc={since} -v here=$(date -d {since} +%FT%T.%3N)
        'match($0, /"@?timestamp": ?"[^"]*/) {{ t = substr($0, RSTART, RLENGTH); sub(/.*"/, "", t); sub(/,/, ".", t);
        on = t >= (t ~ /Z$/ ? utc : here) }} on;
        END {{ exit !NR }}'
factors:
  fault: [stop, kill, pause, partition]
trials: 10
limits: {max_downtime: 30m}
pause: {between: 10s, jitter: 1s}
