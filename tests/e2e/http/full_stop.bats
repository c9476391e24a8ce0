#!/usr/bin/env bats
# rejoin logs after a stop of the whole cluster, against the times that the test has noted itself.

load ../shared

now_ms() { date +%s%3N; }

is_gone() { ! "$SERVICE" status "$1"; }

@test "logs tells how long a cluster had no master after all its nodes were stopped" {
    local node master since stopping_ms gone_ms starting_ms back_ms least_ms most_ms
    since=$(date -u +%Y-%m-%dT%H:%M:%S)
    master=$(get '/_cat/master?h=node' | tr -d ' \n')
    stopping_ms=$(now_ms)
    # The master goes last, so that the others do not begin an election while they stop.
    for node in n1 n2 n3; do [[ $node == "$master" ]] || "$SERVICE" stop $node; done
    "$SERVICE" stop "$master"
    for node in n1 n2 n3; do await is_gone $node; done
    gone_ms=$(now_ms)
    for node in n1 n2 n3; do "$SERVICE" start $node; done
    await cluster_is_green
    back_ms=$(now_ms)

    # No node can be elected before it listens, which it logs.
    starting_ms=$(date -u +%s%3N -d "$(for node in n1 n2 n3; do
        grep 'TransportService.*publish_address' "$SERVICE_DIR/$node/logs/e2e.log" | tail -1 | cut -c 2-24
    done | sort | head -1)")
    rejoin logs "$SERVICE_DIR"/n?/logs/e2e.log --timezone UTC --since "$since" --clock-error 0ms
    rejoin logs "$SERVICE_DIR"/n?/logs/e2e.log --timezone UTC --since "$since" --clock-error 0ms --format json > logs.json
    read -r least_ms most_ms < <(python3 -c '
import json
said = json.load(open("logs.json"))
assert not said["absent"], said["absent"]
print(*max([(row["at_least_ms"], row["at_most_ms"] or 2**62) for row in said["open"]] +
           [(row["without_master_ms"],) * 2 for row in said["elections"]]))')
    echo "logs: $least_ms to $most_ms ms; known: $((starting_ms - gone_ms)) to $((back_ms - stopping_ms)) ms"
    [ "$least_ms" -ge $((starting_ms - gone_ms)) ]
    [ "$least_ms" -le $((back_ms - stopping_ms)) ]
    [ "$most_ms" -ge "$least_ms" ]
}
