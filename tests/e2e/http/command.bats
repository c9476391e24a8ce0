#!/usr/bin/env bats
# The command driver on real nodes that are not its own: services which the plan's commands stop, kill, pause and
# start.
# shellcheck disable=SC2030,SC2031 # what bats' run sets

load ../shared

@test "stop, kill and pause through commands: every trial recovers, and the logs bear witness" {
    service_plan "[stop, kill, pause]"
    run rejoin-collector run plan.yml --yes --db drill.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -eq 3 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
    # stop and kill end a process, when two calls of status tell; a pause does not
    [ "$(sql drill.sqlite "SELECT group_concat(m.lo_us = max(0, s.gone_lo_us - s.issued_us) AND m.hi_us = s.gone_hi_us - s.issued_us)
        FROM v_step s LEFT JOIN v_metric m ON m.trial_id = s.trial_id AND m.metric = 'shutdown' AND m.origin = 'fault_issued'
        WHERE s.action IN ('stop', 'kill')")" = 1,1 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM v_metric WHERE metric = 'shutdown' AND fault = 'pause'")" -eq 0 ]
    [ "$(sql drill.sqlite "SELECT count(DISTINCT trial_id) FROM log_event WHERE kind = 'applied'")" -eq 3 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM incident WHERE kind LIKE 'log_%'")" -eq 0 ]
}

# checks STATUS TEMPLATE LINE...: check exits with STATUS and shows the lines, with TEMPLATE as the command that tells the state
checks() {
    local line
    run rejoin-collector check plan.yml --connect --set "cluster.command.status=$2"
    echo "$output"
    [ "$status" -eq "$1" ]
    for line in "${@:3}"; do grep -qxF "  $line" <<< "$output"; done
}

@test "check proves whose process a service is, and refuses one service for two nodes" {
    service_plan "[stop, kill]"
    local node pids=() ready="can be stopped and started from here: its pid is"
    for node in n1 n2 n3; do pids+=("$("$SERVICE" status "$node")"); done
    checks 0 "[$SERVICE, status, '{node}']" "ok node n1 $ready ${pids[0]}" "ok node n2 $ready ${pids[1]}" "ok node n3 $ready ${pids[2]}"
    # as systemd does, which only knows the process that has started the server
    checks 0 "[cat, '$SERVICE_DIR/{node}.launcher']" "ok node n3 $ready ${pids[2]}, started by $(cat "$SERVICE_DIR/n3.launcher")"

    local own="name each node's own service, such as elasticsearch@{node}"
    checks 3 "[$SERVICE, status, n2]" "!! node n1: cluster.command.status prints the pid of n2 (${pids[1]}); $own" \
        "ok node n2 $ready ${pids[1]}" "!! node n3: cluster.command.status prints the pid of n2 (${pids[1]}); $own"
    local launcher
    launcher=$(cat "$SERVICE_DIR/n2.launcher")
    checks 3 "[cat, $SERVICE_DIR/n2.launcher]" "!! node n1: cluster.command.status prints the pid of n2 ($launcher); $own"
    run rejoin-collector run plan.yml --yes --db refused.sqlite --set "cluster.command.status=[cat, $SERVICE_DIR/n2.launcher]"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"the pid of n2"* ]]
    for node in 1 2 3; do [ "$("$SERVICE" status "n$node")" = "${pids[node - 1]}" ]; done
}

