#!/usr/bin/env bats
# The failover time is the stall that a client of the cluster sees.
load ../shared

# The client's longest stall between the fault and its undo. It began between the two updates around it. Each end is
# uncertain by as long as an ordinary update takes at that time, for which the neighbouring ones stand.
STALL="WITH accepted AS (
    SELECT key, 1e6 * json_extract(value, '\$[0]') AS sent_us, 1e6 * json_extract(value, '\$[1]') AS done_us FROM json_each(CAST(readfile('updates.json') AS TEXT))
), stall AS (
    SELECT b.done_us - a.done_us AS us, 1e5 + (a.done_us - a.sent_us) + (c.done_us - c.sent_us) AS error_us
    FROM accepted a JOIN accepted b ON b.key = a.key + 1 JOIN accepted c ON c.key = a.key + 2
    WHERE b.done_us BETWEEN (SELECT min(issued_us) FROM step) AND (SELECT max(issued_us) FROM step)
    ORDER BY us DESC LIMIT 1
)
SELECT printf('%s: the client waited %.3f s (± %.3f), and rejoin states %.3f to %.3f s',
              iif(us - error_us <= hi_us AND us + error_us >= lo_us, 'agree', 'differ'),
              us / 1e6, error_us / 1e6, lo_us / 1e6, hi_us / 1e6)
FROM stall, metric WHERE metric = 'usable'"

master_number() { get '/_cat/master?h=node' | tr -dc 0-9; }

# client_agrees FAULT [OPTION...]
client_agrees() {
    local survivor=$(($(master_number) % 3 + 1)) result
    service_plan "$1"
    python3 "$BATS_TEST_DIRNAME/../witness.py" "http://127.0.0.1:$((FIRST_PORT + survivor))" \
        rejoin run plan.yml --yes --db drill.sqlite --set probe.usable=true "${@:2}" > updates.json
    result=$(sql drill.sqlite "$STALL")
    echo "# $result" >&3
    [[ $result == agree:* ]]
    nothing_stays_done drill.sqlite
}

@test "a client agrees with the failover time of a stop" { client_agrees stop; }

@test "a client agrees after a stop with a long poll, which outlasts the stop command's timeout" {
    local url="http://127.0.0.1:$((FIRST_PORT + $(master_number)))/_cluster/health?wait_for_nodes=9&timeout=40s"
    # The stop waits for the exit, as systemctl does.
    cat > stop << END
#!/bin/sh
"$SERVICE" stop "\$1"
while "$SERVICE" status "\$1"; do sleep 0.2; done
END
    chmod +x stop
    curl -s "$url" > /dev/null 3>&- &
    client_agrees stop --set "cluster.command.stop=[$PWD/stop, '{node}']" --set cluster.command.timeout=15s
    [ "$(sql drill.sqlite "SELECT count(*) FROM incident WHERE kind = 'slow_shutdown'")" = 1 ]
    rejoin summary drill.sqlite | grep 'A shutdown took'
}

@test "a client agrees after a kill" {
    client_agrees kill
    [ "$(sql drill.sqlite "SELECT count(*) FROM old_master_probe")" = 0 ]
}

@test "a client agrees after a pause" {
    client_agrees pause
    # A wide interval would agree with anything.
    [ "$(sql drill.sqlite "SELECT lo_us > 0.9 * hi_us FROM metric WHERE metric = 'usable'")" = 1 ]
}
