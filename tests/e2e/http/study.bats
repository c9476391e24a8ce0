#!/usr/bin/env bats
# Studies of a real cluster: a dynamic setting, and a static one with a rolling restart.
# shellcheck disable=SC2016 # for the inner shell
load ../shared

RATE=indices.recovery.max_bytes_per_sec

# send METHOD PATH: with the body on standard input
send() { curl -fsS -m 120 -X "$1" -H 'Content-Type: application/json' --data-binary @- "http://127.0.0.1:$((FIRST_PORT + 1))$2"; }

@test "three commands compare two recovery rates, on restarts that copy shards" {
    # Without a delay, the other nodes rebuild the copies at once.
    send PUT '/shop?wait_for_active_shards=all&timeout=100s' \
        <<< '{"settings": {"number_of_shards": 3, "index.unassigned.node_left.delayed_timeout": 0}}'
    seq 20000 | sed 's/.*/{"index": {}}\n{"n": &}/' | send POST '/shop/_bulk?refresh=true&filter_path=errors' | grep false
    send POST /shop/_flush < /dev/null
    stand_in_for_systemd

    rejoin init "localhost:$((FIRST_PORT + 1))" -o study.yml --set "factors.settings={$RATE: [40mb, 200mb]}"
    rejoin run study.yml --db study.sqlite --yes --set trials=1
    rejoin workbook study.sqlite
    [ "$(sql study.sqlite "SELECT count(*) FROM v_setting WHERE name = '$RATE' AND value = cluster")" -eq 6 ]
    [ "$(sql study.sqlite 'SELECT count(*) FROM v_amount WHERE copied_bytes > 0')" -eq 2 ]
    [[ $(get /_cluster/settings) == '{"persistent":{},"transient":{}}' ]]

    run rejoin check study.yml --connect --set 'factors.settings={indices.recovery.max_byte_per_sec: [40mb, 200mb]}'
    [ "$status" -eq 3 ]
    [[ $output == *"did you mean $RATE?"* ]]
    run rejoin run study.yml --db static.sqlite --yes --set 'factors.settings={transport.tcp.keep_idle: [null, 2]}'
    [ "$status" -eq 3 ]
    [[ $output == *hooks.apply* ]]
    send DELETE /shop < /dev/null
}

write_rolling_hook() {
    cat > roll << 'END'
#!/bin/bash
set -e
echo "begin $REJOIN_VARIANT" >> rolled
for node in n1 n2 n3; do
    sed -i /^transport.tcp.keep_idle/d "$SERVICE_DIR/$node/config/elasticsearch.yml"
    [[ $REJOIN_VARIANT == default ]] || echo 'transport.tcp.keep_idle: 2' >> "$SERVICE_DIR/$node/config/elasticsearch.yml"
    {
        flock 9 # See many_indices.
        curl -fsS "127.0.0.1:$((FIRST_PORT + ${node#n}))/_cluster/health?wait_for_status=green&timeout=5m"
        "$SERVICE" stop $node
        while "$SERVICE" status $node; do sleep 0.2; done
    } 9> creating
    echo "down $REJOIN_VARIANT $node" >> rolled
    "$SERVICE" start_and_wait $node
    until curl -fsS "127.0.0.1:$((FIRST_PORT + ${node#n}))/_cluster/health?wait_for_nodes=3&wait_for_status=green"; do sleep 1; done
done
echo "end $REJOIN_VARIANT" >> rolled
END
    chmod +x roll
}

# interrupt_roll SIGNAL CODE OPTION...: signals the study while its hook has n2 down for the second variant
interrupt_roll() {
    local pid code=0
    : > rolled
    env --default-signal rejoin run plan.yml --yes --db study.sqlite "${@:3}" 3>&- &
    pid=$!
    PATIENCE_S=1200 await grep 'down keep-alives n2' rolled
    kill "-$1" "$pid"
    wait "$pid" || code=$?
    [ "$code" -eq "$2" ]
}

