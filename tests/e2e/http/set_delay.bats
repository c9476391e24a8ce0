#!/usr/bin/env bats
# data/examples/set-delay on a real cluster.
load ../shared

SCRIPT=$BATS_TEST_DIRNAME/../../../data/examples/set-delay
DELAY=index.unassigned.node_left.delayed_timeout

send() { curl -fsS -m 120 -X "$1" -H 'Content-Type: application/json' "http://127.0.0.1:$((FIRST_PORT + 1))$2" "${@:3}"; }
set_delay() { "$SCRIPT" "127.0.0.1:$((FIRST_PORT + 1))" "$1"; }
delays() { get "/delay-*/_settings?flat_settings=true" | jq -cS "map_values(.settings[\"$DELAY\"])"; }

@test "each index gets its own delay back, also one that has appeared meanwhile" {
    send PUT /delay-own -d "{\"settings\": {\"$DELAY\": \"30m\"}}"
    send PUT /delay-default
    set_delay 0
    send PUT /delay-new -d "{\"settings\": {\"$DELAY\": \"5m\"}}"
    set_delay 1m
    [ "$(delays)" = '{"delay-default":"1m","delay-new":"1m","delay-own":"1m"}' ]
    set_delay restore
    [ "$(delays)" = '{"delay-default":null,"delay-new":"5m","delay-own":"30m"}' ]
    set_delay restore 2>&1 | grep 'nothing was restored'
    send DELETE /delay-own,delay-default,delay-new
}
