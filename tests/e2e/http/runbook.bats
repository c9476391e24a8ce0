#!/usr/bin/env bats
# The allocation runbook, exactly as docs/restarts.md prints it, on a real cluster.
load ../shared

# send METHOD PATH: with the body on standard input
send() { curl -fsS -m 120 -X "$1" -H 'Content-Type: application/json' --data-binary @- "http://127.0.0.1:$((FIRST_PORT + 1))$2"; }

# printed FIRST_LINE: the rest of that code block
printed() { sed -n "/^$1/,\$p" "$BATS_TEST_DIRNAME/../../../docs/restarts.md" | sed '/^```/,$d'; }

@test "the replicas wait for after_rejoin, and the cluster ends green with allocation enabled" {
    local hosts="127.0.0.1:$((FIRST_PORT + 1)) 127.0.0.1:$((FIRST_PORT + 2)) 127.0.0.1:$((FIRST_PORT + 3))"
    # Without the runbook, the other nodes would rebuild the replicas at once.
    send PUT '/shop?wait_for_active_shards=all&timeout=100s' \
        <<< '{"settings": {"number_of_shards": 3, "index.unassigned.node_left.delayed_timeout": 0}}'
    echo "curl -fsS '${hosts%% *}/_cat/health?h=status,node.total' >> seen" > allocation.sh
    printed '# allocation.sh' | sed "s/localhost:9200 .*9202/$hosts/" >> allocation.sh
    service_plan stop
    printed hooks: >> plan.yml

    rejoin run plan.yml --yes --db drill.sqlite
    [ "$(xargs < seen)" = 'green 3 yellow 3' ]
    [ "$(sql drill.sqlite 'SELECT outcome FROM v_trial')" = recovered ]
    [ "$(sql drill.sqlite "SELECT health FROM v_cluster_state WHERE moment = 'after'")" = green ]
    [[ $(get /_cluster/settings) != *allocation* ]]
    send DELETE /shop < /dev/null
}

@test "in the study of the runbook, only one variant disables allocation" {
    # shellcheck disable=SC2016 # the script's own variables
    echo 'echo "$REJOIN_VARIANT $1" >> seen' > allocation.sh
    service_plan stop
    sed -i /^factors:/d plan.yml
    printed 'factors: {variant' >> plan.yml

    rejoin run plan.yml --yes --db study.sqlite
    [ "$(xargs < seen)" = 'runbook primaries runbook null' ]
    [ "$(sql study.sqlite 'SELECT cluster, outcome FROM v_trial ORDER BY 1' | xargs)" = 'plain|recovered runbook|recovered' ]
}