is_as_found() {
    [ "$(grep -v ^down rolled | tail -n 3 | xargs)" = 'end keep-alives begin default end default' ]
    [[ $(get '/_nodes/settings') != *keep_idle* ]]
    nothing_stays_done study.sqlite
}

@test "a rolling restart in a hook survives Ctrl-C and kill -9, and --resume completes the study" {
    write_rolling_hook
    service_plan 'kill, variant: [default, keep-alives]'
    echo 'hooks: {apply: ./roll, env: [SERVICE, FIRST_PORT]}' >> plan.yml
    echo 'order: {interleave: false}' >> plan.yml

    interrupt_roll INT 4
    is_as_found
    interrupt_roll KILL 137 --resume
    rejoin heal study.sqlite
    is_as_found
    rejoin run plan.yml --yes --db study.sqlite --resume
    is_as_found
    [ "$(sql study.sqlite 'SELECT cluster, outcome FROM v_trial' | xargs)" = 'default|recovered keep-alives|recovered' ]
    [ "$(sql study.sqlite "SELECT changes, restarted FROM v_application WHERE variant = 'keep-alives' AND trial_id")" = \
        '{"transport.tcp.keep_idle":[null,"2"]}|3' ]
    rejoin verify study.sqlite
}

@test "a study whose hook restarts all nodes passes while an application opens and closes many indices" {
    write_rolling_hook
    service_plan 'kill, variant: [default, keep-alives]'
    echo 'hooks: {apply: ./roll, env: [SERVICE, FIRST_PORT]}' >> plan.yml
    "$E2E/many_indices" "127.0.0.1:$((FIRST_PORT + 1))" "127.0.0.1:$((FIRST_PORT + 2))" > steps 3>&- &
    application=$!
    run rejoin run plan.yml --yes --db study.sqlite --set order.interleave=false --set limits.gate=3m
    echo "$output"
    touch enough
    sql study.sqlite "SELECT trial_id, detail FROM incident WHERE kind = 'health_red'"
    [ "$status" -eq 0 ]
    wait "$application"
    grep -q opened steps
    is_as_found
}

# In the URLs and for ssh, each node is the host NODE.localhost.
stand_in_for_ssh() {
    stand_in_for_systemd
    cat > bin/ssh << END
#!/bin/bash
host=\${*: -2:1} command=\${*: -1}
command=\${command//\/etc\/elasticsearch/$SERVICE_DIR/\${host%%.*}/config}
NODE=\${host%%.*} exec sh -c "\$command"
END
    mv bin/systemctl bin/unit
    cat > bin/systemctl << 'END'
#!/bin/sh
[ "$1" = restart ] || exec unit "$@"
unit stop "$NODE"
while unit show "$NODE" > /dev/null; do sleep 0.2; done
exec unit start "$NODE"
END
    chmod +x bin/*
}

@test "configure-and-restart applies a static setting, and takes back one that keeps a node from starting" {
    local script=$BATS_TEST_DIRNAME/../../../data/examples/configure-and-restart urls=() i
    for i in 1 2 3; do urls+=("http://n$i.localhost:$((FIRST_PORT + i))"); done
    stand_in_for_ssh
    cat "$SERVICE_DIR"/n[123]/config/elasticsearch.yml > original

    echo 'transport.tcp.keep_idle: 2' > keep-alives.yml
    "$script" keep-alives.yml "${urls[@]}"
    [ "$(get '/_nodes/settings?flat_settings' | grep -o '"transport.tcp.keep_idle":"2"' | wc -l)" -eq 3 ]

    echo 'transport.tcp.keep_idel: 2' > typo.yml
    run "$script" typo.yml "${urls[@]}"
    [ "$status" -eq 1 ]
    [[ $output == *"runs with its previous settings again"* && $output != *n2.localhost* ]]
    cluster_is_green

    "$script" /dev/null "${urls[@]}"
    [[ $(get '/_nodes/settings') != *keep_idle* ]]
    cat "$SERVICE_DIR"/n[123]/config/elasticsearch.yml | cmp - original
}