@test "after a cut that the cluster has not noticed, a mend passes only if it has worked" {
    may_cut || skip "cutting a node off needs root and iptables"
    local short=(--yes --set factors.target=non_master --set factors.for=500ms)
    service_plan partition
    rejoin run plan.yml "${short[@]}" --db works.sqlite
    # The first mend does nothing.
    run rejoin run plan.yml "${short[@]}" --db drill.sqlite --set trials=2 --set limits.rejoin=2s \
        --set "cluster.command.mend=[sh, -c, 'mkdir once || $SERVICE mend {node}']"
    echo "$output"
    [ "$status" -eq 1 ]
    [ "$(sql drill.sqlite "SELECT outcome FROM trial")" = no_rejoin ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM incident WHERE kind = 'left_worse'")" -eq 0 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
}

@test "a command that fails ends in its own words, and nothing was done" {
    service_plan stop
    run rejoin-collector run plan.yml --yes --db drill.sqlite \
        --set 'cluster.command.stop=[sh, -c, "echo ssh: Could not resolve hostname es1 >&2; exit 255"]'
    echo "$status $output"
    [ "$status" -ne 0 ]
    [[ $output == *"stop n"[123]": sh: exit 255: ssh: Could not resolve hostname es1"* ]]
    [[ $(sql drill.sqlite "SELECT reason FROM trial") == *"sh: exit 255: ssh: Could not resolve hostname es1"* ]]
    run rejoin-collector heal drill.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
}

@test "kill -9 of the collector with a node down: heal starts it, and a command that is still under way may too" {
    service_plan stop
    touch "$SERVICE_DIR/hold"
    # shellcheck disable=SC2016 # for the inner shell
    rejoin-collector run plan.yml --yes --db drill.sqlite --set \
        'cluster.command.start=[sh, -c, "while [ -e $SERVICE_DIR/hold ]; do sleep 0.1; done; exec $0 start {node}", '"$SERVICE]" \
        --set 'cluster.command.env=[SERVICE_DIR, SERVICE_HOME, SERVICE_JAVA, SERVICE]' 3>&- &
    local pid=$!
    all_run() { for n in n1 n2 n3; do "$SERVICE" status "$n" > /dev/null || return 1; done; }
    one_is_down() { ! all_run; }
    await one_is_down
    fault_is_open drill.sqlite
    kill -KILL "$pid"
    wait "$pid" || true
    rm "$SERVICE_DIR/hold"
    run rejoin-collector heal drill.sqlite
    echo "$output"
    [ "$status" -eq 0 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
    await cluster_is_green
    run rejoin-collector heal drill.sqlite
    [ "$status" -eq 0 ]
}

# supervise: starts every node again as soon as it has ended, while the file SERVICE_DIR/supervised is there
supervise() {
    local node
    while [[ -e $SERVICE_DIR/supervised ]]; do
        for node in n1 n2 n3; do "$SERVICE" main "$node" > /dev/null || "$SERVICE" start "$node"; done
        read -rt 0.05 <> <(:) || true
    done
}

@test "a supervisor that is faster than rejoin: the return counts from the end of the old process" {
    service_plan kill
    touch "$SERVICE_DIR/supervised"
    supervise 3>&- &
    run rejoin-collector run plan.yml --yes --db drill.sqlite --set "cluster.command.status=[$SERVICE, main, '{node}']" \
        --set "cluster.command.kill=[$SERVICE, kill, '{node}']" \
        --set "cluster.command.start=[sh, -c, '$SERVICE main {node} || exec $SERVICE start {node}']"
    rm "$SERVICE_DIR/supervised"
    wait
    echo "$output"
    [ "$status" -eq 0 ]
    sql drill.sqlite "SELECT kind, detail FROM incident"
    # On a busy machine, polls are late, and the kill command takes a while.
    [[ $(sql drill.sqlite "SELECT kind, detail FROM incident WHERE kind NOT LIKE '%poll%' AND kind <> 'stop_delayed'") == \
        "came_back_by_itself|n"?": came back before rejoin started it" ]]
    # from the end that status saw, however long rejoin waited for a lasting master. After a delayed stop, only
    # node_away knows that the end came after the node's last answer.
    [ "$(sql drill.sqlite "SELECT r.lo_us = a.lo_us AND r.hi_us >= a.hi_us FROM metric r JOIN metric a USING (trial_id)
        WHERE r.metric = 'rejoin' AND a.metric = 'node_away' AND a.origin = 'process_gone'")" = 1 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM v_metric WHERE metric = 'boot' AND lo_us > 0 AND hi_us IS NOT NULL")" = 1 ]
}

# master: the ordinal, 1 to 3, of the node that is master
master() { get '/_cat/master?h=node' | tr -dc 1-3; }

@test "behind a load balancer another node's answers are not taken for those of the stopped one" {
    service_plan stop
    local first other ports=()
    first=$(master)
    for other in "$first" 1 2 3; do ports+=($((FIRST_PORT + other))); done
    "$(dirname "$SERVICE")/../fake/balancer.py" "${ports[@]}" > port 3>&- &
    local balancer=$!
    await test -s port
    sed -i "s|127.0.0.1:$((FIRST_PORT + first))|127.0.0.1:$(cat port)|" plan.yml
    run rejoin-collector run plan.yml --yes --db drill.sqlite --set trials=2
    kill "$balancer"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"http://127.0.0.1:$(cat port) is the address of a load balancer: n"?" answers there now that n$first is stopped"* ]]
    [ "$(sql drill.sqlite "SELECT count(*) FROM trial")" -eq 1 ]
    [ "$(sql drill.sqlite "SELECT count(*) FROM metric")" -eq 0 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
}

@test "one service for all nodes: the node that was stopped in place of the master is started again" {
    service_plan stop
    local first wrong
    first=$(master) wrong=n$(($(master) % 3 + 1))
    run rejoin-collector run plan.yml --yes --db drill.sqlite --set trials=2 \
        --set "cluster.command.stop=[$SERVICE, stop, $wrong]" --set "cluster.command.start=[$SERVICE, start, $wrong]" \
        --set "cluster.command.status=[sh, -c, '$SERVICE status $wrong > /dev/null']"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *"the stop command for n$first stopped something else: n$first still answers at "*" as before; $wrong fell silent at that moment. Started again"* ]]
    [ "$(sql drill.sqlite "SELECT count(*) FROM metric")" -eq 0 ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
    cluster_is_green
}

@test "a status that reads Elasticsearch's own pid file: the end comes too early, and that is no wrong stop" {
    service_plan stop
    run rejoin-collector run plan.yml --yes --db drill.sqlite --set "cluster.command.status=[test, -e, '$SERVICE_DIR/{node}/pid']"
    echo "$output"
    [ "$status" -eq 0 ]
    [ "$(sql drill.sqlite "SELECT outcome FROM trial")" = recovered ]
    # nothing is said if the last answer came before the first status
    [[ $(sql drill.sqlite "SELECT kind FROM incident WHERE kind NOT LIKE '%poll%'") =~ ^(end_reported_early)?$ ]]
}
